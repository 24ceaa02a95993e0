//! What opens and closes the gate, tested on real rows.

use api::designs::{CreateProposal, GetDecision, GetDesign, GetHistory, SetDesignPolicy};
use api::proposals::MergeProposal;
use api::reviews::{DismissReview, GetGate, GetReviewBoard, OverrideRequirement, RemoveOverride, WithdrawReview};
use api::teams::RemoveMember;
use api::threads::{ListThreads, ResolveThread, SetThreadKind};
use model::error::AppError;
use model::gate::RequirementName::{
    Approved, BaseCurrent, InReview, NoArchitectureError, NoBlockingThread, NoChangesRequested, TextAsRevised,
};
use model::gate::{Requirement, RequirementName, RequirementStatus};
use model::ids::ProposalId;
use model::policy::{ApprovalScope, Policy};
use model::review::{ReviewStatus, Verdict};
use model::role::Role;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field, set_policy};

#[testkit::test]
async fn a_draft_has_unmet_requirements_and_an_approved_revision_has_none(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_eq!(world.unmet_requirements(proposal).await, [InReview, Approved, TextAsRevised]);
    world.send(proposal).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn an_edit_closes_the_gate_and_reverting_it_opens_the_gate(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}!")).await;
    assert_eq!(world.unmet_requirements(proposal).await, [TextAsRevised]);
    world.write(&world.ada, proposal, TEXT).await;
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn a_new_revision_makes_the_approval_stale(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    world.write(&world.ada, proposal, TEXT).await;
    assert_eq!(world.send(proposal).await, Ok(3));
    assert_eq!(world.unmet_requirements(proposal).await, [], "revision 3 reads as revision 1, which Bo approved");
}

#[testkit::test]
async fn a_reviewer_who_edits_loses_their_approval(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.write(&world.cy, proposal, "# Ledger\n\nMine.\n").await;
    world.write(&world.ada, proposal, "# Ledger\n\nOurs.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    world.write(&world.ada, proposal, TEXT).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved], "revision 3 reads as revision 1, but Cy is an author of it");
}

#[testkit::test]
async fn a_request_for_changes_outlives_new_revisions_until_its_reviewer_or_an_admin_ends_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let demand = world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoChangesRequested]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoChangesRequested]);
    world.service.call(&world.di, DismissReview { review: demand, reason: "Settled in the meeting.".into() }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.review(&world.cy, proposal, 2, Verdict::RequestChanges).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(
        world.unmet_requirements(proposal).await,
        [NoChangesRequested],
        "approving revision 1 does not answer what was asked of revision 2"
    );
    world.review(&world.cy, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn a_blocking_thread_closes_the_gate_until_it_is_resolved_or_its_kind_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    assert_eq!(world.unmet_requirements(proposal).await, [NoBlockingThread]);
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoBlockingThread]);
    world.service.call(&world.bo, SetThreadKind { thread, kind: Kind::Nit }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn a_detached_blocking_thread_is_still_open(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.write(&world.ada, proposal, "Something else.").await;
    world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    assert!(world.unmet_requirements(proposal).await.contains(&NoBlockingThread));
}

#[testkit::test]
async fn an_accepted_version_that_is_not_applied_yet_closes_the_gate(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    sqlx::query("update designs set version = 1").execute(&world.db).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [BaseCurrent]);
}

#[testkit::test]
async fn reviews_stop_counting_when_their_author_leaves_the_team_even_if_they_rejoin(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoChangesRequested]);
    world.service.call(&world.cy, RemoveMember { team: SLUG.into(), account: world.cy.account }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.ensure_member(SLUG, &world.cy.email, Role::Editor).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    // The same applies to approvals.
    world.service.call(&world.di, RemoveMember { team: SLUG.into(), account: world.bo.account }).await.unwrap();
    world.service.ensure_member(SLUG, &world.bo.email, Role::Commenter).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    assert!(board.reviews.len() == 2 && board.reviews.iter().all(|review| review.standing == ReviewStatus::Lapsed), "on record");
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn withdrawing_a_request_for_changes_does_not_restore_an_earlier_approval(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let demand = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, NoChangesRequested]);
    world.service.call(&world.bo, WithdrawReview { review: demand }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
}

#[testkit::test]
async fn an_approval_of_an_older_revision_never_counts_for_a_newer_one(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    // Submitted after revision 2 was sent, by someone who was still reading revision 1.
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!((board.reviews[0].revision, &board.reviews[0].standing), (1, &ReviewStatus::Stands), "it is kept where it was given");
}

