#!/bin/sh
# Cargo's RUSTC_WRAPPER for the fuzz targets: adds coverage counters only to the crates that parse untrusted input. The rest (SQL,
# HTTP) is linked but never runs, and counters there would slow down the build and every input. No instrumented crate may be a dependency of a
# proc macro, because the compiler that loads it has no counters.
count="-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table"
case " $* " in
    # No comparison tracing here: the diff makes millions of comparisons, and tracing them takes four fifths of the time.
    *" --crate-name render "* | *" --crate-name rooms "*) exec "$@" $count ;;
esac
for counted in sockets frames updates presence markdown architecture archive merge sequence observed fuzz_checks yrs pulldown_cmark ammonia html5ever markup5ever; do
    case " $* " in
        *" --crate-name $counted "*) exec "$@" $count -Cllvm-args=-sanitizer-coverage-trace-compares ;;
    esac
done
exec "$@"
