//! Callers who are no ordinary members: visitors of an open team, machines, operators, and those whose credential no longer counts.

use model::token::Scope;
use sqlx::PgPool;
use tokio_tungstenite::connect_async;

use crate::common::PASSWORD;
use crate::doors::events::{is_notified_of_rename, next_hint, subscribe};
use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::matrix::{Column, Credential, Row, check, classify};
use crate::doors::role_changes::FORBIDDEN;
use crate::doors::sockets::{NOT_FOUND, SIGNED_OUT, can_write, open, open_by_token, open_synced, wait_ready};
use crate::doors::table::Requirement::{Account, Operate, Public};
use crate::doors::table::{Actor, Requirement};
use crate::doors::{functions, other_routes, pages, rest};

/// Returns the rows that a browser can call, without those that have one of these requirements.
pub fn browser_rows_without(needs: &[Requirement]) -> Vec<Row> {
    [pages::rows(), other_routes::rows(), functions::rows()].into_iter().flatten().filter(|row| !needs.contains(&row.need)).collect()
}

#[testkit::test(slow)]
async fn an_open_team_is_read_by_every_person_and_by_no_guest(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.open_team().await;
    let columns = [Actor::Anonymous, Actor::Guest, Actor::Visitor].map(Column::session);
    check(&fixture, browser_rows_without(&[Public, Account, Operate]), &columns).await;
    // A token stays in its own team, although its account can now read this one.
    check(&fixture, rest::rows(), &[Column::token(&fixture, Actor::Outsider, Scope::Write).await]).await;
}

#[testkit::test]
async fn a_visitors_sockets_only_read_and_end_when_the_team_is_no_longer_open(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.open_team().await;
    for (who, reads) in [(Actor::Visitor, true), (Actor::Guest, false)] {
        let mut page = subscribe(&fixture, who, fixture.person(who).browser.socket_request("/events")).await;
        assert_eq!(is_notified_of_rename(&fixture, &mut page, &format!("Seen by {who:?}")).await, reads, "{who:?}");
    }
    assert_eq!(open(&fixture.person(Actor::Guest).browser, &fixture.proposal.to_string()).await.until_closed().await, NOT_FOUND);
    let mut visitor = open_synced(&fixture, &fixture.person(Actor::Visitor).browser).await;
    assert!(!can_write(&fixture, &mut visitor).await);
    fixture.person(Actor::Admin).rpc("teams/open", &[("team", SLUG), ("open", "false")]).await.assert_ok();
    assert_eq!(visitor.until_closed().await, FORBIDDEN);
}

#[testkit::test(slow)]
async fn an_operator_in_a_team_has_only_their_role(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.server.make_operator(fixture.person(Actor::Viewer)).await;
    check(&fixture, browser_rows_without(&[Public, Account, Operate]), &[Column::session(Actor::Viewer)]).await;
}

#[testkit::test(slow)]
async fn a_suspended_account_and_an_old_proof_count_as_signed_out(db: PgPool) {
    let fixture = Fixture::new(db).await;
    // Both would otherwise pass every check.
    for who in [Actor::Suspended, Actor::Admin] {
        fixture.server.make_operator(fixture.person(who)).await;
    }
    fixture.open_team().await;
    let columns = [Column::session(Actor::Suspended), Column { who: Actor::Admin, credential: Credential::OldProof }];
    check(&fixture, browser_rows_without(&[Public]), &columns).await;
    check(&fixture, rest::rows(), &[Column::token(&fixture, Actor::Suspended, Scope::Write).await]).await;
    for browser in [fixture.browser(Actor::Suspended).await, fixture.browser_with_old_proof().await] {
        assert_eq!(open(&browser, &fixture.proposal.to_string()).await.until_closed().await, SIGNED_OUT);
        let (mut socket, _) = connect_async(browser.socket_request("/events")).await.expect("a socket");
        assert_eq!(next_hint(&mut socket).await, Err(SIGNED_OUT));
    }
}

#[testkit::test(slow)]
async fn without_passwords_a_persons_token_sleeps_and_a_machines_does_not(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (personal, machine) = (fixture.token(Actor::Admin, Scope::Write).await, fixture.token(Actor::Machine, Scope::Write).await);
    fixture.person(Actor::Operator).rpc("operator/passwords", &[("who", "operators")]).await.assert_ok();
    let document = fixture.proposal.to_string();
    assert_eq!(open_by_token(&fixture, &document, &personal).await.until_closed().await, SIGNED_OUT);
    wait_ready(open_by_token(&fixture, &document, &machine).await).await;
    let columns = [
        Column { who: Actor::Admin, credential: Credential::SleepingToken(personal) },
        Column { who: Actor::Machine, credential: Credential::Token(machine, Scope::Write) },
    ];
    check(&fixture, rest::rows(), &columns).await;
}

#[testkit::test]
async fn a_correct_password_signs_in_no_machine_guest_or_suspended_account(db: PgPool) {
    let fixture = Fixture::new(db).await;
    for who in Actor::SPECIAL {
        let (browser, may) = (fixture.server.browser(), who == Actor::Visitor);
        let answer = browser.sign_in(&fixture.person(who).email, PASSWORD).await;
        assert_eq!(classify(&answer), if may { "done" } else { "forbidden" }, "{who:?}");
        assert_eq!(browser.signed_in_name().await.is_some(), may, "{who:?}");
    }
}
