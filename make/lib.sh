# Shared by the scripts beside it: where things are, how to say and how to install something.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD

# Bold and red are for people who look on; a file gets the words alone.
if [ -t 2 ]; then bold=$'\033[1m' red=$'\033[1;31m' plain=$'\033[0m'; else bold='' red='' plain=''; fi
say() { printf '%s\n' "$bold· $*$plain" >&2; }
fail() { printf '%s\n' "$red$*$plain" >&2; exit 1; }
# Says what begins now; where STAGES names a file, the time goes into it.
stage() {
    say "$*"
    [ -z "${STAGES:-}" ] || printf '%s %s\n' "$(date +%s)" "$*" >>"$STAGES"
}

# Cargo with Clippy's driver, which compiles as rustc does and lints on the way: nothing is compiled once for lints and again for tests.
linted() { CLIPPY_ARGS=-Dwarnings__CLIPPY_HACKERY__ RUSTC_WORKSPACE_WRAPPER=clippy-driver cargo "$@"; }

# Builds the Rust tests and target/debug/quorum. Every script asks in this one way, because other packages or features mean another build.
build_tests() {
    SQLX_OFFLINE=${SQLX_OFFLINE:-true} linted test --no-run --workspace --exclude wasm-parts --no-default-features --features app/ssr "$@"
}

# Begins to build the site as a release has it, after whoever is building it already; $site is the job. Most of the time it needs one processor only.
start_site() {
    setsid flock target/site.lock node make/site.mjs --strict &
    site=$!
}

# Ends such a job with all that it started.
stop_job() { kill -- "-$1" 2>/dev/null || true; }

# Starts an empty PostgreSQL and sets DATABASE_URL. Each test's database is a copy of template1, so the tables are made once.
start_test_database() {
    bash make/database.sh drop "$1"
    DATABASE_URL=$(bash make/database.sh start "$1" fast)
    export DATABASE_URL
    DATABASE_URL=${DATABASE_URL%/*}/template1 target/debug/quorum migrate
}

# Playwright, on the binary of the Rust tests: an optimised build takes longer than its speed gives back.
browser_tests() {
    # A browser's storage waits for the disk, so what the builds wrote goes there first.
    sync
    (cd end2end && QUORUM_BINARY=$root/target/debug/quorum npx playwright test "$@")
}

# Runs a command as root: directly, or through sudo.
as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; elif command -v sudo >/dev/null; then sudo "$@"; else return 127; fi
}

# Installs Debian packages that are missing; without apt it names them.
packages() {
    local missing=()
    for package in "$@"; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
    done
    [ ${#missing[@]} = 0 ] && return 0
    command -v apt-get >/dev/null || fail "Please install these first (Debian's names): ${missing[*]}"
    say "installing ${missing[*]}"
    as_root apt-get update -qq || fail "apt-get update failed. As root, install: ${missing[*]}"
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null ||
        fail "apt-get could not install: ${missing[*]}"
}
