#!/usr/bin/env bash
# Prepares this machine for a command: `needs.sh NEED…`. It first names everything that is missing or too old, and stops unless apt can
# install all of that. Every command needs Rust and Node.js, and some of these:
#
#   site      what builds the pages                 lints     what formats and lints
#   serving   a database and a free port            tests     what the Rust and TypeScript tests use
#   browser   Chrome or Chromium                    daemons   NATS and PgBouncer
source "$(dirname "$0")/lib.sh"
source make/machine/check.sh
wanted=" $* "
needs() { [[ $wanted == *" $1 "* ]]; }

check() {
    problems=() installable=()
    check_rust
    if needs site; then check_wasm_linker; fi
    check_node
    check_folders
    if needs site || needs tests; then check_compiler; fi
    if needs lints || needs tests; then check_git; fi
    if needs tests || { needs serving && [ -z "${DATABASE_URL:-}" ]; }; then
        check_postgres
        check_permissions
    fi
    if needs daemons; then check_daemons; fi
    if needs browser; then check_browser; fi
    if needs serving; then check_port; fi
}

install_packages() (
    # Debian's package would create a cluster of its own on port 5432.
    if [[ " ${installable[*]} " == *" postgresql "* ]]; then
        settings=/etc/postgresql-common/createcluster.d/quorum.conf
        trap 'as_root rm -f "$settings"' EXIT
        as_root mkdir -p "${settings%/*}"
        echo 'create_main_cluster = false' | as_root tee "$settings" >/dev/null
    fi
    # Unquoted, because an entry can hold several packages.
    packages ${installable[*]}
)

can_install() { can_use_apt && { apt_offers "$1" || { as_root apt-get update -qq && apt_offers "$1"; }; }; }

has_rust_source() { [ -d "$(rustc --print sysroot)/lib/rustlib/src/rust/library/std" ]; }

# The wasm build compiles the standard library.
install_rust_source() {
    if has_rust_source; then return; fi
    say "adding the source of Rust's standard library"
    has rustup && rustup --quiet component add rust-src && has_rust_source ||
        fail "The source of Rust's standard library is missing. With the Rust of https://rustup.rs, run: rustup component add rust-src"
}

has_installed_browser() { node -e 'import("./make/machine/chromium.mjs").then((it) => process.exit(it.findChromium() ? 0 : 1))'; }

playwright_starts() { (cd end2end && node -e 'require("@playwright/test").chromium.launch().then((it) => it.close())' 2>/dev/null); }

install_browser() {
    if has_installed_browser || playwright_starts; then return; fi
    if can_install chromium-headless-shell; then
        packages chromium-headless-shell
        return
    fi
    say "fetching Playwright's Chromium"
    local options=(--only-shell)
    if can_use_apt; then options+=(--with-deps); fi
    (cd end2end && npx playwright install "${options[@]}" chromium) && playwright_starts ||
        fail "The browser tests found no browser that starts. Install Chrome or Chromium, or give its full path in CHROMIUM."
}

if needs site && [ ! -e target/debug/quorum ]; then warn_of_resources; fi
check
if [ ${#problems[@]} != 0 ]; then
    printf '%s\n' "${problems[@]}" >&2
    [ ${#problems[@]} = ${#installable[@]} ] && can_use_apt || fail "Please fix the above, then run this again."
    install_packages
    # The system's own version can be too old.
    check
    [ ${#problems[@]} = 0 ] || fail "$(printf '%s\n' "${problems[@]}")"
fi

# Older versions of rustup fetch the toolchain by themselves, and newer ones can be told not to.
rustc --version >/dev/null || rustup toolchain install
if needs site; then install_rust_source; fi
if needs site || needs tests; then modules app/editor; fi
if needs lints || needs tests; then modules end2end; fi
if needs tests; then modules server/tests/sync; fi
if needs browser; then install_browser; fi