#[testkit::test]
async fn objections_to_another_proposal_do_not_close_the_gate(db: PgPool) {
    let world = World::new(db).await;
    let (one, other) = (world.approved_proposal().await, world.approved_proposal().await);
    world.start_thread(&world.bo, other, "twice", Kind::Blocking).await;
    world.review(&world.cy, other, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(one).await, []);
    assert_eq!(world.unmet_requirements(other).await, [NoChangesRequested, NoBlockingThread]);
}

/// Returns one requirement of a gate.
async fn requirement(world: &World, proposal: ProposalId, name: RequirementName) -> Requirement {
    let gate = world.service.call(&world.vi, GetGate { proposal }).await.unwrap();
    gate.requirements.into_iter().find(|line| line.name == name).unwrap()
}

const BY_SECTION: Policy = Policy {
    approvals: 1,
    cover: ApprovalScope::BySection,
    changes_block: true,
    threads_block: true,
    owners: true,
    architecture: true,
    comment_days: None,
    browser_approvals: None,
    machine_approvals: false,
};

#[testkit::test]
async fn an_admin_sets_the_teams_policy_and_can_replace_it_for_one_design(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, other) = (world.approved_proposal().await, world.approved_proposal().await);
    let two = Policy { approvals: 2, ..Policy::default() };
    world.service.call(&world.di, set_policy(SLUG, two)).await.unwrap();
    assert_eq!((world.unmet_requirements(proposal).await, world.unmet_requirements(other).await), (vec![Approved], vec![Approved]));
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");
    world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number: 1, policy: Some(Policy::default()) }).await.unwrap();
    assert_eq!((world.unmet_requirements(proposal).await, world.unmet_requirements(other).await), (vec![], vec![Approved]));
    let design = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!((design.policy.policy, design.policy.own), (Policy::default(), true));
    for _ in 0..2 {
        world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number: 1, policy: None }).await.unwrap();
    }
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    let told: Vec<&str> = history.iter().take(3).map(|entry| entry.what.as_str()).collect();
    let own = format!("gave it its own rules: a merge needs {}", Policy::default().describe());
    assert_eq!(told[..2], ["switched it back to the team's rules", &own], "what changes nothing is not told: {told:?}");
    let none = Policy { approvals: 0, ..two };
    assert_eq!(invalid_field(world.service.call(&world.di, set_policy(SLUG, none)).await), "approvals");
    assert_eq!(
        invalid_field(world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number: 1, policy: Some(none) }).await),
        "approvals"
    );
    assert!(matches!(world.service.call(&world.ada, set_policy(SLUG, two)).await, Err(AppError::Forbidden(_))));
}

#[testkit::test]
async fn a_per_section_approval_stays_valid_for_unchanged_sections(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.di, set_policy(SLUG, BY_SECTION)).await.unwrap();
    let proposal = world.approved_proposal().await;
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.write(&world.ada, proposal, &TEXT.replace("One table", "Two tables")).await;
    world.send(proposal).await.unwrap();
    let why = "In revision 2, “Storage” still needs approval. Bo approved an earlier revision.";
    assert_eq!(requirement(&world, proposal, Approved).await.why, why);
    world.review(&world.di, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(requirement(&world, proposal, Approved).await.why, "Bo and Di approved all changes in revision 2.");
    world.service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();
    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert!(decision.votes.iter().all(|vote| vote.counted), "{:?}", decision.votes);
}

#[testkit::test]
async fn per_section_approval_is_needed_only_for_changes_to_the_accepted_text(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.di, set_policy(SLUG, BY_SECTION)).await.unwrap();
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (proposal, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() })
        .await
        .unwrap();
    world.send(proposal).await.unwrap();
    assert_eq!(requirement(&world, proposal, Approved).await.state, RequirementStatus::NotApplicable, "it changes nothing");
    world.write(&world.ada, proposal, "# Ledger\n\nEvery payment is written twice.\n\n").await;
    world.send(proposal).await.unwrap();
    let gone = requirement(&world, proposal, Approved).await;
    assert_eq!((gone.state, gone.why.as_str()), (RequirementStatus::Unmet, "Nobody has approved revision 2 yet."));
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let why = "In revision 2, the removal of “Storage” still needs approval. Bo approved an earlier revision.";
    assert_eq!(requirement(&world, proposal, Approved).await.why, why);
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
}

