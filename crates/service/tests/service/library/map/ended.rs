//! What the map makes of a `see` that names an ended design.

use api::designs::{ChangeDesignState, CreateProposal};
use api::maps::ListMap;
use api::proposals::{CloseProposal, CompareSides};
use api::readers::SetRestricted;
use model::design::DesignState::{self, Accepted, Superseded, Withdrawn};
use model::diff::DiffMode;
use model::proposal::ClosedAs;
use model::revision::ComparisonSide;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

use super::{BOOKS, SHOP, accepted, design, map};

async fn set_state(world: &World, number: i32, state: DesignState, successor: Option<i32>) {
    let step = ChangeDesignState { team: SLUG.into(), number, state, successor, reason: "So.".into() };
    world.service.call(&world.di, step).await.unwrap();
}

/// Returns what the first system uses, and the sentences about ended designs without their dates.
async fn uses(world: &World) -> (String, String) {
    let map = map(world, "").await.unwrap();
    let says = |title: &str| map.lists.iter().find(|list| list.title == title).map_or_default(|list| list.rows[0].says.clone());
    let ended = says("References to ended designs");
    let sentences = ended.split(". ").filter(|sentence| !sentence.starts_with("Named"));
    let undated = sentences.map(|sentence| if sentence.starts_with("No ") { "Nothing" } else { sentence.split(" on ").next().unwrap() });
    (says("Systems").replace("1 component. It uses ", ""), undated.collect::<Vec<_>>().join(". "))
}

#[testkit::test]
async fn a_reference_follows_the_successors_or_says_how_they_ended(db: PgPool) {
    let world = World::new(db).await;
    let assert_uses = async |system: &str, says: &str| assert_eq!(uses(&world).await, (system.to_owned(), says.to_owned()));
    for text in [SHOP, BOOKS, &BOOKS.replace("Books", "Journal"), &BOOKS.replace("Books", "Log"), "# Plain\n\nNo model.\n"] {
        accepted(&world, text).await;
    }
    assert_uses("Books.", "").await;
    set_state(&world, 2, Superseded, Some(3)).await;
    assert_uses("Journal.", "Replaced by D-3. The map shows “orders” as D-3 describes it").await;
    assert_eq!(map(&world, "Journal/ledger").await.unwrap().says[1], "Its failure takes down 2 components in 2 designs.");
    set_state(&world, 3, Superseded, Some(4)).await;
    assert_uses("Log.", "Replaced by D-3. D-3: Replaced by D-4. The map shows “orders” as D-4 describes it").await;
    set_state(&world, 4, Superseded, Some(5)).await;
    assert_uses("Books (superseded by D-3).", "Replaced by D-3. D-3: Replaced by D-4. D-4: Replaced by D-5. Nothing").await;

    world.service.call(&world.di, SetRestricted { team: SLUG.into(), number: 3, restricted: true }).await.unwrap();
    assert_uses("Books (superseded).", "Replaced. Nothing").await;
    set_state(&world, 2, Accepted, None).await;
    assert_uses("Books.", "").await;
    set_state(&world, 2, Withdrawn, None).await;
    assert_uses("Books (withdrawn).", "Withdrawn. Nothing").await;
    let listed = world.service.call(&world.vi, ListMap { team: SLUG.into() }).await.unwrap().components;
    assert!(listed[0].notice.as_ref().unwrap().starts_with("D-2: Withdrawn on ") && listed[1].notice.is_none());
}

#[testkit::test]
async fn a_reference_by_number_says_that_a_draft_was_rejected_or_deferred(db: PgPool) {
    let world = World::new(db).await;
    accepted(&world, &SHOP.replace("see Books", "see d-2")).await;
    let (_, proposal) = design(&world, BOOKS).await;
    for closed_as in [ClosedAs::Rejected, ClosedAs::Deferred] {
        assert_eq!(uses(&world).await, ("d-2.".into(), String::new()));
        world.service.call(&world.ada, CloseProposal { closed_as: Some(closed_as), ..CloseProposal::new(proposal, "No.") }).await.unwrap();
        assert_eq!(uses(&world).await, (format!("D-2 ({}).", closed_as.as_str()), format!("{}. Nothing", closed_as.label())));
        world.service.call(&world.ada, api::proposals::ReopenProposal { proposal }).await.unwrap();
    }
}

#[testkit::test]
async fn a_review_of_a_successor_says_what_it_does_to_those_who_name_the_old_design(db: PgPool) {
    let world = World::new(db).await;
    let text = BOOKS.replace("Books", "Journal").replace("backup daily", "backup daily in a b\nzone a b");
    for text in [&SHOP.replace("service web", "system Shop\nclient web\nflow \"Pay\" web"), BOOKS, &text] {
        accepted(&world, text).await;
    }
    set_state(&world, 2, Superseded, Some(3)).await;
    let propose = CreateProposal { team: SLUG.into(), number: 3, title: "One zone".into(), why: String::new() };
    let (proposal, _) = world.service.call(&world.ada, propose).await.unwrap();
    world.write(&world.ada, proposal, &text.replace("in a b", "in b")).await;
    let compare = CompareSides { proposal, from: ComparisonSide::Accepted, to: ComparisonSide::Live, view: DiffMode::Rendered };
    let review = world.service.call(&world.vi, compare).await.unwrap();
    assert!(review.html.contains("With this change, “Pay (Shop)” stops when zone “b” fails"), "{}", review.html);
}
