//! Decisions add up: what holds today after amendments, meetings and retired risks.

use api::archives::ExportFiles;
use api::designs::{ArchiveDesign, ChangeDesignState, CreateProposal, GetDecision, GetHistory};
use api::proposals::{CloseProposal, GetMergeChoices, MergeProposal};
use api::standing::{DescribeStanding, GetStanding, RetireRisk};
use api::team_life::MoveDesign;
use api::threads::{ConcludePoint, EditComment, ListThreads, PostReply, ResolveThread};
use model::account::Caller;
use model::decision::{Decisions, Fate, MAX_SUMMARY, ThreadOutcome};
use model::design::DesignState;
use model::error::AppError;
use model::ids::{ProposalId, RiskId, ThreadId};
use model::proposal::ClosedAs;
use model::review::Verdict;
use model::role::Role;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::locks::run_without_deadlock;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

mod built;
mod corrections;
mod ending;
mod exports;
mod lives;
pub(super) mod record;
mod reminders;
mod summaries;

async fn standing(world: &World, who: &Caller) -> Decisions {
    world.service.call(who, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap()
}

fn merge(proposal: ProposalId, summary: &str, risks: &[&str]) -> MergeProposal {
    MergeProposal { summary: summary.into(), risks: risks.iter().map(|&words| words.into()).collect(), ..MergeProposal::new(proposal, 1) }
}

fn retire(risk: RiskId, reason: &str) -> RetireRisk {
    RetireRisk { team: SLUG.into(), number: 1, risk, reason: reason.into() }
}

/// Di proposes and Ada merges.
async fn amend(world: &World, title: &str, summary: &str, risks: &[&str]) {
    world.service.call(&world.ada, merge(approved_change(world, title).await, summary, risks)).await.unwrap();
}

async fn approved_change(world: &World, title: &str) -> ProposalId {
    let change = CreateProposal { team: SLUG.into(), number: 1, title: title.into(), why: "It was asked for.".into() };
    let (proposal, _) = world.service.call(&world.di, change).await.unwrap();
    world.write(&world.ada, proposal, &format!("{TEXT}\n{title}\n")).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    proposal
}

/// Accepts D-1 with a raised and an added risk, and amends it twice.
async fn amended_world(db: PgPool) -> World {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let outcomes = vec![ThreadOutcome::risk(thread, "The disk fills".into())];
    world
        .service
        .call(&world.ada, MergeProposal { outcomes, ..merge(proposal, "We write twice.", &[" Nobody knows Rust "]) })
        .await
        .unwrap();
    amend(&world, "Wait longer", "A batch came late.", &["Reads get slower"]).await;
    amend(&world, "Fewer tables", "", &[]).await;
    world
}

async fn conclude(world: &World, thread: ThreadId, outcome: Outcome, body: &str) {
    world.service.call(&world.cy, ConcludePoint { thread, outcome, body: body.into(), to: None, due: None }).await.unwrap();
}

async fn audit_error(world: &World) -> Option<String> {
    world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error
}

#[testkit::test]
async fn the_first_decision_stays_and_every_merge_adds_to_it(db: PgPool) {
    let world = amended_world(db).await;
    let Decisions { first, risks, amendments, can_retire, .. } = standing(&world, &world.vi).await;
    assert_eq!(first.map(|first| (first.summary, first.approvers.len())), Some(("We write twice.".into(), 1)));
    let risks: Vec<_> = risks.iter().map(|risk| (risk.words.as_str(), risk.by.as_str(), risk.version, risk.thread.is_some())).collect();
    assert_eq!(risks, [("The disk fills", "Bo", 1, true), ("Nobody knows Rust", "Ada", 1, false), ("Reads get slower", "Ada", 2, false)]);
    let amendments: Vec<_> =
        amendments.iter().map(|one| (one.version, one.title.as_str(), one.summary.as_str(), one.by.name.as_str())).collect();
    assert_eq!(amendments, [(3, "Fewer tables", "It was asked for.", "Di"), (2, "Wait longer", "A batch came late.", "Di")]);
    assert!(!can_retire);

    assert_eq!(audit_error(&world).await, None);
    sqlx::query("update decisions set outcomes = outcomes - 1 where version = 1").execute(&world.db).await.unwrap();
    assert!(audit_error(&world).await.unwrap().contains("“outcomes”"), "the log covers an added risk");
}

#[testkit::test]
async fn an_editor_retires_a_risk_once_and_no_decision_changes(db: PgPool) {
    let world = amended_world(db).await;
    let stored =
        || sqlx::query_scalar::<_, String>("select jsonb_agg(decisions order by version)::text from decisions").fetch_one(&world.db);
    let (before, risks) = (stored().await.unwrap(), standing(&world, &world.ada).await.risks);
    let (raised, added) = (risks[0].id, risks[1].id);
    assert!(matches!(world.service.call(&world.bo, retire(raised, "Mine.")).await, Err(AppError::Forbidden(_))));
    assert!(matches!(world.service.call(&world.ada, retire(RiskId(uuid::Uuid::nil()), "None.")).await, Err(AppError::NotFound { .. })));
    for reason in [" ", "a\0b", &"x".repeat(501)] {
        assert_eq!(invalid_field(world.service.call(&world.ada, retire(raised, reason)).await), "reason");
    }
    world.service.call(&world.ada, retire(raised, "We bought a disk.")).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.di, retire(raised, "Me too.")).await), "retired");
    let open: i64 = sqlx::query_scalar("select count(*) from threads where resolved_at is null").fetch_one(&world.db).await.unwrap();
    assert_eq!((open, stored().await.unwrap(), audit_error(&world).await), (0, before, None));

    world.service.call(&world.bo, ResolveThread { thread: ThreadId(raised.0), resolved: false }).await.unwrap();
    let record = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let retired: Vec<_> =
        record.accepted_risks.into_iter().map(|risk| risk.retired.map(|retired| (retired.by.name, retired.reason))).collect();
    assert_eq!(retired, [Some(("Ada".into(), "We bought a disk.".into())), None]);
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    assert_eq!(history.items[0].what, "retired a risk: We bought a disk.");
    let last: String = sqlx::query_scalar("select entry from audit order by nth desc limit 1").fetch_one(&world.db).await.unwrap();
    assert!(last.contains("risk_retired") && last.contains(&raised.to_string()), "{last}");
    let files = world.service.call(&world.vi, ExportFiles { team: SLUG.into(), design: Some(1), after: None }).await.unwrap().items;
    let exported = files.into_iter().find(|file| file.path == "quorum/D-1-v1.md").and_then(|file| file.text).unwrap();
    assert!(
        exported.contains("raised by Bo: The disk fills\n  - Ada retired it on") && exported.contains("Ada: Nobody knows Rust\n"),
        "{exported}"
    );

    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert!(!standing(&world, &world.ada).await.can_retire);
    assert_eq!(conflict_code(world.service.call(&world.ada, retire(added, "Learnt.")).await), "archived");
}

