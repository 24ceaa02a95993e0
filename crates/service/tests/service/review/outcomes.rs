//! A decision's summary, what becomes of the open points, and "no" as a decision.

use api::designs::{ArchiveDesign, CreateProposal, DeleteDesign, GetClearance, GetDecision, ListFollowUps};
use api::proposals::{CloseProposal, GetMergeChoices, MergeProposal, ReopenProposal};
use api::standing::GetStanding;
use api::threads::{EditComment, ListThreads, PostReply, Reply, ResolveThread};
use model::account::Caller;
use model::decision::{Decision, Decisions, Fate, FollowUp, ThreadOutcome};
use model::ids::{ProposalId, ThreadId};
use model::proposal::ClosedAs;
use model::review::Verdict;
use model::suggestion::SuggestionState;
use model::thread::{Ending, Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

const SUMMARY: &str = "We write twice. One lost entry costs more than the disk.";

async fn card(world: &World, who: &Caller) -> Decisions {
    world.service.call(who, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap()
}

async fn follow_ups(world: &World) -> Vec<FollowUp> {
    world.service.call(&world.vi, ListFollowUps { team: SLUG.into(), number: 1 }).await.unwrap()
}

async fn record(world: &World) -> Decision {
    world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap()
}

fn outcome(thread: ThreadId, fate: Fate, words: &str) -> ThreadOutcome {
    ThreadOutcome { thread, fate, words: words.into(), person: None, due: None }
}

fn follow_up(thread: ThreadId, who: &Caller, due: &str) -> ThreadOutcome {
    ThreadOutcome { person: Some(who.account), due: Some(due.into()), ..outcome(thread, Fate::FollowUp, "Load test") }
}

fn merge(proposal: ProposalId, outcomes: Vec<ThreadOutcome>) -> MergeProposal {
    MergeProposal { summary: SUMMARY.into(), outcomes, ..MergeProposal::new(proposal, 1) }
}

async fn open_notifications(world: &World, who: &Caller) -> Vec<String> {
    let query = sqlx::query_scalar("select reason from inbox where account = $1 and done_at is null and reason <> 'watched'");
    query.bind(who.account.0).fetch_all(&world.db).await.unwrap()
}

async fn audit_error(world: &World) -> Option<String> {
    world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error
}

#[testkit::test]
async fn unsorted_points_become_risks_and_nits_are_offered_to_be_dropped(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let worded = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let plain = world.start_thread(&world.cy, proposal, "table", Kind::Question).await;
    let nit = world.start_thread(&world.bo, proposal, "entries", Kind::Nit).await;
    world.start_thread(&world.bo, proposal, "Storage", Kind::Praise).await;
    assert!(!card(&world, &world.vi).await.is_decided());
    let choices = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap();
    let offered: Vec<_> = choices.points.iter().map(|point| (point.outcome.thread, point.outcome.fate, point.words.as_str())).collect();
    assert_eq!(offered, [(worded, Fate::Risk, "Why?"), (plain, Fate::Risk, "Why?"), (nit, Fate::Dropped, "Why?")]);
    assert_eq!(choices.people.iter().map(|person| person.name.as_str()).collect::<Vec<_>>(), ["Ada", "Bo", "Cy", "Di"]);
    let in_two_weeks: String =
        sqlx::query_scalar("select ((now() at time zone 'UTC')::date + 14)::text").fetch_one(&world.db).await.unwrap();
    let prefilled = &choices.points[0].outcome;
    assert_eq!((prefilled.person, prefilled.due.as_ref()), (Some(world.ada.account), Some(&in_two_weeks)));

    let sorted = vec![outcome(worded, Fate::Risk, " It doubles the disk "), outcome(nit, Fate::Dropped, "")];
    world.service.call(&world.ada, merge(proposal, sorted)).await.unwrap();
    let shown = card(&world, &world.vi).await;
    let first = shown.first.unwrap();
    assert_eq!((first.summary.as_str(), first.approvers[0].name.as_str()), (SUMMARY, "Bo"));
    let risks: Vec<_> = shown.risks.iter().map(|risk| (risk.words.as_str(), risk.by.as_str())).collect();
    assert_eq!(risks, [("It doubles the disk", "Bo"), ("Why?", "Cy")]);
    let threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    assert_eq!(threads.iter().filter(|thread| thread.resolved.is_some()).map(|thread| thread.id).collect::<Vec<_>>(), [nit]);
    assert_eq!(record(&world).await.outcomes.len(), 2);
}

#[testkit::test]
async fn a_merge_without_outcomes_keeps_how_each_point_ended(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let nit = world.start_thread(&world.bo, proposal, "entries", Kind::Nit).await;
    let unanswered = world.start_thread(&world.bo, proposal, "table", Kind::Question).await;
    let declined = world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    let by_hand = world.suggest(proposal, "Storage", "Tables").await;
    for (thread, outcome) in [(declined, Outcome::WontDo), (by_hand, Outcome::Done)] {
        let answer = PostReply { thread, body: "See above.".into(), outcome: Some(outcome), once: false, changes: Vec::new() };
        world.service.call(&world.ada, answer).await.unwrap();
    }
    let offered = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().points;
    assert_eq!(offered.iter().filter(|point| point.needs_choice).map(|point| point.outcome.thread).collect::<Vec<_>>(), [unanswered]);

    world.service.call(&world.di, MergeProposal::new(proposal, 1)).await.unwrap();
    let record = record(&world).await;
    assert_eq!(record.accepted_risks.iter().map(|risk| risk.thread).collect::<Vec<_>>(), [Some(unanswered)]);
    let settled: Vec<_> = record.settled.iter().map(|one| (one.thread, one.ending, one.resolver.name.as_str(), one.outcome)).collect();
    let expected = [
        (nit, Some(Ending::Settled), "Bo", None),
        (declined, Some(Ending::Declined), "Ada", None),
        (by_hand, Some(Ending::Done), "Ada", Some(SuggestionState::Open)),
    ];
    assert_eq!(settled, expected);
    assert_eq!(audit_error(&world).await, None);
}

#[testkit::test]
async fn words_for_a_point_that_was_just_resolved_reach_the_decision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let risky = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let owed = world.start_thread(&world.bo, proposal, "table", Kind::Question).await;
    let wordless = world.start_thread(&world.bo, proposal, "entries", Kind::Question).await;
    for thread in [risky, owed, wordless] {
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    let sorted = vec![
        outcome(risky, Fate::Risk, "It doubles the disk"),
        follow_up(owed, &world.cy, "2099-06-12"),
        outcome(wordless, Fate::Risk, " "),
    ];
    world.service.call(&world.ada, merge(proposal, sorted)).await.unwrap();
    let shown = card(&world, &world.vi).await;
    assert_eq!(shown.risks.iter().map(|risk| risk.words.as_str()).collect::<Vec<_>>(), ["It doubles the disk"]);
    assert_eq!(follow_ups(&world).await.iter().map(|one| (one.words.as_str(), one.done)).collect::<Vec<_>>(), [("Load test", false)]);
}

#[testkit::test]
async fn a_follow_up_notifies_its_person_and_stays_on_the_design_until_it_is_done(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.suggest(proposal, "twice", "once").await;
    world.service.call(&world.ada, merge(proposal, vec![follow_up(thread, &world.cy, "2099-06-12")])).await.unwrap();
    assert_eq!(open_notifications(&world, &world.cy).await, ["follow_up"]);
    assert_eq!((card(&world, &world.vi).await.can_tick, card(&world, &world.bo).await.can_tick), (false, true));

    let change = CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: "It was long.".into() };
    let (second, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, second, "# Ledger\n\nShort.\n").await;
    world.send(second).await.unwrap();
    world.review(&world.bo, second, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(second, 1)).await.unwrap();
    let shown = card(&world, &world.vi).await;
    assert_eq!(shown.amendments[0].summary, "It was long.", "without a summary, the proposal's reason stands in");
    let open = follow_ups(&world).await.remove(0);
    assert_eq!(
        (open.words.as_str(), open.due.as_str(), open.proposal, open.done, open.overdue),
        ("Load test", "2099-06-12", 1, false, false)
    );

    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    assert!(follow_ups(&world).await.is_empty());
    assert!(open_notifications(&world, &world.cy).await.is_empty());
    assert_eq!(record(&world).await.assignees[0].name, "Cy");
    assert_eq!(audit_error(&world).await, None);
}

#[testkit::test]
async fn a_follow_up_that_was_agreed_earlier_is_kept_even_if_its_date_has_passed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    sqlx::query("update threads set assignee = $1, due = '2020-01-31'").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let offered = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().points.remove(0).outcome;
    assert_eq!((offered.thread, offered.fate), (thread, Fate::FollowUp));
    world.service.call(&world.ada, merge(proposal, vec![offered])).await.unwrap();
    let kept = follow_ups(&world).await.remove(0);
    assert_eq!((kept.words.as_str(), kept.overdue), ("Why?", true));
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert!(!card(&world, &world.cy).await.can_tick);
}

