//! The fields for one member take what the field in Send takes.

use api::designs::{AddOwner, GetDesign};
use api::groups::{AddGroupMember, ListGroups};
use api::hand_over::SetDesignOwner;
use api::readers::{AddReader, SetRestricted};
use api::reviews::DeclineReview;
use api::sharing::FindMembers;
use model::error::Result;
use model::ids::ProposalId;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

async fn rename(world: &World, old: &str, new: &str) {
    sqlx::query("update accounts set name = $2 where name = $1").bind(old).bind(new).execute(&world.db).await.unwrap();
}

async fn hand_over(world: &World, proposal: ProposalId, typed: &str) -> Result<()> {
    world.service.call(&world.bo, DeclineReview { proposal, reason: String::new(), instead: Some(typed.into()) }).await
}

#[testkit::test]
async fn a_review_is_handed_over_by_a_unique_full_name(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    rename(&world, "Cy", "Cy Müller").await;
    rename(&world, "Di", "Cy Müller").await;
    world.create_group("risk", &["cy@example.org"]).await;
    for (typed, problem) in [
        ("Cy Müller", "Several people are called"),
        ("Cy", "is called “Cy”"),
        ("Eve", "is called “Eve”"),
        ("Vi", "is a viewer"),
        ("Ada", "will not count"),
        ("Bo", "is you"),
        ("@risk", "not a group"),
        ("cy@example.org, di@example.org", "Enter one name"),
        ("Cy\0", "Enter one name"),
    ] {
        let refusal = hand_over(&world, proposal, typed).await.unwrap_err().to_string();
        assert!(refusal.contains(problem), "{typed}: {refusal}");
    }
    sqlx::query("update accounts set name = 'Di' where id = $1").bind(world.di.account.0).execute(&world.db).await.unwrap();
    hand_over(&world, proposal, " cy  muller ").await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo asked you to review revision 1"]);
}

#[testkit::test]
async fn a_review_is_handed_only_to_somebody_who_can_read_the_design(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    let add = |who: &str| world.service.call(&world.ada, AddReader { team: SLUG.into(), number: 1, who: who.into() });
    add("bo@example.org").await.unwrap();
    assert!(hand_over(&world, proposal, "Cy").await.unwrap_err().to_string().contains("cannot see this restricted design"));
    add("cy@example.org").await.unwrap();
    hand_over(&world, proposal, "Cy <cy@example.org>").await.unwrap();
}

#[testkit::test]
async fn owners_and_members_of_groups_are_named_in_the_same_way(db: PgPool) {
    let world = World::new(db).await;
    world.draft_proposal().await;
    let (service, di) = (&world.service, &world.di);
    let group = world.create_group("risk", &[]).await;
    for who in ["@risk", "di"] {
        service.call(di, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: who.into() }).await.unwrap();
    }
    service.call(di, AddGroupMember { team: SLUG.into(), group, email: "bo".into() }).await.unwrap();
    service.call(di, SetDesignOwner { team: SLUG.into(), number: 1, email: "cy".into() }).await.unwrap();
    let design = service.call(di, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!((design.owner.name.as_str(), design.owners.len()), ("Cy", 2));
    assert_eq!(service.call(di, ListGroups { team: SLUG.into() }).await.unwrap()[0].members[0].name, "Bo");
}

#[testkit::test]
async fn a_commenter_is_offered_the_members_whom_a_part_may_mean(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    rename(&world, "Cy", "Cy Rissen").await;
    world.create_group("risk", &["cy@example.org"]).await;
    for (typed, with_groups, offered) in [
        ("ris", false, "Cy Rissen: "),
        ("@ris", true, "@risk: 1 person"),
        ("vi", false, "Vi: A viewer cannot review"),
        ("CY@example.org", false, ""),
        ("eve", false, ""),
    ] {
        let find = FindMembers { team: SLUG.into(), review: Some((1, 1)), typed: typed.into(), with_groups };
        let options = world.service.call(&world.bo, find).await.unwrap();
        assert_eq!(options.iter().map(|one| format!("{}: {}", one.name, one.note)).collect::<Vec<_>>().join(", "), offered, "{typed}");
    }
}
