//! Which crates a log filter names.

use server::cli::log::{expand, is_ours};

#[test]
fn server_stands_for_every_crate() {
    assert!(expand("info,server=debug").starts_with("info,server=debug,backup=debug,bus=debug,"));
    assert_eq!(expand("warn,server::rooms::room=debug"), "warn,server::rooms::room=debug,rooms::room=debug");
    assert_eq!(expand("info,sqlx=warn,server::web=debug,server_fn=off"), "info,sqlx=warn,server::web=debug,server_fn=off");
    assert!(is_ours("rooms::committer") && is_ours("server::web") && !is_ours("sqlx::query"));
}
