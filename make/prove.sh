#!/usr/bin/env bash
# Runs the randomised tests with random seeds, in about 90 minutes on two cores: `make prove`. ONLY=kills runs one proof.
# TIMES=10 runs them ten times as long, and adds the proofs that are exhaustive, or that install or build things.
# A failure prints the command that reproduces it. Prints "N passed, N failed".
# CORPUS_DESIGNS and CORPUS_TRACES name folders of outside designs and editing traces, which CONTRIBUTING.md describes.
# QUORUM_BINARY names a release to prove. A count that is already set, such as QUORUM_KILLS=10, is kept.
source "$(dirname "$0")/lib.sh"
times=${TIMES:-1} only=${ONLY:-}

require_linux
bash make/needs.sh site tests daemons
DATABASE_URL=$(bash make/database.sh start prove fast)
export DATABASE_URL
trap 'bash make/database.sh drop prove' EXIT
logs=target/prove-logs
rm -rf "$logs" && mkdir -p "$logs"
passed=0 failed=0 left_out=() sizeless=()
optimised=(--release --features server/jemalloc)
# The tests then only drive the release, and optimising them would take as long as building it again.
[ -z "${QUORUM_BINARY:-}" ] || optimised=()

# Runs Rust tests without a time limit, and fails if there are none: rust SETTING… -- CARGO_ARGUMENT…
rust() (
    while [ "$1" != -- ]; do export "$1" && shift; done
    export RESULTS=$root/$logs/results LIMIT_SECONDS=Infinity
    : >"$RESULTS"
    rust_tests "${@:2}" && grep -q '^passed' "$RESULTS"
)

# Runs one check: prove NAME COMMAND…
prove() {
    local name=$1
    shift
    [ -z "$only" ] || [ "$only" = "$name" ] || return 0
    say "$name"
    if "$@" >"$logs/$name" 2>&1; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        tail -n 60 "$logs/$name"
        grep 'to play it again' "$logs/$name" | tail -n 1 || echo "to play it again: make prove ONLY=$name, which ran: $*"
    fi
}

# Runs a proof that has no size, if it is named or the run is a long one: long NAME COMMAND…
long() {
    if [ -n "$only" ] || [ "$times" != 1 ]; then prove "$@"; else sizeless+=("$1"); fi
}

# Runs a randomised server test: random COUNT_VARIABLE COUNT TEST_PROGRAM TEST_NAME
random() {
    rust "$1=${!1:-$(($2 * times))}" QUORUM_SEED="$((RANDOM * 32768 + RANDOM))" ONLY="$4" -- "${optimised[@]}" --test "$3"
}

# Runs the ignored tests over an outside corpus, if there is one: corpus NAME FOLDER_VARIABLE CARGO_ARGUMENT…
corpus() {
    local name=$1 variable=$2
    shift 2
    if [ -n "${!variable:-}" ]; then
        # Tests run in their package's folder, so the path must be absolute.
        long "$name" rust "$variable=$(realpath -m "${!variable}")" ONLY= SUITE="make prove ONLY=$name" -- "${optimised[@]}" "$@"
    elif [ "$only" = "$name" ]; then
        fail "$variable names no folder. CONTRIBUTING.md says what belongs in it."
    elif [ -z "$only" ] && [ "$times" != 1 ]; then
        left_out+=("$name did not run, because $variable names no folder.")
    fi
}

# Runs the property tests of pure code with many cases: properties SEED
properties() {
    local cases=(PROPTEST_CASES="${PROPTEST_CASES:-$((500 * times))}" PROPTEST_RNG_SEED="$1")
    rust "${cases[@]}" ONLY= -- --release --workspace --exclude={app,service,server,quorum-client,testkit,wasm-parts} --lib --test={render,renaming} &&
        rust "${cases[@]}" ONLY=pagination::cursors:: -- "${optimised[@]}" --test service &&
        rust "${cases[@]}" ONLY=people::identifiers:: -- "${optimised[@]}" --test service
}

# Edits texts at random, and compares them with what the server renders.
as_typed() { native build --quiet --example html && SESSIONS=$((500 * times)) SEED=$((RANDOM * 32768)) npm test --prefix app/editor -- as-typed; }

# `make operations` tries the binary of `make test`, unless it is given another.
operations() { { [ -n "${QUORUM_BINARY:-}" ] || { build_server --quiet && start_site && wait_for_site; }; } && make operations ONLY= QUORUM="${QUORUM_BINARY:-}"; }

# Runs all of the service's tests on another major version of PostgreSQL: on_postgres VERSION
on_postgres() (
    # Outside the checkout, where the user postgres can reach the programs.
    folder=$(mktemp -d) && chmod 755 "$folder"
    export POSTGRES_BIN=$folder/postgres/bin
    trap 'rm -rf "$folder"' EXIT
    programs "$folder/postgres" "postgresql=$1" && postgres_programs "$1" && make test ONLY=:: IN=service
)

