//! Who takes a blocking comment off the gate.

use api::designs::{GetDecision, GetHistory};
use api::proposals::MergeProposal;
use api::reviews::{GetGate, OverrideRequirement, RemoveOverride};
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, RejectSuggestion};
use api::teams::RemoveMember;
use api::threads::{AnswerPoint, ConcludePoint, DismissThread, ListThreads, PostReply, ResolveThread, SetThreadKind};
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::error::{AppError, Result};
use model::gate::RequirementName::NoBlockingThread;
use model::gate::{Gate, Requirement, RequirementStatus};
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, Outcome, Thread};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field};

fn requirement(gate: Gate) -> Requirement {
    gate.requirements.into_iter().find(|one| one.name == NoBlockingThread).unwrap()
}

async fn state(world: &World, proposal: ProposalId) -> RequirementStatus {
    requirement(world.service.call(&world.vi, GetGate { proposal }).await.unwrap()).state
}

async fn card(world: &World, who: &Caller, proposal: ProposalId, id: ThreadId) -> Thread {
    world.service.call(who, ListThreads { proposal }).await.unwrap().into_iter().find(|thread| thread.id == id).unwrap()
}

async fn dismiss(world: &World, thread: ThreadId, revision: i32, reason: &str) -> Result<()> {
    world.service.call(&world.di, DismissThread { thread, revision, reason: reason.into() }).await
}

