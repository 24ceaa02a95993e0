#!/usr/bin/env bash
# Measures `quorum import`: `bash make/bench/import.sh [DESIGNS [rest]]`, part of `make bench`. Linux only.
#
# With `rest`, the same files are created one by one through REST instead. QUORUM names the binary (default: the release build).
source "$(dirname "$0")/../lib.sh"
count=${1:-1000} way=${2:-import} port=${PORT:-3917}
quorum=${QUORUM:-target/release/quorum}

bash make/database.sh drop bench-import
DATABASE_URL=$(bash make/database.sh start bench-import)
export DATABASE_URL QUORUM_SERVER=http://127.0.0.1:$port
folder=$(mktemp -d)
trap 'kill "${server:-}" || true; bash make/database.sh drop bench-import; rm -rf "$folder"' EXIT
peak() { awk '/^VmHWM/ { printf "%d", $2 * 1.024 / 1000 }' "/proc/$1/status" 2>/dev/null; }
seconds() { awk -v ms=$(($(date +%s%3N) - began)) 'BEGIN { printf "%.1f s", ms / 1000 }'; }

node make/bench/import.mjs write "$folder" "$count"
"$quorum" migrate
"$quorum" account create --email ada@example.org --name Ada --password-file - <<<'a long password for the benchmark' >/dev/null
"$quorum" team create --slug bench --name Bench --admin ada@example.org >/dev/null
QUORUM_TOKEN=$("$quorum" token create --account ada@example.org --team bench --scope admin)
export QUORUM_TOKEN
"$quorum" serve --listen "127.0.0.1:$port" >/dev/null 2>&1 &
server=$!
until "$quorum" list >/dev/null 2>&1; do kill -0 $server && sleep 0.2; done

began=$(date +%s%3N)
if [ "$way" = rest ]; then node make/bench/import.mjs post "$folder" & else "$quorum" import bench "$folder" --yes >/dev/null & fi
while now=$(peak $!) && [ -n "$now" ]; do
    client=$now
    sleep 0.1
done
wait $!
echo "$count designs by $way: $(seconds)"
unindexed="select exists (select from jobs where kind = 'index' and done_at is null) or exists (select from search_queue)"
until [ "$(psql -XqAt "$DATABASE_URL" -c "$unindexed")" = f ]; do sleep 0.5; done
echo "all of them searchable: $(seconds); memory at most: server $(peak $server) MB, client $client MB"
