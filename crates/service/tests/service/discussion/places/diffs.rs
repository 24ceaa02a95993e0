//! The small diff of each point.

use api::threads::{AnswerPoint, DiffPoints};
use model::review::Verdict;
use model::revision::ComparisonSide::Live;
use model::thread::{Kind, OtherChanges, Outcome};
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

#[testkit::test]
async fn a_card_shows_its_sections_changes_since_its_reviewer_last_looked(db: PgPool) {
    let world = &World::new(db).await;
    let text = "# Retries\n\n## Flow\n\nWe retry for seven days.\n\nWe log it once.\n\nA is old.\n\nB is old.\n\nC is old.\n\nD is old.\n\n## Rollout\n\nIn May.\n";
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, text).await;
    world.send(proposal).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "seven", Kind::Question).await;
    world.start_thread(&world.cy, proposal, "once", Kind::Question).await;
    let after = async |text: String| {
        world.write(&world.ada, proposal, &text).await;
        world.service.call(&world.bo, DiffPoints { proposal, to: Live, threads: vec![thread] }).await.unwrap().remove(0)
    };
    let rollout = u32::try_from(text.find("## Rollout").unwrap()).unwrap();
    assert_eq!(after(text.replace("May", "June")).await.others, OtherChanges::Elsewhere(vec![("Rollout".into(), rollout)]));
    assert_eq!(after(text.into()).await.others, OtherChanges::Nothing);
    let nearest = ["A", "B", "C"].map(|name| format!("{name} is <del>old</del><ins>new</ins>."));
    assert_eq!(
        after(text.replace("old", "new").replace("once", "twice")).await.others,
        OtherChanges::Nearby("Flow".into(), nearest.into())
    );
    assert_eq!(
        after(text.replace("D is old.\n\n", "")).await.others,
        OtherChanges::Nearby("Flow".into(), vec!["<del>D is old.</del>".into()])
    );
    let long = after(text.replace("D is old.", &format!("D is old.\n\n{}", "More words. ".repeat(99)))).await;
    assert_eq!(long.shown.unwrap().1.new, [], "a shortened block has not been seen");

    after(text.replace("seven", "ten")).await;
    world.send(proposal).await.unwrap();
    world
        .service
        .call(&world.bo, AnswerPoint { id: None, thread, outcome: Outcome::NotYet, body: String::new(), shared: false })
        .await
        .unwrap();
    world.review(&world.bo, proposal, 2, Verdict::RequestChanges).await.unwrap();
    assert_eq!(after(text.replace("seven", "fourteen")).await.html, "We retry for <del>ten</del><ins>fourteen</ins> days.");
}
