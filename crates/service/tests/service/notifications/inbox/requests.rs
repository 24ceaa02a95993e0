//! Requests for review that are declined, excused, reassigned or pending again.

use api::proposals::{FindCandidates, SendForReview};
use api::reviews::{DeclineReview, DismissReview, ExcuseReviewer, GetReviewBoard, WithdrawReview};
use model::review::Verdict;
use sqlx::PgPool;
use testkit::world::{World, conflict_code, create_member, invalid_field};

use super::NOTHING;

#[testkit::test]
async fn a_reviewer_who_became_a_viewer_is_not_requested_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let sam = create_member(&world.db, world.team, "Sam", "commenter").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![sam.account.into()])).await.unwrap();
    sqlx::query("update members set role = 'viewer' where account = $1").bind(sam.account.0).execute(&world.db).await.unwrap();
    sqlx::query("update inbox set done_at = now()").execute(&world.db).await.unwrap();
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    assert_eq!(world.your_turn(&sam).await, [] as [String; 0]);
    assert!(
        world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap().reviewers.iter().any(|who| who.person.name == "Sam")
    );
    assert!(world.service.call(&world.ada, FindCandidates { proposal, like: "Sam".into() }).await.unwrap().is_empty());
}

#[testkit::test]
async fn a_reviewer_who_declines_is_not_pending_until_requested_by_name_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(invalid_field(world.service.call(&world.bo, DeclineReview { proposal, reason: " ".into(), instead: None }).await), "reason");
    assert_eq!(
        conflict_code(world.service.call(&world.cy, DeclineReview { proposal, reason: "Busy.".into(), instead: None }).await),
        "not-awaited"
    );
    world.service.call(&world.bo, DeclineReview { proposal, reason: "On leave.".into(), instead: None }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, NOTHING);
    let told = ["Bo declined to review revision 1, so it needs another reviewer: “On leave.”"];
    assert_eq!(world.your_turn(&world.ada).await, told);
    assert_eq!(world.reviewers(proposal).await, ["Bo: Asked by Ada; declined: On leave."]);

    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![world.cy.account.into()])).await.unwrap();
    assert_eq!((world.your_turn(&world.ada).await, world.your_turn(&world.bo).await), (vec![], vec![]));
    assert_eq!(world.your_turn(&world.cy).await, ["Ada asked you to review revision 2"]);
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 2"]);
}

#[testkit::test]
async fn an_excused_reviewer_is_not_pending_until_requested_by_name_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(conflict_code(world.service.call(&world.ada, ExcuseReviewer { proposal, account: world.cy.account }).await), "not-awaited");
    world.service.call(&world.cy, ExcuseReviewer { proposal, account: world.bo.account }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, NOTHING);
    assert_eq!(world.reviewers(proposal).await, ["Bo: Asked by Ada; excused"]);
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 1"]);
}

#[testkit::test]
async fn a_review_can_be_reassigned_only_to_an_eligible_reviewer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    for unable in ["nobody@example.org", "vi@example.org", "ada@example.org", "bo@example.org"] {
        assert_eq!(
            invalid_field(
                world.service.call(&world.bo, DeclineReview { proposal, reason: String::new(), instead: Some(unable.into()) }).await
            ),
            "instead",
            "{unable}"
        );
    }
    world.service.call(&world.bo, DeclineReview { proposal, reason: String::new(), instead: Some("cy@example.org".into()) }).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo asked you to review revision 1"]);
    assert_eq!((world.your_turn(&world.ada).await, world.your_turn(&world.bo).await), (vec![], vec![]));
    assert_eq!(world.reviewers(proposal).await, ["Bo: Asked by Ada; passed the review to someone else", "Cy: Reviewing for Bo, awaited"]);
}

#[testkit::test]
async fn a_withdrawn_or_dismissed_review_is_pending_again_and_leaves_the_authors_inbox(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let asked = ["Ada asked you to review revision 1"];
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.service.call(&world.bo, WithdrawReview { review }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await, world.your_turn(&world.ada).await), (asked.map(String::from).to_vec(), vec![]));
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, NOTHING);
    world.service.call(&world.di, DismissReview { review, reason: "Not about this.".into() }).await.unwrap();
    let told = "Di dismissed your review of revision 1: “Not about this.” (and 1 more)";
    assert_eq!((world.your_turn(&world.bo).await, world.your_turn(&world.ada).await), (vec![told.to_owned()], vec![]));
    // Cy was never requested, so nothing is pending for Cy.
    let review = world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.cy, WithdrawReview { review }).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
}
