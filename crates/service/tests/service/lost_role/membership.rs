//! The other order: a change of membership waits for the member's running writes.

use api::designs::RenameDesign;
use api::teams::{ChangeRole, RemoveMember, SetSuspended};
use model::error::AppError;
use model::gate::RequirementName;
use model::review::Verdict;
use model::role::Role;
use sqlx::PgPool;
use testkit::world::{SLUG, World, block_writes, in_order};

#[testkit::test]
async fn an_approval_that_was_on_its_way_lapses_with_its_reviewer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let approve = world.review(&world.bo, proposal, 1, Verdict::Approve);
    let remove = world.service.call(&world.di, RemoveMember { team: SLUG.into(), account: world.bo.account });
    let (approved, removed) = in_order(&world, block_writes(&world, "inbox").await, approve, remove).await;
    assert!(approved.is_ok() && removed.is_ok(), "{approved:?} {removed:?}");
    // Joining again must not bring it back.
    world.service.ensure_member(SLUG, &world.bo.email, Role::Commenter).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::Approved]);
}

#[testkit::test]
async fn a_suspension_waits_for_a_running_write(db: PgPool) {
    let world = World::new(db).await;
    world.draft_proposal().await;
    let operator = world.make_operator(&world.eve).await;
    let rename = world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Books".into() });
    let suspend = world.service.call(&operator, SetSuspended { account: world.ada.account, suspended: true });
    assert_eq!(in_order(&world, block_writes(&world, "history").await, rename, suspend).await, (Ok(()), Ok(())));
}

#[testkit::test]
async fn of_two_admins_who_demote_each_other_the_first_wins(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.cy.account, role: Role::Admin }).await.unwrap();
    let first = world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.cy.account, role: Role::Viewer });
    let second = world.service.call(&world.cy, ChangeRole { team: SLUG.into(), account: world.di.account, role: Role::Viewer });
    let (first, second) = in_order(&world, block_writes(&world, "audit").await, first, second).await;
    assert!(matches!((&first, &second), (Ok(()), Err(AppError::Forbidden(_)))), "{first:?} {second:?}");
}
