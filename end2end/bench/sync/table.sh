#!/usr/bin/env bash
# Measures the "Live editing" table of docs/performance.md: `bash end2end/bench/sync/table.sh [REPETITIONS]`, about half an hour per repetition.
# Prints one line per run to standard error. All scenarios but ack and hostile also write target/bench-sync/results/*.json.
source "$(dirname "$0")/../../../make/lib.sh"
reps=${1:-1} history=trace:seph-blog1
if [ -z "${CORPUS_TRACES:-}" ]; then
    history=history:140k
    say "CORPUS_TRACES names no folder, so the long editing history is a generated one"
fi
ours=quorum,quorum-pg failed=()
# The generator catches Ctrl-C, after which bash would go on to the next scenario.
trap 'exit 130' INT
run() {
    local name=$1 scenario=$2
    shift 2
    bash end2end/bench/sync/run.sh "$scenario" --reps "$reps" --out "$root/target/bench-sync/results/$name.json" "$@" || failed+=("$name")
}
mkdir -p target/bench-sync/results
run fanout fanout --peers $ours,ysweet --n 200,1000 --sec 5
run fanout-fast fanout --peers quorum,ysweet --n 1000 --rate 200 --sec 5
run rooms rooms --peers $ours,ysweet,yws --steps 5,20,40 --sec 5
run open coldopen --peers $ours,ysweet --doc $history
run memory memory --peers quorum,ysweet,yws --after 50
run memory-history memory --peers quorum,ysweet --doc $history --rooms 300 --conns 50 --settle 100 --after 50
run durability durability --peers quorum
run ack ack
run hostile hostile
run write-8 writeamp --peers quorum-pg,ysweet --rate 8 --keys 800
run write-history writeamp --peers quorum,ysweet --doc $history --rate 50 --keys 1500
run cursors cursors --peers quorum,ysweet --n 200
for chars in ascii bmp astral cut; do run "converge-$chars" converge --peers quorum --chars $chars; done
[ ${#failed[@]} = 0 ] || fail "These scenarios failed: ${failed[*]}"
