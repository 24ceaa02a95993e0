#!/usr/bin/env bash
# Installs the further programs of one task, such as `make package` or a check of `make prove`: `tools.sh TASK`.
# make/needs.sh looks after those for building and testing.
source "$(dirname "$0")/lib.sh"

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
        ;;
    operations)
        packages podman runc mmdebstrap debian-archive-keyring buildah binutils curl iproute2 openssl
        # Unpacked and not installed, because the package would start a server on port 80.
        unpack nginx target/operations
        programs target/operations/tools kubernetes-helm kubernetes-server kubernetes-client etcd traefik caddy docker-compose actionlint shellcheck
        ;;
    newcomers)
        packages podman runc mmdebstrap debian-archive-keyring buildah curl
        # The newest version with long-term support, as the Dockerfile names it.
        programs target/newcomers/node "nodejs=$(sed -n 's|.*/node:\([0-9]*\).*|\1|p' Dockerfile)"
        programs target/newcomers/tools docker-compose
        ;;
    code-hosts)
        packages git curl
        programs target/code-hosts/tools gitea jq
        [ -e target/code-hosts/node_modules ] || npm install --silent --prefix target/code-hosts @octokit/openapi@24.0.0 ajv@8.21.0
        modules server/tests/sync
        ;;
    prettier)
        [ -e target/prettier/node_modules ] || npm install --silent --prefix target/prettier prettier@3.10.3
        ;;
    glewlwyd)
        packages sqlite3
        # Unpacked and not installed, because the package would set up a database and start a server.
        unpack glewlwyd target
        # Its libraries, whose names differ between Debian's releases.
        mapfile -t libraries < <(LC_ALL=C apt-cache depends glewlwyd | sed -n 's/^ *Depends: \(lib.*\)/\1/p')
        packages "${libraries[@]}"
        modules server/tests/sync
        ;;
    engines)
        packages firefox-esr webkit2gtk-driver xvfb
        # Debian has no geckodriver.
        [ -e target/gecko/bin/geckodriver ] || programs target/gecko geckodriver
        ;;
    contracts)
        python3 -c 'import ensurepip' 2>/dev/null || packages python3-venv
        [ -e target/schemathesis/bin/schemathesis ] || { python3 -m venv target/schemathesis && target/schemathesis/bin/pip install --quiet schemathesis==4.32.5; }
        [ -e target/conformance/node_modules ] || npm install --silent --prefix target/conformance @modelcontextprotocol/conformance@0.2.0-alpha.12
        ;;
    *) fail "tools.sh knows no task named '${1:-}'." ;;
esac
