//! A provider that sends groups only in userinfo, as GitLab does, and fails to.

use model::account::Me;
use model::role::Role;
use model::rule::TeamRules;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;
use time::Duration;

use crate::people::company_rules::{add_rule, with_rules};
use crate::signing_in::provider::{Company, claims, token_status};

/// Userinfo that tells nothing about groups.
const NO_ANSWERS: [(u16, &str); 10] = [
    (429, r#"{"errorCode":"E0000047"}"#),
    (401, r#"{"error":"invalid_token"}"#),
    (403, ""),
    (302, ""),
    (503, ""),
    (200, "<html>Sign in to the proxy</html>"),
    (200, "[]"),
    (200, r#"{"error":"try again"}"#),
    (200, r#"{"sub":"id of ada","groups":{"error":"timeout"}}"#),
    (200, r#"{"sub":"id of ada","groups":[{"name":"engineers"}]}"#),
];

fn answer(company: &Company, (status, body): (u16, &str)) {
    company.acme.state().userinfo = Some((status, body.into()));
}

fn answer_groups(company: &Company, groups: Value) {
    answer(company, (200, &claims("ada", json!({ "groups": groups })).to_string()));
}

/// Signs Ada in, and returns her role.
async fn role(company: &Company) -> Option<Role> {
    company.enter("ada", json!({})).await.1.teams.first().map(|team| team.role)
}

async fn remove_rule(company: &Company, value: &str) {
    let rules = company.olive.rpc("rules/list", &[("team", "payments")]).await.json::<TeamRules>().rules;
    let rule = rules.iter().find(|rule| rule.value == value).unwrap().id.to_string();
    company.olive.rpc("rules/remove", &[("team", "payments"), ("rule", &rule)]).await.assert_ok();
}

#[testkit::test]
async fn no_answer_removes_nobody_at_a_sign_in_and_the_operator_is_told(db: PgPool) {
    let company = with_rules(db).await;
    answer_groups(&company, json!(["engineers"]));
    let account = company.enter("ada", json!({})).await.1.account;
    let token = company.server.service.issue_token(account, company.team, "ci", Scope::Write, None).await.unwrap();
    for no_answer in NO_ANSWERS {
        answer(&company, no_answer);
        assert_eq!((role(&company).await, token_status(&company.server, &token).await), (Some(Role::Editor), 200), "{no_answer:?}");
        assert!(company.problem().await.contains("groups of ada@example.org are not known"), "{no_answer:?}");
    }
    answer(&company, (200, r#"{"sub":"id of bo","groups":[]}"#));
    assert_eq!(company.acme.sign_in(&company.server.browser(), &claims("ada", json!({}))).await.status, 403);
    assert_eq!(token_status(&company.server, &token).await, 200);

    // An answer without the claim is a list, and so is a list in the ID token.
    answer_groups(&company, Value::Null);
    assert_eq!((role(&company).await, token_status(&company.server, &token).await), (None, 401));
    answer(&company, NO_ANSWERS[0]);
    for (groups, teams) in [(json!(["staff"]), 1), (json!([]), 0)] {
        assert_eq!(company.enter("ada", json!({ "name": null, "groups": groups })).await.1.teams.len(), teams);
    }
}

#[testkit::test]
async fn no_answer_demotes_nobody_when_a_session_is_confirmed(db: PgPool) {
    let company = with_rules(db).await;
    add_rule(&company.olive, "acme", ["*", "viewer", ""]).await.assert_ok();
    answer_groups(&company, json!(["engineers"]));
    let (browser, _) = company.enter("ada", json!({})).await;
    for no_answer in NO_ANSWERS {
        company.server.advance_clock(Duration::hours(12));
        answer(&company, no_answer);
        let request = company.acme.begin(&browser, "").await;
        assert_eq!(request["prompt"], "none");
        browser.get(&company.acme.approve(&request, &claims("ada", json!({})))).await;
        assert_eq!(browser.rpc("accounts/me", &[]).await.json::<Me>().teams[0].role, Role::Editor, "{no_answer:?}");
    }
}

#[testkit::test]
async fn an_old_list_is_not_held_against_a_new_rule(db: PgPool) {
    let company = with_rules(db).await;
    company.olive.rpc("groups/make", &[("team", "payments"), ("name", "security")]).await.assert_ok();
    add_rule(&company.olive, "acme", ["auditors", "viewer", "security"]).await.assert_ok();
    answer_groups(&company, json!(["engineers", "auditors"]));
    role(&company).await;

    // The company renames its groups.
    add_rule(&company.olive, "acme", ["developers", "editor", "security"]).await.assert_ok();
    answer(&company, NO_ANSWERS[0]);
    for old in ["engineers", "auditors"] {
        remove_rule(&company, old).await;
        assert_eq!((role(&company).await, company.server.count_rows("group_members").await), (Some(Role::Editor), 1), "{old}");
    }

    // Without a rule that reads groups, no list could keep her.
    for value in ["developers", "staff"] {
        remove_rule(&company, value).await;
    }
    assert_eq!(role(&company).await, None);
}

#[testkit::test]
async fn a_busy_provider_counts_as_away(db: PgPool) {
    let company = Company::start(db).await;
    let acme = &company.acme;
    answer(&company, NO_ANSWERS[0]);
    let without_address = acme.sign_in(&company.server.browser(), &claims("ada", json!({ "email": null }))).await;
    assert!(without_address.status == 503 && without_address.text.contains("Try again"), "{without_address:?}");

    let (browser, _) = company.enter("ada", json!({})).await;
    company.server.advance_clock(Duration::hours(12));
    acme.state().is_busy = true;
    acme.sign_in(&browser, &claims("ada", json!({}))).await;
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"), "the session is extended");
    assert!(company.problem().await.contains("429"));
}

#[testkit::test]
async fn only_a_newcomer_needs_the_address_from_userinfo(db: PgPool) {
    let company = with_rules(db).await;
    let bare = json!({ "email": null, "email_verified": null, "name": null, "preferred_username": "u1815" });
    answer(&company, NO_ANSWERS[1]);
    assert_eq!(company.acme.sign_in(&company.server.browser(), &claims("ada", bare.clone())).await.status, 403);
    assert!(company.problem().await.contains("userinfo answered 401"));

    answer_groups(&company, json!(["engineers"]));
    let account = company.enter("ada", bare.clone()).await.1.account;
    for no_answer in &NO_ANSWERS[..5] {
        answer(&company, *no_answer);
        let (_, me) = company.enter("ada", bare.clone()).await;
        assert_eq!((me.account, me.name.as_str(), me.teams.len()), (account, "ada", 1), "{no_answer:?}");
    }
}
