//! Inviting a list of addresses, sending an invitation again, and what its e-mailed link proves.

use model::role::Role;
use model::sign_in::AccountSecurity;
use model::team::{Invitation, Invited, NewLink};
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, Person, Server, ServerOptions, TestResponse};
use crate::signing_in::provider_cli::quorum;

async fn start(db: PgPool, mail: bool) -> (Server, Person, Person) {
    let server = Server::start_with(db, ServerOptions { mail, ..ServerOptions::default() }).await;
    let team = server.create_team("payments").await;
    let (ada, di) = (server.create_member(team, "ada", Role::Admin).await, server.create_member(team, "di", Role::Admin).await);
    (server, ada, di)
}

async fn invite(admin: &Person, emails: &str) -> TestResponse {
    admin.rpc("teams/invite_people", &[("team", "payments"), ("emails", emails), ("role", "editor")]).await
}

fn secret(link: &str) -> &str {
    link.rsplit('/').next().unwrap()
}

async fn opens(server: &Server, link: &str) -> bool {
    server.browser().rpc("accounts/welcome", &[("invitation", secret(link))]).await.status == 200
}

async fn events(server: &Server) -> Vec<String> {
    let query =
        "select concat(action, case when actor is null then ' by a command' end, ': ', detail) from security_events order by at, id";
    sqlx::query_scalar(query).fetch_all(&server.db).await.unwrap()
}

#[testkit::test]
async fn a_pasted_list_invites_each_newcomer_once_or_nobody(db: PgPool) {
    let (server, ada, _) = start(db, false).await;
    invite(&ada, "bo@example.org").await.assert_ok();
    assert!(invite(&ada, "cy@example.org, eve.example.org").await.error().to_string().contains("“eve.example.org”"));
    let crowd: Vec<String> = (0..100).map(|number| format!("person{number}@example.org")).collect();
    assert_eq!((invite(&ada, &crowd.join("\n")).await.status, server.count_rows("invitations").await), (409, 1));

    let invited: Vec<Invited> = invite(&ada, "Young, Cy <cy@example.org>; BO@example.org\nDi@example.org, CY@example.org").await.json();
    let skipped: Vec<_> = invited.iter().map(|one| one.skipped.as_deref()).collect();
    assert_eq!(skipped, [None, Some("BO@example.org is already invited as editor."), Some("Di@example.org is already a member.")]);
    assert!(opens(&server, &invited[0].link.as_ref().unwrap().link).await);
    assert_eq!(events(&server).await, ["bo", "cy"].map(|name| format!("invited: editor in payments, for {name}@example.org")));
}

#[testkit::test]
async fn a_suspended_person_is_not_invited(db: PgPool) {
    let (server, ada, _) = start(db, false).await;
    let bo = server.create_member(server.create_team("search").await, "bo", Role::Editor).await;
    server.service.suspend(bo.account, true, service::Actor::default()).await.unwrap();
    let invited: Vec<Invited> = invite(&ada, "Bo@example.org, cy@example.org").await.json();
    assert!(invited[0].skipped.as_ref().unwrap().starts_with("Bo@example.org belongs to a suspended account."));
    assert_eq!(events(&server).await.last().unwrap(), "invited: editor in payments, for cy@example.org");
    assert_eq!(server.count_rows("invitations").await, 1);

    server.service.suspend(bo.account, false, service::Actor::default()).await.unwrap();
    ada.invite("payments", "bo@example.org", "editor").await;
}

#[testkit::test]
async fn sending_again_extends_the_mailed_links_and_replaces_the_shown_one(db: PgPool) {
    let (server, ada, di) = start(db, true).await;
    let shown = invite(&ada, "bo@example.org").await.json::<Vec<Invited>>().remove(0).link.unwrap().link;
    let first = server.mail.as_ref().unwrap().next().await.secret();
    let id = ada.rpc("teams/invitations", &[("team", "payments")]).await.json::<Vec<Invitation>>()[0].id.to_string();
    server.advance_clock(Duration::days(6));
    let again: NewLink = di.rpc("teams/resend_invitation", &[("team", "payments"), ("invitation", &id)]).await.json();
    let second = server.mail.as_ref().unwrap().next().await.secret();
    server.advance_clock(Duration::days(6));
    let working = async || futures::future::join_all([&shown, &first, &second, &again.link].map(|link| opens(&server, link))).await;
    assert_eq!(working().await, [false, true, true, true]);
    assert_eq!(events(&server).await[1], "invitation_resent: editor in payments, for bo@example.org");

    ada.rpc("teams/change_role", &[("team", "payments"), ("account", &di.account.to_string()), ("role", "viewer")]).await.assert_ok();
    assert_eq!(working().await, [false; 4], "whoever has seen the link is the inviter");
}

#[testkit::test]
async fn only_the_link_from_the_mailbox_confirms_the_address(db: PgPool) {
    let (server, ada, _) = start(db, true).await;
    for (email, is_mailed_link) in [("bo@example.org", true), ("cy@example.org", false)] {
        let shown = invite(&ada, email).await.json::<Vec<Invited>>().remove(0).link.unwrap().link;
        let (mailed, browser) = (server.mail.as_ref().unwrap().next().await.secret(), server.browser());
        let link = if is_mailed_link { mailed.as_str() } else { secret(&shown) };
        browser
            .rpc("accounts/sign_up", &[("invitation", link), ("name", "New"), ("email", email), ("password", PASSWORD)])
            .await
            .assert_ok();
        assert_eq!(browser.rpc("accounts/security", &[]).await.json::<AccountSecurity>().confirmed, is_mailed_link);
    }
    for (name, invited, confirmed) in [("eve", "eve@example.org", true), ("fay", "other@example.org", false)] {
        let person = server.create_account(name).await;
        invite(&ada, invited).await.assert_ok();
        person.rpc("accounts/accept_invitation", &[("invitation", &server.mail.as_ref().unwrap().next().await.secret())]).await.assert_ok();
        assert_eq!(person.rpc("accounts/security", &[]).await.json::<AccountSecurity>().confirmed, confirmed);
    }
}

#[testkit::test(slow)]
async fn a_command_invites_and_sends_again_in_the_name_of_an_admin(db: PgPool) {
    let (server, ..) = start(db, true).await;
    let (mail, outsider) = (server.mail.as_ref().unwrap(), server.create_account("otto").await);
    let refusal = quorum(&server, &format!("team invite --team payments --by {} --role admin bo@example.org", outsider.email)).await;
    assert!(refusal.unwrap_err().contains("is not in the team"));

    let command = "team invite --team payments --by ada@example.org";
    let printed = quorum(&server, &format!("{command} --role viewer bo@example.org,di@example.org")).await.unwrap();
    let cells: Vec<&str> = printed.split('\t').collect();
    assert_eq!((cells[0], opens(&server, cells[1]).await, cells[2]), ("bo@example.org", true, "not e-mailed"));

    quorum(&server, &format!("{command} --again bo@example.org --smtp-url {} --mail-from quorum@example.org", mail.url())).await.unwrap();
    assert_eq!((opens(&server, cells[1]).await, opens(&server, &mail.next().await.secret()).await), (false, true));
    let recorded = ["invited", "invitation_resent"].map(|action| format!("{action} by a command: viewer in payments, for bo@example.org"));
    assert_eq!(events(&server).await, recorded);
}
