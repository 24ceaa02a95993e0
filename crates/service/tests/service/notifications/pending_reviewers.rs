//! The inbox, the reviewer list and the gate always agree on whose review is pending.

use api::designs::AddOwner;
use api::groups::{AddGroupMember, RemoveGroup, RemoveGroupMember};
use api::proposals::{GetProposal, MergeProposal, SendForReview};
use api::reviews::{DeclineReview, GetGate, GetReviewBoard};
use api::teams::{ChangeRole, SetSuspended};
use model::approval::IneligibleReason;
use model::gate::RequirementName::Approved;
use model::ids::ProposalId;
use model::request::Party;
use model::review::{ReviewStatus, Verdict};
use model::role::Role;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

/// Returns the pending reviewers, after checking that their inboxes, the reviewer list and the gate agree.
async fn pending_reviewers(world: &World, proposal: ProposalId) -> Vec<String> {
    world.service.run_due_jobs().await.unwrap();
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    let mut names: Vec<String> = board.reviewers.into_iter().filter(|one| one.awaited).map(|one| one.person.name).collect();
    names.sort();
    let gate = approval(world, proposal).await;
    for who in [&world.bo, &world.cy, &world.di] {
        let asked = world.your_turn(who).await.iter().any(|line| line.contains("asked you to review"));
        assert_eq!(asked, names.contains(&who.name), "the inbox of {}", who.name);
        assert!(asked || !gate.1.contains(&who.name), "{gate:?}");
    }
    names
}

/// Returns the gate's explanation and advice for approvals.
async fn approval(world: &World, proposal: ProposalId) -> (String, String) {
    let gate = world.service.call(&world.vi, GetGate { proposal }).await.unwrap();
    let line = gate.requirements.into_iter().find(|line| line.name == Approved).unwrap();
    (line.why, line.who)
}

/// Sends revision 1 to @security, which is Bo and Cy.
async fn sent_to_group(world: &World) -> (ProposalId, model::ids::GroupId) {
    let security = world.create_group("security", &["bo@example.org", "cy@example.org"]).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(security)])).await.unwrap();
    (proposal, security)
}

#[testkit::test]
async fn a_comment_only_review_leaves_the_reviewer_and_their_group_pending(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, _) = sent_to_group(&world).await;
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Bo", "Cy"]);
    world.service.call(&world.bo, DeclineReview { proposal, reason: "Away.".into(), instead: None }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Cy"]);
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, [""; 0]);
}

#[testkit::test]
async fn pending_reviewers_follow_changes_to_a_requested_group(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, security) = sent_to_group(&world).await;
    world.service.call(&world.di, AddGroupMember { team: SLUG.into(), group: security, email: "di@example.org".into() }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Bo", "Cy", "Di"]);
    world.service.call(&world.di, RemoveGroupMember { team: SLUG.into(), group: security, account: world.bo.account }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Cy", "Di"]);
    world.service.call(&world.di, RemoveGroup { team: SLUG.into(), group: security }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, [""; 0]);
}

#[testkit::test]
async fn a_viewer_is_not_pending_until_they_can_review_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.bo.account, role: Role::Viewer }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, [""; 0]);
    assert_eq!(world.reviewers(proposal).await, ["Bo: Asked by Ada; now a viewer, so no review is expected"]);
    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.bo.account, role: Role::Commenter }).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Bo"]);
}

#[testkit::test]
async fn the_approval_of_a_viewer_or_suspended_account_is_kept_but_does_not_count(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, operator) = (world.approved_proposal().await, world.make_operator(&world.di).await);
    let bar = async |why: IneligibleReason, on: bool| match why {
        IneligibleReason::Viewer => {
            world
                .service
                .call(
                    &world.di,
                    ChangeRole { team: SLUG.into(), account: world.bo.account, role: if on { Role::Viewer } else { Role::Editor } },
                )
                .await
        }
        IneligibleReason::Suspended => world.service.call(&operator, SetSuspended { account: world.bo.account, suspended: on }).await,
        IneligibleReason::NoReader | IneligibleReason::Token | IneligibleReason::Machine => {
            unreachable!("the design is not restricted, and no token is used")
        }
    };
    for why in [IneligibleReason::Viewer, IneligibleReason::Suspended] {
        bar(why, true).await.unwrap();
        let said = format!("Revision 1 is not approved. Bo is now {}, so their approval does not count.", why.phrase());
        assert_eq!(approval(&world, proposal).await.0, said);
        assert_eq!(
            world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap().reviews[0].standing,
            ReviewStatus::Barred(why)
        );
        assert!(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.is_err());
        bar(why, false).await.unwrap();
        assert!(!world.unmet_requirements(proposal).await.contains(&Approved));
    }
}

#[testkit::test]
async fn an_archived_request_returns_only_with_the_next_revision(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, security) = sent_to_group(&world).await;
    world.end_turns(&world.bo).await;
    world.service.call(&world.di, AddGroupMember { team: SLUG.into(), group: security, email: "di@example.org".into() }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [""; 0]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Bo", "Cy", "Di"]);
}

#[testkit::test]
async fn a_review_with_its_comments_is_one_inbox_entry_for_the_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Nit).await;
    world.suggest(proposal, "entries", "rows").await;
    world.start_thread(&world.cy, proposal, "payment", Kind::Question).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    let lines = ["Bo requested changes on revision 1 with 2 comments and 1 suggestion", "Cy commented on “payment”"];
    assert_eq!(world.stored_turns(&world.ada).await, lines);
    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1 (4 open comments)"]);
}

#[testkit::test]
async fn a_proposal_is_mergeable_only_when_its_gate_is_met(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let mergeable = async |who| world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().mergeable;
    assert!(!mergeable(&world.ada).await);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert!(mergeable(&world.ada).await && !mergeable(&world.bo).await);
}

#[testkit::test]
async fn a_reviewer_requested_by_name_stays_pending_when_no_owned_section_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world
        .service
        .call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: "Costs".into(), who: "cy@example.org".into() })
        .await
        .unwrap();
    world.send(proposal).await.unwrap();
    assert_eq!(pending_reviewers(&world, proposal).await, ["Bo"]);
}
