//! "Decided before": the decided designs that resemble a proposal.

use api::designs::{ArchiveDesign, CreateDesign};
use api::proposals::ReopenProposal;
use api::search::ListRelatedDesigns;
use model::ids::ProposalId;
use model::proposal::ClosedAs;
use model::search::EarlierDecision;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

use super::{accept, draft, reject};

pub(super) const REFUNDS: &str = "A merchant who wants to refund a payment writes a ticket to support, and waits. We propose a refund \
    button on each payment in the dashboard. Large refunds wait for a second person.";

/// Returns the proposal of D-2, which is rejected. D-1, D-3 and D-4 are accepted, and D-5 is a draft.
pub(super) async fn decide(world: &World) -> ProposalId {
    let limits = "Support refunds a payment for a merchant by hand. Large refunds need a second person, and each refund has a ticket.";
    accept(world, draft(world, "Limits on manual refunds", limits).await, "Above €500 a second person signs.").await;
    let by_link =
        draft(world, "Refunds by link", "The merchant gets a link by mail, which refunds the payment without the dashboard.").await;
    reject(world, by_link, "A forwarded link would let anybody move money.").await;
    accept(world, draft(world, "Log retention", "Logs move to cold storage after thirty days, and are deleted after a year.").await, "")
        .await;
    accept(world, draft(world, "Build cache", "Compilers share their artefacts through a bucket near the runners.").await, "Yes.").await;
    draft(world, "Partial refunds", REFUNDS).await;
    by_link
}

pub(super) async fn related(world: &World, proposal: ProposalId) -> Vec<EarlierDecision> {
    world.service.call(&world.vi, ListRelatedDesigns { proposal }).await.unwrap().items
}

#[testkit::test]
async fn a_draft_meets_the_decided_designs_on_its_subject_as_it_is_typed(db: PgPool) {
    let world = World::new(db).await;
    let by_link = decide(&world).await;
    let proposal = draft(&world, "An idea", "Each team gets a rota for the pager, and a person who swaps shifts tells the others.").await;
    assert_eq!(related(&world, proposal).await, []);
    // The index keeps the first text, so what follows can only come from the live one.
    world.service.rank_due_designs().await.unwrap();

    world.write(&world.ada, proposal, REFUNDS).await;
    let found = related(&world, proposal).await;
    let rows: Vec<_> = found.iter().map(|row| (row.number, row.closed_as, row.decision.as_str())).collect();
    let rejected = (2, Some(ClosedAs::Rejected), "A forwarded link would let anybody move money.");
    assert_eq!(rows, [(1, None, "Above €500 a second person signs."), rejected]);
    assert_eq!(related(&world, by_link).await.iter().map(|row| row.number).collect::<Vec<_>>(), [1], "never its own design");
    world.service.call(&world.ada, ReopenProposal { proposal: by_link }).await.unwrap();
    assert_eq!(related(&world, proposal).await.len(), 1);

    world.write(&world.ada, proposal, "Logs stay in cold storage for a year before they are deleted.").await;
    assert_eq!(related(&world, proposal).await[0].title, "Log retention");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 3, archived: true }).await.unwrap();
    assert_eq!(related(&world, proposal).await[0].title, "Log retention", "an archived decision was still made");

    let record = "# Keys\n\n## Context\n\nKeys leak.\n\n## Decision\n\n![Keys](keys.png)\n\n### Rotation\n\nKeys rotate daily.\n";
    reject(&world, draft(&world, "Keys", record).await, "Imported from keys.md.").await;
    world.write(&world.ada, proposal, "Keys that leak must rotate.").await;
    assert_eq!(related(&world, proposal).await[0].decision, "Imported from keys.md.", "a person wrote that");
    sqlx::query("update proposals set closed_by_import = true where title = 'Keys'").execute(&world.db).await.unwrap();
    assert_eq!(related(&world, proposal).await[0].decision, "Keys rotate daily.", "an import writes no decision");
}

#[testkit::test]
async fn two_designs_are_not_alike_because_of_their_template(db: PgPool) {
    let world = World::new(db).await;
    for template in sample::templates::all() {
        let create = async |title: &str| {
            let create =
                CreateDesign { team: SLUG.into(), title: title.into(), template: template.key.into(), kind: None, restricted: false };
            world.service.call(&world.ada, create).await.unwrap().proposal
        };
        reject(&world, create("Walruses").await, "No.").await;
        assert_eq!(related(&world, create("Kestrels").await).await, [], "{}", template.key);
    }
}
