# Finds what this machine lacks, and installs nothing. make/needs.sh includes this file.

OLDEST_NODE=26
OLDEST_RUST=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
# What the first `make run` and `make test` take together.
MEMORY_GB=6 DISK_GB=11

if [ "$(uname -s)" = Darwin ]; then system=macos; elif has dnf; then system=dnf; elif has apt-get; then system=apt; else system=other; fi

# All problems, and the Debian packages for those that apt can fix.
problems=() installable=()

# Records a problem: problem SENTENCE REMEDY
problem() { problems+=("$1"$'\n'"    $2"); }

# Records a missing program, with this system's command for it: missing NAME APT_PACKAGES DNF_PACKAGES MACOS_COMMAND
missing() {
    case $system in
        apt) problem "$1 is missing." "sudo apt-get install $2" && installable+=("$2") ;;
        dnf) problem "$1 is missing." "sudo dnf install $3" ;;
        macos) problem "$1 is missing." "$4" ;;
        other) problem "$1 is missing." "Install it with your package manager. Debian calls it: $2" ;;
    esac
}

# Prints a program's major and minor version, or nothing if the program does not run.
version_of() { "$1" --version 2>/dev/null | sed -nE '1s/[^0-9]*([0-9]+\.[0-9]+).*/\1/p' || true; }

is_older() { [ "$(printf '%s\n' "$1" "$2" | sort -t. -k1,1n -k2,2n | sed -n 1p)" != "$2" ]; }

# Records a problem unless a version is recent enough: check_version NAME FOUND OLDEST REMEDY
check_version() {
    if [ -z "$2" ]; then
        problem "$1 $3 or newer is missing." "$4"
    elif is_older "$2" "$3"; then
        problem "$1 $2 is too old. Quorum needs $3 or newer." "$4"
    fi
}

check_rust() {
    local found remedy="curl --proto '=https' -sSf https://sh.rustup.rs | sh    # then open a new terminal"
    found=$(RUSTUP_AUTO_INSTALL=0 version_of rustc)
    if has rustup; then
        # rustup fetches the version of rust-toolchain.toml later.
        [ -n "$found" ] || ! has rustc || return 0
        remedy='export PATH="$HOME/.cargo/bin:$PATH"    # puts the Rust of rustup first'
    fi
    check_version Rust "$found" "$OLDEST_RUST" "$remedy"
}

# Homebrew's Rust lacks the linker for WebAssembly, which the build would notice only at its end.
check_wasm_linker() {
    local sysroot
    [ "$system" = macos ] && sysroot=$(RUSTUP_AUTO_INSTALL=0 rustc --print sysroot 2>/dev/null) || return 0
    ! ls "$sysroot"/lib/rustlib/*/bin/rust-lld >/dev/null 2>&1 || return 0
    problem "The Rust in $sysroot has no rust-lld, which links the pages. Homebrew's Rust lacks it." \
        "brew uninstall rust && curl --proto '=https' -sSf https://sh.rustup.rs | sh    # then open a new terminal"
}

check_node() {
    # Linux distributions package older versions.
    local remedy="nvm install $OLDEST_NODE    # https://nodejs.org/en/download shows how to get nvm"
    [ "$system" != macos ] || remedy='brew install node'
    check_version Node.js "$(version_of node)" "$OLDEST_NODE" "$remedy"
    ! has node || has npm || missing npm npm npm "$remedy"
}

# The compiler is run, because macOS has a stub of that name and Debian's gcc can come without headers.
check_compiler() {
    cc -E -x c - <<<'#include <stdlib.h>' >/dev/null 2>&1 || missing 'A C compiler' 'gcc libc6-dev' gcc 'xcode-select --install'
}

check_git() { has git || missing git git git 'xcode-select --install'; }

check_postgres() {
    local found offered='' remedy='See https://www.postgresql.org/download'
    [ "$system" != macos ] || remedy='brew install postgresql@18'
    found=$(installed_postgres | sed -n '1s/ .*//p')
    if [ "$system" = apt ] && is_older "${found:-0}" "$OLDEST_POSTGRES"; then
        remedy='sudo apt-get install postgresql-common && sudo /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh && sudo apt-get install postgresql-18'
        offered=$(apt-cache show --no-all-versions postgresql 2>/dev/null | sed -nE 's/^Version: ([0-9]+).*/\1/p') || true
    fi
    if [ -n "$found" ]; then
        check_version PostgreSQL "$found" "$OLDEST_POSTGRES" "$remedy"
    elif [ -n "$offered" ] && is_older "$offered" "$OLDEST_POSTGRES"; then
        problem "PostgreSQL $OLDEST_POSTGRES or newer is missing, and this system offers only version $offered." "$remedy"
    else
        missing "PostgreSQL${POSTGRES_BIN:+ in POSTGRES_BIN}" postgresql postgresql-server "$remedy"
    fi
}

