//! An approval that does not count says so, with the same reason, wherever it is shown.

use api::designs::BrowseDesigns;
use api::proposals::{GetProposal, MergeProposal, SendForReview};
use api::reviews::GetReviewBoard;
use api::tokens::CreateToken;
use model::approval::{IneligibleReason, Uncounted, say_approvals};
use model::ids::ProposalId;
use model::listing::{ListQuery, Words};
use model::policy::Policy;
use model::review::Verdict;
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, set_policy};

/// Ada's first proposal has this one review, and nobody is asked.
async fn assert_said_everywhere(world: &World, proposal: ProposalId, why: Uncounted, said: &str) {
    let World { ada, service, .. } = world;
    let page = service.call(ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!(page.byline.facts[1..], [said]);

    let board = service.call(ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!((board.reviewers[0].uncounted, board.reviews[0].uncounted), (Some(why), Some(why)));
    assert_eq!(say_approvals(&board.reviews), format!("{said}."));

    let home = world.your_turn(ada).await;
    assert!(home[0].starts_with(said), "{home:?}");
    let list = service.call(ada, BrowseDesigns { team: SLUG.into(), query: ListQuery::default() }).await.unwrap();
    let (Words::Plain(line) | Words::Marked(line)) = &list.page.items[0].line;
    assert_eq!(line, said);
}

#[testkit::test]
async fn the_approval_of_a_reviewer_who_has_written_in_the_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.di, proposal, &TEXT.replace("twice", "once")).await;
    world.service.call(&world.ada, SendForReview::new(proposal, Vec::new())).await.unwrap();
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_said_everywhere(&world, proposal, Uncounted::Author, "Di’s approval does not count: it is by an author").await;
}

#[testkit::test]
async fn an_approval_by_a_token_once_the_rules_need_a_browser(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.ada, SendForReview::new(proposal, Vec::new())).await.unwrap();
    let token = CreateToken { team: SLUG.into(), name: "ci".into(), scope: Scope::Write, days: None };
    let by_token = world.service.token_caller(&world.service.call(&world.bo, token).await.unwrap()).await.unwrap();
    world.review(&by_token, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.di, set_policy(SLUG, Policy { browser_approvals: Some(true), ..Policy::default() })).await.unwrap();
    let why = Uncounted::Ineligible(IneligibleReason::Token);
    assert_said_everywhere(&world, proposal, why, "Bo’s approval does not count: it was not given in a browser").await;

    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&world.di, set_policy(SLUG, Policy { browser_approvals: Some(false), ..Policy::default() })).await.unwrap();
    let board = world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.reviewers.iter().map(|one| one.uncounted).collect::<Vec<_>>(), [Some(why), None], "as the decision recorded it");
    assert_eq!(board.reviews.iter().map(|one| one.uncounted).collect::<Vec<_>>(), [None, Some(why)]);
}