#[testkit::test]
async fn a_merge_with_a_bad_outcome_changes_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    for wrong in [
        outcome(thread, Fate::FollowUp, "No person, no date"),
        outcome(thread, Fate::Risk, &"x".repeat(501)),
        outcome(thread, Fate::Risk, "a\0b"),
        follow_up(thread, &world.vi, "2099-06-12"),
        follow_up(thread, &world.eve, "2099-06-12"),
        follow_up(thread, &world.cy, "2020-06-12"),
        follow_up(thread, &world.cy, "June"),
    ] {
        assert_eq!(invalid_field(world.service.call(&world.ada, merge(proposal, vec![wrong.clone()])).await), "outcomes", "{wrong:?}");
    }
    let long = MergeProposal { summary: "x".repeat(2001), ..MergeProposal::new(proposal, 1) };
    assert_eq!(invalid_field(world.service.call(&world.ada, long).await), "summary");
    assert!(!card(&world, &world.vi).await.is_decided());
}

#[testkit::test]
async fn the_audit_log_covers_the_summary_and_the_outcomes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, merge(proposal, vec![follow_up(thread, &world.cy, "2099-06-12")])).await.unwrap();
    assert_eq!(audit_error(&world).await, None);
    let stored: String = sqlx::query_scalar("select outcomes::text from decisions").fetch_one(&world.db).await.unwrap();
    assert!(stored.contains(&world.cy.account.to_string()) && !stored.contains("Cy"), "{stored}");
    sqlx::query("update decisions set summary = 'We write once.'").execute(&world.db).await.unwrap();
    assert!(audit_error(&world).await.unwrap().contains("“summary”"));
    sqlx::query("update decisions set summary = $1, outcomes = null").bind(SUMMARY).execute(&world.db).await.unwrap();
    assert!(audit_error(&world).await.unwrap().contains("“outcomes”"));
}

