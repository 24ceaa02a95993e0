//! The small diff of each point.

use api::threads::DiffPoints;
use model::revision::ComparisonSide::Live;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{World, invalid_field};

use super::{KEYS, SENTENCE, draft, paste, sent};

#[testkit::test]
async fn a_point_is_compared_with_its_revision_or_else_with_its_quote(db: PgPool) {
    let world = World::new(db).await;
    for proposal in [sent(&world).await, draft(&world).await] {
        let fixed = world.start_thread(&world.bo, proposal, SENTENCE, Kind::Question).await;
        let ignored = world.start_thread(&world.bo, proposal, "60 seconds", Kind::Question).await;
        world.start_thread(&world.bo, proposal, "Redis", Kind::Nit).await;
        paste(&world, proposal, &KEYS.replace("after the booking", "with the booking")).await;
        let diffs = world.service.call(&world.vi, DiffPoints { proposal, to: Live, threads: vec![fixed, ignored] }).await.unwrap();
        let [fixed, ignored] = [fixed, ignored].map(|thread| diffs.iter().find(|diff| diff.thread == thread).unwrap());
        assert!(diffs.len() == 2 && fixed.changed && !ignored.changed, "{diffs:?}");
        assert!(fixed.html.contains("after</del>") && fixed.html.contains("with</ins>"), "{}", fixed.html);
        assert!(ignored.html.contains("A sweeper") && ignored.html.contains("60 seconds</mark>"), "{}", ignored.html);
    }
}

#[testkit::test]
async fn a_detached_point_shows_its_quote_as_deleted_and_other_proposals_threads_are_left_out(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, other) = (draft(&world).await, draft(&world).await);
    let thread = world.start_thread(&world.bo, proposal, SENTENCE, Kind::Question).await;
    paste(&world, proposal, "Nothing is left.\n").await;
    let diff = async |proposal, count| world.service.call(&world.vi, DiffPoints { proposal, to: Live, threads: vec![thread; count] }).await;
    let gone = diff(proposal, 1).await.unwrap().remove(0);
    assert!(gone.changed && gone.html.contains("</del>") && !gone.html.contains("Nothing"), "{gone:?}");
    assert_eq!(diff(other, 1).await, Ok(vec![]));
    assert_eq!(invalid_field(diff(proposal, 601).await), "threads");
}
