#!/usr/bin/env bash
# Runs only the browser tests: `make browser`. ONLY=links selects files by name, TIMES=10 repeats the run, LOAD=1 keeps every processor
# busy meanwhile, and DELAYS=7 delays requests and answers at random from that seed. Prints how many runs passed.
# QUORUM_BINARY names the binary. It is built if it is not named.
source "$(dirname "$0")/lib.sh"
times=${TIMES:-1} busy=()
export QUORUM_DELAYS=${DELAYS:-}

bash make/needs.sh site tests browser daemons
trap 'stop_site; [ ${#busy[@]} = 0 ] || kill "${busy[@]}"; bash make/database.sh drop browser' EXIT
if [ -z "${QUORUM_BINARY:-}" ]; then
    start_site
    build_server --quiet
    wait_for_site
fi
start_test_database browser
if [ -n "${LOAD:-}" ]; then
    for _ in $(seq "$(getconf _NPROCESSORS_ONLN)"); do (while :; do :; done) & busy+=($!); done
fi
failed=0
for run in $(seq "$times"); do
    say "run $run of $times"
    browser_tests --output "test-results/$run" ${ONLY:+"$ONLY"} || failed=$((failed + 1))
done
echo "runs: $((times - failed)) passed, $failed failed"
[ "$failed" = 0 ]
