//! A mention notifies a person once, wherever it is written.

use api::proposals::CloseProposal;
use api::reviews::{DeclineReview, DismissReview, GetReviewBoard, OverrideRequirement, SubmitReview};
use api::threads::{EditComment, Reply};
use model::gate::RequirementName;
use model::review::Verdict;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::World;

#[testkit::test]
async fn an_edited_comment_notifies_only_newly_mentioned_people(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let comment = world.service.call(&world.bo, Reply { id: None, thread, body: "Who knows?".into() }).await.unwrap();
    world.service.call(&world.bo, EditComment { comment, body: "@Cy knows.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo mentioned you on “twice”"]);
    world.end_turns(&world.cy).await;
    for words in ["Nobody knows.", "@Cy or @Di knows."] {
        world.service.call(&world.bo, EditComment { comment, body: words.into() }).await.unwrap();
    }
    assert!(world.your_turn(&world.cy).await.is_empty());
    assert_eq!(world.your_turn(&world.di).await, ["Bo mentioned you on “twice”"]);
}

#[testkit::test]
async fn a_review_does_not_hide_a_mention_on_home(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.bo, proposal, 1, model::review::Verdict::RequestChanges).await.unwrap();
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Praise).await;
    world.service.call(&world.cy, Reply { id: None, thread, body: "@Ada thought of this.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1 (and 1 more)"]);
}

#[testkit::test]
async fn a_review_summary_notifies_and_links_the_people_it_mentions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.create_group("security", &["di@example.org"]).await;
    world
        .service
        .call(&world.bo, SubmitReview { summary: "Ask @Cy, @security.".into(), ..SubmitReview::new(proposal, 1, Verdict::Comment) })
        .await
        .unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo mentioned you in a review: “Ask @Cy, @security.”"]);
    assert_eq!(world.your_turn(&world.di).await, ["Bo mentioned @security in a review: “Ask @Cy, @security.”"]);
    let html = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap().reviews.remove(0).summary_html;
    assert!(html.contains(&format!("#person-{}", world.cy.account)), "{html}");
}

#[testkit::test]
async fn every_reason_notifies_the_people_it_mentions(db: PgPool) {
    let world = World::new(db).await;
    let (service, reason) = (&world.service, "See @Cy.");
    let proposal = world.sent_proposal().await;
    service.call(&world.bo, DeclineReview { proposal, reason: reason.into(), instead: None }).await.unwrap();
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    service.call(&world.di, DismissReview { review, reason: reason.into() }).await.unwrap();
    service
        .call(
            &world.di,
            OverrideRequirement {
                proposal: world.sent_proposal().await,
                revision: 1,
                requirement: RequirementName::Approved,
                reason: reason.into(),
            },
        )
        .await
        .unwrap();
    service.call(&world.ada, CloseProposal::new(world.sent_proposal().await, reason)).await.unwrap();
    // The override made its proposal ready, and the closed one is decided, so those rows come first and last.
    let told = ["Di", "Di", "Bo", "Ada"].map(|who| format!("{who} mentioned you: “{reason}”"));
    assert_eq!(world.your_turn(&world.cy).await, told);
}
