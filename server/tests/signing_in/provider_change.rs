//! A company moves to another provider: the operator links people, and sees whom the old one's removal would lock out.

use model::account::Me;
use model::provider::LinkedIdentity;
use model::sign_in::ProviderLink;
use serde_json::{Value, json};
use service::Actor;
use sqlx::PgPool;
use tempfile::NamedTempFile;

use crate::common::{Server, TestResponse};
use crate::people::company_rules::with_rules;
use crate::signing_in::provider::{Company, Provider, claims};
use crate::signing_in::provider_cli::quorum;

async fn link(company: &Company, person: &Me, subject: &str) -> TestResponse {
    company
        .olive
        .rpc("operator/link_identity", &[("account", &person.account.to_string()), ("provider", "next"), ("subject", subject)])
        .await
}

async fn enter(server: &Server, provider: &Provider, name: &str, changes: Value) -> Option<Me> {
    let browser = server.browser();
    provider.sign_in(&browser, &claims(name, changes)).await;
    browser.rpc("accounts/me", &[]).await.json()
}

async fn count_marked(server: &Server) -> i64 {
    sqlx::query_scalar("select count(operator_link_at) from accounts").fetch_one(&server.db).await.unwrap()
}

#[testkit::test(slow)]
async fn a_linked_subject_opens_the_account_and_keeps_its_teams_when_the_old_provider_goes(db: PgPool) {
    let company = with_rules(db).await;
    let (server, next) = (&company.server, Provider::add_to(&company.server, "next").await);
    let (browser, ada) = company.enter("ada", json!({ "groups": ["engineers"] })).await;
    company.enter("bo", json!({})).await;
    let dependants = async || company.olive.rpc("operator/dependants", &[("slug", "acme")]).await.json::<Vec<String>>();
    assert_eq!(dependants().await, ["ada, ada@example.org", "bo, bo@example.org"]);

    assert_eq!(link(&company, &ada, " ").await.status, 422);
    link(&company, &ada, " 4711 ").await.assert_ok();
    assert_eq!((browser.signed_in_name().await, count_marked(server).await), (None, 1));
    assert_eq!(server.mail.as_ref().unwrap().next().await.to, ada.email);
    assert_eq!(dependants().await, ["bo, bo@example.org"]);

    let said = quorum(server, "provider remove acme --dry-run").await.unwrap();
    assert!(said.ends_with("\n  bo, bo@example.org") && server.count_rows("providers").await == 2, "{said}");
    assert_eq!(quorum(server, "provider remove acme").await, Ok("Removed acme.".into()));
    let back = enter(server, &next, "ada", json!({ "sub": "4711" })).await.unwrap();
    assert_eq!((back.account, back.teams.len()), (ada.account, 1));
}

#[testkit::test]
async fn a_subject_is_taken_only_from_a_suspended_account(db: PgPool) {
    let company = Company::start(db).await;
    let (server, next) = (&company.server, Provider::add_to(&company.server, "next").await);
    let (ada, second) = (company.enter("ada", json!({})).await.1, enter(server, &next, "king", json!({})).await.unwrap());
    let refused = link(&company, &ada, "id of king").await;
    assert!(refused.status == 409 && refused.text.contains("king@example.org"), "{refused:?}");
    server.service.suspend(second.account, true, Actor::default()).await.unwrap();
    link(&company, &ada, "id of king").await.assert_ok();
    assert_eq!(enter(server, &next, "king", json!({})).await.unwrap().account, ada.account);
}

#[testkit::test(slow)]
async fn the_command_links_a_list_wholly_or_not_at_all_and_only_when_told_to(db: PgPool) {
    let company = Company::start(db).await;
    let (server, next, file) = (&company.server, Provider::add_to(&company.server, "next").await, NamedTempFile::new().unwrap());
    let (_, bo) = (company.enter("ada", json!({})).await, company.enter("bo", json!({})).await.1);
    let run = async |list: &str, flag: &str| {
        std::fs::write(&file, list).unwrap();
        quorum(server, &format!("account link --provider next --file {}{flag}", file.path().display())).await
    };
    let list = "email,sub\nada@example.org,1\nBo@example.org,2\n";
    assert!(run(list, "").await.unwrap_err().contains("--yes"));
    assert!(run("ada@example.org,1\nbo@example.org,1\n", " --yes").await.unwrap_err().contains("is already linked to the account of ada@"));
    assert_eq!((server.count_rows("identities").await, count_marked(server).await), (2, 0));

    assert!(run(list, " --yes").await.unwrap().ends_with("Linked 2 accounts."));
    assert!(run(list, " --yes").await.unwrap().contains("nothing was changed"));
    assert!(run("\u{feff}ada@example.org,1\r\n", " --yes").await.unwrap().contains("nothing was changed"));
    assert_eq!(enter(server, &next, "bo", json!({ "sub": "2" })).await.unwrap().account, bo.account);
}

#[testkit::test(slow)]
async fn without_mail_or_a_password_an_attempt_shows_the_operator_the_new_subject(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("olive").await;
    let (acme, next) = (Provider::add_to(&server, "acme").await, Provider::add_to(&server, "next").await);
    let ada = enter(&server, &acme, "ada", json!({})).await.unwrap();
    assert!(enter(&server, &next, "ada", json!({ "sub": "4711" })).await.is_none());
    assert!(quorum(&server, "account disputes").await.unwrap().contains("at next\tsubject \"4711\""));
    quorum(&server, "account link --email ada@example.org --provider next --subject 4711 --yes").await.unwrap();
    assert_eq!(server.count_rows("address_disputes").await, 0);
    assert_eq!(enter(&server, &next, "ada", json!({ "sub": "4711" })).await.unwrap().account, ada.account);
}

#[testkit::test(slow)]
async fn the_operator_sees_the_groups_that_a_provider_last_sent(db: PgPool) {
    let company = Company::start(db).await;
    company.enter("ada", json!({ "groups": ["sales"] })).await;
    let (_, ada) = company.enter("ada", json!({ "groups": ["Staff", "/eng"] })).await;
    let (identities, _): (Vec<LinkedIdentity>, Vec<ProviderLink>) =
        company.olive.rpc("operator/identities", &[("account", &ada.account.to_string())]).await.json();
    assert_eq!(identities[0].groups, ["eng", "Staff"]);
    let said = quorum(&company.server, "account identities --email ada@example.org").await.unwrap();
    assert!(said.starts_with("acme\tsubject \"id of ada\"\tlast sign-in ") && said.ends_with(r#"groups ["eng", "Staff"]"#), "{said}");
}
