# The image, run with the restrictions of compose.yaml and the chart.
source "$(dirname "$0")/lib.sh"
image=$registry/quorum:$version

diagnose() { podman logs quorum; }
digest() { tar -xOf "$1" index.json | grep -o 'sha256:[0-9a-f]*'; }

builds_alike() {
    for name in first second; do build_image "$quorum" target/operations/rootfs.tar "$architecture" "$here/$name.tar" "$here/$name-docker.tar"; done
    first=$(digest "$here/first.tar")
    equal "$(digest "$here/second.tar")" "$first"
    podman load --input "$here/first.tar"
}
check "two builds have the same digest" builds_alike
check "the archive for Docker has the image's name" prints "\"RepoTags\":\\[\"$image\"" tar -xOf "$here/first-docker.tar" manifest.json

start_database
mount_site
psql --no-psqlrc --quiet "$DATABASE_URL" -c "create role quorum login password 'p@ss/w:rd'" -c 'alter database quorum owner to quorum' \
    -c 'create database restored owner quorum'
rules=$(psql --no-psqlrc "$DATABASE_URL" -Atc 'show hba_file')
sed -i '1i host all quorum 127.0.0.1/32 scram-sha-256' "$rules"
psql --no-psqlrc "$DATABASE_URL" -c 'select pg_reload_conf()' >/dev/null
echo 'p@ss/w:rd' >"$here/db_password"
server=postgres://quorum@${DATABASE_URL#*@}
# This subject's network, which has only 127.0.0.1.
restricted=(--pull never --network host --read-only --read-only-tmpfs=false --cap-drop ALL --security-opt no-new-privileges
    --volume "$here/db_password:/run/secrets/db_password:ro" --env DATABASE_PASSWORD_FILE=/run/secrets/db_password)

serves() {
    run_container --detach --name quorum "${restricted[@]}" "${site_mounts[@]}" --env DATABASE_URL="$server" "$image"
    eventually curl --fail http://127.0.0.1:3000/readyz
    serves_page http://127.0.0.1:3000 /set-up 'name="code"' curl
    podman exec quorum /usr/bin/quorum ready
    process=/proc/$(podman inspect --format '{{.State.Pid}}' quorum)
    prints 'Uid:\s+65532\s' cat "$process/status"
    prints 'CapBnd:\s+0+$' cat "$process/status"
    prints '^\S+ / \S+ ro,' cat "$process/mounts"
    prints 'BEGIN CERTIFICATE' head -n 1 "$process/root/etc/ssl/certs/ca-certificates.crt"
    [ ! -e "$process/root/bin/sh" ]
}
check "it serves the first page read-only, as user 65532, without capabilities" serves

comes_back() {
    podman exec --interactive quorum quorum account create --email ada@example.org --name Ada --password-file - <<<'four unrelated words here'
    podman exec quorum quorum backup - >"$here/backup"
    run_container --rm --interactive "${restricted[@]}" --env DATABASE_URL="${server%/*}/restored" "$image" restore - <"$here/backup"
    equal "$(psql --no-psqlrc "${DATABASE_URL%/*}/restored" -Atc 'select email from accounts')" ada@example.org
}
check "a backup goes out through standard output and comes back through standard input" comes_back

stops() {
    podman stop --time 120 quorum
    equal "$(podman inspect --format '{{.State.ExitCode}}' quorum)" 0
}
check "it stops cleanly" stops
