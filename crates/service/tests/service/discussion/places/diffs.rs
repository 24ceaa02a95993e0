//! The small diff of each point.

use api::threads::{AnswerPoint, DiffPoints, PlaceThreads, ResolveThread};
use model::review::Verdict;
use model::revision::ComparisonSide::{Live, Revision};
use model::thread::{Kind, Outcome};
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
async fn a_card_shows_only_its_own_passage_since_its_reviewer_last_looked(db: PgPool) {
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
    assert!(after(text.into()).await.is_same_text);
    let near = after(text.replace("old", "new").replace("days.", "days. Then we stop.").replace("May", "June")).await;
    assert_eq!((near.changed, near.is_same_text, near.carried, near.shown.unwrap().1.new), (false, false, vec![], vec![]));
    let long = after(text.replace("seven", &"more words ".repeat(99))).await;
    assert_eq!(long.shown.unwrap().1.new, [], "a shortened block has not been seen");

    after(text.replace("seven", "ten")).await;
    world.send(proposal).await.unwrap();
    world.service.call(&world.bo, AnswerPoint::new(thread, Outcome::NotYet, "Still open.")).await.unwrap();
    world.review(&world.bo, proposal, 2, Verdict::RequestChanges).await.unwrap();
    assert_eq!(after(text.replace("seven", "fourteen")).await.html, "We retry for <del>ten</del><ins>fourteen</ins> days.");
}

#[testkit::test]
async fn resolved_comments_stay_on_their_passages_through_many_revisions(db: PgPool) {
    let world = &World::new(db).await;
    let text = |round: usize| {
        (0..14)
            .map(|nth| if nth < round { format!("Fresh{nth} words{nth} here.\n\n") } else { format!("Stale{nth} bits{nth} there.\n\n") })
            .collect::<String>()
    };
    let (proposal, mut threads) = (world.draft_proposal().await, Vec::new());
    for round in 0..14 {
        world.write(&world.ada, proposal, &text(round)).await;
        world.send(proposal).await.unwrap();
        let thread = world.start_thread(&world.bo, proposal, &format!("Stale{round} bits{round}"), Kind::Nit).await;
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
        threads.push(thread);
    }
    world.write(&world.ada, proposal, &text(14)).await;
    let to = Revision(world.send(proposal).await.unwrap());
    for place in world.service.call(&world.bo, PlaceThreads { proposal, from: None, to }).await.unwrap() {
        let (nth, (from, to)) = (threads.iter().position(|thread| *thread == place.thread).unwrap(), place.new.unwrap());
        assert!(text(14)[from as usize..to as usize].starts_with(&format!("Fresh{nth} words{nth}")), "{nth}: {from}..{to}");
    }
}
