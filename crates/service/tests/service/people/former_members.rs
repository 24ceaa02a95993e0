//! A deleted account's work stays under the name "former member", but its reviews no longer count.

use api::designs::{GetDecision, GetDesign, GetHistory, ListDecisions};
use api::proposals::{GetProposal, MergeProposal};
use api::reviews::{DismissReview, GetGate, GetReviewBoard};
use api::threads::{ListThreads, ResolveThread};
use model::account::{Caller, Person};
use model::gate::RequirementName::Approved;
use model::review::{ReviewStatus, Verdict};
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

const FORMER_MEMBER: &str = "former member";

async fn delete_account(world: &World, who: &Caller) {
    sqlx::query("delete from accounts where id = $1").bind(who.account.0).execute(&world.db).await.unwrap();
}

fn former_member() -> Person {
    Person { id: None, name: FORMER_MEMBER.into(), via: None }
}

#[testkit::test]
async fn a_deleted_accounts_text_revisions_and_comments_stay_without_its_name(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.ada, proposal, "twice", Kind::Blocking).await;
    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    world.start_thread(&world.ada, proposal, "One table", Kind::Blocking).await;
    let before = world.text(proposal).await;
    delete_account(&world, &world.ada).await;

    assert_eq!(world.text(proposal).await, before);
    let design = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!((design.owner, &design.proposals[0].by), (former_member(), &former_member()));
    let page = world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.by, &page.revisions[0].by), (former_member(), &former_member()));
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert!(history.iter().all(|entry| entry.who == Some(former_member())), "{history:?}");
    let threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    assert!(threads.iter().all(|thread| thread.comments[0].by == former_member() && !thread.comments[0].mine));
    assert!(threads.iter().any(|thread| thread.resolved.as_ref().is_some_and(|resolved| resolved.by == former_member())));
    let gate = world.service.call(&world.vi, GetGate { proposal }).await.unwrap();
    assert!(gate.unmet_reasons().contains("A blocking comment started by former member is open."), "{}", gate.unmet_reasons());
    assert_eq!(world.your_turn(&world.bo).await, ["former member asked you to review revision 1"]);
    assert_eq!(world.turn_rows(&world.bo).await[0].by, former_member());
}

#[testkit::test]
async fn a_deleted_accounts_reviews_are_shown_but_do_not_count(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    let dismissed = world.review(&world.di, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.service.call(&world.di, DismissReview { review: dismissed, reason: "Mine, by mistake.".into() }).await.unwrap();
    for who in [&world.bo, &world.cy, &world.di] {
        delete_account(&world, who).await;
    }
    assert_eq!(unmet_requirements(&world, proposal).await, [Approved], "neither the approval nor the demands stand");
    let board = world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.reviews.len(), 3);
    assert!(board.reviews.iter().all(|review| review.by == former_member()));
    let by = board.reviews.iter().find_map(|review| match &review.standing {
        ReviewStatus::Dismissed { by, reason } => Some((by.clone(), reason.as_str())),
        _ => None,
    });
    assert_eq!(by, Some((former_member(), "Mine, by mistake.")));
    assert!(board.reviewers.is_empty(), "nobody of them can be asked");
}

/// Returns the gate's unmet requirements, as Ada sees them.
async fn unmet_requirements(world: &World, proposal: model::ids::ProposalId) -> Vec<model::gate::RequirementName> {
    let gate = world.service.call(&world.ada, GetGate { proposal }).await.unwrap();
    gate.requirements.into_iter().filter(|requirement| !requirement.passes()).map(|requirement| requirement.name).collect()
}

#[testkit::test]
async fn decisions_keep_their_votes_and_lose_their_names(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.start_thread(&world.cy, proposal, "entries", Kind::Question).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    delete_account(&world, &world.bo).await;
    delete_account(&world, &world.ada).await;
    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let votes: Vec<_> = decision.votes.iter().map(|vote| (vote.by.name.as_str(), vote.verdict, vote.counted)).collect();
    assert_eq!(votes, [(FORMER_MEMBER, Verdict::Approve, true), ("Cy", Verdict::Comment, false)]);
    let risks: Vec<_> = decision.risks.iter().map(|risk| (risk.quote.as_str(), risk.by.as_str())).collect();
    assert_eq!(risks, [("entries", "Cy"), ("twice", FORMER_MEMBER)]);
    assert_eq!((decision.by, decision.authors), (former_member(), vec![former_member()]));
    assert_eq!(
        world.service.call(&world.vi, ListDecisions { team: SLUG.into(), number: 1, after: None }).await.unwrap().items[0].by,
        former_member()
    );
}
