//! After a restore, versions and revisions skip numbers, and everything works across the gaps.

use api::designs::CreateProposal;
use api::proposals::{GetProposal, MergeProposal, SendForReview};
use model::decision::{Decision, Decisions};
use model::error::AppError;
use model::ids::ProposalId;
use model::review::Verdict;
use model::revision::ComparisonSide::Version;
use model::timeline::TimelineKind;
use serde_json::{Value, json};
use service::Actor;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, read};

async fn restore(world: &World) {
    world.service.declare_restore().await.unwrap();
    world.service.open_server(Actor::default()).await.unwrap();
}

async fn propose(world: &World, text: &str) -> ProposalId {
    let create = CreateProposal { team: SLUG.into(), number: 1, title: "Change".into(), why: String::new() };
    let proposal = world.service.call(&world.ada, create).await.unwrap().0;
    world.write(&world.ada, proposal, text).await;
    proposal
}

/// Returns the numbers of the revision and of the version.
async fn accept(world: &World, proposal: ProposalId) -> (i32, i32) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    let merge = MergeProposal { summary: "We write twice.".into(), ..MergeProposal::new(proposal, revision) };
    (revision, world.service.call(&world.ada, merge).await.unwrap().version)
}

fn about_design(more: &Value) -> Value {
    let mut fields = json!({ "team": SLUG, "number": 1 });
    fields.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    fields
}

async fn passes_gate(world: &World, version: i32) -> bool {
    let gate: api::designs::GetClearance = read(about_design(&json!({ "version": version }))).unwrap();
    world.service.call(&world.vi, gate).await.unwrap().blocker().is_none()
}

async fn decision(world: &World, version: i32) -> Decision {
    let get: api::designs::GetDecision = read(about_design(&json!({ "version": version }))).unwrap();
    world.service.call(&world.vi, get).await.unwrap()
}

async fn decisions(world: &World) -> Decisions {
    world.service.call(&world.vi, api::standing::GetStanding { team: SLUG.into(), number: 1 }).await.unwrap()
}

#[testkit::test]
async fn an_approval_of_a_lost_first_revision_approves_nothing_and_the_first_version_is_no_amendment(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    restore(&world).await;
    assert_eq!(world.send(proposal).await, Ok(101));
    assert!(matches!(world.review(&world.bo, proposal, 1, Verdict::Approve).await, Err(AppError::NotFound(_))));
    assert_eq!(accept(&world, proposal).await, (101, 101));
    assert_eq!((passes_gate(&world, 1).await, passes_gate(&world, 101).await), (false, true));

    let decided = decisions(&world).await;
    assert_eq!((decided.first.unwrap().version, decided.amendments.len()), (101, 0));
    assert_eq!(decided.standing.line(), "We write twice.");
    assert!(decision(&world, 101).await.changes.is_none());
    let timeline = world.service.call(&world.vi, api::timelines::GetTimeline { proposal, after: None }).await.unwrap().items;
    let merge = timeline.iter().find(|entry| entry.kind == TimelineKind::Merged).unwrap();
    assert_eq!((merge.what.as_str(), merge.before), ("merged revision 101", Some(Version(0))));
    assert_eq!(world.create_design().await.0, 102);
}

#[testkit::test]
async fn a_version_after_a_gap_reaches_the_other_proposals_and_is_compared_with_the_one_before(db: PgPool) {
    let world = World::new(db).await;
    assert_eq!(accept(&world, world.draft_proposal().await).await, (1, 1));
    let other = propose(&world, &TEXT.replace("twice", "once")).await;
    restore(&world).await;
    let amendment = propose(&world, &TEXT.replace("One table", "One topic")).await;
    assert_eq!(accept(&world, amendment).await, (1, 102));
    assert_eq!((passes_gate(&world, 2).await, passes_gate(&world, 102).await), (false, true));
    assert!(decision(&world, 102).await.changes.is_some());

    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.text(other).await, TEXT.replace("twice", "once").replace("One table", "One topic"));
    let timeline = world.service.call(&world.vi, api::timelines::GetTimeline { proposal: other, after: None }).await.unwrap().items;
    let text_of = |kind| timeline.iter().find(|entry| entry.kind == kind).map(|entry| (entry.before, entry.text)).unwrap();
    assert_eq!(text_of(TimelineKind::Arrived), (Some(Version(1)), Some(Version(102))));
    assert_eq!(text_of(TimelineKind::Began).1, Some(Version(1)));
    assert_eq!(accept(&world, other).await, (101, 103));
    assert_eq!(decisions(&world).await.standing.versions, [1, 102, 103]);
}

#[testkit::test]
async fn the_page_names_the_next_revision_and_an_approval_is_carried_over_the_gap(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    restore(&world).await;
    world.write(&world.ada, proposal, &TEXT.replace("holds", "keeps")).await;
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.next_revision(), page.next.unwrap().sentence.as_str()), (102, "Next: send revision 102"));
    let send = SendForReview { editorial: true, ..SendForReview::new(proposal, Vec::new()) };
    assert_eq!(world.service.call(&world.ada, send).await, Ok(102));
    let carry: api::reviews::CarryApproval = read(json!({ "proposal": proposal, "revision": 102 })).unwrap();
    world.service.call(&world.bo, carry).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}
