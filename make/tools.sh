#!/usr/bin/env bash
# Installs missing build tools. `tools.sh test` also installs what the checks and tests need, and `tools.sh engines` Firefox and WebKit.
# `tools.sh package` and `tools.sh operations` install only what `make package` and `make operations` add.
# `tools.sh glewlwyd` installs the second OpenID provider of `make prove`, and `tools.sh code-hosts` its Gitea and GitHub's description.
# `tools.sh prettier` installs the formatter that `make prove` runs over designs with threads.
source "$(dirname "$0")/lib.sh"

# Installs programs that Debian lacks from conda-forge, into a folder of their own: programs FOLDER NAME…
programs() {
    local folder=$root/$1 installer
    shift
    [ "$(cat "$folder/.installed" 2>/dev/null)" != "$*" ] || return 0
    installer=$(command -v micromamba || command -v conda) || fail "Install micromamba, which fetches these from conda-forge into $folder: $*"
    say "installing $*"
    rm -rf "$folder"
    "$installer" create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "$@" >/dev/null
    echo "$*" >"$folder/.installed"
}

# Installs podman without the services that Debian would start now and at every boot.
podman_alone() (
    command -v podman >/dev/null && return
    if [ ! -e /usr/sbin/policy-rc.d ]; then
        trap 'rm /usr/sbin/policy-rc.d' EXIT
        printf '#!/bin/sh\nexit 101\n' | install -m 755 /dev/stdin /usr/sbin/policy-rc.d
    fi
    packages podman "$@"
    dpkg-query --listfiles podman | sed -n 's|.*/systemd/system/\([^@]*\)$|\1|p' | xargs env DPKG_MAINTSCRIPT_PACKAGE=podman deb-systemd-helper disable
)

# Unpacks a Debian package into FOLDER/NAME without installing it: unpack NAME FOLDER
unpack() {
    [ ! -d "$2/$1/usr" ] || return 0
    mkdir -p "$2"
    (cd "$2" && { apt-get download -qq "$1" || { as_root apt-get update -qq && apt-get download -qq "$1"; }; } 2>/dev/null &&
        dpkg-deb --extract "$1"_*.deb "$1" && rm "$1"_*.deb) || fail "apt-get could not download $1."
}

case ${1:-} in
    package)
        packages mmdebstrap debian-archive-keyring buildah
        programs target/package-tools kubernetes-helm syft
        exit
        ;;
    operations)
        debian=(runc mmdebstrap debian-archive-keyring buildah binutils curl iproute2 openssl)
        podman_alone "${debian[@]}"
        packages "${debian[@]}"
        # Unpacked and not installed, because the package would start a server on port 80.
        unpack nginx target/operations
        programs target/operations/tools kubernetes-helm kubernetes-server kubernetes-client etcd traefik caddy docker-compose actionlint shellcheck
        exit
        ;;
    code-hosts)
        packages git curl
        programs target/code-hosts/tools gitea jq
        [ -e target/code-hosts/node_modules ] || npm install --silent --prefix target/code-hosts @octokit/openapi@24.0.0 ajv@8.17.1
        modules server/tests/sync
        exit
        ;;
    prettier)
        [ -e target/prettier/node_modules ] || npm install --silent --prefix target/prettier prettier@3.10.3
        exit
        ;;
    glewlwyd)
        packages sqlite3
        # Unpacked and not installed, because the package would set up a database and start a server.
        unpack glewlwyd target
        # Its libraries, whose names differ between Debian's releases.
        mapfile -t libraries < <(LC_ALL=C apt-cache depends glewlwyd | sed -n 's/^ *Depends: \(lib.*\)/\1/p')
        packages "${libraries[@]}"
        modules server/tests/sync
        exit
        ;;
esac

command -v cargo >/dev/null || fail "Rust is missing. Install it from https://rustup.rs, then run this again."
command -v node >/dev/null || fail "Node.js 20 or newer is missing. Install it, then run this again."

# PostgreSQL is needed for tests, and otherwise only if DATABASE_URL is not set.
server_there() { ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1 || command -v initdb >/dev/null; }
if [ -z "${DATABASE_URL:-}" ] || [ "${1:-}" = test ]; then
    server_there || {
        # Debian's package would start a cluster of its own on port 5432; ours is private.
        if command -v apt-get >/dev/null && [ ! -e /etc/postgresql-common/createcluster.conf ]; then
            as_root mkdir -p /etc/postgresql-common
            echo 'create_main_cluster = false' | as_root tee /etc/postgresql-common/createcluster.conf >/dev/null
        fi
        packages postgresql
    }
fi
[ "${1:-}" = test ] && { command -v chromium-headless-shell >/dev/null || packages chromium-headless-shell; }
[ "${1:-}" = test ] && { command -v nats-server >/dev/null || packages nats-server; }
if [ "${1:-}" = test ] && [ ! -x /usr/sbin/pgbouncer ] && ! command -v pgbouncer >/dev/null; then
    packages pgbouncer
    # Debian's package starts a service on port 6432; the tests start their own.
    as_root invoke-rc.d --quiet pgbouncer stop || true
    as_root update-rc.d pgbouncer disable >/dev/null 2>&1 || true
fi
if [ "${1:-}" = engines ]; then
    packages firefox-esr webkit2gtk-driver xvfb
    # Debian has no geckodriver.
    [ -e target/gecko/bin/geckodriver ] || programs target/gecko geckodriver
fi
if [ "${1:-}" = contracts ]; then
    python3 -c 'import ensurepip' 2>/dev/null || packages python3-venv
    [ -e target/schemathesis/bin/schemathesis ] || { python3 -m venv target/schemathesis && target/schemathesis/bin/pip install --quiet schemathesis==4.32.5; }
    [ -e target/conformance/node_modules ] || npm install --silent --prefix target/conformance @modelcontextprotocol/conformance@0.2.0-alpha.12
    # The suite needs a newer Node.js than everything else.
    [ -e target/node22/bin/node ] || programs target/node22 nodejs=22
fi
command -v cc >/dev/null || packages gcc libc6-dev

# The wasm build needs the standard library's source: from rustup if it can be fetched, otherwise with Debian's compiler.
if [ ! -d "$(rustc --print sysroot)/lib/rustlib/src/rust/library/std" ] && [ ! -e target/.debian-wasm ]; then
    say "adding the source of Rust's standard library"
    if ! timeout 60 rustup component add rust-src >/dev/null 2>&1; then
        say "rustup cannot fetch it here; using Debian's compiler for the wasm build"
        packages rustc-web cargo-web rust-web-src rust-web-llvm lld-22
        mkdir -p target && touch target/.debian-wasm
    fi
fi

modules app/editor
if [ "${1:-}" = test ]; then
    modules end2end
    modules server/tests/sync
fi
