//! Readings ask a host for little, so that its rate limit is left for statuses.

use model::integration::ConnectionKind::{Github, Gitlab};
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::forge::Forge;
use crate::integrations::fixture::Fixture;

/// Returns how the new requests for pull requests end: with a page, or with a pull request's number.
fn readings(forge: &Forge<'_>) -> Vec<String> {
    let paths = forge.host.api.take().into_iter().map(|request| request.path);
    let asked = paths.filter(|path| path.contains("/pulls") || path.contains("/merge_requests"));
    asked.map(|path| path.rsplit(['/', '&']).next().unwrap().to_owned()).collect()
}

#[testkit::test]
async fn one_repository_with_a_wrong_secret_does_not_cause_a_reading_at_every_event(db: PgPool) {
    let f = Fixture::new(db).await;
    let forge = Forge::connect(&f, Github).await;
    forge.open(1, "Tidy up").await;
    for number in 2..5 {
        forge.host.send_with("wrong", &json!({})).await;
        forge.open(number, "Tidy up").await;
    }
    assert_eq!(readings(&forge), ["page=1"]);
}

#[testkit::test]
async fn gitlab_is_asked_only_for_the_pipelines_of_what_can_be_held(db: PgPool) {
    let f = Fixture::new(db).await;
    let forge = Forge::connect(&f, Gitlab).await;
    forge.open(7, "D-1").await;
    forge.open(8, "Tidy up").await;
    forge.host.api.take();
    f.deliver_after(Duration::hours(2)).await;
    assert_eq!(readings(&forge), ["page=1", "7"]);
}

#[testkit::test]
async fn a_reading_stops_at_half_of_the_rate_limit_and_goes_on_where_it_stopped(db: PgPool) {
    let f = Fixture::new(db).await;
    let forge = Forge::connect(&f, Github).await;
    forge.open(1, "Tidy up").await;
    (2..15).for_each(|number| forge.write(number, "More", "open"));
    forge.state().is_limit_low = true;
    for page in ["page=1", "page=2", "page=1"] {
        f.deliver_after(Duration::hours(2)).await;
        assert_eq!(readings(&forge), [page]);
    }
    assert_eq!(forge.passes(2), Some(true));
}
