#!/usr/bin/env bash
# Measures live editing, alone or beside other Yjs servers: `bash end2end/bench/sync/run.sh rooms --peers quorum,ysweet --steps 5,20`. Linux only.
#
# The scenarios and their options are in generator/scenarios, ack.mjs and hostile.mjs. `quorum` measures the server alone, and `quorum-pg` includes
# PostgreSQL. `ysweet` and `yws` are installed when they are first named. QUORUM names the binary, by default that of `make release`.
source "$(dirname "$0")/../../../make/lib.sh"
QUORUM=$(realpath -m "${QUORUM:-target/release/quorum}")
[ -x "$QUORUM" ] || fail "$QUORUM is missing. Run 'make release' first, or name a binary with QUORUM=."

modules app/editor
modules end2end
command -v python3 >/dev/null || packages python3
installed=target/bench-sync
mkdir -p "$installed"
if [[ $* = *ysweet* && ! -x $installed/bin/y-sweet ]]; then
    cargo install --locked --root "$installed" y-sweet --version 0.9.1
fi
if [[ $* = *yws* && ! -d $installed/node_modules/@y/websocket-server ]]; then
    npm install --prefix "$installed" --silent --ignore-scripts --save-exact @y/websocket-server@0.1.1 yjs@13.6.33 ws@8.23.0
fi

case ${1:-} in
    ack | hostile) entry=$1.mjs ;;
    *) entry=generator/main.ts ;;
esac
# Node.js cannot run parameter properties. The bundle lies among the packages that it imports.
bundle=end2end/node_modules/.bench-sync.mjs
app/editor/node_modules/.bin/esbuild "end2end/bench/sync/$entry" --bundle --platform=node --format=esm --packages=external --log-level=warning --outfile="$bundle"

BENCH_DATABASE_URL=$(bash make/database.sh start bench)
trap 'bash make/database.sh drop bench' EXIT
BENCH_POSTMASTER=$(psql -X -At "$BENCH_DATABASE_URL" -c 'show data_directory')/postmaster.pid
export BENCH_DATABASE_URL BENCH_POSTMASTER QUORUM
node "$bundle" "$@"
