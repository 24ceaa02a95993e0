//! Moving a design to another team.

use api::designs::{ArchiveDesign, CreateProposal, GetClearance, GetDecision, GetDesign};
use api::proposals::MergeProposal;
use api::readers::{AddReader, SetRestricted};
use api::team_life::MoveDesign;
use model::error::Result;
use model::lifecycle::ForeignDesign;
use model::review::Verdict;
use model::role::Role;
use service::Fidelity;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

const THERE: &str = "elsewhere";
const PICTURE: &[u8] = br#"<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>"#;

async fn move_first(world: &World) -> Result<ForeignDesign> {
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: THERE.into() }).await
}

async fn why(world: &World, team: &str) -> String {
    world.service.call(&world.di, GetClearance { team: team.into(), number: 1, version: None, proposal: None }).await.unwrap().why()
}

#[testkit::test]
async fn the_text_pictures_and_restriction_arrive_and_the_old_design_leads_on(db: PgPool) {
    let world = World::new(db).await;
    let picture = world.service.add_picture(&world.ada, SLUG, PICTURE.into(), Fidelity::Exact).await.unwrap();
    let (proposal, text) = (world.draft_proposal().await, format!("{TEXT}\n![Flow]({})\n", picture.url()));
    world.write(&world.ada, proposal, &text).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&world.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    world.service.call(&world.di, AddReader { team: SLUG.into(), number: 1, who: world.bo.email.clone() }).await.unwrap();
    for (who, role) in [(&world.di, Role::Admin), (&world.ada, Role::Editor)] {
        world.service.ensure_member(THERE, &who.email, role).await.unwrap();
    }
    assert_eq!(move_first(&world).await.unwrap().to_string(), "elsewhere/D-1");

    let get = |who| world.service.call(who, GetDesign { team: THERE.into(), number: 1 });
    let moved = get(&world.ada).await.unwrap();
    let readers: Vec<String> = moved.readers.unwrap().into_iter().map(|reader| reader.name).collect();
    assert_eq!((moved.owner.name.as_str(), readers), ("Ada", vec!["Ada".to_owned(), "Di".to_owned()]));
    assert_eq!(world.service.export_accepted(&world.ada, THERE, 1, false).await.unwrap(), text.as_bytes());
    assert!(get(&world.eve).await.is_err() && world.service.get_picture(&world.eve, &picture.to_string()).await.is_err());
    world.service.call(&world.di, SetRestricted { team: THERE.into(), number: 1, restricted: false }).await.unwrap();
    assert!(world.service.get_picture(&world.eve, &picture.to_string()).await.is_ok());

    assert_eq!(why(&world, SLUG).await, "It was moved to elsewhere/D-1, which passes.");
    assert_eq!(why(&world, THERE).await, "Version 1 was accepted as payments/D-1, moved here, and is current.");
    let old = world.service.call(&world.bo, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(old.votes[0].by.name, "Bo");
    assert_eq!(
        conflict_code(world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await),
        "moved"
    );
    assert_eq!(conflict_code(move_first(&world).await), "archived");
    assert!(world.service.audit_verify(None, None).await.unwrap().iter().all(|report| report.error.is_none() && report.valid > 0));
}

#[testkit::test]
async fn a_picture_arrives_although_the_other_team_has_its_file_for_an_unsent_comment(db: PgPool) {
    let world = World::new(db).await;
    for (who, role) in [(&world.di, Role::Admin), (&world.bo, Role::Editor)] {
        world.service.ensure_member(THERE, &who.email, role).await.unwrap();
    }
    world.service.add_comment_picture(&world.bo, THERE, PICTURE.into()).await.unwrap();
    let picture = world.service.add_picture(&world.ada, SLUG, PICTURE.into(), Fidelity::Exact).await.unwrap();
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\n![Flow]({})\n", picture.url())).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert!(world.service.get_picture(&world.eve, &picture.to_string()).await.is_err());
    move_first(&world).await.unwrap();
    assert!(world.service.get_picture(&world.eve, &picture.to_string()).await.is_ok());
}

#[testkit::test]
async fn only_an_admin_of_both_moves_and_only_what_is_settled(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.ensure_member(THERE, &world.di.email, Role::Editor).await.unwrap();
    assert_eq!(invalid_field(move_first(&world).await), "to");
    world.service.ensure_member(THERE, &world.di.email, Role::Admin).await.unwrap();
    assert_eq!(conflict_code(move_first(&world).await), "not-accepted");
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let propose = serde_json::json!({ "team": SLUG, "number": 1, "title": "More", "why": "" });
    world.service.call(&world.ada, testkit::world::read::<CreateProposal>(propose).unwrap()).await.unwrap();
    assert_eq!(conflict_code(move_first(&world).await), "open-proposals");
}
