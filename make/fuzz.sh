#!/usr/bin/env bash
# Fuzzes the code that reads untrusted input: `make fuzz` takes a minute in total, and `make fuzz SECONDS=3600` that long per target. An input that
# crashes, takes over a second or uses over 256 MB is saved in fuzz/artifacts and tried first on later runs. Prints "N passed" and "N failed".
# `fuzz.sh build` only builds the targets.
source "$(dirname "$0")/lib.sh"

each=${1:-6}
modules app/editor
command -v c++ >/dev/null || packages g++
say "building the fuzz targets"
export CARGO_TARGET_DIR=$root/target
# The RUSTC_WRAPPER sees every crate and adds coverage counters only to the relevant ones. None of its flags needs a nightly compiler.
(cd fuzz && RUSTC_WRAPPER=$PWD/rustc.sh cargo build --locked --workspace --bins)
[ "$each" = build ] && exit
mkdir -p target/fuzz
node fuzz/seeds.mjs fuzz/corpus

attempt() {
    "target/debug/$1" "fuzz/corpus/$1" "fuzz/artifacts/$1" -max_total_time="$each" -max_len=4096 -timeout=1 -rss_limit_mb=256 \
        -artifact_prefix="fuzz/artifacts/$1/" -print_final_stats=1 >"target/fuzz/$1.log" 2>&1
}
# A timeout may be a stalled machine, so it counts only if the input times out again on its own.
again() {
    local slow
    slow=$(ls -t "fuzz/artifacts/$1"/timeout-* 2>/dev/null | head -n 1)
    [ -n "$slow" ] && "target/debug/$1" -timeout=1 "$slow" >/dev/null 2>&1 && rm "$slow" && attempt "$1"
}

passed=0 failed=0
for target in sockets frames updates presence markdown architecture archive merge sequence diagrams observed; do
    mkdir -p "fuzz/artifacts/$target"
    if attempt "$target" || again "$target"; then
        passed=$((passed + 1))
        say "$target: $(awk '/number_of_executed_units/ {print $2}' "target/fuzz/$target.log") inputs in $each s, no finding"
    else
        failed=$((failed + 1))
        tail -n 40 "target/fuzz/$target.log"
    fi
done
echo "  $passed passed"
echo "  $failed failed"
[ "$failed" = 0 ]
