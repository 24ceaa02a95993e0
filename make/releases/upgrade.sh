#!/usr/bin/env bash
# Upgrades from the previous release while it is under load: `make prove ONLY=upgrades`.
# QUORUM_PREVIOUS and QUORUM_BINARY name the old and the new binary. Each is built if it is not named, the old one from git.
source "$(dirname "$0")/../lib.sh"

if [ -z "${QUORUM_PREVIOUS:-}" ]; then
    newest=$(ls migrations | tail -n 1 | cut -c1-4)
    commit=$(awk -F '[|` ]+' -v newest="$newest" '/^\| [0-9][0-9][0-9][0-9] \|/ && $2 < newest { commit = $3 } END { print commit }' docs/formats.md)
    QUORUM_PREVIOUS=$root/target/previous/quorum-$commit
    if [ ! -e "$QUORUM_PREVIOUS" ]; then
        say "building the release $commit"
        # Outside the checkout, so that cargo reads neither today's workspace nor its settings.
        source=$(mktemp -d)
        git archive "$commit" | tar -xm -C "$source"
        (cd "$source" && SQLX_OFFLINE=true CARGO_TARGET_DIR=$root/target/previous cargo build --package server --no-default-features)
        cp target/previous/debug/quorum "$QUORUM_PREVIOUS"
        rm -rf "$source"
    fi
fi
[ -n "${QUORUM_BINARY:-}" ] || build_server --quiet

bash make/database.sh drop upgrades
DATABASE_URL=$(bash make/database.sh start upgrades fast)
export DATABASE_URL
trap 'bash make/database.sh drop upgrades' EXIT
node make/releases/rolling.mjs "$QUORUM_PREVIOUS" "${QUORUM_BINARY:-target/debug/quorum}"
