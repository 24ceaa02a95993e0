//! `/shared/{link}`: what each kind of link allows, and that a guest can call nothing else.

use api::shares::CreateShare;
use model::share::{NewShare, ShareKind};
use reqwest::Method;
use sqlx::PgPool;

use crate::common::{Browser, Server, ServerOptions, TestResponse};
use crate::doors::fixture::Fixture;
use crate::doors::matrix::{Column, Credential, check};
use crate::doors::outsiders::browser_rows_without;
use crate::doors::sockets::{SIGNED_OUT, open};
use crate::doors::table::{Actor, Requirement};

const ASK: [(&str, &str); 3] = [("action", "ask"), ("section", ""), ("body", "Why twice?")];
const APPROVE: [(&str, &str); 3] = [("action", "answer"), ("verdict", "approve"), ("body", "")];

async fn fixture_with_mail(db: PgPool) -> Fixture {
    Fixture::on(Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await).await
}

/// Shares D-1's proposal with a guest of this kind's own, and returns the link's path.
async fn share(fixture: &Fixture, kind: ShareKind) -> String {
    let email = format!("{}@bank.example", kind.as_str());
    let share = NewShare { proposal: fixture.proposal, revision: 1, kind, name: "Rita Ray".into(), email, days: 14 };
    let link = fixture.server.service.call(&fixture.ada.caller(), CreateShare { share }).await.expect("a link").link;
    link.strip_prefix(&fixture.server.origin).expect("our address").into()
}

async fn submit(browser: &Browser, path: &str, form: &[(&str, &str)]) -> u16 {
    TestResponse::send(browser.request(Method::POST, path).form(form)).await.status
}

/// Returns a browser in which the guest of a named link has typed their code.
async fn enter(fixture: &Fixture, path: &str) -> Browser {
    let (browser, mail) = (fixture.server.browser(), fixture.server.mail.as_ref().expect("e-mail"));
    assert_eq!(submit(&browser, path, &[("action", "send_code")]).await, 303);
    let code = loop {
        let email = mail.next().await;
        if email.text.contains("Enter this code") {
            break email.code();
        }
    };
    assert_eq!(submit(&browser, path, &[("action", "confirm"), ("code", &code)]).await, 303);
    browser
}

#[testkit::test]
async fn each_kind_of_link_allows_only_what_it_says(db: PgPool) {
    let fixture = fixture_with_mail(db).await;
    let ids = fixture.ids(Actor::Anonymous);
    // The statuses of a question, a reply in a member's thread, an answer and a second answer. 303 leads back to the page.
    let table =
        [(ShareKind::Read, [403, 403, 403, 403]), (ShareKind::Comment, [303, 404, 403, 403]), (ShareKind::SignOff, [303, 404, 303, 409])];
    let reply = [("action", "reply"), ("thread", ids.thread.as_str()), ("body", "Me too.")];
    for (kind, wanted) in table {
        let path = share(&fixture, kind).await;
        let browser = if kind == ShareKind::Read { fixture.server.browser() } else { enter(&fixture, &path).await };
        let page = browser.get(&path).await.text;
        assert!(page.contains("written twice"), "{kind:?}");
        for other in ["Why kestrels?", "About kestrels.", "Why twice?", "It forgets."] {
            assert!(!page.contains(other), "{kind:?} shows “{other}”");
        }
        assert_eq!(browser.get(&format!("{path}/pictures/{}", ids.picture)).await.status, 404, "{kind:?} shows D-2's picture");
        for (form, status) in [ASK, reply, APPROVE, APPROVE].iter().zip(wanted) {
            let before = fixture.dump_tables().await;
            assert_eq!(submit(&browser, &path, form).await, status, "{kind:?} {form:?}");
            assert_eq!(fixture.dump_tables().await != before, status == 303, "{kind:?} {form:?}");
        }
    }
}

#[testkit::test]
async fn a_named_link_opens_for_nobody_but_its_guest(db: PgPool) {
    let fixture = fixture_with_mail(db).await;
    let other_guest = enter(&fixture, &share(&fixture, ShareKind::Comment).await).await;
    let path = share(&fixture, ShareKind::SignOff).await;
    for browser in [fixture.server.browser(), other_guest, fixture.browser(Actor::Admin).await] {
        let page = browser.get(&path).await.text;
        assert!(page.contains("Send me a code") && !page.to_lowercase().contains("kestrel"), "{page}");
        assert_eq!([submit(&browser, &path, &ASK).await, submit(&browser, &path, &APPROVE).await], [403, 403]);
    }
}

#[testkit::test(slow)]
async fn a_guests_pass_opens_nothing_else_even_in_an_open_team(db: PgPool) {
    let fixture = fixture_with_mail(db).await;
    fixture.open_team().await;
    let browser = enter(&fixture, &share(&fixture, ShareKind::SignOff).await).await;
    assert_eq!(open(&browser, &fixture.proposal.to_string()).await.until_closed().await, SIGNED_OUT);
    let guest = Column { who: Actor::Guest, credential: Credential::GuestPass(browser) };
    check(&fixture, browser_rows_without(&[Requirement::Public]), &[guest]).await;
}
