//! Which crates a log filter names, and what the default filter leaves out.

use server::cli::log::{expand, is_ours};
use sqlx::PgPool;

use crate::operating::support::{Running, quorum, url_of, wait_until};

#[test]
fn server_stands_for_every_crate() {
    assert!(expand("info,server=debug").starts_with("info,server=debug,backup=debug,bus=debug,"));
    assert_eq!(expand("warn,server::rooms::room=debug"), "warn,server::rooms::room=debug,rooms::room=debug");
    assert_eq!(expand("info,sqlx=warn,server::web=debug,server_fn=off"), "info,sqlx=warn,server::web=debug,server_fn=off");
    assert!(is_ours("rooms::committer") && is_ours("server::web") && !is_ours("sqlx::query"));
}

#[testkit::test(slow)]
async fn successful_health_probes_are_not_logged(db: PgPool) {
    let server = Running::start(&mut quorum(&url_of(&db), &["serve"])).await;
    for path in ["/healthz", "/readyz", "/api/v1/openapi.json"] {
        assert!(reqwest::get(format!("{}{path}", server.url)).await.expect("a response").status().is_success(), "{path}");
    }
    wait_until("the last request is logged", async || server.output().contains("openapi.json")).await;
    assert!(!server.output().contains("/healthz") && !server.output().contains("/readyz"), "{}", server.output());
}
