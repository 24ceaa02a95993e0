//! Invitations reach whoever signs in through the company with their address, without the mailed link.

use model::account::Me;
use model::instance::ProviderSettings;
use model::role::Role;
use serde_json::json;
use service::Actor;
use sqlx::PgPool;
use time::Duration;

use crate::people::company_rules::with_rules;
use crate::signing_in::provider::{Company, claims};

fn roles(me: &Me) -> Vec<(&str, Role)> {
    me.teams.iter().map(|team| (team.slug.as_str(), team.role)).collect()
}

#[testkit::test]
async fn only_a_verified_address_gets_its_valid_invitations_where_only_the_invited_get_accounts(db: PgPool) {
    let company = with_rules(db).await;
    let (server, acme) = (&company.server, &company.acme);
    server.service.set_provider(&ProviderSettings { makes_accounts: false, ..acme.settings() }, Actor::default()).await.unwrap();
    server.add_member(server.create_team("search").await, &company.olive, Role::Admin).await;
    company.olive.invite("payments", "Ada@example.org", "admin").await;
    company.olive.invite("search", "ada@example.org", "viewer").await;
    company.olive.invite("search", "bo@example.org", "viewer").await;
    let is_refused = async |name: &str, changes| acme.sign_in(&server.browser(), &claims(name, changes)).await.status == 403;
    assert!(is_refused("ada", json!({ "email_verified": false })).await && is_refused("ada+1", json!({})).await);
    assert!(company.problem().await.ends_with("Their subject is “id of ada+1”."));

    let (_, ada) = company.enter("ada", json!({ "groups": ["staff"] })).await;
    assert_eq!(roles(&ada), [("payments", Role::Admin), ("search", Role::Viewer)]);
    server.advance_clock(Duration::days(60));
    assert!(is_refused("bo", json!({})).await, "an expired invitation");
}

#[testkit::test]
async fn an_existing_account_gets_the_invitations_to_its_own_verified_address(db: PgPool) {
    let company = Company::start(db).await;
    company.enter("ada", json!({})).await;
    company.enter("bo", json!({})).await;
    let link = company.olive.invite("payments", "ada@example.org", "editor").await.link;
    assert!(company.enter("ada", json!({ "email_verified": false })).await.1.teams.is_empty());
    assert!(company.enter("bo", json!({ "email": "ada@example.org" })).await.1.teams.is_empty(), "the address is another account's");

    let (browser, path) = (company.server.browser(), link.strip_prefix(&company.server.url).unwrap());
    let request = company.acme.begin(&browser, &format!("next={path}")).await;
    assert_eq!(browser.get(&company.acme.approve(&request, &claims("ada", json!({})))).await.header("location"), path);
    assert!(browser.rpc("accounts/me", &[]).await.json::<Me>().teams.is_empty(), "the link's page still has its invitation");
    assert_eq!(roles(&company.enter("ada", json!({})).await.1), [("payments", Role::Editor)]);
}
