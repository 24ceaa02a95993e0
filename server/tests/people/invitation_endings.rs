//! Joining and losing access end the invitations that are addressed to a person.

use model::role::Role;
use model::team::NewLink;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::{PASSWORD, Person, Server};
use crate::signing_in::provider::Company;

/// Starts a server without e-mail, and returns it with the operator, who is an admin of `payments`.
async fn start(db: PgPool) -> (Server, Person) {
    let server = Server::start(db).await;
    let admin = server.create_member(server.create_team("payments").await, "admin", Role::Admin).await;
    server.make_operator(&admin).await;
    (server, admin)
}

/// Returns the secret of an invitation to any address. A page invites no member and nobody twice, but a stored invitation can have such an
/// address, so the address is written afterwards.
async fn invite(server: &Server, admin: &Person, email: &str) -> String {
    let link = admin.invite("payments", "spare@example.org", "admin").await;
    let readdress = sqlx::query("update invitations set email = nullif($1, '') where email = 'spare@example.org'");
    readdress.bind(email).execute(&server.db).await.unwrap();
    secret(&link)
}

fn secret(link: &NewLink) -> String {
    link.link.rsplit('/').next().unwrap().to_owned()
}

async fn works(server: &Server, secret: &str) -> bool {
    server.browser().rpc("accounts/welcome", &[("invitation", secret)]).await.status == 200
}

async fn accept(person: &Person, secret: &str) -> u16 {
    person.rpc("accounts/accept_invitation", &[("invitation", secret)]).await.status
}

async fn remove(by: &Person, person: &Person) {
    by.rpc("teams/remove_member", &[("team", "payments"), ("account", &person.account.to_string())]).await.assert_ok();
}

#[testkit::test]
async fn a_removed_member_cannot_come_back_with_an_earlier_link(db: PgPool) {
    let (server, admin) = start(db).await;
    let bo = server.create_account("bo").await;
    let (first, second) = (invite(&server, &admin, &bo.email).await, invite(&server, &admin, &bo.email).await);
    assert_eq!(accept(&bo, &second).await, 200);
    remove(&admin, &bo).await;
    assert_eq!(accept(&bo, &first).await, 404);
    assert_eq!(accept(&bo, &invite(&server, &admin, &bo.email).await).await, 200, "a new invitation works");
}

#[testkit::test]
async fn joining_ends_every_spelling_of_the_address_and_no_other_invitation(db: PgPool) {
    let (server, admin) = start(db).await;
    server.add_member(server.create_team("other").await, &admin, Role::Admin).await;
    let bo = server.create_account("bo").await;
    server.create_account("bo+ci").await;
    let mut invitations = vec![(secret(&admin.invite("other", &bo.email, "admin").await), "another team", true)];
    for (email, stays) in [
        ("BO@Example.org", false),
        ("bo+quorum@example.org", false),
        ("\"bo\"@example.org", false),
        ("bo+ci@example.org", true),
        ("bob@example.org", true),
        ("bo@other.example", true),
        ("", true),
    ] {
        invitations.push((invite(&server, &admin, email).await, email, stays));
    }
    server.service.ensure_member("payments", &bo.email, Role::Viewer).await.unwrap();
    for (secret, email, stays) in invitations {
        assert_eq!(works(&server, &secret).await, stays, "{email}");
    }
}

#[testkit::test]
async fn an_invitation_follows_a_person_who_joins_with_another_address_or_changes_it(db: PgPool) {
    let (server, admin) = start(db).await;
    let bo = server.create_account("bo").await;
    let (first, second) = (invite(&server, &admin, "bo@work.example").await, invite(&server, &admin, "bo@work.example").await);
    assert_eq!((accept(&bo, &second).await, works(&server, &first).await), (200, false));

    let (to_work, to_old) = (invite(&server, &admin, "bo@work.example").await, invite(&server, &admin, &bo.email).await);
    bo.rpc("accounts/change_email", &[("email", "bo@new.example"), ("password", PASSWORD)]).await.assert_ok();
    remove(&admin, &bo).await;
    assert_eq!([works(&server, &to_work).await, works(&server, &to_old).await], [false, false]);
}

