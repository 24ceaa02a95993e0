#!/usr/bin/env bash
# Takes pictures of the product. Needs `make release` first, or a binary in QUORUM_BINARY.
# `make looks` takes every page in six variants, into target/looks. `make pictures` takes those of the README and the manual, into docs/pictures.
source "$(dirname "$0")/lib.sh"
[ -x "${QUORUM_BINARY:-target/release/quorum}" ] || fail "Run 'make release' first, or name a binary in QUORUM_BINARY."
series=${1:-looks}

bash make/needs.sh tests browser
use_postgres
[ "$series" = looks ] || packages webp
trap 'bash make/database.sh drop looks' EXIT
DATABASE_URL=$(bash make/database.sh start looks fast)
export DATABASE_URL
rm -rf "target/$series"
(cd end2end && npx playwright test --config "$series/playwright.config.ts")
if [ "$series" = looks ]; then say "target/looks"; else say "docs/pictures"; fi
