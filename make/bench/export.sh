#!/usr/bin/env bash
# Measures an export, by `quorum export` and as a zip: `bash make/bench/export.sh [DESIGNS]`, part of `make bench`. Linux only.
#
# DESIGN names the Markdown file that each design has as its text. QUORUM names the binary (default: the release build).
source "$(dirname "$0")/../lib.sh"
count=${1:-1000} port=${PORT:-3917}
quorum=${QUORUM:-target/release/quorum}
password='a long password for the benchmark'

bash make/database.sh drop bench-export
DATABASE_URL=$(bash make/database.sh start bench-export)
export DATABASE_URL QUORUM_SERVER=http://127.0.0.1:$port
folder=$(mktemp -d)
trap 'kill "${server:-}" || true; bash make/database.sh drop bench-export; rm -rf "$folder"' EXIT
peak() { awk '/^VmHWM/ { printf "%d", $2 * 1.024 / 1000 }' "/proc/$1/status" 2>/dev/null; }
cpu() { awk -v ticks="$(getconf CLK_TCK)" '{ printf "%.1f s", ($14 + $15) / ticks }' "/proc/$1/stat" 2>/dev/null; }
seconds() { awk -v ms=$(($(date +%s%3N) - began)) 'BEGIN { printf "%.1f s", ms / 1000 }'; }

# Each way gets a new server, because a process's peak of memory never falls.
start_server() {
    if [ -n "${server:-}" ]; then kill "$server" && wait "$server"; fi
    "$quorum" serve --listen "127.0.0.1:$port" >/dev/null 2>&1 &
    server=$!
    until "$quorum" list >/dev/null 2>&1; do kill -0 $server && sleep 0.2; done
}

"$quorum" migrate
"$quorum" account create --email ada@example.org --name Ada --password-file - <<<"$password" >/dev/null
"$quorum" team create --slug bench --name Bench --admin ada@example.org >/dev/null
QUORUM_TOKEN=$("$quorum" token create --account ada@example.org --team bench --scope read)
export QUORUM_TOKEN
psql -XqAt "$DATABASE_URL" -v ON_ERROR_STOP=1 -v count="$count" -v file="${DESIGN:-docs/using.md}" -f make/bench/export.sql

start_server
before=$(peak $server) began=$(date +%s%3N)
"$quorum" export bench "$folder/out" 2>/dev/null &
while now=$(peak $!) && [ -n "$now" ]; do
    client=$now client_cpu=$(cpu $! || echo "$client_cpu")
    sleep 0.5
done
wait $!
echo "$count designs by the command: $(seconds), $(du -sm --apparent-size "$folder/out" | cut -f1) MiB"
echo "memory at most: server $(peak $server) MB ($before MB before), client $client MB; CPU: server $(cpu $server), client $client_cpu"

start_server
curl() { command curl -fsS -b "$folder/cookies" -c "$folder/cookies" -H "origin: $QUORUM_SERVER" "$@"; }
curl -o /dev/null --data-urlencode email=ada@example.org --data-urlencode "password=$password" "$QUORUM_SERVER/rpc/accounts/sign_in"
before=$(peak $server) began=$(date +%s%3N)
curl -o "$folder/out.zip" "$QUORUM_SERVER/teams/bench/export.zip"
echo "$count designs as a zip: $(seconds), $(du -sm --apparent-size "$folder/out.zip" | cut -f1) MiB"
echo "memory at most: server $(peak $server) MB ($before MB before); CPU: server $(cpu $server)"