#[testkit::test]
async fn leaving_a_demotion_and_a_suspension_end_them_too(db: PgPool) {
    let (server, admin) = start(db).await;
    for (name, function, field) in [
        ("bo", "teams/remove_member", ("role", "")),
        ("cy", "teams/change_role", ("role", "viewer")),
        ("di", "teams/suspend", ("suspended", "true")),
    ] {
        let person = server.create_account(name).await;
        server.service.ensure_member("payments", &person.email, Role::Editor).await.unwrap();
        let (secret, by) = (invite(&server, &admin, &person.email).await, if name == "bo" { &person } else { &admin });
        by.rpc(function, &[("team", "payments"), ("account", &person.account.to_string()), field]).await.assert_ok();
        assert!(!works(&server, &secret).await, "{function}");
    }
}

#[testkit::test]
async fn a_rule_ends_them_both_ways_and_their_delayed_mail_is_not_sent(db: PgPool) {
    let company = Company::start(db).await;
    let (server, olive, mail) = (&company.server, &company.olive, company.server.mail.as_ref().unwrap());
    let rule = [("team", "payments"), ("rule[provider]", "acme"), ("rule[value]", "staff"), ("rule[role]", "viewer"), ("rule[group]", "")];
    olive.rpc("rules/add", &rule).await.assert_ok();
    // Only a closed tracker can be waited for. It still runs new tasks.
    server.service.tasks().close();
    company.enter("ada", json!({})).await;
    for groups in [json!(["staff"]), json!([])] {
        mail.set_unavailable(true);
        let secret = invite(server, olive, "ada@example.org").await;
        server.service.tasks().wait().await;
        mail.set_unavailable(false);
        // With a verified address she would accept the invitation instead.
        company.enter("ada", json!({ "groups": groups, "email_verified": false })).await;
        server.advance_clock(Duration::minutes(5));
        let sent = server.service.send_due_mail(&CancellationToken::new()).await.unwrap();
        assert_eq!((works(server, &secret).await, sent), (false, 0), "{groups}");
    }
}

/// In format 0043, after their invitations: Bo joined, Cy was removed, Di was suspended, and someone used Ed's second one. Fay was
/// removed before hers.
const STORED: &str = "
    insert into invitations (id, team, token_hash, email, role, invited_by, created_at, expires_at)
    select gen_random_uuid(), team, sha256(name::bytea), upper(name) || '@example.org', 'editor', account, now() - interval '1 day', now() + interval '6 days'
    from members, unnest(array['bo', 'cy', 'di', 'ed', 'fay', 'gus']) as name;
    insert into invitations (id, team, token_hash, email, role, invited_by, created_at, expires_at, used_at)
    select gen_random_uuid(), team, sha256('used'), 'ed@example.org', 'editor', account, now(), now(), now() from members;
    insert into members (team, account, role, joined_at) select teams.id, accounts.id, 'viewer', now() from teams, accounts where accounts.name = 'bo';
    insert into audit (team, nth, entry, at, previous, hash)
    select teams.id, nth, json_build_object('did', 'left', 'what', json_build_object('account', json_build_object('id', accounts.id))),
        now() - make_interval(days => days), '', ''
    from teams, accounts join (values ('cy', 2, 0), ('fay', 1, 2)) as gone (who, nth, days) on who = accounts.name;
    update accounts set suspended_at = now() where name = 'di';
";

#[testkit::test(no_schema)]
async fn an_upgrade_ends_the_stored_invitations_that_should_have_ended(db: PgPool) {
    db::MIGRATIONS.run_to(43, &db).await.unwrap();
    let (server, _) = start(db).await;
    for name in ["bo", "cy", "di", "fay"] {
        server.create_account(name).await;
    }
    sqlx::raw_sql(STORED).execute(&server.db).await.unwrap();
    db::MIGRATIONS.run(&server.db).await.unwrap();
    for (name, stays) in [("bo", false), ("cy", false), ("di", false), ("ed", false), ("fay", true), ("gus", true)] {
        assert_eq!(works(&server, name).await, stays, "{name}");
    }
}
