#!/usr/bin/env bash
# Runs every benchmark (`make bench`): rooms, rendering and diffing (criterion), lists of 10,000 designs, the feed, webhooks, server memory, requests under load, imports, exports and backups.
source "$(dirname "$0")/lib.sh"

bash make/needs.sh site tests daemons
DATABASE_URL=$(bash make/database.sh start bench)
export DATABASE_URL
trap 'bash make/database.sh drop bench' EXIT
cargo bench -p render -p rooms -p service
node make/site/build.mjs
cargo build --release -p server --features jemalloc
cargo test --release -p server --features jemalloc --test server -- --ignored --nocapture --test-threads 1 feed::measure integrations::measure
node --no-warnings --experimental-websocket end2end/bench/memory.mjs
node end2end/bench/fairness.mjs
bash make/bench/import.sh 1000 rest
bash make/bench/import.sh 1000
bash make/bench/import.sh 10000
bash make/bench/export.sh 1000
bash make/bench/backup.sh
