//! What a leaver holds goes to a successor.

use api::designs::{AddOwner, GetDesign, GetHistory};
use api::hand_over::{GetHoldings, HandOver, ListHoldings, ListLeavers, SetDesignOwner, SuspendAndHandOver};
use api::labels::{AddLabelOwner, ListLabels};
use api::readers::SetRestricted;
use api::teams::RemoveMember;
use api::threads::AssignThread;
use model::account::Caller;
use model::design::DesignPage;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};

/// Ada owns D-1 with a section and an open point, a label, and the restricted D-2, which only she reads.
async fn world_of_ada(db: PgPool) -> World {
    let world = World::new(db).await;
    let (proposal, who) = (world.sent_proposal().await, world.ada.email.clone());
    world.service.call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: who.clone() }).await.unwrap();
    world.service.call(&world.di, AddLabelOwner { team: SLUG.into(), label: "billing".into(), who }).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.cy, AssignThread { thread, to: Some(world.ada.account) }).await.unwrap();
    world.create_design().await;
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 2, restricted: true }).await.unwrap();
    world
}

async fn design(world: &World, reader: &Caller, number: i32) -> DesignPage {
    world.service.call(reader, GetDesign { team: SLUG.into(), number }).await.unwrap()
}

fn hand_over(world: &World, successor: &Caller, remove: bool) -> HandOver {
    HandOver { team: SLUG.into(), account: world.ada.account, successor: successor.account.to_string(), leaves: remove }
}

