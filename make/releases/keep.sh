#!/usr/bin/env bash
# Keeps a small database and a backup of a released format for the tests, filled by that release's own binary: `bash make/releases/keep.sh BINARY`.
binary=$(realpath "${1:?Name the binary of the release.}")
source "$(dirname "$0")/../lib.sh"

bash make/database.sh drop keep
DATABASE_URL=$(bash make/database.sh start keep fast)
export DATABASE_URL
facts=$(mktemp)
trap 'bash make/database.sh drop keep; rm -f "$facts"' EXIT

node make/releases/fill.mjs "$binary" "$facts"
kept=server/tests/operating/formats/$(psql "$DATABASE_URL" -Atc "select to_char(max(version), 'FM0000') from _sqlx_migrations")
# Without the lines that only recent versions of psql and PostgreSQL understand, and without the mark that would make it a restore.
pg_dump --no-owner --no-privileges --exclude-table-data restore_mark "$DATABASE_URL" |
    grep -Ev '^(\\(un)?restrict |SET transaction_timeout )' | gzip -9n >"$kept.sql.gz"
"$binary" backup "$kept.tar"
chmod 644 "$kept.tar"
cat "$facts" >"$kept.json"
say "wrote $kept.sql.gz, $kept.tar and $kept.json"
