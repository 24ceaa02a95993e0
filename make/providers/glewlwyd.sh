#!/usr/bin/env bash
# Signs people in through Glewlwyd, an OpenID provider that shares no code with the one of the browser tests: `make prove ONLY=glewlwyd`.
# QUORUM_BINARY names the binary. It is built if it is not named.
source "$(dirname "$0")/../lib.sh"

bash make/tools.sh glewlwyd
[ -n "${QUORUM_BINARY:-}" ] || build_server --quiet

bash make/database.sh drop glewlwyd
DATABASE_URL=$(bash make/database.sh start glewlwyd fast)
export DATABASE_URL
trap 'bash make/database.sh drop glewlwyd' EXIT
node make/providers/sign-in.mjs "${QUORUM_BINARY:-target/debug/quorum}"
