#!/usr/bin/env bash
# Plays an agent's round with a client, in a checkout whose file has a space in its path and Windows line ends: round.sh CLIENT SERVER…
# SERVER is the command that runs the server's binary, and finds an empty database. The script also runs in Bash 3.2 and in Git for Windows.
set -eo pipefail
client=$1 server=("${@:2}") url=http://127.0.0.1:${PORT:-3977}
folder=$(mktemp -d)
"${server[@]}" migrate
"${server[@]}" serve --listen "${url#http://}" >"$folder/server.log" 2>&1 &
trap 'kill $! && cd / && rm -rf "$folder"' EXIT
curl --silent --show-error --fail --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "$url/readyz" >/dev/null 2>&1 || { cat "$folder/server.log" && exit 1; }

for name in ada rita; do
    "${server[@]}" account create --email $name@example.org --name $name --password-file - <<<'four unrelated words here'
done
"${server[@]}" team create --slug payments --name Payments --admin rita@example.org
"${server[@]}" team add --team payments --account ada@example.org --role editor
token() { "${server[@]}" token create --account "$1@example.org" --team payments --scope "$2"; }
ritas=$(token rita write)

# Fails unless a command succeeds and prints some words: says WORDS COMMAND…
says() {
    local said
    said=$("${@:2}")
    printf '%s\n' "$said"
    [[ $said == *"$1"* ]] || { echo "Expected: $1" >&2 && return 1; }
}
as_rita() { "$client" "$@" --server "$url" --token "$ritas"; }

export XDG_CONFIG_HOME=$folder/settings
mkdir -p "$folder/our designs/döcs" && cd "$folder/our designs" && git init --quiet
file=döcs/ledger.md
printf '# Ledger\r\n\r\nEvery payment is written twice.\r\n\r\nOne table holds the entries.\r\n' >"$file"
token ada agent | says 'Logged in' "$client" login "$url"
says D-1/P-1 "$client" push "$file"
"$client" send "$file" --to rita@example.org
as_rita comment payments/D-1/P-1 'Why twice?' --quote 'written twice'
as_rita suggest payments/D-1/P-1 --old 'One table' --new 'A journal'

cd döcs
says 'ledger.md:3' "$client" threads ledger.md
says Accepted "$client" accept 2
"$client" pull ledger.md
printf '# Ledger\r\n\r\nEvery payment is written twice.\r\n\r\nA journal holds the entries.\r\n' | cmp - ledger.md
printf '\r\nThe second copy is for audits.\r\n' >>ledger.md
says 'Lines added: 2. Lines removed: 0.' "$client" push ledger.md
says Answered "$client" reply 1 --done 'For audits.'
"$client" send ledger.md
says 'Wait: ' bash -c '"$0" gate payments/D-1 --server "$1"; [ $? = 1 ]' "$client" "$url"
says 'Logged out' "$client" logout "$url"
echo 'The round has passed.'
