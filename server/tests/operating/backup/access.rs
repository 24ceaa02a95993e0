//! A restore brings back access that was taken away since the backup. The server's log lists what to repeat, and the operator is told.

use serde_json::{Value, json};
use sqlx::PgPool;
use time::Duration;

use super::fixture::{World, assert_says, restore};
use crate::common::{Browser, Server};
use crate::operating::support::{Running, empty_database, quorum, succeed, wait_until};

/// Returns the action, the subject's address and the detail of each line that is marked as one to repeat.
fn to_repeat(server: &Running) -> Vec<Value> {
    let output = server.output();
    let lines = output.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    lines.filter(|line| line["repeat"] == true).map(|line| json!([line["action"], line["subject_email"], line["detail"]])).collect()
}

#[testkit::test(slow)]
async fn the_servers_log_lists_what_to_repeat_even_if_a_command_did_it(db: PgPool) {
    let world = World::new(db).await;
    let server = Running::start(&mut quorum(&world.url, &["serve", "--log-format", "json"])).await;
    let ada = Browser::new(&server.url, &server.url).with_cookie(&world.ada.browser.cookies().unwrap());
    ada.rpc("tokens/create", &[("team", "payments"), ("name", "ci"), ("scope", "read")]).await.assert_ok();
    ada.rpc("readers/restrict", &[("team", "payments"), ("number", "1"), ("restricted", "true")]).await.assert_ok();
    succeed(&mut quorum(&world.url, &["account", "suspend", "--email", "bo@example.org"])).await;
    wait_until("the server logs the suspension", async || server.output().contains("suspended")).await;
    assert_eq!(
        to_repeat(&server),
        [
            json!(["restricted", null, "D-1 of payments"]),
            json!(["reader_added", "ada@example.org", "D-1 of payments"]),
            json!(["suspended", "bo@example.org", ""])
        ]
    );
}

#[testkit::test(slow)]
async fn the_command_and_the_operators_page_say_what_a_restore_has_undone(db: PgPool) {
    let world = World::new(db.clone()).await;
    world.server.make_operator(&world.ada).await;
    assert!(!world.ada.browser.get("/operator").await.text.contains("Last restore"));
    let target = empty_database(&db).await;
    let restored = restore(&target, &world.back_up().await, &[]).await;
    let server = Server::start(PgPool::connect(&target).await.unwrap()).await;
    let page = async |path| server.signed_in_browser(world.ada.account).await.get(path).await.text;
    assert_says(&restored, 0, "repeat any later changes of access");
    for words in ["Restrictions", "guest links", "Suspensions", "old server’s log"] {
        assert!(page("/operator").await.contains(words), "{words}");
    }
    assert!(page("/operator/events").await.contains("Restored from a backup"));

    let restore_facts = async || {
        let browser = server.signed_in_browser(world.ada.account).await;
        browser.rpc("operator/status", &[]).await.json::<Value>()["restore"].take()
    };
    let before = restore_facts().await;
    succeed(quorum(&target, &["backup"]).arg(world.file("later.tar"))).await;
    assert!(before["backup"].is_string() && restore_facts().await == before, "a later backup changes nothing: {before}");
    server.advance_clock(Duration::days(31));
    assert!(page("/operator").await.contains("Open to everybody"), "a closed server never stops saying so");
    succeed(&mut quorum(&target, &["recovery", "open"])).await;
    let later = page("/operator").await;
    assert!(later.contains("Last restore") && !later.contains("Suspensions"));
}
