//! How `/rpc` reads its input, and how it answers a form that is submitted without scripts.

use model::design::DesignPage;
use model::error::AppError;
use model::role::Role;
use reqwest::Method;
use serde_json::json;
use sqlx::PgPool;

use crate::common::{Person, Server, TestResponse};

const DESIGN: [(&str, &str); 2] = [("team", "payments"), ("number", "1")];

async fn with_design(db: PgPool) -> (Server, Person) {
    let server = Server::start(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Editor).await;
    ada.rpc("designs/create", &[DESIGN[0], ("title", "Ledger"), ("template", "blank")]).await.assert_ok();
    (server, ada)
}

#[testkit::test]
async fn a_list_can_be_json_or_typed_into_a_form(db: PgPool) {
    let (_server, ada) = with_design(db).await;
    let labels = async || ada.rpc("designs/get", &DESIGN).await.json::<DesignPage>().labels;
    let body = json!({ "team": "payments", "number": 1, "labels": ["pci", "Billing"] });
    TestResponse::send(ada.browser.request(Method::POST, "/rpc/designs/labels").json(&body)).await.assert_ok();
    assert_eq!(labels().await, ["billing", "pci"]);
    for (typed, expected) in [("#risk,  card-data", &["card-data", "risk"][..]), ("", &[])] {
        ada.rpc("designs/labels", &[DESIGN[0], DESIGN[1], ("labels", typed)]).await.assert_ok();
        assert_eq!(labels().await, expected);
    }
}

#[testkit::test]
async fn unreadable_input_is_refused_with_its_cause(db: PgPool) {
    let (_server, ada) = with_design(db).await;
    let set_date = async |date| ada.rpc("designs/review_by", &[DESIGN[0], DESIGN[1], ("date", date)]).await.error();
    assert_eq!(set_date("31.1.2027").await, AppError::invalid("review_by", "Enter a date such as 2027-01-31."));
    // No date is readable, so the use case is reached.
    assert!(matches!(set_date("").await, AppError::Conflict { code, .. } if code == "not-accepted"));
    for (body, cause) in [("team=payments", "missing field `number`"), (r#"{"team": "payments", "number": 1} 2"#, "trailing characters")] {
        let error = TestResponse::send(ada.browser.request(Method::POST, "/rpc/designs/get").body(body)).await.error();
        assert!(error.status() == 422 && error.to_string().contains(cause), "{error:?}");
    }
}

#[testkit::test]
async fn a_script_of_another_build_can_only_save_typed_words(db: PgPool) {
    let (_server, ada) = with_design(db).await;
    let page = ada.browser.get("/teams/payments").await.text;
    let build = page.split("data-build=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("the page's build");
    let post = async |operation: &str, header: (&str, &str), body| {
        TestResponse::send(ada.browser.request(Method::POST, &format!("/rpc/{operation}")).header(header.0, header.1).json(&body)).await
    };
    let label = json!({ "team": "payments", "number": 1, "labels": ["pci"] });
    let labels = async || ada.rpc("designs/get", &DESIGN).await.json::<DesignPage>().labels;

    for other in [("quorum-build", "another"), ("sec-fetch-dest", "empty")] {
        for operation in ["designs/labels", "designs/removed_since"] {
            let refused = post(operation, other, label.clone()).await;
            assert!(matches!(refused.error(), AppError::Unavailable(words) if words.contains("Reload")), "{operation}");
            assert_eq!(refused.header("quorum-build"), build);
        }
        post("fields/keep", other, json!({ "team": "payments", "field": "reply", "text": other.0 })).await.assert_ok();
        let drafts: Vec<(String, String)> = ada.rpc("fields/list", &DESIGN[..1]).await.json();
        assert_eq!(drafts, [("reply".to_owned(), other.0.to_owned())]);
    }
    assert!(labels().await.is_empty());
    post("designs/labels", ("quorum-build", build), label).await.assert_ok();
    assert_eq!(labels().await, ["pci"]);
}

#[testkit::test]
async fn a_form_without_scripts_returns_to_its_page_which_shows_the_error(db: PgPool) {
    let (server, ada) = with_design(db).await;
    let submit = async |from: &str, name: &str| {
        let request = ada.browser.request(Method::POST, "/rpc/accounts/rename").header("accept", "text/html").header("referer", from);
        let answer = TestResponse::send(request.form(&[("name", name)])).await;
        assert_eq!(answer.status, 302);
        answer.header("location").to_owned()
    };
    let page = format!("{}/settings?a=1", server.url);
    let failed = submit(&page, " ").await;
    let message = ada.rpc("accounts/rename", &[("name", " ")]).await.error().to_string();
    assert!(ada.browser.get(failed.trim_start_matches(&server.url)).await.text.contains(&message), "{failed}");
    assert_eq!(submit(&failed, "Ada King").await, page);
    assert_eq!(ada.browser.signed_in_name().await.as_deref(), Some("Ada King"));

    let in_dialog = format!("{page}&dialog=name");
    assert!(submit(&in_dialog, " ").await.starts_with(&in_dialog), "an error is shown in the form's dialog");
    assert_eq!(submit(&in_dialog, "Ada").await, page);
}