#[testkit::test]
async fn an_admins_override_applies_to_one_revision_and_is_recorded(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let (service, di) = (&world.service, &world.di);
    let pass = async |who, revision, name| {
        service.call(who, OverrideRequirement { proposal, revision, requirement: name, reason: "The audit is tomorrow.".into() }).await
    };
    assert!(matches!(pass(&world.ada, 1, Approved).await, Err(AppError::Forbidden(_))));
    assert_eq!(invalid_field(pass(di, 1, TextAsRevised).await), "requirement");
    assert_eq!(
        invalid_field(service.call(di, OverrideRequirement { proposal, revision: 1, requirement: Approved, reason: " ".into() }).await),
        "reason"
    );
    assert_eq!(conflict_code(pass(di, 1, NoBlockingThread).await), "nothing-to-override");
    pass(di, 1, Approved).await.unwrap();
    assert_eq!(conflict_code(pass(di, 1, Approved).await), "nothing-to-override");
    assert_eq!(world.unmet_requirements(proposal).await, []);

    service.call(di, RemoveOverride { proposal, requirement: Approved }).await.unwrap();
    assert_eq!(conflict_code(service.call(di, RemoveOverride { proposal, requirement: Approved }).await), "not-overridden");
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    pass(di, 1, Approved).await.unwrap();
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved], "another revision needs another override");
    assert_eq!(conflict_code(pass(di, 1, Approved).await), "not-newest-revision");
    pass(di, 2, Approved).await.unwrap();
    service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();

    let decision = service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let kept = &decision.gate.requirements[1];
    assert_eq!((kept.state, kept.why.as_str()), (RequirementStatus::Overridden, "Nobody has approved revision 2 yet."));
    let said = kept.overridden.as_ref().map(|said| (said.by.name.as_str(), said.reason.as_str()));
    assert_eq!(said, Some(("Di", "The audit is tomorrow.")));
    let history = service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!(history[1].what, "overrode “Approved” for revision 2: The audit is tomorrow.");

    sqlx::query("delete from accounts where id = $1").bind(di.account.0).execute(&world.db).await.unwrap();
    let kept =
        service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().gate.requirements.swap_remove(1);
    assert_eq!(kept.overridden.unwrap().by.name, "former member");
}

#[testkit::test]
async fn a_new_objection_ends_an_override(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let pass = async |name| {
        world
            .service
            .call(&world.di, OverrideRequirement { proposal, revision: 1, requirement: name, reason: "Settled.".into() })
            .await
            .unwrap();
    };
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    pass(NoChangesRequested).await;
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoChangesRequested]);
    pass(NoChangesRequested).await;

    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    let nit = world.start_thread(&world.bo, proposal, "One table", Kind::Nit).await;
    pass(NoBlockingThread).await;
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.bo, SetThreadKind { thread: nit, kind: Kind::Blocking }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoBlockingThread]);
    pass(NoBlockingThread).await;
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoBlockingThread]);
    pass(NoBlockingThread).await;
    world.start_thread(&world.bo, proposal, "entries", Kind::Blocking).await;
    assert_eq!(world.unmet_requirements(proposal).await, [NoBlockingThread]);
}

#[testkit::test]
async fn an_architecture_error_closes_the_gate_until_it_is_fixed_accepted_or_overridden(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    assert_eq!(requirement(&world, proposal, NoArchitectureError).await.state, RequirementStatus::NotApplicable);
    let revise = async |revision, says: &str| {
        world.write(&world.ada, proposal, &format!("{TEXT}\n```architecture\ndatabase ledger {says}\n```\n")).await;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    };
    revise(2, "postgres backup none").await;
    assert_eq!(world.unmet_requirements(proposal).await, [NoArchitectureError]);
    assert_eq!(requirement(&world, proposal, NoArchitectureError).await.why, "Not fixed or accepted yet: No backup (F104, ledger).");
    world
        .service
        .call(&world.di, OverrideRequirement { proposal, revision: 2, requirement: NoArchitectureError, reason: "Until Friday.".into() })
        .await
        .unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    revise(3, "postgres").await;
    assert_eq!(world.unmet_requirements(proposal).await, [], "silence blocks nothing");
    revise(4, "postgres backup none  # accept F104: it can be computed anew").await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 4)).await.unwrap();
    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert!(decision.architecture.unwrap().contains("accepted: F104 ledger: it can be computed anew"));
}
