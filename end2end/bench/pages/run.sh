#!/usr/bin/env bash
# Times pages in a real browser: `bash end2end/bench/pages/run.sh`, about ten minutes; set RUNS=9 for more runs. Needs the release
# binary and its site (`make release` builds both). Prints medians and 95th percentiles in ms.
# `run.sh review` times only the gestures of a review. For those, DESIGN names a Markdown file by its absolute path, to use in place of a
# generated text, and TRACES a folder for Chromium's profile of each gesture. BASELINE names another release's binary, which is timed first.
# `run.sh beside` opens the same review in Quorum and in Gitea, which it fetches with micromamba.
source "$(dirname "$0")/../../../make/lib.sh"
bash make/needs.sh tests browser
case ${1:-beside} in beside*) bash make/tools.sh code-hosts ;; esac
use_postgres
if [ -z "${DATABASE_URL:-}" ]; then
    DATABASE_URL=$(bash make/database.sh start bench)
    trap 'bash make/database.sh drop bench' EXIT
fi
export DATABASE_URL
[ -d server/tests/sync/node_modules ] || (cd server/tests/sync && npm ci --silent)
for binary in ${BASELINE:+"$BASELINE"} "${QUORUM_BINARY:-$root/target/release/quorum}"; do
    say "$binary"
    (cd end2end && QUORUM_BINARY=$binary npx playwright test --config bench/pages/playwright.config.ts "$@")
done
