//! When a design's title follows its first heading, and when it stays.

use api::designs::{CreateProposal, GetDesign, RenameDesign};
use api::proposals::{FollowHeading, GetProposal, MergeProposal, MergeRevisionOnly};
use api::texts::MergeText;
use model::ids::ProposalId;
use model::review::Verdict;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};
use time::Duration;

use super::search::matching_numbers;

fn headed(heading: &str) -> String {
    TEXT.replacen("# Ledger", heading, 1)
}

async fn title(world: &World) -> String {
    world.service.call(&world.ada, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().title
}

/// Types a heading, pauses, and returns the title.
async fn type_heading(world: &World, proposal: ProposalId, heading: &str) -> String {
    world.write(&world.ada, proposal, &headed(heading)).await;
    world.service.call(&world.ada, FollowHeading { proposal }).await.unwrap();
    title(world).await
}

async fn rename(world: &World, title: &str) {
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: title.into() }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

async fn merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

async fn count_records(db: &PgPool) -> i64 {
    let all = "select (select count(*) from history) + (select count(*) from audit) + (select count(*) from events)
        + (select count(*) from inbox)";
    sqlx::query_scalar(all).fetch_one(db).await.unwrap()
}

#[testkit::test]
async fn the_title_follows_the_typed_heading_and_leaves_no_record(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, huge) = (world.draft_proposal().await, format!("# {}", "é".repeat(500)));
    let records = count_records(&world.db).await;
    for (heading, expected) in [
        ("# Books", "Books"),
        ("# ", "Books"),
        ("", "Books"),
        ("## Summary", "Books"),
        ("<!--\n# Hidden\n-->\n\n# A **bold** `ledger` for [all](https://example.org) #", "A bold ledger for all"),
        ("Two\nlines\n===", "Two lines"),
        (huge.as_str(), "é".repeat(200).as_str()),
        ("# Refunds", "Refunds"),
    ] {
        assert_eq!(type_heading(&world, proposal, heading).await, expected, "{heading}");
    }
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.title.as_str(), matching_numbers(&world, "refunds").await), ("Refunds", vec![1]));
    assert_eq!(count_records(&world.db).await, records);
}

#[testkit::test]
async fn the_title_follows_without_a_page_and_before_a_revision_freezes_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &headed("# Books")).await;
    let later = world.at(platform::clock::Clock::system().now() + Duration::minutes(2));
    later.service.index_due_texts().await.unwrap();
    assert_eq!(title(&world).await, "Books");

    world.write(&world.ada, proposal, &headed("# Accounts")).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(type_heading(&world, proposal, "# Not reviewed").await, "Not reviewed");
    let only = MergeRevisionOnly::new(proposal, 1);
    assert_eq!(world.service.call(&world.ada, only).await.unwrap().rest, Some(2));
    assert_eq!(title(&world).await, "Accounts");
}

#[testkit::test]
async fn a_title_that_differs_from_the_heading_stays(db: PgPool) {
    let world = World::new(db).await;
    let import = DesignImport { title: "RFC 7".into(), markdown: TEXT.into(), restricted: false };
    let proposal = world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal;
    assert_eq!(type_heading(&world, proposal, "# Books").await, "RFC 7", "imported");
    rename(&world, "Books").await;
    assert_eq!(type_heading(&world, proposal, "# Accounts").await, "Accounts", "equal again");
    rename(&world, "Money").await;
    assert_eq!(type_heading(&world, proposal, "# Ledger").await, "Money", "renamed");

    rename(&world, "Ledger").await;
    world.service.call(&world.ada, MergeText { proposal, base: TEXT.into(), text: headed("# By a program") }).await.unwrap();
    assert_eq!(type_heading(&world, proposal, "# By a person").await, "Ledger", "a program changed the heading");
}

#[testkit::test]
async fn after_the_first_merge_only_a_merge_or_a_rename_changes_the_title(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, world.draft_proposal().await).await;
    for (before, heading, after) in [("Ledger", "# Books", "Books"), ("Money", "# Accounts", "Money")] {
        rename(&world, before).await;
        let propose = CreateProposal { team: SLUG.into(), number: 1, title: "Another name".into(), why: String::new() };
        let (proposal, _) = world.service.call(&world.ada, propose).await.unwrap();
        assert_eq!(type_heading(&world, proposal, heading).await, before);
        merge(&world, proposal).await;
        assert_eq!(title(&world).await, after);
    }
}
