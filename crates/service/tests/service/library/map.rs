//! A team's map, built from current accepted texts, with the changes that open proposals would make.

use api::designs::{ArchiveDesign, ChangeDesignState, CreateProposal};
use api::maps::GetMap;
use api::proposals::{CloseProposal, CompareSides, MergeProposal};
use model::design::DesignState;
use model::diff::DiffMode;
use model::error::AppError;
use model::ids::ProposalId;
use model::map::{MapQuery, MapView};
use model::review::Verdict;
use model::revision::ComparisonSide;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

mod ended;

const SHOP: &str = "# Shop\n\n```architecture\nservice web\nservice orders see Books\nweb -> orders https\n```\n";
const BOOKS: &str = "# Books\n\n```architecture\nsystem Books\nservice orders\ndatabase ledger backup daily\norders -> ledger sql\n```\n";

async fn design(world: &World, text: &str) -> (i32, ProposalId) {
    let import = DesignImport { title: String::new(), markdown: text.into(), restricted: false };
    let created = world.service.import_design(&world.ada, SLUG, import).await.unwrap();
    (created.number, created.proposal)
}

async fn accepted(world: &World, text: &str) -> i32 {
    let (number, proposal) = design(world, text).await;
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
    number
}

async fn map(world: &World, component: &str) -> Option<MapView> {
    world
        .service
        .call(&world.vi, GetMap { team: SLUG.into(), query: MapQuery { component: component.into(), ..MapQuery::default() } })
        .await
        .unwrap()
}

/// Returns the descriptions of the open proposals that touch a component.
async fn touching(world: &World, component: &str) -> Vec<String> {
    let lists = map(world, component).await.unwrap().lists.into_iter().filter(|list| list.title == "Drafts and proposals that affect it");
    lists.flat_map(|list| list.rows).map(|row| format!("{} {}", row.name, row.says)).collect()
}

#[testkit::test]
async fn the_map_shows_only_current_accepted_designs(db: PgPool) {
    let world = World::new(db).await;
    design(&world, BOOKS).await;
    accepted(&world, "# Plain\n\nThe architecture is in our heads.\n").await;
    assert_eq!(map(&world, "").await, None);

    let (shop, books) = (accepted(&world, SHOP).await, accepted(&world, BOOKS).await);
    assert_eq!(map(&world, "").await.unwrap().heading, "3 components");
    assert_eq!(map(&world, "ledger").await.unwrap().says[1], "Its failure takes down 2 components in 2 designs.");
    assert!(matches!(
        world.service.call(&world.eve, GetMap { team: SLUG.into(), query: MapQuery::default() }).await,
        Err(AppError::NotFound(_))
    ));

    let given_up = ChangeDesignState {
        team: SLUG.into(),
        number: books,
        state: DesignState::Withdrawn,
        successor: None,
        reason: "We keep no books.".into(),
    };
    world.service.call(&world.ada, given_up).await.unwrap();
    assert_eq!(map(&world, "").await.unwrap().heading, "2 components");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: shop, archived: true }).await.unwrap();
    assert_eq!(map(&world, "").await, None);
}

#[testkit::test]
async fn a_component_lists_the_open_proposals_that_touch_it(db: PgPool) {
    let world = World::new(db).await;
    accepted(&world, SHOP).await;
    let books = accepted(&world, BOOKS).await;
    let (change, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: books, title: "Reports".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, change, &BOOKS.replace("```\n", "service reports\nreports -> ledger\n```\n")).await;
    assert!(touching(&world, "ledger").await.is_empty(), "it is still being written");

    world.send(change).await.unwrap();
    let told = "D-2: Reports It adds reports -> ledger. Blast radius after the merge: ledger: 3 components in 2 designs.";
    assert_eq!(touching(&world, "ledger").await, [told]);
    assert!(touching(&world, "web").await.is_empty());
    world.service.call(&world.ada, CloseProposal::new(change, "Nobody reads them.")).await.unwrap();
    assert!(touching(&world, "ledger").await.is_empty());
}

#[testkit::test]
async fn a_review_says_what_a_change_does_to_other_systems(db: PgPool) {
    let world = World::new(db).await;
    accepted(
        &world,
        &SHOP.replace("service web", "system Shop\nclient web\nflow \"Pay\" web").replace("web -> orders https", "web -> orders"),
    )
    .await;
    let text = BOOKS.replace("backup daily", "backup daily in a b\nzone a b");
    let books = accepted(&world, &text).await;
    let (change, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: books, title: "One zone".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, change, &text.replace("in a b", "in b")).await;
    let review = world
        .service
        .call(
            &world.vi,
            CompareSides { proposal: change, from: ComparisonSide::Accepted, to: ComparisonSide::Live, view: DiffMode::Rendered },
        )
        .await
        .unwrap();
    assert!(review.html.contains("With this change, “Pay (Shop)” stops when zone “b” fails; before, it did not."), "{}", review.html);
}
