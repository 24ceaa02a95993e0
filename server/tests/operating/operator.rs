//! What the operator can do to accounts and teams, and that nobody else can.

use api::operator::SetOperator;
use api::teams::SetSuspended;
use model::account::Caller;
use model::instance::{AccountSummary, InstanceStatus, TeamSummary};
use model::page::Page;
use model::role::Role;
use model::sign_in::SecurityEvent;
use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;

use crate::common::{PASSWORD, Person};
use crate::signing_in::provider::{CLIENT_SECRET, Company, token_status};

/// Returns each event's action, actor and subject, oldest first.
async fn events(operator: &Person) -> Vec<String> {
    let page: Page<SecurityEvent> = operator.rpc("operator/find_events", &[]).await.json();
    let line = |event: SecurityEvent| [Some(event.action), event.actor, event.subject].map(|part| part.unwrap_or("-".into())).join(" ");
    page.items.into_iter().rev().map(line).collect()
}

#[testkit::test]
async fn a_suspension_ends_sessions_for_good_and_stops_tokens_while_it_lasts(db: PgPool) {
    let Company { server, team, olive, .. } = Company::start(db).await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    for (suspended, by_token, by_password) in [("true", 401, 403), ("false", 200, 200)] {
        olive.rpc("teams/suspend", &[("account", &ada.account.to_string()), ("suspended", suspended)]).await.assert_ok();
        assert_eq!((ada.browser.signed_in_name().await, token_status(&server, &token).await), (None, by_token));
        assert_eq!(server.browser().sign_in(&ada.email, PASSWORD).await.status, by_password);
    }
}

#[testkit::test]
async fn the_operator_ends_one_accounts_sessions_and_its_tokens(db: PgPool) {
    let Company { server, team, olive, .. } = Company::start(db).await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let (adas, olives) = (server.create_token(&ada, team, Scope::Read).await, server.create_token(&olive, team, Scope::Read).await);
    olive.rpc("operator/sign_out", &[("account", &ada.account.to_string())]).await.assert_ok();
    assert_eq!((ada.browser.signed_in_name().await, token_status(&server, &adas).await), (None, 200));
    olive.rpc("operator/revoke_tokens", &[("account", &ada.account.to_string())]).await.assert_ok();
    assert_eq!([token_status(&server, &adas).await, token_status(&server, &olives).await], [401, 200]);
}

#[testkit::test]
async fn one_operator_always_remains(db: PgPool) {
    let Company { server, olive, .. } = Company::start(db).await;
    let (pat, service, own) = (server.create_account("pat").await, &server.service, olive.account.to_string());
    assert_eq!(olive.rpc("operator/set_operator", &[("account", &own), ("operator", "false")]).await.status, 409);
    assert_eq!(olive.rpc("teams/suspend", &[("account", &own), ("suspended", "true")]).await.status, 409);

    // Each of Pat's requests was let in just before Olive's took effect.
    let [as_olive, as_pat] = [&olive, &pat].map(|person| Caller { operator: true, ..person.caller() });
    for is_suspended in [false, true] {
        service.call(&as_olive, SetOperator { account: pat.account, operator: is_suspended }).await.unwrap();
        service.call(&as_olive, SetSuspended { account: pat.account, suspended: is_suspended }).await.unwrap();
        assert_eq!(
            service.call(&as_pat, SetOperator { account: olive.account, operator: false }).await.map_err(|error| error.status()),
            Err(403)
        );
        assert_eq!(
            service.call(&as_pat, SetSuspended { account: olive.account, suspended: true }).await.map_err(|error| error.status()),
            Err(403)
        );
    }
    olive.rpc("operator/status", &[]).await.assert_ok();
}

