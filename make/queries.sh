#!/usr/bin/env bash
# Writes .sqlx, the query data that lets the server build without a database, and crates/db/schema.sql: `make queries`.
# `queries.sh FOLDER` writes only the query data, into that folder.
source "$(dirname "$0")/lib.sh"
folder=${1:-.sqlx}
DATABASE_URL=$(bash make/database.sh start check fast)
export DATABASE_URL
trap 'bash make/database.sh drop check' EXIT
bin=$(postgres_programs)
for file in migrations/*.sql; do "$bin/psql" -q -o /dev/null -v ON_ERROR_STOP=1 "$DATABASE_URL" -f "$file"; done
[ $# = 1 ] || bash make/schema.sh "$DATABASE_URL" >crates/db/schema.sql
rm -rf "$folder" && mkdir -p "$folder"
touch crates/db/src/lib.rs
# The sqlx macros write it while they check the queries.
SQLX_OFFLINE=false SQLX_OFFLINE_DIR=$root/$folder node make/progress.mjs "the queries" clippy
