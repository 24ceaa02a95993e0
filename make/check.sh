#!/usr/bin/env bash
# Formatting, lints and the guards of the house, the quick ones first: `make check`.
source "$(dirname "$0")/lib.sh"

bash make/needs.sh lints tests
stage "formatting, TypeScript, guards"
cargo fmt --all --check
cargo fmt --manifest-path fuzz/Cargo.toml --check

# Their own: libfuzzer-sys and the two that it needs.
own=$(comm -13 <(grep ^checksum Cargo.lock | sort) <(grep ^checksum fuzz/Cargo.lock | sort) | wc -l)
{ [ "$own" -le 3 ] && cargo update --workspace --locked --quiet --manifest-path fuzz/Cargo.toml; } ||
    fail "Run 'cp Cargo.lock fuzz/Cargo.lock && cargo metadata --manifest-path fuzz/Cargo.toml >/dev/null' and commit fuzz/Cargo.lock."

bash make/lint.sh
node make/checks/layers.mjs
node make/checks/operations.mjs
(cd app/editor && npm run --silent check)
(cd end2end && npm run --silent check)

# The browser's half holds nothing of the server's.
tree=$(cargo tree -p app --features hydrate --target wasm32-unknown-unknown -e normal --prefix none)
for crate in sqlx yrs argon2 axum tokio image object_store utoipa; do
    ! grep -q "^$crate v" <<<"$tree" || fail "$crate is in the browser's half: see 'cargo tree -p app --features hydrate -i $crate'"
done
# CodeMirror's own `view.focus()` never scrolls.
! git --no-pager grep --untracked -nP '(?<!view|handle)\.focus\(|(?<!EditorView)\.scrollIntoView\(|\bscrollBy\(|\.scroll(Top|Left) *[-+]?= |\.showModal\(' -- app/editor/src ':!app/editor/src/base/viewport' ||
    fail "All scrolling and focusing goes through app/editor/src/base/viewport."
# Only a release's WebAssembly lacks debug formatting (make/site/wasm.mjs), so the browser tests would miss this mistake.
! git --no-pager grep --untracked -nE ':#?\?\}' -- app/src || fail "In a release, {:?} prints nothing in the browser. Use the values themselves."
# Highlights repeat the tokens' colours, for speed.
colours() { grep -oE 'oklch\(([0-9.]+ ){2}[0-9.]+' "$1" | sort -u; }
! comm -23 <(colours style/components/passage_marks.css) <(colours style/tokens.css) | grep . || fail "passage_marks.css has colours that tokens.css lacks."
# Only the doors know Leptos.
! cargo tree -p service -e normal --prefix none | grep '^leptos' >/dev/null || fail "A crate below the doors needs Leptos: see 'cargo tree -p service -i leptos'"
features=$(grep -rn 'cfg(feature' app/src | wc -l)
[ "$features" -le 2 ] || fail "$features cfg(feature) lines in app; two at most"
! git grep -l '^test = false' '*/Cargo.toml' | sed 's|Cargo.toml$|src/|' | xargs git grep --untracked -nE '^ *#\[(cfg\(test\)|(\w+::)?test)' -- ||
    fail "Tests in a crate with 'test = false' never run. Move the code to a pure crate, or test it from crates/service/tests or server/tests."

stage "the types that Rust declares for TypeScript"
bash make/types.sh --check

stage "Clippy and queries${LINTED:+, building the tests}"
# Only a release builds the splitter.
cargo clippy --quiet --package wasm-parts --features split -- -Dwarnings
# Asking a database about the queries compiles `db` and all above it anew, so it is done only when something has changed.
queries=$(git ls-files -z --cached --others --exclude-standard crates/db migrations .sqlx Cargo.lock | xargs -0 cksum 2>&1 | git hash-object --stdin) || true
if [ "$queries" != "$(cat target/queries 2>/dev/null)" ]; then
    bash make/queries.sh target/sqlx-fresh
    diff -rq .sqlx target/sqlx-fresh || fail "Run 'make queries' and commit .sqlx."
    echo "$queries" >target/queries
fi
node make/progress.mjs "the Rust code" clippy
