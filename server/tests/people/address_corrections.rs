//! The operator corrects an address, and cannot use that to vote unmarked in someone else's name.

use model::sign_in::AccountSecurity;
use model::team::NewLink;
use serde_json::json;
use sqlx::PgPool;

use crate::common::{PASSWORD, Person, Server, TestResponse};
use crate::signing_in::provider::{Company, claims};
use crate::signing_in::provider_cli::quorum;

async fn correct(operator: &Person, person: &Person, email: &str) -> TestResponse {
    operator.rpc("operator/correct_address", &[("account", &person.account.to_string()), ("email", email)]).await
}

async fn reset(server: &Server, link: &str) -> u16 {
    let status = server.browser().rpc("accounts/reset_password", &[("link", link), ("password", "herons by the weir")]).await.status;
    if status == 200 {
        assert!(server.mail.as_ref().unwrap().next().await.text.contains("has a new password"));
    }
    status
}

async fn mailed_link(server: &Server, email: &str) -> String {
    server.browser().rpc("accounts/forget_password", &[("email", email)]).await.assert_ok();
    server.mail.as_ref().unwrap().next().await.secret()
}

/// `password_links.rs` shows that the gate marks the votes of such an account.
async fn is_marked(server: &Server, person: &Person) -> bool {
    let query = sqlx::query_scalar("select operator_reset_at is not null from accounts where id = $1");
    query.bind(person.account.0).fetch_one(&server.db).await.unwrap()
}

#[testkit::test]
async fn the_old_address_is_told_and_what_was_sent_there_ends(db: PgPool) {
    let Company { server, olive, .. } = Company::start(db).await;
    let (bo, mail) = (server.create_account("bo").await, server.mail.as_ref().unwrap());
    let link = mailed_link(&server, &bo.email).await;
    bo.rpc("accounts/send_email_code", &[]).await.assert_ok();
    let code = mail.next().await.code();
    olive.invite("payments", &bo.email, "editor").await;
    let invitation = mail.next().await.secret();
    assert_eq!([correct(&olive, &bo, &olive.email).await.status, correct(&olive, &olive, "o@example.org").await.status], [422, 409]);

    correct(&olive, &bo, " bo@new.example ").await.assert_ok();
    let notice = mail.next().await;
    assert!(notice.to == bo.email && notice.text.contains("bo@new.example"), "{notice:?}");
    assert_eq!((reset(&server, &link).await, bo.rpc("accounts/confirm_email", &[("code", &code)]).await.status), (404, 422));
    assert_eq!(server.browser().rpc("accounts/welcome", &[("invitation", &invitation)]).await.status, 404);
    server.browser().sign_in("bo@new.example", PASSWORD).await.assert_ok();

    bo.rpc("accounts/send_email_code", &[]).await.assert_ok();
    bo.rpc("accounts/confirm_email", &[("code", &mail.next().await.code())]).await.assert_ok();
    assert_eq!(reset(&server, &mailed_link(&server, "bo@new.example").await).await, 200);
    assert!(!is_marked(&server, &bo).await, "he has confirmed the address himself");
}

#[testkit::test]
async fn every_way_in_through_the_new_mailbox_marks_later_votes_for_good(db: PgPool) {
    let Company { server, olive, acme, .. } = Company::start(db).await;
    let mail = server.mail.as_ref().unwrap();
    for name in ["reset", "link", "company"] {
        let (person, email) = (server.create_account(name).await, format!("olive+{name}@example.org"));
        correct(&olive, &person, &email).await.assert_ok();
        mail.next().await;
        assert!(!is_marked(&server, &person).await);
        if name == "company" {
            let browser = server.browser();
            acme.sign_in(&browser, &claims(name, json!({ "email": email }))).await;
            browser.rpc("sign_in/send_code", &[]).await.assert_ok();
            browser.rpc("sign_in/link_by_code", &[("code", &mail.next().await.code())]).await.assert_ok();
            assert!(is_marked(&server, &person).await);
            continue;
        }
        let link = if name == "link" {
            let made: NewLink = olive.rpc("operator/reset_link", &[("account", &person.account.to_string())]).await.json();
            mail.next().await;
            made.link.rsplit('/').next().unwrap().to_owned()
        } else {
            mailed_link(&server, &email).await
        };
        assert_eq!(reset(&server, &link).await, 200);
        // Signed in as that person, she confirms the address and resets by e-mail, which removes other marks.
        let browser = server.signed_in_browser(person.account).await;
        browser.rpc("accounts/send_email_code", &[]).await.assert_ok();
        browser.rpc("accounts/confirm_email", &[("code", &mail.next().await.code())]).await.assert_ok();
        assert_eq!(reset(&server, &mailed_link(&server, &email).await).await, 200);
        assert!(is_marked(&server, &person).await, "{name}");
    }
}

#[testkit::test(slow)]
async fn a_command_corrects_and_vouches_but_not_for_an_erased_person(db: PgPool) {
    let server = Server::start(db).await;
    let bo = server.create_account("bo").await;
    let address = async || {
        let security: AccountSecurity = bo.rpc("accounts/security", &[]).await.json();
        (security.email, security.confirmed)
    };
    quorum(&server, "account address --email BO@example.org --vouch").await.unwrap();
    assert_eq!(address().await, (bo.email.clone(), true));
    let printed = quorum(&server, "account address --email bo@example.org --to bo@new.example").await.unwrap();
    assert!(printed.contains("bo@example.org is not told"), "{printed}");
    assert_eq!(address().await, ("bo@new.example".into(), false));
    let events = quorum(&server, "events").await.unwrap();
    assert!(events.contains("from bo@example.org to bo@new.example") && events.contains("on the operator's word"), "{events}");

    sqlx::query("update accounts set erased_at = now(), suspended_at = now()").execute(&server.db).await.unwrap();
    assert!(quorum(&server, "account address --email bo@new.example --to bo@example.org").await.unwrap_err().contains("erased"));
}
