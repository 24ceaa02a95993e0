# What the subjects of `make operations` share. Each starts in new namespaces, with a folder of its own.
source "$(dirname "${BASH_SOURCE[0]}")/../package/lib.sh"
[ $$ = 1 ] || fail "Run this through 'make operations'."

subject=$(basename "$0" .sh)
here=$SCRATCH/$subject
quorum=$SCRATCH/quorum
architecture=$(dpkg --print-architecture)
mkdir "$here"
PATH=$PATH:$root/target/operations/tools/bin:$root/target/operations/nginx/usr/sbin
unset DATABASE_URL KUBECONFIG "${!QUORUM_@}" "${!PG@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export HOME=$here XDG_CONFIG_HOME=$here XDG_DATA_HOME=$here XDG_CACHE_HOME=$here
ip link set lo up
# Hides the machine's own sockets and settings, and keeps the containers' state out of it.
for folder in /run /dev/shm /etc/quorum; do [ ! -d $folder ] || mount -t tmpfs tmpfs $folder; done
mkdir -p /var/lib/containers "$here/containers"
mount --bind "$here/containers" /var/lib/containers

# The namespaces do not take a container's cgroups with them.
trap '[ -z "$(ls "$here/containers")" ] || podman rm --all --force --time 0 >/dev/null || true' EXIT
trap 'exit 1' TERM INT

# Runs one test, which stops at its first failing command. A failure shows the test's output, and that of `diagnose`: check NAME COMMAND…
check() {
    local name=$1 status
    shift
    set +e
    (set -eE; trap 'echo "failed: $BASH_COMMAND" >&2' ERR; "$@") >"$here/output" 2>&1
    status=$?
    set -e
    if [ $status = 0 ]; then echo "ok - $subject: $name"; return; fi
    echo "not ok - $subject: $name"
    { tail -n 25 "$here/output"; diagnose 2>&1 | tail -n 25 || true; } | cut -c1-240 | sed 's/^/    /'
}
diagnose() { :; }

# Repeats a command until it succeeds. The deadline only ends a wait that never will.
eventually() {
    local deadline=$((SECONDS + ${PATIENCE:-120}))
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt $deadline ] || { "$@"; return; }
        sleep 0.2
    done
}

equal() { [ "$1" = "$2" ] || fail "expected '$2', got '$1'"; }

# Expects a command to succeed and to print a pattern: prints PATTERN COMMAND…
prints() {
    local pattern=$1 output
    shift
    output=$("$@" 2>&1) && grep -qE -- "$pattern" <<<"$output" || { echo "expected success and '$pattern' from $*: $(tail -n 15 <<<"$output")" >&2; return 1; }
}

# Expects a command to fail and to print a pattern: refuses PATTERN COMMAND…
refuses() {
    local pattern=$1 output
    shift
    ! output=$("$@" 2>&1) && grep -qE -- "$pattern" <<<"$output" || { echo "expected failure and '$pattern' from $*: $(tail -n 15 <<<"$output")" >&2; return 1; }
}

# Starts a PostgreSQL in the subject's folder, so that nothing is left of it however the subject ends.
start_database() {
    local bin
    bin=$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | sort -V | tail -n 1) || fail "PostgreSQL is missing. 'make test' installs it."
    install -d -o postgres "$here/postgres"
    (
        cd "$here/postgres"
        runuser -u postgres -- "$bin/initdb" --pgdata data --auth trust --encoding UTF8 --locale C.UTF-8 --no-sync
        runuser -u postgres -- "$bin/pg_ctl" --pgdata data --log log --timeout 120 -o '-c fsync=off -c unix_socket_directories=' start
        "$bin/createdb" --host 127.0.0.1 --username postgres quorum
    ) >/dev/null
    export DATABASE_URL=postgres://postgres@127.0.0.1:5432/quorum
}

# Expects a page with some text, and the style sheet that it names: serves_page ORIGIN PATH PATTERN CURL…
serves_page() {
    local url=$1 path=$2 pattern=$3 page style
    shift 3
    page=$("$@" --fail --silent --show-error --location --max-time 120 "$url$path")
    grep -q "$pattern" <<<"$page" || fail "$path has no $pattern."
    style=$(grep -oE '/pkg/style-[A-Z0-9]+\.css' <<<"$page" | sed -n 1p) || fail "The page has no style sheet: the site is not built."
    prints '^200 text/css' "$@" --silent --max-time 120 --output /dev/null --write-out '%{http_code} %{content_type}' "$url$style"
}

# crun refuses machines that mix both versions of cgroups.
podman() { command podman --runtime runc --cgroup-manager cgroupfs --events-backend none "$@"; }

# podman's default limits can be above what this machine allows.
run_container() { podman run --ulimit "nofile=$(ulimit -Hn)" --ulimit nproc=8192 "$@"; }

# Sets $site_mounts, which give a container the built site of a debug binary and nothing else of its checkout.
mount_site() {
    site_mounts=() site_paths=''
    [ -n "$CHECKOUT" ] || return 0
    local site
    site=$(realpath "$CHECKOUT/target/site")
    mkdir -p "$here/checkout"/{server,target}
    if [ "$site" = "$CHECKOUT/target/site" ]; then mkdir "$here/checkout/target/site"; else ln -s "$site" "$here/checkout/target/site"; fi
    site_mounts=(--volume "$here/checkout:$CHECKOUT:ro" --volume "$site:$site:ro")
    site_paths="$CHECKOUT $site"
}
