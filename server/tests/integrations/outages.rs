//! Receivers that are down, silent, gone, overloaded or elsewhere.

use api::integrations::{SwitchConnection, TestConnection};
use model::ids::ConnectionId;
use model::integration::DeliveryState::{self, Delivered, Failed, Waiting};
use sqlx::PgPool;
use time::Duration;
use time::format_description::well_known::Rfc2822;
use tokio_util::sync::CancellationToken;

use super::fixture::{Answer, Fixture, Receiver, SLUG};
use crate::common::ServerOptions;

const CREATED: &str = "design.created";

/// The pauses before all ten attempts, at their longest.
const ATTEMPT_MINUTES: [i64; 10] = [0, 1, 6, 34, 133, 331, 661, 925, 1_321, 1_585];

async fn states(f: &Fixture, hook: ConnectionId) -> Vec<DeliveryState> {
    f.log(hook).await.iter().map(|line| line.state).collect()
}

/// Checks that the admin has been told why a hook is off, then switches it on for a receiver that works again.
async fn read_mail_and_switch_on(f: &Fixture, (connection, receiver): (ConnectionId, &Receiver), why: &str) {
    assert!(f.connection(connection).await.off.unwrap().contains(why));
    let mail = f.server.mail.as_ref().unwrap().next().await;
    assert!(mail.to == f.di.email && mail.text.contains(why) && mail.text.contains("/teams/payments/settings/integrations"), "{mail:?}");
    receiver.answer(|_| Answer::status(204));
    f.service.call(&f.di, SwitchConnection { team: SLUG.into(), connection, on: true }).await.unwrap();
    f.deliver().await;
}

#[testkit::test]
async fn a_receiver_that_is_down_for_a_day_loses_nothing(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::answering(|_| Answer::text(503, "inside words")).await);
    let hook = f.hook(&receiver, CREATED).await;
    for _ in 0..4 {
        f.create_design().await;
        f.deliver().await;
        f.deliver_after(Duration::hours(6)).await;
    }
    assert_eq!(f.connection(hook).await.problem.unwrap(), "It answered 503 Service Unavailable.");
    assert!(f.log(hook).await.iter().all(|line| line.state == Waiting && line.next_attempt.is_some()));
    let refused = receiver.take();
    receiver.answer(|_| Answer::status(200));
    f.deliver_after(Duration::hours(16)).await;
    assert_eq!((states(&f, hook).await, f.connection(hook).await.problem), (vec![Delivered; 4], None));
    let arrived = receiver.take();
    assert!(arrived.len() == 4 && refused.iter().all(|old| arrived.iter().any(|new| new.header("webhook-id") == old.header("webhook-id"))));
}

#[testkit::test]
async fn a_hook_that_redirects_is_off_after_five_days_and_catches_up_once_it_is_on(db: PgPool) {
    let (f, elsewhere) = (Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await, Receiver::start().await);
    let location = elsewhere.url.clone();
    let receiver = Receiver::answering(move |_| Answer::status(307).header("location", &location)).await;
    let hook = f.hook(&receiver, CREATED).await;
    f.create_design().await;
    for minutes in ATTEMPT_MINUTES {
        f.deliver_after(Duration::minutes(minutes)).await;
    }
    f.service.clean_up().await;
    assert_eq!((receiver.take().len(), states(&f, hook).await, f.connection(hook).await.off), (10, vec![Failed], None));
    f.server.advance_clock(Duration::days(2));
    f.service.clean_up().await;
    read_mail_and_switch_on(&f, (hook, &receiver), "five days. It answered 307").await;
    assert!(states(&f, hook).await == [Delivered] && elsewhere.take().is_empty());
}

#[testkit::test]
async fn a_receiver_that_returns_after_the_last_retry_gets_what_was_given_up(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::answering(|_| Answer::status(503)).await);
    let hook = f.hook(&receiver, CREATED).await;
    f.create_design().await;
    for minutes in ATTEMPT_MINUTES {
        f.deliver_after(Duration::minutes(minutes)).await;
    }
    assert_eq!(states(&f, hook).await, [Failed]);
    receiver.answer(|_| Answer::status(204));
    f.create_design().await;
    f.deliver_after(Duration::DAY).await;
    assert_eq!(states(&f, hook).await, [Delivered; 2]);
}

