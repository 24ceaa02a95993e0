//! The ways in that an earlier release stored still work in this one.

use model::account::Me;
use model::role::Role;
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, Server};
use crate::signing_in::provider::token_status;

/// Ada's token, her invitation and Bo's password link in format 0031.
const SECRETS: &str = "
    insert into tokens (id, account, team, name, token_hash, hint, scope, created_at)
    select gen_random_uuid(), account, team, 'ci', sha256('quorum_of_before'), 'quorum_of_b', 'write', now() from members;
    insert into invitations (id, team, token_hash, role, invited_by, created_at, expires_at)
    select gen_random_uuid(), team, sha256('invitation'), 'editor', account, now(), now() + interval '7 days' from members;
    insert into password_resets (token_hash, account, created_at, expires_at)
    select sha256('reset'), id, now(), now() + interval '1 hour' from accounts where name = 'bo';
";

#[testkit::test(no_schema)]
async fn sessions_passwords_tokens_and_links_of_format_0031_still_work(db: PgPool) {
    db::MIGRATIONS.run_to(31, &db).await.unwrap();
    let server = Server::start(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Admin).await;
    let bo = server.create_account("bo").await;
    sqlx::raw_sql(SECRETS).execute(&server.db).await.unwrap();

    db::MIGRATIONS.run(&server.db).await.unwrap();
    let (browser, password) = (server.browser(), "herons by the weir");
    browser.rpc("accounts/reset_password", &[("link", "reset"), ("password", password)]).await.assert_ok();
    browser.sign_in(&bo.email, password).await.assert_ok();
    assert_eq!(browser.rpc("teams/get", &[("team", "payments")]).await.status, 404, "an upgrade opens no team");
    browser.rpc("accounts/accept_invitation", &[("invitation", "invitation")]).await.assert_ok();
    assert_eq!(browser.rpc("accounts/me", &[]).await.json::<Me>().teams[0].role, Role::Editor);

    // Longer than a company sign-in or its tokens would last.
    server.advance_clock(Duration::days(8));
    assert_eq!((ada.browser.signed_in_name().await.as_deref(), token_status(&server, "quorum_of_before").await), (Some("ada"), 200));
    server.browser().sign_in(&ada.email, PASSWORD).await.assert_ok();
    let by_hand = [("team", "payments"), ("account", &bo.account.to_string()), ("role", "admin")];
    ada.rpc("teams/change_role", &by_hand).await.assert_ok();
    ada.rpc("teams/change_role", &[("team", "payments"), ("account", &ada.account.to_string()), ("role", "editor")]).await.assert_ok();
}