#[testkit::test]
async fn the_record_shows_what_had_been_said_at_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let settled = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    for nth in 1..=6 {
        world.service.call(&world.ada, Reply { id: None, thread: settled, body: format!("Answer {nth}") }).await.unwrap();
    }
    world.service.call(&world.bo, ResolveThread { thread: settled, resolved: true }).await.unwrap();
    let open = world.start_thread(&world.bo, proposal, "table", Kind::Question).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let threads = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    let comment = threads.iter().find(|thread| thread.id == open).unwrap().comments[0].id;
    world.service.call(&world.bo, EditComment { comment, body: "I always agreed.".into() }).await.unwrap();
    world.service.call(&world.ada, Reply { id: None, thread: open, body: "Later.".into() }).await.unwrap();

    let exchanges = record(&world).await.exchanges;
    let of = |thread| exchanges.iter().find(|exchange| exchange.thread == thread).unwrap();
    let replies: Vec<_> = of(settled).replies.iter().map(|reply| reply.body.as_str()).collect();
    assert_eq!((of(settled).first.body.as_str(), of(settled).omitted), ("Why?", 2));
    assert_eq!(replies, ["Answer 3", "Answer 4", "Answer 5", "Answer 6"]);
    assert_eq!((of(open).first.body.as_str(), of(open).replies.len()), ("Why?", 0));
    assert_eq!(card(&world, &world.vi).await.risks[0].words, "Why?");
}

#[testkit::test]
async fn a_design_shows_its_rejection_until_the_proposal_is_reopened(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let close = |proposal, closed_as| CloseProposal { closed_as: Some(closed_as), ..CloseProposal::new(proposal, "Too costly.") };
    world.service.call(&world.ada, close(proposal, ClosedAs::Rejected)).await.unwrap();
    let refusal = card(&world, &world.vi).await.refusal.unwrap();
    assert_eq!((refusal.closed_as, refusal.reason.as_str(), refusal.by.name.as_str()), (ClosedAs::Rejected, "Too costly.", "Ada"));
    let clearance =
        world.service.call(&world.vi, GetClearance { team: SLUG.into(), number: 1, version: None, proposal: None }).await.unwrap();
    assert_eq!(clearance.closed_as, Some(ClosedAs::Rejected));
    let delete = DeleteDesign { team: SLUG.into(), number: 1, title: "Ledger".into() };
    assert_eq!(conflict_code(world.service.call(&world.di, delete).await), "decided");

    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    let stored: Option<String> = sqlx::query_scalar("select closed_as from proposals").fetch_one(&world.db).await.unwrap();
    assert_eq!((stored, card(&world, &world.vi).await.refusal), (None, None));
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() };
    let (second, _) = world.service.call(&world.ada, change).await.unwrap();
    assert_eq!(invalid_field(world.service.call(&world.ada, close(second, ClosedAs::Deferred)).await), "closed_as");
}
