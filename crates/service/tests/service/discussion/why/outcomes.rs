//! What meetings and merges made of a review's points.

use api::proposals::MergeProposal;
use api::standing::{GetStanding, RetireRisk};
use api::threads::{ConcludePoint, PostReply};
use model::decision::{Fate, ThreadOutcome};
use model::review::Verdict;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

use super::{accepted, all_passages, explain, marks, merge, propose};

#[testkit::test]
async fn what_a_meeting_settled_explains_its_passage(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let unanswered = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let conclude = ConcludePoint { thread, outcome: Outcome::Agreed, body: "For the batch.".into(), to: None, due: None };
    world.service.call(&world.cy, conclude).await.unwrap();
    let outcomes = [thread, unanswered].map(|thread| ThreadOutcome { fate: Fate::Dropped, ..ThreadOutcome::risk(thread, String::new()) });
    world.service.call(&world.ada, MergeProposal { outcomes: outcomes.into(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
    assert_eq!(explain(&world, all_passages()).await, [["Every payment is written twice.", "settled: Why? For the batch."]]);
}

#[testkit::test]
async fn a_risk_on_words_that_an_amendment_added_is_listed_until_it_is_retired(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, world.draft_proposal().await, "First.").await;
    let proposal = propose(&world, &world.cy, &format!("{TEXT}\nReads are cached.\n")).await;
    let thread = world.start_thread(&world.bo, proposal, "cached", Kind::Question).await;
    world.service.call(&world.cy, api::threads::Reply { id: None, thread, body: "Speed.".into() }).await.unwrap();
    let outcomes = vec![ThreadOutcome::risk(thread, String::new())];
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world
        .service
        .call(&world.ada, MergeProposal { summary: "Faster.".into(), outcomes, ..MergeProposal::new(proposal, revision) })
        .await
        .unwrap();
    let amended = "amended: Faster. {+Reads are cached.+}";
    assert_eq!(explain(&world, all_passages()).await, [["Reads are cached.", amended, "left_open: Why? Speed."]]);
    let risk = world.service.call(&world.vi, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap().risks[0].id;
    world.service.call(&world.ada, RetireRisk { team: SLUG.into(), number: 1, risk, reason: "Measured.".into() }).await.unwrap();
    assert_eq!(explain(&world, all_passages()).await, [["Reads are cached.", amended]]);
}

#[testkit::test]
async fn a_line_leads_with_how_the_argument_ended(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = (world.draft_proposal().await, "Use a table.\n\nWait 30 seconds.\n\nKeep 14 days.\n\nRun one worker.\n");
    world.write(&world.ada, proposal, text).await;
    world.send(proposal).await.unwrap();
    for (quote, outcome) in [("table", Outcome::WontDo), ("30 seconds", Outcome::Done), ("14", Outcome::Done), ("one", Outcome::WontDo)] {
        let point = api::points::NewPoint { quote: quote.into(), body: format!("Not {quote}."), kind: None, replacement: None };
        let posted = world.service.call(&world.cy, api::points::PostPoints { proposal, points: vec![point] }).await.unwrap();
        let (thread, body) = (model::ids::ThreadId(posted[0].id), "I *measured* it.".into());
        world.service.call(&world.ada, PostReply { thread, body, outcome: Some(outcome), once: false, changes: Vec::new() }).await.unwrap();
    }
    world.write(&world.ada, proposal, &text.replace("14", "7").replace("one worker", "a worker")).await;
    merge(&world, proposal, "First.").await;
    // The second request finds the comparisons in the cache.
    for _ in 0..2 {
        let marks = marks(&world, accepted(1)).await;
        let lines: Vec<String> = marks.into_iter().map(|mark| format!("{}: {}", mark.ending.unwrap(), mark.words.unwrap())).collect();
        let expected = [
            "Ada kept this: I measured it.",
            "Ada answered Done, and kept these words: I measured it.",
            "Changed for Cy: Not 14.",
            "Ada declined Cy’s comment: I measured it.",
        ];
        assert_eq!(lines, expected);
    }
}
