# The parts of a release, one function each. `make package` and `make operations` share them, so that what is tested is what is published.
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"

version=$(sed -n '/^\[workspace.package\]/,/^$/s/^version = "\(.*\)"/\1/p' Cargo.toml)
# The default names no registry, so nobody else can offer an image under that name.
registry=${REGISTRY:-localhost}
# The repository's web address, if it has one.
source_url=${SOURCE_URL:-}
# RHEL 9 has this one, and Ubuntu 22.04 the next.
oldest_glibc=2.34
# Files carry the commit's time, so that the same input gives the same bytes.
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || echo 0)}
PATH=$root/target/package-tools/bin:$PATH
umask 022

# Prints a version's section of a changelog: notes FILE VERSION
notes() {
    local section
    section=$(awk -v version="$2" '/^## / { inside = $2 == version; next } inside' "$1" | sed '/./,$!d')
    [ -n "$section" ] || fail "$1 has no notes for this release. Write them under '## $2'."
    printf '%s\n' "$section"
}

# Fails if a binary needs a newer glibc than we promise: check_glibc BINARY
check_glibc() {
    local symbols newest
    symbols=$(objdump -T "$1")
    newest=$(grep -o 'GLIBC_[0-9.]*' <<<"$symbols" | sort -uV | tail -n 1)
    printf '%s\n' "$newest" "GLIBC_$oldest_glibc" | sort -CV ||
        fail "$1 needs $newest, but must run with $oldest_glibc. Build it on Debian 12, without: $(awk -v it="$newest" 'index($0, it) { print $NF }' <<<"$symbols" | xargs)"
}

# Packs the binary with the services, settings and proxies' files that installing it by hand needs: build_archive BINARY FILE
build_archive() (
    tree=$(mktemp -d) name=$(basename "$2" .tar.gz)
    trap 'rm -rf "$tree"' EXIT
    install -D -m 755 "$1" "$tree/$name/quorum"
    install -m 644 -t "$tree/$name" LICENSE-* CHANGELOG.md
    install -D -m 644 -t "$tree/$name/deploy" deploy/{quorum.service,quorum-backup.{service,timer},Caddyfile,nginx.conf,traefik.yaml}
    install -D -m 644 -t "$tree/$name/deploy/debian" deploy/debian/quorum.env
    tar -C "$tree" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -czf "$2" "$name"
)

# Builds the Debian package: build_deb BINARY ARCHITECTURE VERSION FILE [COMPRESSION]
build_deb() (
    tree=$(mktemp -d)
    trap 'rm -rf "$tree"' EXIT
    chmod 755 "$tree"
    install -D -m 755 "$1" "$tree/usr/bin/quorum"
    install -D -m 644 -t "$tree/usr/lib/systemd/system" deploy/quorum.service deploy/quorum-backup.{service,timer}
    install -D -m 644 deploy/debian/sysusers.conf "$tree/usr/lib/sysusers.d/quorum.conf"
    install -D -m 644 -t "$tree/usr/share/quorum" deploy/debian/quorum.env
    install -D -m 644 -t "$tree/usr/share/quorum/proxies" deploy/{Caddyfile,nginx.conf,traefik.yaml}
    install -D -m 644 -t "$tree/usr/share/doc/quorum" docs/*.md CHANGELOG.md
    cat LICENSE-MIT LICENSE-APACHE >"$tree/usr/share/doc/quorum/copyright"
    install -D -m 755 -t "$tree/DEBIAN" deploy/debian/{postinst,prerm,postrm}
    install -m 644 -t "$tree/DEBIAN" deploy/debian/triggers
    # Debian sorts 1.0.0~rc1 before 1.0.0, and 1.0.0-rc1 after it.
    sed -e "s/@VERSION@/${3/-/\~}/; s/@ARCHITECTURE@/$2/; s/@GLIBC@/$oldest_glibc/" \
        -e "s/@SIZE@/$(du -sk --apparent-size "$tree/usr" | cut -f1)/" deploy/debian/control >"$tree/DEBIAN/control"
    [ -z "$source_url" ] || echo "Homepage: $source_url" >>"$tree/DEBIAN/control"
    (cd "$tree" && find usr -type f | sort | xargs md5sum >DEBIAN/md5sums)
    dpkg-deb --root-owner-group -Z"${5:-xz}" --build "$tree" "$4" >/dev/null
)

# Unpacks the Debian packages of the image, for any processor and without running them: build_rootfs ARCHITECTURE FILE
build_rootfs() {
    as_root env SOURCE_DATE_EPOCH="$SOURCE_DATE_EPOCH" mmdebstrap --quiet --variant=extract --architectures="$1" \
        --keyring=/usr/share/keyrings/debian-archive-keyring.gpg --include=base-files,libc6,libgcc-s1,ca-certificates,tzdata \
        --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/lib/*/gconv/*' \
        --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
        --extract-hook="sh '$root/make/package/rootfs.sh' \"\$1\"" bookworm - >"$2.part"
    mv "$2.part" "$2"
}

# Builds the image in a store of its own, and saves it twice, because `docker load` reads an OCI archive only with the containerd image store:
# build_image BINARY ROOTFS ARCHITECTURE OCI_FILE DOCKER_FILE
build_image() (
    folder=$(mktemp -d)
    trap 'as_root rm -rf "$folder"' EXIT
    store=(as_root buildah --root "$folder/store" --runroot "$folder/run" --storage-driver vfs)
    install -D -m 755 "$1" "$folder/context/quorum-$3"
    cp "$2" "$folder/context/rootfs-$3.tar"
    "${store[@]}" build --quiet --isolation chroot --platform "linux/$3" --build-arg TARGETARCH="$3" --timestamp "$SOURCE_DATE_EPOCH" \
        --label org.opencontainers.image.version="$version" ${source_url:+--label "org.opencontainers.image.source=$source_url"} \
        --file deploy/Containerfile --tag quorum "$folder/context" >/dev/null
    "${store[@]}" push --quiet quorum "oci-archive:$folder/image.tar:$registry/quorum:$version"
    "${store[@]}" push --quiet quorum "docker-archive:$folder/docker.tar:$registry/quorum:$version"
    cat "$folder/image.tar" >"$4"
    cat "$folder/docker.tar" >"$5"
)

# Prints a file of deploy/ with the image's name in this registry: with_registry FILE
with_registry() { sed "s|: localhost/quorum|: $registry/quorum|" "$1"; }

# Packs the chart as FOLDER/quorum-VERSION.tgz: build_chart FOLDER
build_chart() (
    chart=$(mktemp -d)
    trap 'rm -rf "$chart"' EXIT
    cp -r deploy/chart/. "$chart"
    with_registry deploy/chart/values.yaml >"$chart/values.yaml"
    [ -z "$source_url" ] || echo "home: $source_url" >>"$chart/Chart.yaml"
    helm package "$chart" --version "$version" --app-version "$version" --destination "$1" >/dev/null
)
