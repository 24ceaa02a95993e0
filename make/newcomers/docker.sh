#!/usr/bin/env bash
# Builds the Dockerfile with buildah, and runs its images with podman: `make prove ONLY=docker`. After `make prove ONLY=newcomer` on the same
# commit, it reuses the files that were compiled there.
source "$(dirname "$0")/lib.sh"
port=$(free_port)
url=http://127.0.0.1:$port

say "compose.yaml publishes one port, on loopback, and keeps .data"
PORT=$port "$cache/tools/bin/docker-compose" config --format json | node -e '
    const { ports, volumes, environment } = JSON.parse(fs.readFileSync(0)).services.quorum, url = process.argv[1]
    assert.deepEqual(ports.map((it) => [`http://${it.host_ip}:${it.published}`, it.target]), [[url, 3000]])
    assert.deepEqual(volumes.map((it) => [it.type, it.target]), [["volume", "/quorum/.data"]])
    assert.deepEqual(environment, { QUORUM_PUBLIC_URL: url })' "$url"

make_base_images
context=$root
if [ "$(cat "$clone/.git/HEAD" 2>/dev/null)" = "$(git rev-parse HEAD)" ] && [ -d "$clone/target/site" ]; then
    context=$clone
    # The binary is built again, because it holds the path of its pages.
    build --volume "$clone/target:/compiled:ro" --file - make/newcomers <<'END'
FROM localhost/rust
RUN --mount=type=cache,id=quorum-target,target=/cache cp -a /compiled/. /cache && rm /cache/debug/build/server/*/fingerprint/bin-quorum
END
fi
options=(--layers --build-arg RUST_IMAGE=localhost/rust --build-arg NODE_IMAGE=localhost/node)
build "${options[@]}" --tag quorum "$context"

# Starts a new container on the same volume, and waits until it is ready. It has no network, and curl enters its namespace.
start() {
    run --detach --replace --name quorum --network none --env QUORUM_PUBLIC_URL="$url" --volume data:/quorum/.data localhost/quorum
    local deadline=$((SECONDS + 120))
    until podman exec quorum quorum ready >/dev/null 2>&1; do
        [ $SECONDS -lt $deadline ] || fail "Quorum did not start: $(podman logs quorum 2>&1)"
        sleep 0.5
    done
}
request() { nsenter --net --target "$(podman inspect --format '{{.State.Pid}}' quorum)" curl --fail --silent --show-error --noproxy '*' "http://127.0.0.1:3000$1"; }
kept() { podman exec quorum psql -XAt postgres://postgres@127.0.0.1/quorum -c 'select email from accounts' && podman exec quorum cksum .data/secrets.key; }

say "it prints the link, and serves the page with its styles"
start
podman logs quorum | grep -F "$url/set-up#code="
style=$(request /set-up | grep -oE '/pkg/style-\w+\.css' | sed -n 1p)
request "$style" >/dev/null
podman exec --interactive quorum quorum account create --email ada@example.org --name Ada --password-file - <<<'four unrelated words here'
podman exec quorum quorum backup - | tar --list | grep -x end.json
before=$(kept)
grep -x ada@example.org <<<"$before"

say "a second container leaves the volume alone"
! run --rm --timeout 60 --network none --volume data:/quorum/.data localhost/quorum || fail "Two containers used one volume."
podman exec quorum test -e .data/postgres/data/postmaster.pid

say "it keeps its data when it is stopped, and when it is killed"
podman stop --time 60 quorum
[ "$(podman inspect --format '{{.State.ExitCode}}' quorum)" = 0 ] || fail "It did not stop cleanly: $(podman logs quorum 2>&1)"
start
[ "$(kept)" = "$before" ] || fail "The data changed after a stop."
podman kill quorum && podman wait quorum
start
[ "$(kept)" = "$before" ] || fail "The data changed after a kill."

say "the dev container has all that the tests need, without a network"
build "${options[@]}" --target dev --tag dev "$context"
run --rm --network none --volume "$context:/source:ro" --workdir /home/quorum localhost/dev bash -ec '
    cp -r /source/{make,Cargo.toml,rust-toolchain.toml} .
    bash make/needs.sh serving daemons browser
    bash make/database.sh start postgres
    sudo --non-interactive true'
