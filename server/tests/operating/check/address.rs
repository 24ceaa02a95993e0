//! The line address.

use axum::Router;
use axum::routing::get;
use http::{StatusCode, Uri};
use sqlx::PgPool;
use tokio_util::sync::CancellationToken;

use super::{Report, answer_with, check, relay, serve};
use crate::common::port::free_port;
use crate::operating::certificates::Certificates;
use crate::operating::support::{Running, empty_database, quorum, url_of};

async fn report(database_url: &str, public_url: &str) -> Report {
    Report::of(check(database_url).env("QUORUM_PUBLIC_URL", public_url)).await
}

#[testkit::test(slow)]
async fn check_tries_the_certificate_and_a_websocket_through_a_proxy(db: PgPool) {
    let certificates = Certificates::new();
    // Each needs the other's port, so the server's is chosen first.
    let port = free_port();
    let url = format!("https://127.0.0.1:{}", relay(port, Some(certificates.acceptor.clone()), CancellationToken::new()).await);
    let _server =
        Running::start(&mut quorum(&url_of(&db), &["serve", "--public-url", &url, "--listen", &format!("127.0.0.1:{port}")])).await;
    let mut command = check(&url_of(&db));
    command.env("QUORUM_PUBLIC_URL", &url).env("SSL_CERT_FILE", &certificates.authority);
    Report::of(&mut command).await.says("ok address", &[&url, "websockets get through"]);
    let other = Certificates::new();
    Report::of(command.env("SSL_CERT_FILE", &other.authority)).await.says("wrong address", &["The certificate of", "QUORUM_PUBLIC_URL"]);
}

#[testkit::test(slow)]
async fn check_tells_apart_the_ways_to_reach_the_wrong_quorum(db: PgPool) {
    let server = Running::start(&mut quorum(&url_of(&db), &["serve"])).await;
    report(&empty_database(&db).await, &server.url).await.says("wrong address", &["another database", "QUORUM_PUBLIC_URL"]);

    let port = server.url.rsplit(':').next().unwrap().parse().unwrap();
    let unknown_to_it = format!("http://127.0.0.1:{}", relay(port, None, CancellationToken::new()).await);
    report("", &unknown_to_it).await.says("wrong address", &["Restart the server with this QUORUM_PUBLIC_URL"]);

    let upstream = server.url.clone();
    let without_upgrade = serve(Router::new().fallback(move |uri: Uri| async move {
        let response = reqwest::get(format!("{upstream}{uri}")).await.unwrap();
        (response.status(), response.bytes().await.unwrap())
    }));
    report("", &without_upgrade.await).await.says("wrong address", &["websocket", "400", "Upgrade", "QUORUM_PUBLIC_URL"]);
}

#[testkit::test(slow)]
async fn check_tells_apart_what_else_may_answer_at_the_address() {
    for (status, text, part) in [
        (200, "It works!", "A server other than Quorum"),
        (302, "", "A server other than Quorum"),
        (502, "Bad Gateway", "does not reach Quorum"),
        (503, "the database does not answer", "is not ready"),
    ] {
        report("", &answer_with(status, text).await).await.says("wrong address", &[part, "_URL"]);
    }
    Report::of(&mut check("")).await.says("wrong address", &["cannot be reached", "QUORUM_LISTEN"]);
    let only_ready = Router::new().route("/readyz", get(async || "ready"));
    report("", &serve(only_ready.clone()).await).await.says("wrong address", &["gets the response 404"]);
    let hangs_up = only_ready.fallback(async || (StatusCode::SWITCHING_PROTOCOLS, [("connection", "upgrade"), ("upgrade", "websocket")]));
    report("", &serve(hangs_up).await).await.says("wrong address", &["is cut off", "Upgrade"]);
}
