//! The `Authorization` header of a webhook or a channel: where it goes, and where it never does.

use api::integrations::{AddConnection, RenewSecret, TestConnection};
use model::ids::ConnectionId;
use model::integration::ConnectionKind::{self, MattermostChannel, SlackChannel, TeamsChannel, Webhook};
use serde_json::json;
use sqlx::PgPool;

use super::fixture::{Answer, Fixture, Receiver, SLUG, new_connection};

const HEADER: &str = "Bearer sesame";

async fn connect(f: &Fixture, kind: ConnectionKind, receiver: &Receiver) -> ConnectionId {
    let add = AddConnection { authorization: HEADER.into(), ..new_connection(kind, &receiver.url) };
    f.service.call(&f.di, add).await.unwrap().connection.id
}

async fn sent_header(f: &Fixture, connection: ConnectionId, receiver: &Receiver) -> String {
    f.service.call(&f.di, TestConnection { team: SLUG.into(), connection }).await.unwrap();
    receiver.take().pop().unwrap().header("authorization").into()
}

#[testkit::test]
async fn a_header_is_in_no_page_or_table_even_if_echoed_and_follows_no_redirect(db: PgPool) {
    let (f, receiver, elsewhere) = (Fixture::new(db).await, Receiver::start().await, Receiver::start().await);
    for (kind, status) in [(Webhook, 307), (Webhook, 200), (SlackChannel, 401), (MattermostChannel, 308), (TeamsChannel, 500)] {
        let location = format!("{}/sesame", elsewhere.url);
        receiver.answer(move |request| Answer::text(status, request.header("authorization")).header("location", &location));
        assert_eq!(sent_header(&f, connect(&f, kind, &receiver).await, &receiver).await, HEADER);
    }
    f.sent_proposal().await;
    f.deliver().await;
    let events = receiver.take();
    assert!(events.len() >= 5 && events.iter().all(|event| event.header("authorization") == HEADER) && elsewhere.requests().is_empty());
    let everything = "select concat(array(select concat(c, encode(secrets, 'escape')) from connections c),
        array(select e from security_events e), array(select d from deliveries d), array(select entry from audit))";
    let stored: String = sqlx::query_scalar(everything).fetch_one(&f.db).await.unwrap();
    let page = f.server.signed_in_browser(f.di.account).await.get("/teams/payments/settings/integrations").await.text;
    assert!(page.contains("have an Authorization header") && !page.contains("sesame") && !stored.contains("sesame"), "{stored}");
}

#[testkit::test]
async fn a_header_stays_until_it_is_removed_or_the_host_changes(db: PgPool) {
    let (f, first, second) = (Fixture::new(db).await, Receiver::start().await, Receiver::start().await);
    let hook = connect(&f, Webhook, &first).await;
    f.service.call(&f.di, RenewSecret { team: SLUG.into(), connection: hook }).await.unwrap();
    for (edit, receiver, header) in [
        (json!({ "name": "Wiki", "url": format!("{}/new", first.url), "authorization": " " }), &first, HEADER),
        (json!({ "url": second.url }), &second, ""),
        (json!({ "url": first.url, "authorization": "Basic b3Blbg==" }), &first, "Basic b3Blbg=="),
        (json!({ "remove_authorization": true }), &first, ""),
    ] {
        assert_eq!(f.edit_connection(hook, edit).await.unwrap().has_authorization, !header.is_empty());
        assert_eq!(sent_header(&f, hook, receiver).await, header);
    }
    f.edit_connection(hook, json!({ "authorization": HEADER })).await.unwrap();
    let secure = first.url.replace("http", "https");
    assert!(!f.edit_connection(hook, json!({ "url": secure })).await.unwrap().has_authorization);
    let moves = sqlx::query_scalar("select detail from security_events where action = 'connection_moved'");
    let moves: Vec<String> = moves.fetch_all(&f.db).await.unwrap();
    assert!(moves.len() == 3 && moves.iter().any(|one| one.ends_with(&format!("from {} to {secure}", first.url))), "{moves:?}");
}
