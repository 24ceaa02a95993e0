#!/usr/bin/env bash
# Writes the TypeScript types of the data that Rust declares for the browser: `make types`. With `--check`, it only says if they are outdated.
source "$(dirname "$0")/lib.sh"
file=app/editor/src/base/contract/generated.ts

node make/progress.mjs "the generator of types" "build_program typescript --features typescript/generate"
types=$(target/debug/typescript | end2end/node_modules/.bin/biome format --stdin-file-path "$file")
if [ "${1:-}" = --check ]; then
    diff "$file" - <<<"$types" || fail "Run 'make types' and commit $file."
else
    echo "$types" >"$file"
fi
