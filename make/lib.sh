# Paths, logging and installation helpers shared by the shell scripts.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD

# Colours only on a terminal.
if [ -t 2 ]; then bold=$'\033[1m' red=$'\033[1;31m' plain=$'\033[0m'; else bold='' red='' plain=''; fi
say() { printf '%s\n' "$bold· $*$plain" >&2; }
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

# Runs the Rust tests that SUITE or ONLY select, and lists them in the file that RESULTS names: see make/tests/program.mjs.
rust_tests() { native test --quiet --no-fail-fast --config "target.'cfg(all())'.runner = ['node', '$root/make/tests/program.mjs']" "$@"; }

# Starts a build of the site in the background, after any that is running, and sets $site to the job. SITE=release builds it as for a release.
start_site() {
    setsid flock target/site.lock node make/site/build.mjs "--${SITE:-quick}" --strict &
    site=$!
}

# Kills such a job and its children.
stop_job() { kill -- "-$1" 2>/dev/null || true; }

# Prints the folder of the newest PostgreSQL's programs.
postgres_programs() { ls -d /usr/lib/postgresql/*/bin 2>/dev/null | sort -V | tail -n 1 | grep . || dirname "$(command -v initdb)"; }

# Starts an empty PostgreSQL for browser tests and sets DATABASE_URL. Each server's database is a copy of template1, so migrations run once.
start_test_database() {
    bash make/database.sh drop "$1"
    DATABASE_URL=$(bash make/database.sh start "$1" fast)
    export DATABASE_URL
    DATABASE_URL=${DATABASE_URL%/*}/template1 target/debug/quorum migrate
    # Otherwise every copy would read past the catalogue rows that later migrations replaced.
    psql -Xq "${DATABASE_URL%/*}/template1" -c 'vacuum (full, freeze)' -c 'vacuum freeze'
}

# Runs Playwright against the debug binary, because an optimised build costs more time than it saves.
browser_tests() {
    # Browser storage waits for the disk, so flush the build's writes first.
    sync
    # Debian's psql is a Perl wrapper, which takes longer to start than a test's query takes to run.
    (cd end2end && PATH=$(postgres_programs):$PATH QUORUM_BINARY=$root/target/debug/quorum npx playwright test "$@")
}

# Gives the server a key for secrets that is kept in .data, unless the environment has one.
use_secrets_key() {
    [ -z "${QUORUM_SECRETS_KEY:-}${QUORUM_SECRETS_KEY_FILE:-}" ] || return 0
    export QUORUM_SECRETS_KEY_FILE=$root/.data/secrets.key
    mkdir -p .data
    [ -s "$QUORUM_SECRETS_KEY_FILE" ] || (umask 077 && od -An -N32 -tx1 -v /dev/urandom | tr -d ' \n' >"$QUORUM_SECRETS_KEY_FILE")
}

# Runs a command as root, through sudo if needed.
as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; elif command -v sudo >/dev/null; then sudo "$@"; else return 127; fi
}

# Installs missing Debian packages, or lists them if apt is unavailable.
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

# Installs npm packages if the lock file is newer than the last install.
modules() {
    local stamp="$1/node_modules/.installed"
    [ -e "$stamp" ] && [ ! "$1/package-lock.json" -nt "$stamp" ] && return 0
    say "npm packages of $1"
    (cd "$1" && npm ci --no-audit --no-fund --silent) && touch "$stamp"
}
