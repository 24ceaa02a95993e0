//! Rules that turn a provider's groups into roles.

use model::role::Role;
use model::rule::TeamRules;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::commits::Commits;

use crate::common::{Person, TestResponse};
use crate::signing_in::provider::{Company, Provider, claims, token_status};

pub async fn add_rule(by: &Person, provider: &str, [value, role, group]: [&str; 3]) -> TestResponse {
    let fields = [("rule[provider]", provider), ("rule[value]", value), ("rule[role]", role), ("rule[group]", group)];
    by.rpc("rules/add", &[&[("team", "payments")], &fields[..]].concat()).await
}

/// Starts a company whose staff are viewers and whose engineers are editors.
pub async fn with_rules(db: PgPool) -> Company {
    let company = Company::start(db).await;
    add_rule(&company.olive, "acme", ["staff", "viewer", ""]).await.assert_ok();
    add_rule(&company.olive, "acme", ["engineers", "editor", ""]).await.assert_ok();
    company
}

/// Signs Ada in with these groups, and returns her role.
async fn role_with(company: &Company, groups: Value) -> Option<Role> {
    company.enter("ada", json!({ "groups": groups })).await.1.teams.first().map(|team| team.role)
}

#[testkit::test]
async fn groups_give_the_best_matching_role_and_take_it_away(db: PgPool) {
    let company = with_rules(db).await;
    for (groups, role) in [
        (json!(["sales"]), None),
        (json!(["staff", "/engineers"]), Some(Role::Editor)),
        (json!("staff"), Some(Role::Viewer)),
        (json!([]), None),
        (json!(["engineers"]), Some(Role::Editor)),
        (Value::Null, None),
    ] {
        assert_eq!(role_with(&company, groups.clone()).await, role, "{groups}");
    }
}

#[testkit::test]
async fn leaving_the_last_group_closes_the_team_in_other_browsers_and_ends_tokens_for_good(db: PgPool) {
    let company = with_rules(db).await;
    let (browser, ada) = company.enter("ada", json!({ "groups": ["engineers"] })).await;
    let token = company.server.service.issue_token(ada.account, company.team, "ci", Scope::Write, None).await.unwrap();
    let statuses = async || [browser.rpc("teams/get", &[("team", "payments")]).await.status, token_status(&company.server, &token).await];
    assert_eq!(statuses().await, [200, 200]);
    role_with(&company, json!([])).await;
    assert_eq!(statuses().await, [404, 401]);
    role_with(&company, json!(["engineers"])).await;
    assert_eq!(statuses().await, [200, 401]);
}

#[testkit::test]
async fn a_member_added_by_hand_stays_until_an_admin_hands_them_to_the_rules(db: PgPool) {
    let company = with_rules(db).await;
    let account = company.enter("ada", json!({})).await.1.account.to_string();
    company.server.service.ensure_member("payments", "ada@example.org", Role::Commenter).await.unwrap();
    for groups in [json!(["engineers"]), json!(["staff"]), json!([])] {
        assert_eq!(role_with(&company, groups).await, Some(Role::Commenter));
    }
    company.olive.rpc("rules/hand_over", &[("team", "payments"), ("account", &account)]).await.assert_ok();
    assert_eq!(role_with(&company, json!(["engineers"])).await, Some(Role::Editor));
    let by_hand = company.olive.rpc("teams/change_role", &[("team", "payments"), ("account", &account), ("role", "admin")]).await;
    assert_eq!(by_hand.status, 409);
}

#[testkit::test]
async fn a_rule_fills_and_empties_a_group_of_the_team(db: PgPool) {
    let company = with_rules(db).await;
    company.olive.rpc("groups/make", &[("team", "payments"), ("name", "security")]).await.assert_ok();
    add_rule(&company.olive, "acme", ["auditors", "commenter", "security"]).await.assert_ok();
    for (groups, role, members) in [(json!(["staff", "auditors"]), Role::Commenter, 1), (json!(["staff"]), Role::Viewer, 0)] {
        assert_eq!((role_with(&company, groups).await, company.server.count_rows("group_members").await), (Some(role), members));
    }
}

