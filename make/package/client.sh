#!/usr/bin/env bash
# Builds the client for this machine, and packs it in target/package/files: client.sh SYSTEM, such as macos-arm64 or windows-amd64.
source "$(dirname "$0")/lib.sh"
name=quorum-client-$version-$1 program=quorum flags=()

if [[ $1 == windows-* ]]; then
    program=quorum.exe
    # Otherwise the program would need Visual C++'s redistributable.
    flags=(--config 'build.rustflags = ["-Ctarget-feature=+crt-static"]')
fi
cargo build --locked --release --package quorum-client "${flags[@]}"
mkdir -p "target/package/$name" target/package/files
cp "target/release/$program" LICENSE-* "target/package/$name"
tar -C target/package -czf "target/package/files/$name.tar.gz" "$name"
