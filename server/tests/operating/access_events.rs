//! Every narrowing of access is a security event that says enough to repeat it.

use api::designs::{ArchiveDesign, DeleteDesign};
use model::page::Page;
use model::role::Role;
use model::sign_in::SecurityEvent;
use serde_json::{Value, json};
use service::DesignImport;
use sqlx::PgPool;

use crate::common::Person;
use crate::signing_in::provider::Company;

/// Returns each event's words and subject, oldest first.
async fn events(operator: &Person) -> Vec<String> {
    let page: Page<SecurityEvent> = operator.rpc("operator/find_events", &[]).await.json();
    page.items.into_iter().rev().map(|event| format!("{} ({})", event.text, event.subject.unwrap_or_default())).collect()
}

/// Calls an operation about `payments`, and returns the events that it caused.
async fn caused(operator: &Person, function: &str, form: &[(&str, &str)]) -> Vec<String> {
    let before = events(operator).await.len();
    operator.rpc(function, &[&[("team", "payments")], form].concat()).await.assert_ok();
    events(operator).await.split_off(before)
}

async fn first_id(person: &Person, function: &str) -> String {
    person.rpc(function, &[("team", "payments")]).await.json::<Value>()[0]["id"].as_str().unwrap().into()
}

#[testkit::test]
async fn changes_to_who_reads_a_design_are_events_without_its_title(db: PgPool) {
    let Company { server, team, olive, .. } = Company::start(db).await;
    let (ada, design) = (server.create_member(team, "ada", Role::Editor).await, ("number", "1"));
    let import = DesignImport { title: "Ledger".into(), markdown: "# Ledger\n".into(), restricted: false };
    server.service.import_design(&ada.caller(), "payments", import).await.unwrap();
    assert_eq!(
        caused(&olive, "readers/restrict", &[design, ("restricted", "true")]).await,
        ["Design restricted: D-1 of payments ()", "Reader added: D-1 of payments (ada)", "Reader added: D-1 of payments (olive)"]
    );
    olive.rpc("groups/make", &[("team", "payments"), ("name", "security")]).await.assert_ok();
    assert_eq!(caused(&olive, "readers/add", &[design, ("who", "@security")]).await, ["Reader added: @security, D-1 of payments ()"]);
    for (account, event) in
        [(Some(ada.account.0), "Reader removed: D-1 of payments (ada)"), (None, "Reader removed: @security, D-1 of payments ()")]
    {
        let reader = sqlx::query_scalar::<_, String>("select id::text from readers where account is not distinct from $1").bind(account);
        assert_eq!(caused(&olive, "readers/remove", &[design, ("reader", &reader.fetch_one(&server.db).await.unwrap())]).await, [event]);
    }
    assert_eq!(caused(&olive, "readers/restrict", &[design, ("restricted", "false")]).await, ["Restriction lifted: D-1 of payments ()"]);

    let (service, caller, before) = (&server.service, olive.caller(), events(&olive).await.len());
    for archived in [true, false] {
        service.call(&caller, ArchiveDesign { team: "payments".into(), number: 1, archived }).await.unwrap();
    }
    service.call(&caller, DeleteDesign { team: "payments".into(), number: 1, title: "Ledger".into() }).await.unwrap();
    assert_eq!(
        events(&olive).await[before..],
        ["archived", "unarchived", "deleted"].map(|what| format!("Design {what}: D-1 of payments ()"))
    );
}

#[testkit::test]
async fn changes_to_groups_invitations_and_offline_copies_are_events(db: PgPool) {
    let Company { server, team, olive, .. } = Company::start(db).await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    olive.rpc("groups/make", &[("team", "payments"), ("name", "security")]).await.assert_ok();
    olive.invite("payments", "bo@example.org", "editor").await;
    let (group, invitation) = (first_id(&olive, "groups/list").await, first_id(&olive, "teams/invitations").await);
    let (group, account) = (("group", group.as_str()), ada.account.to_string());
    for (function, form, event) in [
        ("groups/put_in", vec![group, ("email", ada.email.as_str())], "Joined a group: @security in payments (ada)"),
        ("groups/take_out", vec![group, ("account", account.as_str())], "Left a group: @security in payments (ada)"),
        ("groups/remove", vec![group], "Group removed: @security in payments ()"),
        (
            "teams/revoke_invitation",
            vec![("invitation", invitation.as_str())],
            "Invitation revoked: editor in payments, for bo@example.org ()",
        ),
        ("teams/device_copies", vec![("allowed", "false")], "Access to a team changed: payments allows no offline copies ()"),
    ] {
        assert_eq!(caused(&olive, function, &form).await, [event]);
    }
}

#[testkit::test]
async fn what_rules_take_away_is_an_event(db: PgPool) {
    let company = Company::start(db).await;
    let (olive, (_, ada)) = (&company.olive, company.enter("ada", json!({})).await);
    company.server.service.ensure_member("payments", &ada.email, Role::Editor).await.unwrap();
    olive.rpc("groups/make", &[("team", "payments"), ("name", "security")]).await.assert_ok();
    for (value, group) in [("*", ""), ("guards", "security")] {
        caused(olive, "rules/add", &[("rule[provider]", "acme"), ("rule[value]", value), ("rule[role]", "editor"), ("rule[group]", group)])
            .await;
    }
    let handed = caused(olive, "rules/hand_over", &[("account", &ada.account.to_string())]).await;
    assert_eq!(handed, ["Access to a team changed: payments leaves this member to its rules (ada)"]);
    for (groups, event) in
        [(json!(["guards"]), "Joined a group: @security in payments (ada)"), (json!([]), "Left a group: @security in payments (ada)")]
    {
        company.enter("ada", json!({ "groups": groups })).await;
        assert_eq!(events(olive).await.last().unwrap(), event);
    }
}
