//! Two servers on one database without a bus. A change on one closes or updates the other's sockets through the database.

use api::designs::DeleteDesign;
use api::proposals::{HoldProposal, SendForReview};
use api::tokens::{ListTokens, RevokeToken};
use bus::Hint;
use db::changes::{ChangeEvent, poll};
use futures::StreamExt;
use model::account::BrowserSession;
use model::ids::AccountId;
use model::token::Scope;
use sqlx::PgPool;

use super::{Fixture, OpenSockets, Server, TEXT, close_code, open_editor, open_events, open_with_token, promptly};

/// Starts a second server for making changes. The sockets are connected to the fixture's server.
async fn start_second_server(fixture: &Fixture) -> Server {
    Server::start(fixture.server.db.clone()).await
}

/// Calls an operation about Ada as the admin, on the given server.
async fn act_on_ada(fixture: &Fixture, at: &Server, verb: &str, more: &[(&str, &str)]) {
    let account = fixture.ada.account.to_string();
    let form = [&[("team", "payments"), ("account", account.as_str())], more].concat();
    at.signed_in_browser(fixture.admin.account).await.rpc(verb, &form).await.assert_ok();
}

#[testkit::test]
async fn removing_a_member_on_another_server_closes_their_documents(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut editor = fixture.open_editor().await;
    act_on_ada(&fixture, &start_second_server(&fixture).await, "teams/remove_member", &[]).await;
    assert_eq!(promptly(editor.until_closed()).await, 4403);
}

#[testkit::test]
async fn suspending_an_account_on_another_server_closes_all_its_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let sockets = OpenSockets::open(&fixture).await;
    act_on_ada(&fixture, &start_second_server(&fixture).await, "teams/suspend", &[("suspended", "true")]).await;
    sockets.assert_closed().await;
}

#[testkit::test]
async fn revoking_a_token_or_session_on_another_server_closes_its_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let other = start_second_server(&fixture).await;
    let token = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Read).await;
    let mut bot = open_with_token(&fixture.server, &token, fixture.proposal).await;
    bot.until(|bot| bot.step2_received > 0).await;
    let phone = fixture.server.signed_in_browser(fixture.ada.account).await;
    let (mut lost, hints) = (open_editor(&fixture.server, &phone, fixture.proposal).await, open_events(&fixture.server, &phone).await);

    let caller = fixture.ada.caller();
    let token = other.service.call(&caller, ListTokens {}).await.unwrap()[0].id;
    other.service.call(&caller, RevokeToken { token }).await.unwrap();
    assert_eq!(promptly(bot.until_closed()).await, 4401);
    lost.wait_handled().await;

    let mut kept = fixture.open_editor().await;
    let laptop = other.browser().with_cookie(&fixture.ada.browser.cookies().unwrap());
    let sessions: Vec<BrowserSession> = laptop.rpc("accounts/sessions", &[]).await.json();
    let ending = sessions.iter().find(|session| !session.current).unwrap();
    laptop.rpc("accounts/end_session", &[("key", &ending.key)]).await.assert_ok();
    assert_eq!((promptly(lost.until_closed()).await, promptly(close_code(hints)).await), (4401, 4401));
    kept.wait_handled().await;
}

#[testkit::test]
async fn a_role_change_on_another_server_applies_to_open_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let other = start_second_server(&fixture).await;
    let (mut editor, mut page) = (fixture.open_editor().await, open_events(&fixture.server, &fixture.ada.browser).await);
    act_on_ada(&fixture, &other, "teams/change_role", &[("role", "viewer")]).await;
    // Her page is told to reload its permissions, and her edits are refused.
    let word = serde_json::to_string(&Hint::Access { account: fixture.ada.account }).unwrap();
    promptly(async { while page.next().await.unwrap().unwrap().to_text().ok() != Some(word.as_str()) {} }).await;
    editor.insert(0, "mine ").await;
    promptly(editor.until(|editor| editor.refused == ["role"])).await;
    assert_eq!(fixture.text().await, TEXT);
    // Once she may write again, the server requests what it refused.
    act_on_ada(&fixture, &other, "teams/change_role", &[("role", "editor")]).await;
    promptly(editor.wait_saved()).await;
    assert_eq!(fixture.text().await, format!("mine {TEXT}"));
}

#[testkit::test]
async fn holding_releasing_or_deleting_on_another_server_applies_to_open_sockets(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let other = start_second_server(&fixture).await.service;
    let (ada, admin) = (fixture.ada.caller(), fixture.admin.caller());
    let mut editor = fixture.open_editor().await;
    other.call(&ada, SendForReview::new(fixture.proposal, vec![admin.account.into()])).await.unwrap();
    other.call(&ada, HoldProposal { proposal: fixture.proposal, held: true }).await.unwrap();
    editor.insert(0, "mine ").await;
    promptly(editor.until(|editor| editor.refused == ["held"])).await;
    other.call(&ada, HoldProposal { proposal: fixture.proposal, held: false }).await.unwrap();
    promptly(editor.wait_saved()).await;
    assert_eq!(fixture.text().await, format!("mine {TEXT}"));
    other.call(&admin, DeleteDesign { team: "payments".into(), number: 1, title: "Ledger".into() }).await.unwrap();
    assert_eq!(promptly(editor.until_closed()).await, 4404);
}

#[testkit::test]
async fn each_change_is_found_once_after_its_commit_in_any_order(db: PgPool) {
    let fixture = Fixture::new(db.clone()).await;
    let (ada, admin) = (fixture.ada.account, fixture.admin.account);
    let demote = |account: AccountId| sqlx::query("update members set role = 'viewer' where account = $1").bind(account.0);
    let start = poll(&db, None).await.unwrap();
    assert!(start.changes.is_empty(), "who looks for the first time has missed nothing");
    let mut early = db.begin().await.unwrap();
    demote(ada).execute(&mut *early).await.unwrap();
    demote(admin).execute(&db).await.unwrap();
    let first = poll(&db, Some(&start)).await.unwrap();
    assert_eq!(first.changes, [ChangeEvent::Access(admin)].into());
    early.commit().await.unwrap();
    let second = poll(&db, Some(&first)).await.unwrap();
    assert_eq!(second.changes, [ChangeEvent::Access(ada)].into());
    let third = poll(&db, Some(&second)).await.unwrap();
    assert!(third.changes.is_empty() && third.is_complete_since(&second));

    // Old rows are deleted. A server that was idle for that long rechecks everything.
    sqlx::query("update changes set at = at - interval '2 hours'").execute(&db).await.unwrap();
    fixture.server.service.clean_up().await;
    assert_eq!(fixture.server.count_rows("changes").await, 0);
}
