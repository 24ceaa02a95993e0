#!/usr/bin/env bash
# Builds and serves: `make run`. Ctrl-C stops everything it started. It uses the quick debug build, in which a page takes 10 to 50 ms.
source "$(dirname "$0")/lib.sh"
port=${PORT:-3000}

[ -e target/debug/quorum ] || say "The first build takes almost half an hour on two slow cores."
bash make/tools.sh
# In parallel, because each has long single-threaded phases.
node make/progress.mjs "the server" build_server "the pages" "node make/site/build.mjs --quick"

if [ -z "${DATABASE_URL:-}" ]; then
    DATABASE_URL=$(bash make/database.sh start postgres)
    trap 'bash make/database.sh stop postgres' EXIT
fi
export DATABASE_URL
use_secrets_key
say "DATABASE_URL=$DATABASE_URL"
# The terminal sends Ctrl-C to the server directly, and this script waits for it to shut down.
trap : INT TERM
QUORUM_LISTEN="127.0.0.1:$port" target/debug/quorum serve &
server=$!
trap 'kill -TERM $server 2>/dev/null' INT TERM
while kill -0 $server 2>/dev/null; do wait $server && code=0 || code=$?; done
exit "${code:-0}"
