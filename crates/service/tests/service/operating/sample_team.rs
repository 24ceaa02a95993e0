//! The sample team, which the operator loads once and which has a review waiting for them.

use api::accounts::LoadSample;
use api::designs::{GetDesign, ListDesigns};
use api::proposals::{GetProposal, ReadProposal};
use api::reviews::GetReviewBoard;
use api::teams::ListMembers;
use model::account::Caller;
use model::design::{DesignFilter, DesignState};
use model::error::AppError;
use model::proposal::ProposalState;
use model::revision::ComparisonSide;
use sample::{SampleStage, designs};
use sqlx::PgPool;

use crate::fixture::{World, conflict_code};

async fn operator(world: &World) -> Caller {
    sqlx::query("update accounts set operator = true where id = $1").bind(world.eve.account.0).execute(&world.db).await.unwrap();
    Caller { operator: true, ..world.eve.clone() }
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn the_sample_is_loaded_once_and_only_by_the_operator(db: PgPool) {
    let world = World::new(db).await;
    assert!(matches!(world.service.call(&world.di, LoadSample {}).await, Err(AppError::Forbidden(_))));
    let operator = operator(&world).await;
    let slug = world.service.call(&operator, LoadSample {}).await.unwrap();
    let members = world.service.call(&operator, ListMembers { team: slug.clone(), after: None }).await.unwrap().items;
    assert_eq!(members.len(), 3);
    assert_eq!(conflict_code(world.service.call(&operator, LoadSample {}).await), "sample-loaded");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn every_sample_design_reaches_its_declared_stage(db: PgPool) {
    let world = World::new(db).await;
    let operator = operator(&world).await;
    let slug = world.service.call(&operator, LoadSample {}).await.unwrap();
    for (number, sample) in (1..).zip(designs()) {
        let page = world.service.call(&operator, GetDesign { team: slug.clone(), number }).await.unwrap();
        let newest = &page.proposals[0];
        let expected = match sample.stage {
            SampleStage::Draft => (DesignState::Proposed, ProposalState::Draft, 0, false),
            SampleStage::InReview { .. } => (DesignState::Proposed, ProposalState::InReview, 2, false),
            SampleStage::Approved { .. } => (DesignState::Proposed, ProposalState::InReview, 1, false),
            SampleStage::Accepted { .. } => (DesignState::Accepted, ProposalState::Merged, 1, false),
            SampleStage::ChangeProposed { .. } => (DesignState::Accepted, ProposalState::Draft, 0, false),
            SampleStage::Rejected { .. } => (DesignState::Proposed, ProposalState::Closed, 0, false),
        };
        assert_eq!((page.state, newest.state, newest.revision, page.archived), expected, "{}", sample.title);
        let live = world.service.export_proposal(&operator, newest.id, false).await.unwrap();
        assert_eq!(String::from_utf8(live).unwrap(), sample.newest(), "{}", sample.title);
        let read = world.service.call(&operator, ReadProposal { proposal: newest.id, side: ComparisonSide::Live }).await.unwrap();
        assert!(!read.headings.is_empty());
    }
    let listed = world.service.call(&operator, ListDesigns { team: slug.clone(), filter: DesignFilter::default() }).await.unwrap().items;
    assert_eq!(listed.len(), designs().len());
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_review_waits_for_the_person_who_loaded_the_sample(db: PgPool) {
    let world = World::new(db).await;
    let operator = operator(&world).await;
    world.service.call(&operator, LoadSample {}).await.unwrap();
    let turns = world.your_turn(&operator).await;
    assert!(turns.iter().any(|turn| turn.contains("asked you to review")), "{turns:?}");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn that_review_comes_with_a_note_and_sections(db: PgPool) {
    let world = World::new(db).await;
    let operator = operator(&world).await;
    let team = world.service.call(&operator, LoadSample {}).await.unwrap();
    let proposal = world.service.call(&operator, GetProposal { team, design: 2, number: 1 }).await.unwrap().id;
    let request = world.service.call(&operator, GetReviewBoard { proposal }).await.unwrap().request.unwrap();
    assert!(request.sections.len() == 2 && !request.html.is_empty(), "{request:?}");
}
