//! A team's settings: their earlier addresses, and what their rows send.

use model::role::Role;
use reqwest::Method;
use sqlx::PgPool;

use crate::common::{Person, Server, TestResponse};

async fn with_admin(db: PgPool) -> (Server, Person) {
    let server = Server::start(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Admin).await;
    (server, ada)
}

#[testkit::test]
async fn every_earlier_address_leads_to_its_group(db: PgPool) {
    let (_server, ada) = with_admin(db).await;
    for (old, new, group) in [
        ("settings", "reviews", "merging"),
        ("settings/labels?a=1", "reviews?a=1#labels", "labels"),
        ("settings/practices", "reviews#templates", "templates"),
        ("settings/templates", "reviews#templates", "templates"),
        ("settings/devices", "access#devices", "devices"),
        ("settings/time-zone", "general#time-zone", "time-zone"),
        ("settings/archive", "general#designs", "designs"),
        ("settings/pictures", "general#pictures", "pictures"),
        ("integrations?a=1", "integrations?a=1", "integrations"),
    ] {
        let request = ada.browser.request(Method::GET, &format!("/teams/payments/{old}")).header("accept", "text/html");
        let (answer, new) = (TestResponse::send(request).await, format!("/teams/payments/settings/{new}"));
        assert_eq!((answer.status, answer.header("location")), (302, new.as_str()), "{old}");
        assert!(ada.browser.get(&new).await.text.contains(&format!(r#"id="{group}""#)), "{new}");
    }
    assert_eq!(ada.browser.get("/teams/payments/settings/nothing").await.status, 404);
}

#[testkit::test]
async fn a_row_changes_its_own_setting_and_no_other(db: PgPool) {
    let (_server, ada) = with_admin(db).await;
    let team = ("team", "payments");
    for (operation, fields) in [
        ("teams/change_policy", &[team, ("approvals", "3")][..]),
        ("teams/change_policy", &[team, ("owners", "false")]),
        // A switch that is on, as a browser without scripts sends it.
        ("teams/change_policy", &[team, ("browser_approvals", "false"), ("browser_approvals", "true")]),
        ("teams/change_policy", &[team, ("cover", "by_section")]),
        ("teams/rename", &[team, ("name", "Money")]),
    ] {
        assert_eq!(ada.rpc(operation, fields).await.status, 200, "{fields:?}");
    }
    assert_eq!(ada.rpc("teams/rename", &[team, ("name", "")]).await.status, 422);
    let stored: model::team::Team = serde_json::from_str(&ada.rpc("teams/get", &[team]).await.text).unwrap();
    let (cover, browser_approvals) = (model::policy::ApprovalScope::BySection, Some(true));
    let policy = model::policy::Policy { approvals: 3, owners: false, cover, browser_approvals, ..model::policy::Policy::default() };
    assert_eq!((stored.name.as_str(), stored.slug.as_str(), stored.policy), ("Money", "payments", policy));
}
