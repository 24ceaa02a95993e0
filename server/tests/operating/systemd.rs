//! What the server tells a service manager.

use sqlx::PgPool;
use tokio::net::UnixDatagram;

use super::support::{Running, quorum, url_of};

#[testkit::test(slow)]
async fn the_server_says_when_it_is_ready(db: PgPool) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("notify");
    let (manager, mut message) = (UnixDatagram::bind(&path).unwrap(), Vec::with_capacity(64));
    let server = Running::start(quorum(&url_of(&db), &["serve"]).env("NOTIFY_SOCKET", &path)).await;
    manager.recv_buf(&mut message).await.unwrap();
    assert_eq!(message, b"READY=1");
    assert_eq!(reqwest::get(format!("{}/readyz", server.url)).await.unwrap().status(), 200);
    assert!(include_str!("../../../deploy/quorum.service").contains("\nType=notify\n"));
}
