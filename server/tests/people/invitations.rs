//! Invitation links for joining a team.

use model::error::AppError;
use model::role::Role;
use model::team::{Invitation, Team};
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, PASSWORD, Person, Server, ServerOptions, TestResponse};

async fn invite(admin: &Person, role: &str) -> String {
    let link = admin.invite("payments", "", role).await;
    link.link.rsplit('/').next().expect("a secret").to_owned()
}

async fn sign_up(server: &Server, invitation: &str, email: &str) -> (Browser, TestResponse) {
    let browser = server.browser();
    let form = [("invitation", invitation), ("name", "New"), ("email", email), ("password", PASSWORD)];
    let answer = browser.rpc("accounts/sign_up", &form).await;
    (browser, answer)
}

#[testkit::test]
async fn an_invitation_can_be_used_once(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let admin = server.create_member(team, "admin", Role::Admin).await;
    let secret = invite(&admin, "editor").await;
    let welcome: model::account::InvitationPreview = server.browser().rpc("accounts/welcome", &[("invitation", &secret)]).await.json();
    assert_eq!((welcome.team.as_str(), welcome.role, welcome.by.as_str()), ("Team payments", Role::Editor, "admin"));

    let (browser, answer) = sign_up(&server, &secret, "new@example.org").await;
    answer.assert_ok();
    let team: Team = browser.rpc("teams/get", &[("team", "payments")]).await.json();
    assert_eq!(team.role, Role::Editor);
    assert_eq!(sign_up(&server, &secret, "another@example.org").await.1.status, 404);
    assert_eq!(server.browser().rpc("accounts/welcome", &[("invitation", &secret)]).await.status, 404);
    assert_eq!(server.count_rows("accounts").await, 2);
}

#[testkit::test]
async fn only_one_of_two_concurrent_uses_of_an_invitation_succeeds(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let secret = invite(&server.create_member(team, "admin", Role::Admin).await, "viewer").await;
    let (one, two) = tokio::join!(sign_up(&server, &secret, "one@example.org"), sign_up(&server, &secret, "two@example.org"));
    let mut statuses = [one.1.status, two.1.status];
    statuses.sort_unstable();
    assert_eq!((statuses, server.count_rows("accounts").await), ([200, 404], 2));
}

#[testkit::test]
async fn an_invitation_ends_when_it_expires_is_revoked_or_its_creator_is_demoted(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (admin, other) = (server.create_member(team, "admin", Role::Admin).await, server.create_member(team, "other", Role::Admin).await);

    let expired = invite(&admin, "viewer").await;
    server.advance_clock(Duration::days(7) + Duration::seconds(1));
    assert_eq!(sign_up(&server, &expired, "a@example.org").await.1.status, 404);

    let revoked = invite(&admin, "viewer").await;
    let listed: Vec<Invitation> = admin.rpc("teams/invitations", &[("team", "payments")]).await.json();
    assert_eq!(listed.len(), 1);
    admin.rpc("teams/revoke_invitation", &[("team", "payments"), ("invitation", &listed[0].id.to_string())]).await.assert_ok();
    assert_eq!(sign_up(&server, &revoked, "b@example.org").await.1.status, 404);

    let orphaned = invite(&other, "admin").await;
    let account = other.account.to_string();
    admin.rpc("teams/change_role", &[("team", "payments"), ("account", &account), ("role", "viewer")]).await.assert_ok();
    assert_eq!(sign_up(&server, &orphaned, "c@example.org").await.1.status, 404);
}

#[testkit::test]
async fn an_invalid_form_does_not_use_up_the_invitation(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let admin = server.create_member(team, "admin", Role::Admin).await;
    let secret = invite(&admin, "viewer").await;
    assert_eq!(sign_up(&server, &secret, "admin@example.org").await.1.status, 422);
    assert_eq!(sign_up(&server, &secret, "no address").await.1.status, 422);
    sign_up(&server, &secret, "new@example.org").await.1.assert_ok();
}

#[testkit::test]
async fn an_existing_account_can_accept_an_invitation(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let admin = server.create_member(team, "admin", Role::Admin).await;
    let bob = server.create_account("bob").await;
    let secret = invite(&admin, "commenter").await;
    assert_eq!(admin.rpc("accounts/accept_invitation", &[("invitation", &secret)]).await.status, 409);
    assert_eq!(bob.rpc("accounts/accept_invitation", &[("invitation", &secret)]).await.json::<String>(), "payments");
    let seen: Team = bob.rpc("teams/get", &[("team", "payments")]).await.json();
    assert_eq!(seen.role, Role::Commenter);
}

#[testkit::test]
async fn an_invitation_with_an_address_is_emailed_and_names_cannot_forge_headers(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let team = server.create_team("payments").await;
    let admin = server.create_member(team, "admin", Role::Admin).await;
    sqlx::query("update accounts set name = $1").bind("Ada\r\nBcc: all@example.org").execute(&server.db).await.expect("a name");
    let link = admin.invite("payments", "new@example.org", "viewer").await;
    assert!(link.mailed);
    let mail = server.mail.clone().expect("a sink").next().await;
    assert_eq!(mail.to, "new@example.org");
    server.browser().rpc("accounts/welcome", &[("invitation", &mail.secret())]).await.assert_ok();
    let head = mail.text.split("\r\n\r\n").next().expect("headers");
    assert!(!head.lines().any(|line| line.starts_with("Bcc")), "{head}");
}

#[testkit::test]
async fn a_team_has_at_most_a_hundred_unused_invitations(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let admin = server.create_member(team, "admin", Role::Admin).await;
    for _ in 0..100 {
        invite(&admin, "viewer").await;
    }
    let form = [("team", "payments"), ("emails", ""), ("role", "viewer")];
    let refusal = admin.rpc("teams/invite_people", &form).await.error();
    assert!(matches!(&refusal, AppError::Conflict { code, .. } if code == "too-many-invitations"), "{refusal:?}");
    server.advance_clock(Duration::days(7));
    admin.rpc("teams/invite_people", &form).await.assert_ok();
    let listed: Vec<Invitation> = admin.rpc("teams/invitations", &[("team", "payments")]).await.json();
    assert_eq!(listed.len(), 1);
}
