//! A restricted design leaves no trace in what others get: not in results, their order, scores, totals, corrections or related designs.

use api::designs::QueryDesigns;
use api::proposals::CloseProposal;
use api::readers::SetRestricted;
use api::threads::Reply;
use model::design::DesignFilter;
use model::ids::ProposalId;
use model::proposal::ClosedAs;
use model::thread::Kind;
use serde_json::json;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World, read};

use super::related::{REFUNDS, decide, related};
use super::{browse, draft, request, search};

/// It has common words and its own, a phrase, a word that others have corrected, and one that is a correction.
const SECRET: &str = "The kestrel merchant refunds a payment, refunds a ticket and refunds a second person. Dashbaord. Refurbish the logs.";

const QUERIES: [&str; 11] =
    ["refund for a merchant", "kestrel", "kestrle ", "dashbaord ", "ref", "k", "\"second person\"", "D-7", "7", "osprey logs", "the"];

async fn answers(world: &World, proposal: ProposalId) -> Vec<String> {
    let mut answers = vec![json!(related(world, proposal).await).to_string()];
    for typed in QUERIES {
        let page = browse(world, typed, DesignFilter::default()).await;
        let rest = read::<QueryDesigns>(json!({ "team": SLUG, "query": typed })).unwrap();
        let rest = world.service.call(&world.vi, rest).await.unwrap();
        let every_word = read::<QueryDesigns>(json!({ "team": SLUG, "search": typed })).unwrap();
        let every_word = world.service.call(&world.vi, every_word).await.unwrap();
        answers.push(json!([search(world, typed).await, page, rest, every_word]).to_string());
    }
    answers
}

#[testkit::test]
async fn adding_a_restricted_design_changes_no_byte_for_a_non_reader(db: PgPool) {
    let world = World::new(db).await;
    decide(&world).await;
    let proposal = draft(&world, "Refunds without a ticket", REFUNDS).await;
    let before = answers(&world, proposal).await;

    let import = DesignImport { title: "Kestrel refunds".into(), markdown: SECRET.into(), restricted: true };
    let secret = world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal;
    let thread = world.start_thread(&world.ada, secret, "kestrel merchant", Kind::Question).await;
    world.service.call(&world.ada, Reply { id: None, thread, body: "An osprey refunds logs.".into() }).await.unwrap();
    let close = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(secret, "No refunds for kestrels.") };
    world.service.call(&world.ada, close).await.unwrap();
    assert_eq!(answers(&world, proposal).await, before, "while it waits to be indexed");
    assert_eq!(world.service.call(&world.ada, request("osprey kestrle ")).await.unwrap().corrections.len(), 1, "a reader finds it");
    assert_eq!(answers(&world, proposal).await, before);

    let restrict = async |restricted| world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 7, restricted }).await;
    restrict(false).await.unwrap();
    let unchanged = answers(&world, proposal).await.into_iter().zip(&before).filter(|(now, before)| now == *before).count();
    assert_eq!(unchanged, 0, "each answer could have told");
    restrict(true).await.unwrap();
    assert_eq!(answers(&world, proposal).await, before);
}
