//! Events that never arrived, and statuses that cannot be set.

use api::integrations::SwitchConnection;
use model::design::DesignState::{Accepted, Withdrawn};
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::forge::{Forge, commit};
use super::host::{COMMIT, Host, accept_design, change_state, design};
use crate::common::ServerOptions;
use crate::integrations::fixture::{Fixture, SLUG};
use crate::integrations::process::serve;
use crate::operating::support::wait_until;

/// Ends an outage in one of the ways that there are, and lets the server work.
async fn recover(f: &Fixture, forge: &Forge<'_>, outage: &str) {
    match outage {
        "Quorum was down" => {
            let _server = serve(&f.db).await;
            let busy = "select exists (select from deliveries where state = 'waiting') or exists (select from connections where busy_until > now())";
            let is_idle = async || !sqlx::query_scalar::<_, bool>(busy).fetch_one(&f.db).await.unwrap();
            wait_until("it has caught up", async || forge.passes(1) == Some(false) && is_idle().await).await;
        }
        "it was switched off" => {
            for on in [false, true] {
                f.service.call(&f.di, SwitchConnection { team: SLUG.into(), connection: forge.host.id, on }).await.unwrap();
            }
        }
        "the secret was wrong" => {
            forge.host.send_with("wrong", &json!({})).await;
            forge.open(30, "Tidy up").await;
        }
        "the host was down" => {
            forge.state().error = Some(503);
            forge.open(30, "Tidy up").await;
            forge.state().error = None;
            f.server.advance_clock(Duration::MINUTE);
        }
        "it was restored" => restore(f).await,
        _ => f.server.advance_clock(Duration::hours(2)),
    }
    f.deliver().await;
}

#[testkit::test(slow)]
async fn open_pull_requests_are_read_again_after_every_kind_of_outage(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    for (kind, outage) in [
        (Gitea, "Quorum was down"),
        (Github, "it was switched off"),
        (Gitlab, "the secret was wrong"),
        (Gitlab, "it was restored"),
        (Gitea, "the host was down"),
        (Github, "Quorum was unreachable"),
    ] {
        let forge = Forge::connect(&f, kind).await;
        for (number, title) in [(1, "Tidy up"), (2, "D-1"), (3, "D-1")] {
            forge.open(number, title).await;
        }
        forge.write(1, "D-9", "open");
        forge.write(2, "D-1", "merged");
        forge.state().pulls.remove(&3);
        (4..15).for_each(|number| forge.write(number, "More", "open"));
        recover(&f, &forge, outage).await;
        assert_eq!((forge.passes(1), forge.passes(4), forge.passes(14)), (Some(false), Some(true), Some(true)), "{outage}");
        let states: Vec<&str> = design(&f, 1).await.pull_requests.iter().map(|pull| pull.state.as_str()).collect();
        assert!(states.contains(&"merged") && !states.contains(&"open"), "{outage}: {states:?}");
    }
}

#[testkit::test]
async fn a_reading_is_silent_unless_it_finds_news_such_as_a_pipeline(db: PgPool) {
    let f = Fixture::new(db).await;
    let forge = Forge::connect(&f, Gitlab).await;
    forge.open(7, "D-1").await;
    forge.write(1, "Older than the connection", "open");
    forge.state().pulls.get_mut(&1).unwrap()["updated_at"] = json!("2020-01-01T00:00:00.000Z");
    for (pipeline, count) in [(json!(null), 0), (json!({ "id": 31, "sha": commit(7) }), 1), (json!({ "id": 31, "sha": commit(7) }), 0)] {
        forge.state().pulls.get_mut(&7).unwrap()["head_pipeline"] = pipeline;
        forge.host.api.take();
        f.server.advance_clock(Duration::hours(2));
        assert_eq!(forge.host.statuses().await.len(), count);
    }
    assert_eq!(f.log(forge.host.id).await.len(), 2);

    forge.state().error = Some(429);
    f.deliver_after(Duration::hours(2)).await;
    forge.state().error = None;
    accept_design(&f).await;
    f.deliver().await;
    assert_eq!(forge.passes(7), Some(true), "a reading that has to wait holds up no status");
}

#[testkit::test]
async fn admins_hear_once_that_statuses_cannot_be_set_and_not_of_a_hiccup(db: PgPool) {
    let f = Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await;
    accept_design(&f).await;
    let forge = Forge::connect(&f, Github).await;
    forge.open(7, "D-1").await;
    forge.open(8, "D-1").await;
    let (admin, editor) = (f.server.signed_in_browser(f.di.account).await, f.server.signed_in_browser(f.ada.account).await);
    let letters = "select count(*) from outgoing_mail where recipient = $1";
    let count_letters = async || sqlx::query_scalar::<_, i64>(letters).bind(&f.di.email).fetch_one(&f.db).await.unwrap();
    let (notice, mut states) = ("cannot set", [Withdrawn, Accepted].into_iter().cycle());
    // The error, the minutes until it ends, and the e-mails that it causes.
    for (error, minutes, expected) in [(500, &[0][..], 0), (403, &[0], 1), (422, &[0], 1), (401, &[0, 1, 6], 1), (503, &[0, 1, 1, 6], 1)] {
        let (before, state) = (count_letters().await, states.next().unwrap());
        forge.state().error = Some(error);
        change_state(&f, 1, state, None).await;
        for pause in minutes {
            f.deliver_after(Duration::minutes(*pause)).await;
        }
        assert_eq!(count_letters().await - before, expected, "{error}");
        assert_eq!((admin.get("/").await.text.contains(notice), editor.get("/").await.text.contains(notice)), (expected == 1, false));
        assert!(f.connection(forge.host.id).await.problem.is_some(), "{error}");
        forge.state().error = None;
        f.deliver_after(Duration::hours(2)).await;
        assert_eq!([forge.passes(7), forge.passes(8)], [Some(state == Accepted); 2], "{error}");
        assert!(!admin.get("/").await.text.contains(notice) && f.connection(forge.host.id).await.problem.is_none(), "{error}");
    }
}

#[testkit::test]
async fn a_warning_returns_after_its_week_and_ends_also_if_an_older_process_sets_the_status(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let forge = Forge::connect(&f, Github).await;
    forge.open(7, "D-1").await;
    let green: String = sqlx::query_scalar("select posted from pull_requests").fetch_one(&f.db).await.unwrap();
    let admin = f.server.signed_in_browser(f.di.account).await;
    forge.state().error = Some(422);
    for state in [Withdrawn, Accepted] {
        sqlx::query("update pull_requests set unset_since = unset_since - interval '8 days'").execute(&f.db).await.unwrap();
        change_state(&f, 1, state, None).await;
        f.deliver().await;
        assert!(admin.get("/").await.text.contains("cannot set"), "{state:?}");
    }
    forge.state().error = None;
    sqlx::query("update pull_requests set posted = $1").bind(green).execute(&f.db).await.unwrap();
    f.deliver_after(Duration::hours(2)).await;
    assert!(!admin.get("/").await.text.contains("cannot set"));
}

#[testkit::test]
async fn a_restore_holds_again_what_lacks_a_required_design_though_the_token_cannot_read(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, true).await;
    let held = host.report(7, "Tidy up", COMMIT).await;
    restore(&f).await;
    assert!(held.len() == 1 && host.statuses().await == held);
}

async fn restore(f: &Fixture) {
    f.service.declare_restore().await.unwrap();
    f.service.open_server(service::Actor::default()).await.unwrap();
}
