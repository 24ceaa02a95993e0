//! What a meeting concludes about a point.

use api::designs::GetDecision;
use api::home::GetHome;
use api::proposals::{GetMergeChoices, MergeProposal};
use api::reviews::SubmitReview;
use api::standing::GetStanding;
use api::suggestions::{AcceptAllSuggestions, RejectSuggestion};
use api::threads::{ConcludePoint, Reply, ResolveThread};
use model::decision::Fate;
use model::error::AppError;
use model::ids::ThreadId;
use model::review::Verdict;
use model::thread::{Ending, Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};
use time::macros::date;

use super::{answer, seen_by};

fn conclude(thread: ThreadId, outcome: Outcome, body: &str) -> ConcludePoint {
    ConcludePoint { thread, outcome, body: body.into(), to: None, due: None }
}

fn follow_up(world: &World, thread: ThreadId) -> ConcludePoint {
    ConcludePoint { to: Some(world.cy.account), due: Some(date!(2099 - 06 - 12)), ..conclude(thread, Outcome::FollowUp, "Measure `it`.") }
}

#[testkit::test]
async fn agreed_gives_a_point_to_the_authors_and_parking_passes_no_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.service.call(&world.ada, conclude(thread, Outcome::Parked, "")).await.unwrap();
    assert!(seen_by(&world, &world.ada, proposal, thread).await.yours, "a plain reply would have passed the turn");
    world.service.call(&world.ada, Reply { id: None, thread, body: "For the audit.".into() }).await.unwrap();
    world.service.call(&world.bo, conclude(thread, Outcome::Parked, "")).await.unwrap();
    assert!(seen_by(&world, &world.bo, proposal, thread).await.yours);

    world.service.call(&world.ada, conclude(thread, Outcome::Agreed, "Write it once.")).await.unwrap();
    assert!(seen_by(&world, &world.ada, proposal, thread).await.yours);
    let seen = seen_by(&world, &world.bo, proposal, thread).await;
    let said = seen.meeting_outcome().unwrap();
    assert_eq!((said.outcome, said.body.as_str(), seen.resolved.is_none()), (Some(Outcome::Agreed), "Write it once.", true));
}

#[testkit::test]
async fn a_follow_up_reaches_its_person_and_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, follow_up(&world, thread)).await.unwrap();
    let seen = seen_by(&world, &world.cy, proposal, thread).await;
    assert_eq!((seen.yours, seen.due.as_deref()), (true, Some("2099-06-12")));
    let told: Vec<String> = sqlx::query_scalar("select reason from inbox where account = $1 and thread = $2")
        .bind(world.cy.account.0)
        .bind(thread.0)
        .fetch_all(&world.db)
        .await
        .unwrap();
    assert_eq!(told, ["reply"]);

    let choices = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap();
    let offered = &choices.points[0].outcome;
    assert_eq!((offered.fate, offered.person, offered.words.as_str()), (Fate::FollowUp, Some(world.cy.account), "Measure it."));
}

#[testkit::test]
async fn the_decision_shows_what_the_meeting_concluded(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let agreed = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let followed = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    world.service.call(&world.ada, conclude(agreed, Outcome::Agreed, "We *can* afford it.")).await.unwrap();
    world.service.call(&world.ada, follow_up(&world, followed)).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();

    let decision = world.service.call(&world.vi, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!(decision.risks, []);
    assert_eq!((decision.follow_ups[0].words.as_str(), decision.follow_ups[0].due.as_str()), ("Measure it.", "2099-06-12"));
    let record = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(record.settled.iter().map(|one| (one.thread, one.ending)).collect::<Vec<_>>(), [(agreed, Some(Ending::Agreed))]);
    let said = record.exchanges.iter().find(|exchange| exchange.thread == agreed).unwrap();
    assert_eq!(said.replies[0].body, "Settled: We can afford it.");
}

#[testkit::test]
async fn an_approval_leaves_follow_ups_and_parked_points_to_the_decision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let followed = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    let parked = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let agreed = world.start_thread(&world.bo, proposal, "entries", Kind::Question).await;
    world.service.call(&world.ada, ConcludePoint { to: Some(world.bo.account), ..follow_up(&world, followed) }).await.unwrap();
    for (thread, outcome) in [(parked, Outcome::Parked), (agreed, Outcome::Parked), (agreed, Outcome::Agreed)] {
        world.service.call(&world.ada, conclude(thread, outcome, "")).await.unwrap();
    }
    for thread in [followed, parked, agreed] {
        assert_eq!(seen_by(&world, &world.bo, proposal, thread).await.is_resolved_by_approval(), thread == agreed);
    }
    let approve = SubmitReview { resolve_own: true, ..SubmitReview::new(proposal, 1, Verdict::Approve) };
    world.service.call(&world.bo, approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();

    let decision = world.service.call(&world.vi, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!(decision.follow_ups.iter().map(|one| (one.thread, one.done)).collect::<Vec<_>>(), [(followed, false)]);
    assert_eq!(decision.risks.iter().map(|risk| risk.thread).collect::<Vec<_>>(), [Some(parked)]);
    let home = world.service.call(&world.bo, GetHome { all_teams: false, rows: 0 }).await.unwrap();
    assert!(home.rows[0].sentence.contains("Measure it."), "{:?}", home.rows);
}

#[testkit::test]
async fn a_follow_up_outlasts_its_suggestion(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let threads = [world.suggest(proposal, "twice", "once").await, world.suggest(proposal, "One table", "Two tables").await];
    for thread in threads {
        world.service.call(&world.ada, follow_up(&world, thread)).await.unwrap();
    }
    world.service.call(&world.ada, RejectSuggestion { thread: threads[0], edition: 1, reason: String::new() }).await.unwrap();
    assert_eq!(world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await.unwrap(), 1);
    // Otherwise the accepted suggestion would move to a new proposal with its edit.
    world.send(proposal).await.unwrap();
    let offered = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().points;
    let fates: Vec<_> = offered.iter().map(|point| (point.outcome.thread, point.outcome.fate)).collect();
    assert_eq!(fates, threads.map(|thread| (thread, Fate::FollowUp)));
}

#[testkit::test]
async fn an_incomplete_or_misplaced_outcome_posts_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let whole = || follow_up(&world, thread);
    for (request, field) in [
        (ConcludePoint { to: None, ..whole() }, "to"),
        (ConcludePoint { to: Some(world.vi.account), ..whole() }, "to"),
        (ConcludePoint { due: None, ..whole() }, "due"),
        (ConcludePoint { due: Some(date!(2001 - 01 - 01)), ..whole() }, "due"),
        (ConcludePoint { body: " ".into(), ..whole() }, "body"),
        (conclude(thread, Outcome::Risk, " "), "body"),
        (conclude(thread, Outcome::Done, ""), "outcome"),
    ] {
        assert_eq!(invalid_field(world.service.call(&world.ada, request).await), field);
    }
    assert_eq!(invalid_field(answer(&world, &world.ada, thread, Outcome::Agreed, "").await), "outcome");
    assert!(matches!(world.service.call(&world.vi, conclude(thread, Outcome::Agreed, "")).await, Err(AppError::Forbidden(_))));
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, conclude(thread, Outcome::Agreed, "")).await), "resolved");
    assert_eq!(seen_by(&world, &world.bo, proposal, thread).await.comments.len(), 1);
}