# Plays the main story on the browser half as it is released, and holds that to its budget. `make browser` builds nothing for a named binary.
released() { SITE=release start_site && wait_for_site && SITE=release make browser ONLY=/story.spec TIMES=1 && node make/site/budget.mjs; }

# Runs one file of end2end/contracts.
contract() { bash make/tools.sh contracts && CONTRACT=$1 make browser ONLY=--config=contracts TIMES=1; }

# Installs the client of the last commit as a user would, outside the checkout, and plays the round with it.
install_client() {
    local folder code=0
    folder=$(mktemp -d)
    (cd "$folder" && cargo install --locked --git "file://$root" --rev "$(git -C "$root" rev-parse HEAD)" --root . quorum-client) &&
        QUORUM_CLIENT=$folder/bin/quorum make browser ONLY=agents TIMES=1 &&
        DATABASE_URL=$(bash make/database.sh start round fast) PORT=$(free_port) \
            bash make/package/round.sh "$folder/bin/quorum" "${QUORUM_BINARY:-$root/target/debug/quorum}" || code=$?
    bash make/database.sh drop round
    rm -rf "$folder"
    return "$code"
}

prove kills random QUORUM_KILLS 50 server survives_every_kill
prove outages random QUORUM_OUTAGES 20 server every_outage
prove deploys random QUORUM_DEPLOYS 20 server replaced_one_by_one
prove freezes random QUORUM_FREEZES 4 server a_frozen_process
prove buses random QUORUM_BUSES 10 server a_bus_that_loses
prove frames random QUORUM_FRAMES 200000 server malformed_frames_at
prove parallel random QUORUM_PARALLEL 40 service no_merge_removes_an_accepted
prove histories random QUORUM_HISTORIES 1000 server random_history
prove threads random QUORUM_TEXTS 500 service whatever_is_done_to_a_text
prove answers random QUORUM_ANSWERS 30 service each_comment_comes_back_with_its_own_fix
prove lives random QUORUM_LIVES 10 service every_place_agrees_on_where_a_design_stands
prove steps random QUORUM_REVIEWS 10 service somebody_always_has_a_next_step
prove records random QUORUM_RECORDS 40 server the_same_record_by_every_door
prove checkouts random QUORUM_CHECKOUTS 40 server no_words_vanish_from_a_checkout
prove yjs random QUORUM_CASES 10000 server rooms::differential::
prove properties properties "$RANDOM"
prove suggestions env SESSIONS="$((500 * times))" SEED="$((RANDOM * 32768))" npm test --prefix app/editor -- suggestions/sessions
prove as-typed as_typed
prove fuzz bash make/fuzz.sh "$((20 * times))"
prove slowest cargo run --release -p architecture --example slowest -- "$((120 * times))"
prove typist env QUORUM_TYPIST_MINUTES="${QUORUM_TYPIST_MINUTES:-$((6 * times))}" QUORUM_SEED="$((RANDOM * 32768))" QUORUM_PAGES=all make browser ONLY=typist TIMES=1
prove restructuring env QUORUM_GAMES="${QUORUM_GAMES:-$((60 * times))}" QUORUM_SEED="$((RANDOM * 32768))" QUORUM_PAGES=all make browser ONLY=restructuring TIMES=1
prove walks env QUORUM_WALKS="${QUORUM_WALKS:-$((2 * times))}" QUORUM_SEED="$((RANDOM * 32768))" QUORUM_PAGES=all make browser ONLY=walk TIMES=1

long sweeps rust ONLY= SUITE="make prove ONLY=sweeps" -- --test server
long writes rust ONLY= SUITE="make prove ONLY=writes" -- --test server
corpus traces CORPUS_TRACES --test server
corpus designs CORPUS_DESIGNS --test render --test service
[ -z "${CORPUS_DESIGNS:-}" ] || [ "${only:-prettier}" != prettier ] || bash make/tools.sh prettier
corpus prettier CORPUS_DESIGNS --test service
long released released
long operations operations
long newcomer bash make/newcomers/debian.sh
long docker bash make/newcomers/docker.sh
long postgres-18 on_postgres 18
long glewlwyd bash make/providers/glewlwyd.sh
long gitea bash make/code-hosts/run.sh gitea
long github bash make/code-hosts/run.sh github
long gate-jobs bash make/code-hosts/run.sh jobs
long silence rust ONLY= SUITE="make prove ONLY=silence" -- "${optimised[@]}" --test server
long audit node --test make/checks/audit.test.mjs
long schemathesis contract schemathesis
long conformance contract conformance
long install install_client
long engines make engines TIMES=1
long pages env QUORUM_PAGES=all make browser ONLY= TIMES=1
long browser make browser ONLY= TIMES=1 LOAD=1

[ $((passed + failed)) -gt 0 ] || fail "No check is named '$only'. CONTRIBUTING.md lists the names."
[ ${#left_out[@]} = 0 ] || printf '%s\n' "${left_out[@]}"
[ ${#sizeless[@]} = 0 ] || echo "Left to ONLY=NAME or TIMES=10: ${sizeless[*]}"
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