# Docker leaves the dev container's mount points to root, and so does an earlier `sudo make run`.
check_folders() {
    local name
    for name in target .data; do
        [ ! -e $name ] || [ -w $name ] || problem "You may not write in the folder $name." "sudo chown -R $(id -u) $name"
    done
}

# PostgreSQL refuses a folder that others can open, and under WSL a Windows drive has only such folders.
check_permissions() {
    local probe=.data/probe-$$
    mkdir -p "$probe" 2>/dev/null || return 0
    chmod 700 "$probe" 2>/dev/null || true
    [[ $(ls -ld "$probe") == drwx--[-S]---* ]] ||
        problem "This drive keeps no file permissions, which PostgreSQL needs." 'git clone . ~/quorum && cd ~/quorum'
    rm -r "$probe"
}

# Debian keeps these off an ordinary user's path.
check_daemons() {
    local name
    for name in nats-server pgbouncer; do
        has "$name" || [ -x "/usr/sbin/$name" ] || missing "$name" "$name" "$name" "brew install $name"
    done
}

check_browser() {
    [ -z "${CHROMIUM:-}" ] || has "$CHROMIUM" || problem "CHROMIUM names '$CHROMIUM', which is not a program." 'unset CHROMIUM'
}

check_port() {
    local port=${PORT:-3000} remedy='make run PORT=4000'
    [ "$port" != 4000 ] || remedy='make run PORT=4001'
    if ! [[ $port =~ ^[1-9][0-9]{0,4}$ ]] || [ "$port" -gt 65535 ]; then
        problem "PORT is '$port', but must be a number from 1 to 65535." "$remedy"
    elif has node && ! free_port "$port" >/dev/null 2>&1; then
        problem "Port $port is in use or reserved. Stop the program that uses it, or choose another port." "$remedy"
    fi
}

# Prints the bytes of memory that this machine has, or the container's limit if that is lower.
memory_bytes() {
    if [ "$system" = macos ]; then
        sysctl -n hw.memsize
    else
        { echo $(($(getconf _PHYS_PAGES) * $(getconf PAGESIZE))) && grep -sv max /sys/fs/cgroup/memory.max; } | sort -n | sed -n 1p
    fi
}

# Prints how many compilers each of the two builds may run. Docker Desktop has all of a laptop's cores, but only half of its memory.
build_jobs() {
    local cores jobs
    cores=$(getconf _NPROCESSORS_ONLN) jobs=$(($(memory_bytes) / 2000000000 - 1))
    [ $jobs -le "$cores" ] || jobs=$cores
    echo $((jobs < 1 ? 1 : jobs))
}

# Only warns, because swap or a shared target folder can make up for either.
warn_of_resources() {
    local memory disk folder=.
    [ ! -e target ] || folder=target/
    memory=$(memory_bytes 2>/dev/null) || true
    if [ -n "$memory" ] && [ $((memory / 1000000000)) -lt $MEMORY_GB ]; then
        say "Warning: the build can need $MEMORY_GB GB of memory, and there are $((memory / 1000000000)). If it is killed, add memory or swap."
    fi
    disk=$(df -Pk "$folder" | sed -nE '2s/.* ([0-9]+) +[0-9]+% .*/\1/p') || true
    if [ -n "$disk" ] && [ $((disk * 1024 / 1000000000)) -lt $DISK_GB ]; then
        say "Warning: building and testing take $DISK_GB GB of disk, and $((disk * 1024 / 1000000000)) are free."
    fi
}
