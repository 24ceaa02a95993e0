#!/usr/bin/env bash
# Runs the whole suite: `make test`. Rust (unit, property, and services on a real PostgreSQL), TypeScript, then the browser tests.
# `make test ONLY=name` runs the Rust tests whose name contains it, and IN=service or IN=render then builds only that crate's test program.
# Ends with one total: "N passed, N failed".
source "$(dirname "$0")/lib.sh"
only=${ONLY:-} site='' broken=0

stage "Rust and TypeScript tests"
bash make/tools.sh test
logs=target/test-logs
rm -rf "$logs" && mkdir -p "$logs"
trap '[ -z "$site" ] || stop_job "$site"; bash make/database.sh drop test' EXIT
[ -n "$only" ] || start_site >target/site.log 2>&1
if [ -n "$only" ] && [ -n "${IN:-}" ]; then
    list_tests --test "$IN" >target/tests.json
    # There may be no server to migrate a template, so each test migrates its own database.
    DATABASE_URL=$(bash make/database.sh start test fast)
    export DATABASE_URL
else
    list_tests >target/tests.json
    start_test_database test
fi

# The same cases every time, as in our own random tests (crates/service/tests/service/random.rs).
export PROPTEST_RNG_SEED=${PROPTEST_RNG_SEED:-1}
# In parallel, because each leaves a processor idle at times.
[ -n "$only" ] || { (cd app/editor && npm test --silent) >"$logs/editor" 2>&1 & editor=$!; }
cargo nextest run --binaries-metadata target/tests.json --color never ${only:+--profile selected "$only"} 2>&1 | tee "$logs/rust" || broken=1
! grep -q '^error: no tests to run' "$logs/rust" || fail "No Rust test has '$only' in its name."

if [ -z "$only" ]; then
    wait "$editor" || broken=1
    cat "$logs/editor"

    stage "the rest of the site's build"
    wait "$site" || fail "$(cat target/site.log)"

    stage "browser tests"
    browser_tests 2>&1 | tee "$logs/browser" || broken=1
fi

# nextest: "Summary [1.2s] 14 tests run: 12 passed, 1 failed, 1 timed out, …"   node: "# pass 12"   Playwright: "  12 passed (3.4s)"
count() {
    awk -v want="$1" '
        /^ +Summary \[.* run: / { for (i = 2; i <= NF; i++) if ($i == "run:") n += want == "passed" ? $(i + 1) : $(i - 2) - $(i + 1) }
        $1 == "#" && $2 == (want == "passed" ? "pass" : "fail") { n += $3 }
        $2 == want && $1 ~ /^[0-9]+$/ && NF <= 3 { n += $1 }
        END { print n + 0 }' "$logs"/*
}
passed=$(count passed) failed=$(count failed)
# A suite that broke without reporting a failure, for example by not compiling, still counts as failed.
[ "$broken" = 1 ] && [ "$failed" = 0 ] && failed=1
# The end of the output may be all that a reader gets, so the failures are repeated here.
grep -hE -A2 "^ *thread '.*panicked at" "$logs"/rust | cut -c1-300 | tail -n 12 || true
awk -v seed="$PROPTEST_RNG_SEED" '
    /^ +Summary \[/ { summary = 1; next }
    summary && /^ +[A-Z].* \[/ { print $1 ", to run it alone: PROPTEST_RNG_SEED=" seed " make test ONLY=" $NF }' "$logs"/rust | tail -n 8
grep -hE '^not ok |✘' "$logs"/* | tail -n 8 || true
grep -hsE '^ +Error: ' "$logs"/browser | cut -c1-700 | tail -n 2 || true
total "$passed" "$failed"
[ "$failed" = 0 ]
