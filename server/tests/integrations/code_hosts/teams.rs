//! The statuses of a team that is archived or deleted.

use api::team_life::SetTeamState;
use model::integration::ConnectionKind::Gitea;
use model::team_life::TeamState;
use sqlx::PgPool;
use time::Duration;

use super::forge::Forge;
use super::host::accept_design;
use crate::common::ServerOptions;
use crate::integrations::fixture::{Fixture, SLUG};

#[testkit::test]
async fn an_archived_team_keeps_answering_and_a_deleted_one_does_not(db: PgPool) {
    let f = Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await;
    accept_design(&f).await;
    let forge = Forge::connect(&f, Gitea).await;
    let set_state = async |state| f.service.call(&f.di, SetTeamState { team: SLUG.into(), state, confirm: SLUG.into() }).await.unwrap();
    set_state(TeamState::Archived).await;
    forge.open(1, "D-1").await;
    forge.open(2, "D-2").await;
    forge.write(3, "Its event is lost", "open");
    f.deliver_after(Duration::hours(2)).await;
    assert_eq!([1, 2, 3].map(|number| forge.passes(number)), [Some(true), Some(false), Some(true)]);

    let letters = "select count(*) from outgoing_mail where recipient = $1";
    let count_letters = async || sqlx::query_scalar::<_, i64>(letters).bind(&f.di.email).fetch_one(&f.db).await.unwrap();
    let before = count_letters().await;
    forge.state().error = Some(401);
    forge.open(4, "D-1").await;
    assert_eq!(count_letters().await - before, 1, "its admin hears of an expired token");

    forge.state().error = None;
    set_state(TeamState::Deleted).await;
    forge.open(5, "D-1").await;
    assert_eq!(forge.passes(5), None);
}
