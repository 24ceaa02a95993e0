#!/usr/bin/env bash
# Tries pull requests against a real Gitea, against GitHub's own description, or with the jobs of deploy/gate: run.sh gitea|github|jobs
# QUORUM_BINARY names the binary. It is built if it is not named.
source "$(dirname "$0")/../lib.sh"

bash make/tools.sh code-hosts
[ -n "${QUORUM_BINARY:-}" ] || build_server --quiet

bash make/database.sh drop code_hosts
DATABASE_URL=$(bash make/database.sh start code_hosts fast)
QUORUM_SECRETS_KEY=$(node -p 'crypto.randomUUID()')
export DATABASE_URL QUORUM_SECRETS_KEY QUORUM_OUTGOING_ALLOW=127.0.0.1
trap 'bash make/database.sh drop code_hosts' EXIT
node "make/code-hosts/$1.mjs" "${QUORUM_BINARY:-target/debug/quorum}"