async fn assert_cy_took_over(world: &World) {
    let (first, second) = (design(world, &world.cy, 1).await, design(world, &world.cy, 2).await);
    assert_eq!([&first.owner.name, &first.owners[0].name, &second.owner.name], ["Cy"; 3]);
    assert_eq!(world.service.call(&world.di, ListLabels { team: SLUG.into() }).await.unwrap()[0].owners[0].name, "Cy");
    assert_eq!(world.turn_rows(&world.cy).await.len(), 2, "one for each proposal");
    let turns = world.stored_turns(&world.cy).await;
    for (turn, count) in [("asked for a follow-up on “twice”", 1), ("handed this over to you", 2)] {
        assert_eq!(turns.iter().filter(|found| found.ends_with(turn)).count(), count, "{turns:?}");
    }
    assert_eq!(world.service.call(&world.di, ListLeavers { team: SLUG.into() }).await.unwrap(), []);
    assert_eq!(world.service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
}

#[testkit::test]
async fn the_list_names_only_what_its_viewer_can_read(db: PgPool) {
    let world = world_of_ada(db).await;
    let holdings = world.service.call(&world.di, GetHoldings { team: SLUG.into(), account: world.ada.account }).await.unwrap();
    let expected = [
        "Owns D-1 “Ledger” and D-2.",
        "Owns sections of D-1 “Ledger”.",
        "Owns the changes labelled #billing.",
        "Is the only reader of D-2.",
        "Has drafts or open proposals in D-1 “Ledger” and D-2.",
        "Has open comments or follow-ups in D-1 “Ledger”.",
    ];
    assert_eq!(holdings.passes_on, expected);
    assert_eq!(holdings.notes, ["A successor becomes a reader of the restricted D-2."]);
    assert_eq!(holdings.successors.iter().map(|person| &person.name).collect::<Vec<_>>(), ["Bo", "Cy", "Di"]);
    let operator = world.make_operator(&world.eve).await;
    let all = world.service.call(&operator, ListHoldings { account: world.ada.account }).await.unwrap();
    assert_eq!(all[0].passes_on[0], "Owns D-1 and D-2.");
}

#[testkit::test]
async fn removing_somebody_passes_everything_on_or_nothing(db: PgPool) {
    let world = world_of_ada(db).await;
    for unfit in [&world.vi, &world.eve, &world.ada] {
        assert_eq!(invalid_field(world.service.call(&world.di, hand_over(&world, unfit, true)).await), "successor");
    }
    assert_eq!(design(&world, &world.ada, 2).await.owner.name, "Ada");
    world.service.call(&world.di, hand_over(&world, &world.cy, true)).await.unwrap();
    assert_cy_took_over(&world).await;
    assert!(world.service.call(&world.ada, GetDesign { team: SLUG.into(), number: 1 }).await.is_err());
    let history = world.service.call(&world.cy, GetHistory { team: SLUG.into(), number: 2, after: None }).await.unwrap();
    assert_eq!(history.items[0].what, "handed somebody’s part in it over to Cy");
}

#[testkit::test]
async fn readers_are_told_when_an_admin_takes_over(db: PgPool) {
    let world = world_of_ada(db).await;
    world.service.call(&world.di, hand_over(&world, &world.di, false)).await.unwrap();
    assert!(world.your_turn(&world.ada).await.contains(&"Di became a reader of this restricted design as a successor".into()));
}

#[testkit::test]
async fn a_successor_can_be_named_after_somebody_has_left(db: PgPool) {
    let world = world_of_ada(db).await;
    world.service.call(&world.ada, RemoveMember { team: SLUG.into(), account: world.ada.account }).await.unwrap();
    assert_eq!(world.service.call(&world.di, ListLeavers { team: SLUG.into() }).await.unwrap()[0].name, "Ada");
    world.service.call(&world.di, hand_over(&world, &world.cy, false)).await.unwrap();
    assert_cy_took_over(&world).await;
}

#[testkit::test]
async fn the_operator_suspends_with_a_successor_for_each_team(db: PgPool) {
    let world = world_of_ada(db).await;
    let operator = world.make_operator(&world.eve).await;
    let suspend =
        |heir: &Caller| SuspendAndHandOver { account: world.ada.account, successors: [(SLUG.into(), heir.account.to_string())].into() };
    assert_eq!(invalid_field(world.service.call(&operator, suspend(&world.vi)).await), "successor");
    assert_eq!(design(&world, &world.ada, 1).await.number, 1, "a wrong successor suspends nobody");
    world.service.call(&operator, suspend(&world.cy)).await.unwrap();
    assert_cy_took_over(&world).await;
}

#[testkit::test]
async fn its_owner_or_an_admin_gives_a_design_another_owner(db: PgPool) {
    let world = world_of_ada(db).await;
    let set = |number, email: &str| SetDesignOwner { team: SLUG.into(), number, email: email.into() };
    assert_eq!(world.service.call(&world.cy, set(1, &world.cy.email)).await.unwrap_err().status(), 403);
    assert_eq!(invalid_field(world.service.call(&world.ada, set(1, &world.eve.email)).await), "email");
    assert_eq!(invalid_field(world.service.call(&world.ada, set(2, &world.cy.email)).await), "email", "Cy cannot read it");
    world.service.call(&world.ada, set(1, " CY@example.org ")).await.unwrap();
    assert_eq!(design(&world, &world.vi, 1).await.owner.name, "Cy");
    world.service.call(&world.di, set(1, &world.bo.email)).await.unwrap();
    assert_eq!(design(&world, &world.vi, 1).await.owner.name, "Bo");
}

#[testkit::test]
async fn the_successor_is_asked_for_the_reviews_that_wait_unless_they_wrote_the_text(db: PgPool) {
    let world = World::new(db).await;
    let (waiting, by_cy) = (world.sent_proposal().await, world.draft_proposal().await);
    world.write(&world.cy, by_cy, "# Ledger\n\nBy Cy.\n").await;
    world.send(by_cy).await.unwrap();
    world.approved_proposal().await;
    let holdings = world.service.call(&world.di, GetHoldings { team: SLUG.into(), account: world.bo.account }).await.unwrap();
    assert_eq!(holdings.passes_on, ["Is asked to review D-1 “Ledger” and D-2 “Ledger”."]);
    let operator = world.make_operator(&world.eve).await;
    let successors = [(SLUG.into(), world.cy.account.to_string())].into();
    world.service.call(&operator, SuspendAndHandOver { account: world.bo.account, successors }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(db::review_requests::list_awaited(&world.db, waiting).await.unwrap(), [world.cy.account]);
    assert_eq!(db::review_requests::list_awaited(&world.db, by_cy).await.unwrap(), []);
    assert!(world.turn_rows(&world.cy).await.iter().any(|row| row.proposal == waiting));
}
