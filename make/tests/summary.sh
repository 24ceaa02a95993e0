#!/usr/bin/env bash
# Ends a run of make/test.sh with its failures, what it left out, and one total: summary.sh LOGS IS_BROKEN KIND
source "$(dirname "$0")/../lib.sh"
logs=$1 broken=$2 kind=$3

# program.mjs: "passed<tab>name…"   node: "# pass 12"   Playwright: "  12 passed (3.4s)"
count() {
    awk -v want="$1" '
        index($0, want "\t") == 1 { n++ }
        $1 == "#" && $2 == (want == "passed" ? "pass" : "fail") { n += $3 }
        $2 == want && $1 ~ /^[0-9]+$/ && NF <= 3 { n += $1 }
        END { print n + 0 }' "$logs"/*
}
passed=$(count passed) failed=$(count failed)
# A suite that broke without reporting a failure, for example by not compiling, still counts as failed.
[ "$broken" = 1 ] && [ "$failed" = 0 ] && failed=1

# The end of the output may be all that a reader gets, so the failures are repeated here.
awk -F '\t' '$1 == "failed" { print "Failed: " $4 "\n  To run it alone: make test ONLY=" $2 }' "$logs/rust" | tail -n 16
grep -hE '^not ok |✘' "$logs"/* | tail -n 8 || true
grep -E '^ +Error: ' "$logs/browser" | cut -c1-700 | tail -n 2 || true

left_to() { grep -c "^left out.*"$'\t'"$1" "$logs/rust" || true; }
if [ "$kind" = quick ]; then
    echo "Left to make test-slow: $(left_to 'make test-slow') Rust tests of processes, git, backups and permission tables, and most browser tests."
fi
if [ "$kind" != named ]; then
    echo "Left to make prove: long random runs, outside programs, $(left_to 'make prove') Rust tests, and the browser tests tagged @prove."
fi
total "$passed" "$failed"
[ "$failed" = 0 ]