#[testkit::test(own_database)]
async fn the_upgrade_retires_the_risks_whose_threads_were_resolved(db: PgPool) {
    let world = amended_world(db).await;
    let thread = standing(&world, &world.vi).await.risks[0].thread.unwrap();
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(standing(&world, &world.vi).await.risks[0].retired, None, "since then, only an editor retires a risk");
    run_without_deadlock(&world.db, concat!("drop table retired_risks;", include_str!("../../../../../migrations/0069_risks.sql"))).await;
    let retired: Vec<_> = standing(&world, &world.vi).await.risks.into_iter().map(|risk| risk.retired.map(|one| one.by.name)).collect();
    assert_eq!(retired, [Some("Bo".to_owned()), None, None]);
}

#[testkit::test]
async fn a_moved_design_takes_along_what_holds(db: PgPool) {
    let world = amended_world(db).await;
    let first = standing(&world, &world.ada).await.risks[0].id;
    world.service.call(&world.ada, retire(first, "We bought a disk.")).await.unwrap();
    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let moved = world.service.call(&world.di, GetStanding { team: "elsewhere".into(), number: 1 }).await.unwrap();
    let summary = moved.first.unwrap().summary;
    assert!(
        summary.starts_with("Amended on ")
            && summary.ends_with("\nEarlier summary: We write twice.")
            && summary.contains("A batch came late."),
        "{summary}"
    );
    assert_eq!(moved.risks.iter().map(|risk| risk.words.as_str()).collect::<Vec<_>>(), ["Nobody knows Rust", "Reads get slower"]);
    assert!(world.service.audit_verify(None, None).await.unwrap().iter().all(|report| report.error.is_none()));
}

#[testkit::test]
async fn a_move_keeps_the_newest_amendments_when_not_all_fit(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, merge(proposal, &format!("Wait 200 ms.{}", " So.".repeat(480)), &[])).await.unwrap();
    amend(&world, "Longer", &format!("Wait 300 ms.{}", " So.".repeat(300)), &[]).await;
    amend(&world, "Longer still", "Wait 500 ms.", &[]).await;
    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let moved = world.service.call(&world.di, GetStanding { team: "elsewhere".into(), number: 1 }).await.unwrap();
    let summary = moved.first.unwrap().summary;
    assert!(summary.contains("Wait 500 ms.\nEarlier summary: Wait 200 ms.") && !summary.contains("300 ms"), "{summary}");
    assert!(summary.chars().count() <= MAX_SUMMARY);
}

#[testkit::test]
async fn a_parked_point_that_begins_like_a_risk_is_no_risk(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    for (outcome, body) in [(Outcome::Risk, "Old apps"), (Outcome::Parked, "Risk: old apps")] {
        let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
        conclude(&world, thread, outcome, body).await;
        let threads = world.service.call(&world.cy, ListThreads { proposal }).await.unwrap();
        let said = threads.iter().find(|one| one.id == thread).unwrap().meeting_outcome().unwrap();
        assert_eq!((said.outcome, said.body.as_str()), (Some(outcome), body));
        assert_eq!(serde_json::to_value(said).unwrap()["outcome"], outcome.as_str());
    }
}

