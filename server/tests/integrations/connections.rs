//! Adding a connection, from what people paste, and what its row says.

use api::integrations::{AddConnection, TestConnection};
use model::integration::ConnectionKind::{Gitea, Webhook};
use sqlx::PgPool;
use testkit::world::{conflict_code, invalid_field};

use super::code_hosts::host::{COMMIT, Host, signature};
use super::fixture::{Fixture, Receiver, SLUG, new_connection};

#[testkit::test]
async fn a_pasted_address_works_and_its_path_is_stored_only_sealed(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let added = f.connect(Webhook, &format!(" <{}/hooks/sesame/grün?key=opens1234#top>\n", receiver.url), "").await;
    assert_eq!(format!("http://{}", added.connection.label), format!("{}/…1234", receiver.url));
    f.service.call(&f.di, TestConnection { team: SLUG.into(), connection: added.connection.id }).await.unwrap();
    assert_eq!(receiver.take()[0].path, "/hooks/sesame/gr%C3%BCn?key=opens1234");
    let everything =
        "select concat(c, encode(secrets, 'escape'), array(select e from security_events e), array(select d from deliveries d))
        from connections c";
    let stored: String = sqlx::query_scalar(everything).fetch_one(&f.db).await.unwrap();
    assert!(!stored.contains("sesame") && !stored.contains(&added.secret.unwrap()), "{stored}");
}

#[testkit::test]
async fn a_bad_address_an_unknown_type_and_the_21st_connection_are_refused(db: PgPool) {
    let (f, url) = (Fixture::new(db).await, Receiver::start().await.url);
    let long = format!("{url}/{}", "a".repeat(2_000));
    for bad in ["", "127.0.0.1/hook", &url.replace("http", "ftp"), &url.replace("//", "//ada:pw@"), &format!("{url}/a or {url}/b"), &long] {
        assert_eq!(invalid_field(f.service.call(&f.di, new_connection(Webhook, bad)).await), "url", "{bad}");
    }
    let unknown = AddConnection { types: vec!["proposal.send".into()], ..new_connection(Webhook, &url) };
    assert_eq!(invalid_field(f.service.call(&f.di, unknown).await), "types");
    for _ in 0..20 {
        f.connect(Webhook, &url, "").await;
    }
    assert_eq!(conflict_code(f.service.call(&f.di, new_connection(Webhook, &url)).await), "too-many-connections");
}

#[testkit::test]
async fn a_code_host_looks_healthy_only_once_it_has_sent_a_pull_request(db: PgPool) {
    let f = Fixture::new(db).await;
    let (host, admin) = (Host::connect(&f, Gitea, false).await, f.server.signed_in_browser(f.di.account).await);
    let shows = async |text: &str| admin.get("/teams/payments/settings/integrations").await.text.contains(text);
    let push = async |secret: &str| host.post(&[("x-github-event", "push"), ("x-hub-signature-256", &signature(secret, "{}"))], "{}").await;
    assert!(shows("No events yet").await);
    push("wrong").await;
    host.post(&[("x-github-event", "ping"), ("x-hub-signature-256", &signature(&host.secret, "{}"))], "{}").await.assert_ok();
    assert_eq!(f.connection(host.id).await.last_event_at, None);
    push(&host.secret).await.assert_ok();
    assert!(shows("No pull requests").await && shows("not only pushes").await);
    host.send(&host.event(7, "Typo", COMMIT)).await;
    f.server.advance_clock(time::Duration::MINUTE);
    push(&host.secret).await.assert_ok();
    let row = f.connection(host.id).await;
    assert!(row.last_pull_request_at.unwrap() < row.last_event_at.unwrap() && !shows("No pull requests").await);
}

#[testkit::test]
async fn a_design_in_review_shows_the_pull_request_that_waits_for_it(db: PgPool) {
    let f = Fixture::new(db).await;
    f.sent_proposal().await;
    let host = Host::connect(&f, Gitea, false).await;
    host.send(&host.event(7, "D-1", COMMIT)).await;
    let page = f.server.signed_in_browser(f.bo.account).await.get("/teams/payments/designs/1").await.text;
    assert!(page.contains("1 open pull request") && page.contains(r#"href="https://git.example.org/acme/ledger/pull/7""#));
}