#[testkit::test]
async fn an_incomplete_list_of_groups_removes_nobody_and_the_operator_is_told(db: PgPool) {
    let company = with_rules(db).await;
    role_with(&company, json!(["engineers"])).await;
    let (_, ada) = company.enter("ada", json!({ "_claim_names": { "groups": "src1" } })).await;
    assert_eq!(ada.teams[0].role, Role::Editor);
    assert!(company.problem().await.contains("ada@example.org has more groups"));
}

#[testkit::test]
async fn the_last_admin_stays_and_still_signs_in(db: PgPool) {
    let company = with_rules(db).await;
    let olive = &company.olive;
    add_rule(olive, "acme", ["leads", "admin", ""]).await.assert_ok();
    role_with(&company, json!(["leads"])).await;
    olive.rpc("teams/remove_member", &[("team", "payments"), ("account", &olive.account.to_string())]).await.assert_ok();
    for groups in [json!(["staff"]), json!([])] {
        assert_eq!(role_with(&company, groups).await, Some(Role::Admin));
    }
}

#[testkit::test]
async fn a_rule_is_an_admins_and_counts_for_its_own_provider_until_it_is_removed(db: PgPool) {
    let company = Company::start(db).await;
    let (olive, editor) = (&company.olive, company.server.create_member(company.team, "bo", Role::Editor).await);
    assert_eq!(add_rule(&editor, "acme", ["*", "admin", ""]).await.status, 403);
    Provider::add_to(&company.server, "partner").await;
    add_rule(olive, "partner", ["*", "editor", ""]).await.assert_ok();
    add_rule(olive, "acme", ["*", "viewer", ""]).await.assert_ok();
    assert_eq!(role_with(&company, Value::Null).await, Some(Role::Viewer));

    let rules = olive.rpc("rules/list", &[("team", "payments")]).await.json::<TeamRules>().rules;
    let rule = rules.iter().find(|rule| rule.provider == "acme").unwrap().id.to_string();
    olive.rpc("rules/remove", &[("team", "payments"), ("rule", &rule)]).await.assert_ok();
    assert_eq!(role_with(&company, Value::Null).await, None);
}

#[testkit::test]
async fn a_rule_that_misses_says_so_and_names_nothing_but_its_own_group(db: PgPool) {
    let company = Company::start(db).await;
    for value in ["ENG", "staff", "audit", "*"] {
        add_rule(&company.olive, "acme", [value, "viewer", ""]).await.assert_ok();
    }
    role_with(&company, json!(["eng", "staff", "auditors", "layoffs"])).await;
    let misses = async || {
        let TeamRules { rules, misses, .. } = company.olive.rpc("rules/list", &[("team", "payments")]).await.json();
        let value = |id| rules.iter().find(|rule| rule.id == id).unwrap().value.clone();
        misses.into_iter().map(|miss| format!("{} {:?}", value(miss.rule), miss.sent_as)).collect::<Vec<_>>()
    };
    assert_eq!(misses().await, [r#"ENG Some("eng")"#, "audit None"]);
    add_rule(&company.olive, "acme", ["eng", "viewer", ""]).await.assert_ok();
    assert_eq!(misses().await, ["ENG None", "audit None"]);
}

#[testkit::test(own_database)]
async fn the_next_sign_in_completes_one_that_was_cut_off_at_any_commit(db: PgPool) {
    let (mut commits, company) = (Commits::watch(&db).await, with_rules(db).await);
    for nth in 1.. {
        let (name, browser, groups) = (format!("person{nth}"), company.server.browser(), json!({ "groups": ["engineers"] }));
        let back = company.acme.approve(&company.acme.begin(&browser, "").await, &claims(&name, groups.clone()));
        commits.fail_from(nth).await;
        browser.get(&back).await;
        let was_cut_off = commits.take().await.len() + 1 == usize::try_from(nth).unwrap();
        let roles: Vec<Role> = company.enter(&name, groups).await.1.teams.iter().map(|team| team.role).collect();
        assert_eq!(roles, [Role::Editor], "after commit {nth}");
        if !was_cut_off {
            break;
        }
    }
}
