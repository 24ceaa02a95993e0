//! A team's settings: the addresses that messages have named, and what their rows send.

use model::role::Role;
use sqlx::PgPool;
use url::Url;

use crate::common::{Person, Server};

async fn with_admin(db: PgPool) -> (Server, Person) {
    let server = Server::start(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Admin).await;
    (server, ada)
}

#[testkit::test]
async fn the_links_to_settings_in_the_messages_of_every_release_still_open(db: PgPool) {
    let (server, ada) = with_admin(db).await;
    let sent = "/teams/payments/integrations";
    let redirect = ada.browser.get(sent).await;
    let target = Url::parse(&format!("{}{sent}", server.url)).unwrap().join(redirect.header("location")).unwrap();
    assert_eq!((redirect.status, target.path()), (308, "/teams/payments/settings/integrations"));
    for path in [target.path(), "/teams/payments/settings/access", "/settings", "/settings/notifications"] {
        assert_eq!(ada.browser.get(path).await.status, 200, "{path}");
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