#[testkit::test]
async fn a_merge_lists_what_was_concluded_or_declined_even_if_it_is_resolved(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let start = |kind| world.start_thread(&world.bo, proposal, "twice", kind);
    let (plain, nit, declined, done) =
        (start(Kind::Question).await, start(Kind::Nit).await, start(Kind::Question).await, start(Kind::Question).await);
    let (risk, settled, parked) = (start(Kind::Blocking).await, start(Kind::Question).await, start(Kind::Question).await);
    for (thread, outcome) in [(declined, Outcome::WontDo), (done, Outcome::Done)] {
        world
            .service
            .call(&world.ada, PostReply { thread, body: "Too costly.".into(), outcome: Some(outcome), once: false, changes: Vec::new() })
            .await
            .unwrap();
    }
    conclude(&world, risk, Outcome::Risk, "Old apps").await;
    conclude(&world, settled, Outcome::Agreed, "No.").await;
    conclude(&world, parked, Outcome::Parked, "").await;
    let threads = world.service.call(&world.cy, ListThreads { proposal }).await.unwrap();
    let said = threads.iter().find(|thread| thread.id == risk).unwrap().meeting_outcome().unwrap();
    assert_eq!((said.outcome, said.body.as_str()), (Some(Outcome::Risk), "Old apps"));
    world.service.call(&world.cy, EditComment { comment: said.id, body: "Old apps pay *twice*".into() }).await.unwrap();
    for thread in [declined, done, risk, settled] {
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }

    let points = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().points;
    let offered: Vec<_> = points
        .iter()
        .map(|point| {
            (point.outcome.thread, (!point.needs_choice).then_some(point.outcome.fate), point.meeting.is_some(), point.said.as_str())
        })
        .collect();
    let expected = [
        (risk, Some(Fate::Risk), true, "Old apps pay twice"),
        (settled, Some(Fate::Dropped), true, "No."),
        (parked, None, true, ""),
        (plain, None, false, ""),
        (nit, Some(Fate::Dropped), false, ""),
        (declined, Some(Fate::Dropped), false, "Too costly."),
    ];
    assert_eq!(offered, expected);

    let follow_up = ThreadOutcome { fate: Fate::FollowUp, words: "Ask again".into(), ..points[5].outcome.clone() };
    let settle = |thread| ThreadOutcome { fate: Fate::Dropped, ..ThreadOutcome::risk(thread, String::new()) };
    let outcomes = vec![follow_up, settle(plain), settle(nit), settle(parked), settle(settled), ThreadOutcome::risk(done, String::new())];
    world.service.call(&world.ada, MergeProposal { outcomes, ..MergeProposal::new(proposal, 1) }).await.unwrap();
    let Decisions { risks, follow_ups, .. } = standing(&world, &world.vi).await;
    assert_eq!(risks.iter().map(|risk| (risk.words.as_str(), risk.retired.is_some())).collect::<Vec<_>>(), [("Old apps pay twice", false)]);
    assert_eq!(follow_ups.iter().map(|one| (one.thread, one.done)).collect::<Vec<_>>(), [(declined, false)]);
    let record = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(record.settled.iter().find(|one| one.thread == done).unwrap().last.body, "Done: Too costly.");
    assert_eq!(audit_error(&world).await, None);
}

#[testkit::test]
async fn a_design_stands_as_undecided_deferred_or_withdrawn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    for risks in [&[" "][..], &["a\0b"], &["x".repeat(501).as_str()], &["One"; 51]] {
        assert_eq!(invalid_field(world.service.call(&world.ada, merge(proposal, "", risks)).await), "risks");
    }
    let undecided = model::standing::Standing { proposal: Some(model::proposal::ProposalState::InReview), ..Default::default() };
    assert_eq!(standing(&world, &world.ada).await, Decisions { standing: undecided, ..Decisions::default() });
    let defer = CloseProposal { closed_as: Some(ClosedAs::Deferred), ..CloseProposal::new(proposal, "Next year.") };
    world.service.call(&world.ada, defer).await.unwrap();
    let withdraw =
        ChangeDesignState { team: SLUG.into(), number: 1, state: DesignState::Withdrawn, successor: None, reason: "Bought one.".into() };
    world.service.call(&world.ada, withdraw).await.unwrap();
    let found = world.service.call(&world.vi, DescribeStanding { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!(found.decisions.refusal.map(|refusal| (refusal.closed_as, refusal.reason)), Some((ClosedAs::Deferred, "Next year.".into())));
    assert_eq!((found.state, found.state_reason.as_deref()), (DesignState::Withdrawn, Some("Bought one.")));
}
