//! Who may see a proposal's architecture, and which text it comes from.

use api::architectures::GetArchitecture;
use model::architecture::{ArchitecturePage, ArchitectureQuery};
use model::error::AppError;
use model::revision::ComparisonSide;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

const SHOP: &str = "# Shop\n\n```architecture\nservice web\ndatabase ledger\nweb -> ledger\nflow \"Pay\" web\n```\n";

#[testkit::test]
async fn any_reader_can_simulate_a_failure(db: PgPool) {
    let world = World::new(db).await;
    let import = DesignImport { title: "Shop".into(), markdown: SHOP.into(), restricted: false };
    let proposal = world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal;

    let query = || ArchitectureQuery { component: "web".into(), without: "ledger".into(), ..ArchitectureQuery::default() };
    let shown = world.service.call(&world.vi, GetArchitecture { proposal, text: ComparisonSide::Live, query: query() }).await.unwrap();
    assert!(shown.picture.contains("web, service: down"), "{}", shown.picture);
    assert_eq!(shown.chosen.unwrap().section.href, "read#s-shop");
    assert_eq!(shown.rehearsal.unwrap().flows[0].word, "stops");

    let accepted =
        world.service.call(&world.vi, GetArchitecture { proposal, text: ComparisonSide::Accepted, query: query() }).await.unwrap();
    assert_eq!(accepted, ArchitecturePage::default(), "nothing is accepted yet");
    let refused = world.service.call(&world.eve, GetArchitecture { proposal, text: ComparisonSide::Live, query: query() }).await;
    assert!(matches!(refused, Err(AppError::NotFound(_))), "{refused:?}");
}
