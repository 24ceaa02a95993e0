# Paths, logging and build steps shared by the shell scripts. Those of `make run` and `make test` must work with macOS's Bash 3.2 and programs.
set -eo pipefail
# Before Bash 4.4, an empty array counts as an unset variable.
[ $((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1])) -lt 404 ] || set -u
# Tests run in other folders, so the path of the binary that they try must be absolute.
case ${QUORUM_BINARY:-/} in /*) ;; *) export QUORUM_BINARY=$PWD/$QUORUM_BINARY ;; esac
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
source make/machine/install.sh
source make/machine/postgres.sh

# Colours only on a terminal.
if [ -t 2 ]; then bold=$'\033[1m' red=$'\033[1;31m' plain=$'\033[0m'; else bold='' red='' plain=''; fi
say() { printf '%s\n' "${bold}· $*$plain" >&2; }
fail() { printf '%s\n' "$red$*$plain" >&2; exit 1; }
# Announces a stage, and logs its start time to the file that STAGES names, if any.
stage() {
    say "$*"
    [ -z "${STAGES:-}" ] || printf '%s %s\n' "$(date +%s)" "$*" >>"$STAGES"
}
# Prints "N passed, N failed". If TOTALS names a file, the numbers include the suites that ran before.
total() {
    if [ -z "${TOTALS:-}" ]; then echo "$1 passed, $2 failed"; return; fi
    echo "$1 $2" >>"$TOTALS"
    awk '{ passed += $1; failed += $2 } END { print passed " passed, " failed " failed" }' "$TOTALS"
}

require_linux() {
    [ "$(uname -s)" = Linux ] || fail "These tests need Linux. 'make test' works here, and the dev container in .devcontainer runs 'make test-slow'."
}

# Prints a port of 127.0.0.1 that is free now, or fails if the given one is not: free_port [PORT]
free_port() {
    node -e 'const s = net.createServer().listen(+process.argv[1], "127.0.0.1", () => { console.log(`${s.address().port}`); s.close() })' "${1:-0}"
}

# Runs cargo for this machine. With LINTED=1, Clippy's driver lints while it compiles, so one build serves `make check` and `make test`.
native() {
    local lints=()
    [ -z "${LINTED:-}" ] || lints=(CLIPPY_ARGS=-Dwarnings__CLIPPY_HACKERY__ RUSTC_WORKSPACE_WRAPPER=clippy-driver)
    env "${lints[@]}" cargo "$@"
}

# Lints every target.
clippy() { if [ -n "${LINTED:-}" ]; then native build --all-targets "$@"; else native clippy --all-targets "$@" -- -Dwarnings; fi; }

# Builds a program into target/debug. Naming an example makes Cargo give the dependencies the features that they have in tests, so all
# share one build.
build_program() { native build --example analyse --bin "$@"; }

# Builds target/debug/quorum.
build_server() { build_program quorum "$@"; }

# Builds the server and the site of `make run` side by side, because each has long single-threaded phases.
build_quorum() { node make/progress.mjs "the server" build_server "the pages" "node make/site/build.mjs --quick"; }

# Runs the Rust tests that SUITE or ONLY select, and lists them in the file that RESULTS names: see make/tests/program.mjs.
rust_tests() { native test --quiet --no-fail-fast --config "target.'cfg(all())'.runner = ['node', '''$root/make/tests/program.mjs''']" "$@"; }

# Starts a build of the site in the background. SITE=release builds it as for a release.
start_site() {
    node make/progress.mjs "the pages" "node make/site/build.mjs --${SITE:-quick} --strict" &
    site_build=$!
}

# Waits for that build, and returns its status.
wait_for_site() {
    local status=0
    wait "$site_build" || status=$?
    site_build=''
    return "$status"
}

stop_site() { [ -z "${site_build:-}" ] || kill "$site_build" 2>/dev/null || true; }

# Starts an empty PostgreSQL for browser tests and sets DATABASE_URL. Each server's database is a copy of template1, so migrations run once.
start_test_database() {
    bash make/database.sh drop "$1"
    DATABASE_URL=$(bash make/database.sh start "$1" fast)
    export DATABASE_URL
    DATABASE_URL=${DATABASE_URL%/*}/template1 "${QUORUM_BINARY:-target/debug/quorum}" migrate
    # Otherwise every copy would read past the catalogue rows that later migrations replaced.
    "$(postgres_programs)/psql" -Xq "${DATABASE_URL%/*}/template1" -c 'vacuum (full, freeze)' -c 'vacuum freeze'
}

# Runs Playwright against QUORUM_BINARY or else the debug binary, because an optimised build costs more time than it saves.
browser_tests() {
    # Browser storage waits for the disk, so flush the build's writes first.
    sync
    (use_postgres && cd end2end && QUORUM_BINARY=${QUORUM_BINARY:-$root/target/debug/quorum} npx playwright test "$@")
}

# Gives the server a key for secrets that is kept in .data, unless the environment has one.
use_secrets_key() {
    [ -z "${QUORUM_SECRETS_KEY:-}${QUORUM_SECRETS_KEY_FILE:-}" ] || return 0
    export QUORUM_SECRETS_KEY_FILE=$root/.data/secrets.key
    mkdir -p .data
    [ -s "$QUORUM_SECRETS_KEY_FILE" ] || (umask 077 && od -An -N32 -tx1 -v /dev/urandom | tr -d ' \n' >"$QUORUM_SECRETS_KEY_FILE")
}
