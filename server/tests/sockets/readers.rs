//! `/sync/{proposal}?presence=1`: the people on a proposal's page see each other, and nothing of the text.

use api::designs::DeleteDesign;
use serde_json::json;
use sqlx::PgPool;

use super::{Client, Fixture, Person, TEXT, document, promptly, socket_request};

async fn attend(fixture: &Fixture, who: &Person) -> Client {
    let path = format!("/sync/{}?presence=1", fixture.proposal);
    let mut client = Client::connect(socket_request(&fixture.server, &who.browser, &path), document()).await;
    client.until(|client| client.audience.is_some()).await;
    client
}

#[testkit::test]
async fn readers_see_each_other_under_their_real_names_until_they_leave(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = attend(&fixture, &fixture.ada).await;
    ada.send_presence(1, 1, r#"{"user":{"name":"Mallory"},"presenting":{"turn":1},"view":{"offset":12}}"#).await;
    ada.until(|ada| ada.audience == Some((1, 0))).await;

    let mut late = attend(&fixture, &fixture.admin).await;
    let state = &late.presence[&1].1;
    assert_eq!((&state["user"]["name"], &state["view"]["offset"]), (&json!(fixture.ada.caller().name), &json!(12)));
    late.send_presence(2, 1, r#"{"following":true}"#).await;
    ada.until(|ada| ada.audience == Some((2, 1))).await;
    drop(late);
    ada.until(|ada| ada.audience == Some((1, 0))).await;
    assert!(ada.presence[&2].1.is_null());
}

#[testkit::test]
async fn a_reader_neither_gets_nor_changes_the_text_and_writers_get_no_readers(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (mut reader, mut editor) = (attend(&fixture, &fixture.admin).await, fixture.open_editor().await);
    reader.insert(0, "ignored ").await;
    reader.wait_handled().await;
    editor.insert(0, "New ").await;
    editor.wait_saved().await;
    editor.wait_handled().await;
    reader.wait_handled().await;

    assert_eq!((reader.step1_received, reader.step2_received, reader.updates), (0, 0, 0));
    assert_eq!(fixture.text().await, format!("New {TEXT}"));
    assert_eq!((reader.presence.len(), editor.presence.len(), editor.audience), (1, 1, None), "each sees only itself");
}

#[testkit::test]
async fn pages_that_are_only_read_do_not_use_up_the_sockets_for_writing(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut readers = Vec::new();
    for _ in 0..rooms::Limits::default().sockets_per_account {
        readers.push(attend(&fixture, &fixture.ada).await);
    }
    let mut editor = fixture.open_editor().await;
    editor.insert(0, "New ").await;
    editor.wait_saved().await;
    assert_eq!(fixture.text().await, format!("New {TEXT}"));
}

#[testkit::test]
async fn a_reader_is_closed_when_the_membership_or_the_design_goes(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (mut ada, mut admin) = (attend(&fixture, &fixture.ada).await, attend(&fixture, &fixture.admin).await);
    fixture.act_on_ada("teams/remove_member", &[]).await;
    assert_eq!(promptly(ada.until_closed()).await, 4403);
    let delete = DeleteDesign { team: "payments".into(), number: 1, title: "Ledger".into() };
    fixture.server.service.call(&fixture.admin.caller(), delete).await.unwrap();
    assert_eq!(promptly(admin.until_closed()).await, 4404);
}
