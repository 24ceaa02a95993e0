//! Where listing, removing and moving pictures meet restricted designs and approvals.

use api::pictures::{ListTeamPictures, RemovePicture, StoredPicture};
use api::proposals::MergeProposal;
use api::readers::{AddReader, SetRestricted};
use api::team_life::MoveDesign;
use model::account::Caller;
use model::error::Result;
use model::ids::ProposalId;
use model::picture::PictureName;
use model::review::Verdict;
use model::role::Role;
use service::Fidelity;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code};

async fn upload(world: &World, who: &Caller) -> Result<PictureName> {
    let svg = br#"<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>"#;
    world.service.add_picture(who, SLUG, svg.into(), Fidelity::Exact).await.map_err(Into::into)
}

async fn listed(world: &World) -> StoredPicture {
    world.service.call(&world.di, ListTeamPictures { team: SLUG.into(), after: None }).await.unwrap().pictures.items.remove(0)
}

/// Sends a new design that shows the picture.
async fn send_with(world: &World, author: &Caller, picture: &PictureName) -> ProposalId {
    let proposal = world.draft_proposal().await;
    world.write(author, proposal, &format!("{TEXT}\n![Flow]({})\n", picture.url())).await;
    world.send(proposal).await.unwrap();
    proposal
}

async fn restrict_first(world: &World) {
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
}

#[testkit::test]
async fn a_picture_that_may_be_in_a_restricted_draft_is_listed_only_by_its_size(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    upload(&world, &world.ada).await.unwrap();
    assert!(listed(&world).await.details.is_some());
    restrict_first(&world).await;
    assert!(listed(&world).await.details.is_none());
}

#[testkit::test]
async fn a_picture_does_not_come_back_behind_an_approval(db: PgPool) {
    let world = World::new(db).await;
    let proposal = send_with(&world, &world.ada, &upload(&world, &world.ada).await.unwrap()).await;
    let remove =
        async || world.service.call(&world.di, RemovePicture { team: SLUG.into(), picture: listed(&world).await.key.unwrap() }).await;
    remove().await.unwrap();
    upload(&world, &world.di).await.unwrap();
    remove().await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(conflict_code(upload(&world, &world.di).await), "removed");
}

#[testkit::test]
async fn a_move_leaves_behind_a_restricted_picture_whose_address_was_only_pasted(db: PgPool) {
    let world = World::new(db).await;
    let (secret, picture) = (world.draft_proposal().await, upload(&world, &world.ada).await.unwrap());
    restrict_first(&world).await;
    world.write(&world.ada, secret, &format!("{TEXT}\n![Flow]({})\n", picture.url())).await;
    world.service.call(&world.ada, AddReader { team: SLUG.into(), number: 1, who: world.di.email.clone() }).await.unwrap();
    let pasted = send_with(&world, &world.cy, &picture).await;
    world.review(&world.bo, pasted, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(pasted, 1)).await.unwrap();
    assert!(world.service.get_picture(&world.vi, &picture.to_string()).await.is_err());

    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 2, to: "elsewhere".into() }).await.unwrap();
    assert!(world.service.get_picture(&world.eve, &picture.to_string()).await.is_err());
}