#[testkit::test]
async fn a_test_that_succeeds_ends_the_wait_for_the_next_retry(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::answering(|_| Answer::status(503)).await);
    let connection = f.hook(&receiver, CREATED).await;
    f.create_design().await;
    for minutes in &ATTEMPT_MINUTES[..5] {
        f.deliver_after(Duration::minutes(*minutes)).await;
    }
    receiver.answer(|_| Answer::status(204));
    f.service.call(&f.di, TestConnection { team: SLUG.into(), connection }).await.unwrap();
    f.deliver().await;
    assert_eq!(states(&f, connection).await, [Delivered; 2]);
}

#[testkit::test]
async fn a_hook_that_answers_410_is_off_at_once_and_its_events_wait(db: PgPool) {
    let f = Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await;
    let receiver = Receiver::answering(|_| Answer::status(410)).await;
    let hook = f.hook(&receiver, CREATED).await;
    for _ in 0..2 {
        f.create_design().await;
        f.deliver_after(Duration::HOUR).await;
    }
    assert_eq!(receiver.take().len(), 1);
    read_mail_and_switch_on(&f, (hook, &receiver), "410 Gone").await;
    assert_eq!(receiver.take().iter().map(|request| request.json()["data"]["design"]["number"].clone()).collect::<Vec<_>>(), [1, 2]);
}

#[testkit::test]
async fn retry_after_holds_back_all_of_a_hooks_events_in_seconds_or_as_a_date(db: PgPool) {
    let f = Fixture::new(db).await;
    let date = (f.service.clock().now() + Duration::HOUR).format(&Rfc2822).unwrap().replace("+0000", "GMT");
    let mut receivers = Vec::new();
    for pause in ["3600".to_owned(), date] {
        let mut first = Some(Answer::status(429).header("retry-after", &pause));
        receivers.push(Receiver::answering(move |_| first.take().unwrap_or_else(|| Answer::status(200))).await);
        f.hook(receivers.last().unwrap(), CREATED).await;
    }
    f.create_design().await;
    f.create_design().await;
    for (minutes, expected) in [(0, 1), (55, 0), (6, 2)] {
        f.deliver_after(Duration::minutes(minutes)).await;
        assert!(receivers.iter().all(|receiver| receiver.take().len() == expected), "after {minutes} minutes more");
    }
}

#[testkit::test]
async fn silent_hooks_get_one_request_each_and_do_not_hold_up_a_healthy_one(db: PgPool) {
    let (f, silent, healthy) = (Fixture::new(db).await, Receiver::answering(|_| Answer::silence()).await, Receiver::start().await);
    let first = f.hook(&silent, CREATED).await;
    for _ in 1..10 {
        f.hook(&silent, CREATED).await;
    }
    f.hook(&healthy, CREATED).await;
    let work = f.service.deliver_to_connections(CancellationToken::new());
    let events = async {
        for count in 1..=2 {
            f.create_design().await;
            healthy.wait_for(count).await;
        }
        assert_eq!(silent.wait_for(10).await.len(), 10);
        assert!(f.log(first).await.iter().all(|line| line.outcome.is_none()), "no attempt has timed out yet");
    };
    tokio::select! {
        () = work => panic!("the worker ended"),
        () = events => {}
    }
}

#[testkit::test]
#[ignore = "waits for the real timeout: make prove ONLY=silence"]
async fn a_silent_receiver_gets_its_event_again(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::answering(|_| Answer::silence()).await);
    let hook = f.hook(&receiver, CREATED).await;
    f.create_design().await;
    f.deliver().await;
    assert!(f.connection(hook).await.problem.unwrap().contains("15 seconds"));
    receiver.answer(|_| Answer::status(200));
    f.deliver_after(Duration::MINUTE).await;
    assert_eq!(states(&f, hook).await, [Delivered]);
}
