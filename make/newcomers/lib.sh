# What the proofs of the README's ways in share: a store for containers, and base images that are made here and need no registry.
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"
[ "$(id -u)" = 0 ] || fail "This starts containers, so it needs root on a Debian machine: sudo --preserve-env=PATH,HOME make prove ONLY=NAME"
bash make/needs.sh site
bash make/tools.sh newcomers

cache=$(realpath target/newcomers)
# The newcomer's clone stays, so that the Dockerfile's proof can reuse its compiled files.
clone=$cache/clone
scratch=$(mktemp -d -t quorum-newcomer.XXXXXX)
# buildah keeps its caches below TMPDIR.
export TMPDIR=$scratch
store=(--root "$scratch/store" --runroot "$scratch/run" --cgroup-manager cgroupfs)
# crun refuses machines that mix both versions of cgroups.
podman() { command podman "${store[@]}" --tmpdir "$scratch/podman" --runtime runc --events-backend none "$@"; }
finish() {
    podman rm --all --force --time 0 >/dev/null
    # Layers can stay mounted below the store.
    umount --quiet --recursive "$scratch/store/overlay" || true
    rm -rf --one-file-system "$scratch"
}
trap finish EXIT

# With a desktop's usual limit on open files. The defaults of podman can be above what this machine allows.
run() { podman run --ulimit "nofile=1024:$(ulimit -Hn)" --ulimit nproc=8192 "$@"; }

build() { buildah "${store[@]}" build --isolation chroot --pull-never "$@"; }

# Makes localhost/rust and localhost/node, which have their files where the official images do. The first is a minimal Debian 13 with this
# machine's Rust, and with its certificate authorities, which a company's proxy needs.
make_base_images() {
    if [ ! -e "$cache/debian.tar" ]; then
        say "making a Debian 13"
        unshare --mount mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --include=ca-certificates trixie "$scratch/debian.tar"
        mv "$scratch/debian.tar" "$cache"
    fi
    local context=$scratch/context toolchain
    toolchain=$(rustup show active-toolchain | sed -n '1s/ .*//p')
    mkdir -p "$context"/local/{cargo/bin,"rustup/toolchains/$toolchain"}
    cp -a "$(rustc --print sysroot)"/{bin,lib} "$context/local/rustup/toolchains/$toolchain"
    cp "$(command -v rustup)" "$context/local/cargo/bin"
    for name in cargo cargo-clippy cargo-fmt clippy-driver rustc rustdoc rustfmt; do ln -s rustup "$context/local/cargo/bin/$name"; done
    chmod -R a+w "$context"/local/*
    cp "$cache/debian.tar" /etc/ssl/certs/ca-certificates.crt "$context"
    build --quiet --tag rust --file - "$context" <<END
FROM scratch
ADD debian.tar /
COPY local /usr/local
COPY ca-certificates.crt /usr/local/share/ca-certificates/
ENV RUSTUP_HOME=/usr/local/rustup CARGO_HOME=/usr/local/cargo PATH=/usr/local/cargo/bin:/usr/local/bin:/usr/sbin:/usr/bin
ENV NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt
# This Node.js looks for OpenSSL's settings where it was installed, and stops if it may not enter a folder on the way.
RUN chmod 755 /root
RUN update-ca-certificates && rustup default $toolchain
END
    build --quiet --tag node --file - "$cache/node" <<<$'FROM scratch\nCOPY . /usr/local'
    rm -rf "$context"
}