#[testkit::test]
async fn every_act_is_refused_to_a_team_admin_and_recorded_for_the_operator(db: PgPool) {
    let Company { server, team, olive, acme } = Company::start(db).await;
    let (di, ada) = (server.create_member(team, "di", Role::Admin).await, server.create_member(team, "ada", Role::Viewer).await);
    server.create_token(&ada, team, Scope::Read).await;
    let id = ada.account.to_string();
    let account = ("account", id.as_str());
    let provider = [("provider[slug]", "acme"), ("provider[issuer]", acme.issuer.as_str()), ("provider[client_id]", "new")];
    for (function, form, event) in [
        ("operator/accounts", vec![("search", "")], None),
        ("operator/teams", vec![], None),
        ("operator/sign_in", vec![], None),
        ("operator/shares", vec![], None),
        ("operator/find_events", vec![], None),
        ("operator/status", vec![], None),
        ("operator/test_provider", vec![("slug", "acme")], None),
        ("operator/test_mail", vec![], Some("test_mail_sent olive olive")),
        ("operator/sign_out", vec![account], Some("signed_out olive ada")),
        ("operator/revoke_tokens", vec![account], Some("token_revoked olive ada")),
        ("operator/reset_link", vec![account], Some("reset_link_created olive ada")),
        ("operator/add_admin", vec![("team", "payments"), ("email", ada.email.as_str())], Some("role_changed olive ada")),
        ("operator/set_operator", vec![account, ("operator", "true")], Some("operator_added olive ada")),
        ("operator/set_operator", vec![account, ("operator", "false")], Some("operator_removed olive ada")),
        ("teams/suspend", vec![account, ("suspended", "true")], Some("suspended olive ada")),
        ("operator/save_provider", [&provider[..], &[("provider[groups_claim]", "roles")]].concat(), Some("provider_saved olive -")),
        ("operator/second_factor", vec![("required", "false")], Some("second_factor_policy_changed olive -")),
        ("operator/passwords", vec![("who", "everybody")], Some("password_policy_changed olive -")),
        ("operator/remove_provider", vec![("slug", "acme")], Some("provider_removed olive -")),
    ] {
        let before = events(&olive).await.len();
        assert_eq!([server.browser().rpc(function, &form).await.status, di.rpc(function, &form).await.status], [401, 403], "{function}");
        olive.rpc(function, &form).await.assert_ok();
        assert_eq!(events(&olive).await[before..], *event.as_slice(), "{function}");
    }
}

#[testkit::test]
async fn the_operator_sees_accounts_and_teams_but_no_secret_and_no_other_teams_work(db: PgPool) {
    let company = Company::start(db).await;
    let (server, olive) = (&company.server, &company.olive);
    company.enter("ada", json!({})).await;
    server.create_team("elsewhere").await;
    olive.rpc("operator/add_admin", &[("team", "elsewhere"), ("email", "ada@example.org")]).await.assert_ok();

    let found: Page<AccountSummary> = olive.rpc("operator/accounts", &[("search", "ADA")]).await.json();
    let summaries: Vec<_> = found.items.iter().map(|one| [one.email.clone(), one.ways_in.join(" "), one.teams.join(" ")]).collect();
    assert_eq!(summaries, [["ada@example.org", "acme", "elsewhere"]]);
    let (teams, _): (Vec<TeamSummary>, u64) = olive.rpc("operator/teams", &[]).await.json();
    assert_eq!(teams.iter().find(|team| team.slug == "elsewhere").unwrap().admins, ["ada"]);
    assert_eq!(olive.rpc("teams/get", &[("team", "elsewhere")]).await.status, 404);
    let providers = olive.rpc("operator/sign_in", &[]).await.text;
    assert!(providers.contains(&company.acme.issuer) && !providers.contains(CLIENT_SECRET), "{providers}");
}

#[testkit::test]
async fn a_test_mail_that_fails_is_shown_as_the_last_error(db: PgPool) {
    let Company { server, olive, .. } = Company::start(db).await;
    let has_error = async || olive.rpc("operator/status", &[]).await.json::<InstanceStatus>().mail_error.is_some();
    assert!(!has_error().await);
    server.mail.as_ref().unwrap().set_unavailable(true);
    assert_eq!((olive.rpc("operator/test_mail", &[]).await.status, has_error().await), (503, true));
}
