//! What an export and the follow-ups say once a design has ended.

use api::archives::{ExportFiles, ImportState};
use api::proposals::{CloseProposal, MergeProposal};
use model::design::DesignState;
use model::proposal::ClosedAs;
use model::thread::Kind;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

use super::ending::set_state;
use super::standing;

/// Returns D-1's download, after checking that an export of the team has the same file.
async fn exported(world: &World, proposal: Option<model::ids::ProposalId>) -> String {
    let download = world.service.download_text(&world.vi, (SLUG, 1), proposal, false).await.unwrap();
    let files = world.service.call(&world.vi, ExportFiles { team: SLUG.into(), design: None, after: None }).await.unwrap();
    assert_eq!(files.items[0].text.as_ref(), Some(&download));
    download
}

fn imported_state(file: &str) -> ImportState {
    let path = "designs/0001-ledger.md";
    let entry = archive::Entry { path: path.into(), facts: Some(archive::describe(path, file)), ..archive::Entry::default() };
    archive::plan(&[entry], &archive::Inventory { may_accept: true, ..archive::Inventory::default() }).rows[0].state
}

#[testkit::test]
async fn a_withdrawn_design_and_its_follow_up_say_so_until_it_is_reinstated(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let assign = sqlx::query("update threads set assignee = $1, due = '2020-01-31', follow_up = 'Measure it.'");
    assign.bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let follow_up = async || standing(&world, &world.vi).await.follow_ups.iter().map(|one| (one.overdue, one.paused)).collect::<Vec<_>>();

    set_state(&world, 1, DesignState::Withdrawn, None, "Off by 6*6*2 %% -->\n\nToo [late].").await;
    let (file, notice) = (exported(&world, None).await, standing(&world, &world.vi).await.standing.notice().unwrap());
    let quoted: Vec<&str> = file.lines().filter_map(|line| line.strip_prefix("> ")).collect();
    let reason = format!(r"**{notice}** Off by 6\*6\*2 \%\% --\> Too \[late\].");
    assert_eq!(quoted, [&reason, "Its follow-ups are paused:", "- Measure it. (Cy, planned for 31 January 2020)"]);
    assert_eq!((follow_up().await, imported_state(&file)), (vec![(false, true)], ImportState::Withdrawn));
    let import = DesignImport { title: String::new(), markdown: file.into(), restricted: false };
    assert_eq!(world.text(world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal).await, TEXT);

    set_state(&world, 1, DesignState::Accepted, None, "Not too late.").await;
    assert_eq!((exported(&world, None).await.as_str(), follow_up().await), (TEXT, vec![(true, false)]));
}

#[testkit::test]
async fn a_rejected_draft_says_so(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let reject = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(proposal, "Too costly.") };
    world.service.call(&world.ada, reject).await.unwrap();
    let file = exported(&world, Some(proposal)).await;
    assert!(file.contains("\n> **Rejected on ") && file.contains(".** Too costly.\n") && file.ends_with(TEXT), "{file}");
    assert_eq!(imported_state(&file), ImportState::Rejected);
}