#[testkit::test]
async fn nobody_but_its_starter_resolves_a_blocking_comment_or_changes_its_kind(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    for who in [&world.ada, &world.cy, &world.di] {
        let resolving = service.call(who, ResolveThread { thread, resolved: true }).await;
        for refused in [resolving, service.call(who, SetThreadKind { thread, kind: Kind::Nit }).await] {
            let Err(AppError::Forbidden(message)) = refused else { panic!("{}: {refused:?}", who.name) };
            assert!(message.contains("(Bo)") && message.contains("Done or Won’t do"), "{message}");
        }
        assert!(card(world, who, proposal, thread).await.is_locked);
    }
    for outcome in [Outcome::Agreed, Outcome::Risk, Outcome::Parked] {
        service.call(&world.ada, ConcludePoint { thread, outcome, body: "Fine.".into(), to: None, due: None }).await.unwrap();
    }
    let done = PostReply { thread, body: String::new(), outcome: Some(Outcome::Done), once: false, changes: Vec::new() };
    service.call(&world.ada, done).await.unwrap();
    let settled = ThreadOutcome { fate: Fate::Dropped, ..ThreadOutcome::risk(thread, String::new()) };
    let merge = MergeProposal { outcomes: vec![settled], ..MergeProposal::new(proposal, 1) };
    assert_eq!(conflict_code(service.call(&world.ada, merge).await), "gate-not-met");

    assert!(!card(world, &world.bo, proposal, thread).await.is_locked);
    service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn a_blocking_suggestion_waits_for_its_starter_once_it_is_accepted_or_rejected(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.sent_proposal().await);
    let mut threads = Vec::new();
    for (old, new) in [("twice", "once"), ("One table", "A log"), ("entries", "rows")] {
        let thread = world.suggest(proposal, old, new).await;
        service.call(&world.bo, SetThreadKind { thread, kind: Kind::Blocking }).await.unwrap();
        threads.push(thread);
    }
    service.call(&world.ada, AcceptSuggestion { thread: threads[0], edition: 1 }).await.unwrap();
    service.call(&world.ada, RejectSuggestion { thread: threads[1], edition: 1, reason: "No.".into() }).await.unwrap();
    assert_eq!(service.call(&world.ada, AcceptAllSuggestions { proposal }).await.unwrap(), 1);
    for thread in threads {
        assert_eq!(state(world, proposal).await, RequirementStatus::Unmet);
        let decided = card(world, &world.bo, proposal, thread).await;
        assert!(decided.yours && decided.resolved.is_none() && !decided.is_open_suggestion(), "{decided:?}");
        service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    assert_eq!(state(world, proposal).await, RequirementStatus::Met);
}

#[testkit::test]
async fn an_admin_dismisses_one_comment_with_a_reason_that_the_card_and_the_records_keep(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    let other = world.start_thread(&world.cy, proposal, "One table", Kind::Blocking).await;
    let by_author = service.call(&world.ada, DismissThread { thread, revision: 1, reason: "Mine.".into() }).await;
    assert!(matches!(by_author, Err(AppError::Forbidden(_))));
    assert_eq!(invalid_field(dismiss(world, thread, 1, " ").await), "reason");
    dismiss(world, thread, 1, "Bo is away.").await.unwrap();
    assert_eq!(conflict_code(dismiss(world, thread, 1, "Again.").await), "nothing-to-override");
    assert_eq!(state(world, proposal).await, RequirementStatus::Unmet, "Cy’s comment still blocks");
    assert_eq!(card(world, &world.ada, proposal, thread).await.dismissed.unwrap().reason, "Bo is away.");
    assert!(world.your_turn(&world.bo).await[0].starts_with("Di dismissed your blocking comment: “Bo is away.”"));
    let history = service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!(history[0].what, "dismissed a blocking comment on revision 1: Bo is away.");
    let audited = sqlx::query_scalar::<_, i64>("select count(*) from audit where entry::text like '%Bo is away.%'").fetch_one(&world.db);
    assert_eq!(audited.await.unwrap(), 1);

    dismiss(world, other, 1, "That is D-2.").await.unwrap();
    let outcomes = vec![ThreadOutcome::risk(thread, String::new())];
    service.call(&world.ada, MergeProposal { outcomes, ..MergeProposal::new(proposal, 1) }).await.unwrap();
    sqlx::query("delete from accounts where id = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let kept = requirement(service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().gate);
    let dismissed: Vec<_> = kept
        .dismissed
        .iter()
        .map(|one| (one.thread, one.starter.name.as_str(), one.dismissal.by.id, one.dismissal.reason.as_str()))
        .collect();
    let admin = Some(world.di.account);
    assert_eq!(dismissed, [(thread, "Bo", admin, "Bo is away."), (other, "former member", admin, "That is D-2.")]);
    assert_eq!(kept.state, RequirementStatus::Overridden);
    // The merge made it a risk, so it is open but no longer on a gate.
    service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
}

#[testkit::test]
async fn a_new_revision_ends_a_dismissal_unless_the_starter_has_left_or_is_a_machine(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.sent_proposal().await);
    let machine = create_member(&world.db, world.team, "Linter", "commenter").await;
    sqlx::query("update accounts set kind = 'machine' where id = $1").bind(machine.account.0).execute(&world.db).await.unwrap();
    let mut threads = Vec::new();
    for who in [&world.bo, &world.cy, &machine] {
        threads.push(world.start_thread(who, proposal, "twice", Kind::Blocking).await);
    }
    let overriding = OverrideRequirement { proposal, revision: 1, requirement: NoBlockingThread, reason: "Urgent.".into() };
    service.call(&world.di, overriding).await.unwrap();
    service.call(&world.di, RemoveMember { team: SLUG.into(), account: world.cy.account }).await.unwrap();
    assert_eq!(world.send(proposal).await.unwrap(), 1);
    assert_eq!(state(world, proposal).await, RequirementStatus::Overridden, "the same text is no new revision");

    world.write(&world.ada, proposal, &format!("{TEXT}\nMore.\n")).await;
    world.send(proposal).await.unwrap();
    let after = requirement(service.call(&world.vi, GetGate { proposal }).await.unwrap());
    assert_eq!((after.state, after.why.as_str()), (RequirementStatus::Unmet, "A blocking comment started by Bo is open."));
    assert_eq!(after.dismissed.iter().map(|one| one.thread).collect::<Vec<_>>(), threads[1..]);
    assert_eq!(conflict_code(dismiss(world, threads[0], 1, "Unread.").await), "not-newest-revision");
    dismiss(world, threads[0], 2, "Read.").await.unwrap();
    assert_eq!(state(world, proposal).await, RequirementStatus::Overridden);
}

#[testkit::test]
async fn not_yet_or_removing_the_override_makes_a_dismissed_comment_block_again(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.sent_proposal().await);
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    dismiss(world, thread, 1, "Settled.").await.unwrap();
    assert!(matches!(service.call(&world.ada, ResolveThread { thread, resolved: true }).await, Err(AppError::Forbidden(_))));
    service.call(&world.bo, AnswerPoint::new(thread, Outcome::NotYet, "It is not.")).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(state(world, proposal).await, RequirementStatus::Unmet);
    dismiss(world, thread, 1, "It is.").await.unwrap();
    service.call(&world.di, RemoveOverride { proposal, requirement: NoBlockingThread }).await.unwrap();
    assert_eq!(state(world, proposal).await, RequirementStatus::Unmet);
}
