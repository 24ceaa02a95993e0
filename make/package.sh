#!/usr/bin/env bash
# Makes the files of a release in target/package/files: `make package`. The release workflow runs the steps one by one:
#
#   package.sh build      the binary and the Debian package, for this machine's processor
#   package.sh assemble   an image for each binary that is there, the chart, the notes and the checksums
#   package.sh publish    pushes images and chart to REGISTRY, to which you must be signed in
#
# REGISTRY, such as registry.example.org/team, goes into the image's name, compose.yaml and the chart; without it the image is localhost/quorum.
# SOURCE_URL, the repository's web address, goes into the metadata of the package, the image and the chart.
source "$(dirname "$0")/package/lib.sh"
out=target/package
files=$out/files

build() {
    local architecture name
    architecture=$(dpkg --print-architecture)
    name=quorum-$version-linux-$architecture
    # Before the build, which takes long.
    [ "${TAG:-v$version}" = "v$version" ] || fail "The tag is $TAG, but Cargo.toml has version $version."
    notes CHANGELOG.md "$version" >/dev/null
    # Cargo compiles the C libraries again when this date changes, and then every crate that uses them.
    env -u SOURCE_DATE_EPOCH bash make/release.sh
    check_glibc target/release/quorum

    rm -rf "$out" && mkdir -p "$files"
    say "packing the binary and the Debian package"
    build_archive target/release/quorum "$files/$name.tar.gz"
    build_deb target/release/quorum "$architecture" "$version" "$files/quorum_${version}_$architecture.deb"
}

assemble() {
    local archive name architecture image
    compgen -G "$files/quorum-$version-linux-*.tar.gz" >/dev/null || fail "$files has no binary. Run 'make package'."
    notes CHANGELOG.md "$version" >"$out/notes.md"
    bash make/tools.sh package
    for archive in "$files/quorum-$version"-linux-*.tar.gz; do
        name=$(basename "$archive" .tar.gz)
        architecture=${name##*-}
        image=$files/quorum-$version-image-$architecture.tar
        say "building the image for $architecture"
        tar -C "$out" -xzf "$archive"
        build_rootfs "$architecture" "$out/rootfs-$architecture.tar"
        build_image "$out/$name/quorum" "$out/rootfs-$architecture.tar" "$architecture" "$image" "$files/quorum-$version-docker-$architecture.tar"
        SYFT_CHECK_FOR_APP_UPDATE=false syft scan --quiet "oci-archive:$image" --source-name quorum --source-version "$version" \
            --output "spdx-json=$files/sbom-$architecture.spdx.json"
    done
    build_chart "$files"
    with_registry deploy/compose.yaml >"$files/compose.yaml"
    cp deploy/{Caddyfile,postgres.yaml} "$files"
    rm -f "$files/SHA256SUMS"
    (cd "$files" && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .)
    say "$files"
}

publish() {
    local list image tag tags=("$version")
    [ -n "${REGISTRY:-}" ] || fail "Set REGISTRY to where the image goes, such as registry.example.org/team."
    grep -qF "image: $registry/quorum:" "$files/compose.yaml" || fail "$files was not made for $registry. Run 'package.sh assemble' with this REGISTRY."
    # QUORUM_VERSION=1.2 follows the patch releases, so a release candidate must not move that tag.
    [[ $version == *-* ]] || tags+=("${version%.*}")
    list=$(buildah manifest create "quorum-release-$$")
    for image in "$files/quorum-$version"-image-*.tar; do buildah manifest add "$list" "oci-archive:$root/$image" >/dev/null; done
    for tag in "${tags[@]}"; do
        buildah manifest push --quiet --all --digestfile "$out/digest" "$list" "docker://$registry/quorum:$tag"
    done
    buildah manifest rm "$list" >/dev/null
    helm push "$files/quorum-$version.tgz" "oci://$registry/charts"
}

case ${1:-} in
    '') build; assemble ;;
    build | assemble | publish) "$1" ;;
    *) fail "package.sh [build|assemble|publish]" ;;
esac
