//! What is in the index, and that it follows every change.

use api::designs::answers::DesignListing;
use api::designs::{CreateProposal, DeleteDesign, QueryDesigns, RenameDesign};
use api::proposals::CloseProposal;
use api::reviews::SubmitReview;
use api::search::SearchTeams;
use api::team_life::MoveDesign;
use api::threads::{DraftReply, EditComment, Reply};
use model::design::DesignFilter;
use model::review::Verdict;
use model::role::Role;
use model::search::HitKind;
use model::thread::Kind;
use serde_json::json;
use sqlx::PgPool;
use testkit::locks::run_without_deadlock;
use testkit::world::{SLUG, TEXT, World, read};
use time::Duration;

use super::{accept, browse, draft, first, library, numbers, reject, request, search};
use crate::library::search::matching_numbers;

async fn count_postings(world: &World) -> i64 {
    sqlx::query_scalar("select count(*) from search_postings").fetch_one(&world.db).await.unwrap()
}

/// Lets the pause pass after which an edit is indexed.
async fn pause(world: &World) {
    world.at(world.service.clock().now() + Duration::MINUTE).service.index_due_texts().await.unwrap();
}

#[testkit::test]
async fn accepted_open_and_rejected_texts_and_their_decisions_are_found(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, world.draft_proposal().await, "For simplicity.").await;
    for word in ["shards", "replicas"] {
        let change = CreateProposal { team: SLUG.into(), number: 1, title: "A change".into(), why: String::new() };
        let (proposal, _) = world.service.call(&world.ada, change).await.unwrap();
        world.write(&world.ada, proposal, &TEXT.replace("entries", word)).await;
        if word == "replicas" {
            world.service.call(&world.ada, CloseProposal::new(proposal, "Not now.")).await.unwrap();
        }
    }
    reject(&world, draft(&world, "Blockchain", "Miners agree on each transfer.").await, "Too expensive.").await;
    pause(&world).await;
    let places = [
        ("entries", "1#found=entries"),
        ("payment", "1#found=payment"),
        ("shards", "1/proposals/2/read?text=live#found=shards"),
        ("replicas", "1/proposals/3/read?text=live#found=replicas"),
        ("simplicity", "1"),
        ("miners", "2/proposals/1/read?text=live#found=Miners"),
        ("expensive", "2"),
    ];
    for (word, place) in places {
        let link = first(&world, word).await.link;
        assert_eq!(link.split('&').next(), Some(&*format!("/teams/payments/designs/{place}")));
    }
    assert_eq!(first(&world, "shards").await.detail_html, "In a proposal: One table holds the <mark>shards</mark>.");
    assert!(first(&world, "replicas").await.detail_html.starts_with("In a closed proposal: "));
    assert_eq!(first(&world, "blockchain").await.detail_html, "Too expensive.");
}

#[testkit::test]
async fn a_row_never_gives_an_amended_decision_as_current(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, world.draft_proposal().await, "One table, for simplicity.").await;
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "A change".into(), why: String::new() };
    let (proposal, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("entries", "shards")).await;
    accept(&world, proposal, "It grew too large.").await;
    pause(&world).await;
    assert!(first(&world, "table").await.detail_html.ends_with("One <mark>table</mark> holds the shards."));
    let by_old_words = first(&world, "simplicity").await.detail_html;
    assert!(by_old_words.starts_with("Amended on ") && by_old_words.ends_with(": It grew too large."), "{by_old_words}");
    let update = api::standing::UpdateSummary { team: SLUG.into(), number: 1, version: 2, words: "One table, partitioned.".into() };
    world.service.call(&world.ada, update).await.unwrap();
    pause(&world).await;
    for (query, shown) in
        [("table simplicity", "One <mark>table</mark>, partitioned."), ("partitioned", "One table, <mark>partitioned</mark>.")]
    {
        let row = first(&world, query).await;
        assert_eq!((row.detail_html.as_str(), row.link.as_str()), (shown, "/teams/payments/designs/1"));
    }
}

#[testkit::test]
async fn a_published_comment_or_summary_is_a_row_of_its_own(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let comment = world.service.call(&world.cy, Reply { id: None, thread, body: "It needs *sharding*, @Bo.".into() }).await.unwrap();
    world.service.call(&world.bo, DraftReply { id: None, thread, body: "Or partitions.".into() }).await.unwrap();
    let summary = "The rollback worries me.".into();
    let review = SubmitReview { summary, ..SubmitReview::new(proposal, 1, Verdict::Comment) };
    let review = world.service.call(&world.cy, review).await.unwrap();

    let row = first(&world, "shard the table").await;
    assert_eq!((&*row.title_html, &*row.detail_html), ("It needs <mark>sharding</mark>, @Bo.", "One <mark>table</mark>"));
    assert_eq!((row.comment.unwrap().by.name, row.link), ("Cy".to_owned(), format!("/teams/payments/designs/1?thread={thread}")));
    assert_eq!(numbers(&world, "table").await, [1], "the words that a comment is on make no row");
    let row = first(&world, "rollback").await;
    assert_eq!((row.comment.unwrap().is_review, row.link), (true, format!("/teams/payments/designs/1/proposals/1#review-{review}")));
    assert_eq!(numbers(&world, "partitions people").await, [0_i32; 0]);

    let rest = read::<QueryDesigns>(json!({ "team": SLUG, "query": "sharding entries" })).unwrap();
    let Ok(DesignListing::Ranked(results)) = world.service.call(&world.vi, rest).await else { panic!("it is not ranked") };
    let kinds: Vec<HitKind> = results.items.iter().flat_map(|row| &row.design.hits).map(|hit| hit.kind).collect();
    assert_eq!((results.total, results.items[0].missing.len(), kinds), (1, 0, vec![HitKind::Thread, HitKind::Text]));

    world.service.call(&world.cy, EditComment { comment, body: "It needs replicas.".into() }).await.unwrap();
    assert_eq!((numbers(&world, "sharding").await, numbers(&world, "replicas").await), (vec![], vec![1]));
    sqlx::query("delete from comments where id = $1").bind(comment.0).execute(&world.db).await.unwrap();
    assert_eq!(search(&world, "replicas").await.total, 0);
}

#[testkit::test]
async fn edits_leave_the_postings_that_a_new_index_has_and_deleting_leaves_none(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    assert_eq!(numbers(&world, "twice").await, [1]);
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once, in one table")).await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Storage".into() }).await.unwrap();
    pause(&world).await;
    assert_eq!((numbers(&world, "twice").await, numbers(&world, "once").await), (vec![], vec![1]));

    let all = "select string_agg(concat_ws(' ', part, stem, count, neighbours), ', ' order by part, stem) from search_postings";
    let postings = async || sqlx::query_scalar::<_, String>(all).fetch_one(&world.db).await.unwrap();
    let edited = postings().await;
    sqlx::raw_sql("delete from search_texts; delete from search_remarks").execute(&world.db).await.unwrap();
    assert_eq!((count_postings(&world).await, world.service.rank_due_designs().await), (0, Ok(1)));
    assert_eq!(postings().await, edited);
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 1, title: "Storage".into() }).await.unwrap();
    assert_eq!(count_postings(&world).await, 0);
}

#[testkit::test(own_database)]
async fn after_an_upgrade_or_a_restore_search_answers_while_the_index_is_built(db: PgPool) {
    let world = library(db).await;
    draft(&world, "Too large for a search to index", &"Some words. ".repeat(17_000)).await;
    world.service.rank_due_designs().await.unwrap();
    let before = search(&world, "queue of letters").await;
    run_without_deadlock(&world.db, "truncate search_texts, search_remarks, search_postings, search_queue").await;
    assert_eq!(numbers(&world, "where is the gateway?").await, [1]);
    assert_eq!(search(&world, "gatewy ").await.corrections, [], "a design that is not indexed yet may have the word");
    assert_eq!((world.service.rank_due_designs().await, world.service.rank_due_designs().await), (Ok(1), Ok(0)));
    assert_eq!(search(&world, "queue of letters").await, before);
}

#[testkit::test]
async fn an_edit_is_stored_while_its_design_is_being_indexed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let blocker = testkit::world::block_writes(&world, "search_postings").await;
    let edit = async {
        testkit::world::wait_for_blocked_queries(&world.db, 1).await;
        world.write(&world.ada, proposal, "Typed meanwhile.").await;
        blocker.rollback().await.unwrap();
    };
    tokio::join!(world.service.rank_due_designs(), edit).0.unwrap();
    pause(&world).await;
    assert_eq!(numbers(&world, "meanwhile").await, [1]);
}

#[testkit::test]
async fn a_comment_that_is_deleted_while_it_is_being_indexed_is_not_counted(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for delete in ["delete from comments where body = 'A walrus.'", "delete from threads"] {
        let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
        world.service.rank_due_designs().await.unwrap();
        world.service.call(&world.cy, Reply { id: None, thread, body: "A walrus.".into() }).await.unwrap();
        // Lets the triggers delete postings, and stops the indexer after it has read the comment.
        let mut blocker = testkit::world::block_writes(&world, "search_postings").await;
        let deletion = async {
            testkit::world::wait_for_blocked_queries(&world.db, 1).await;
            sqlx::query(delete).execute(&mut *blocker).await.unwrap();
            blocker.commit().await.unwrap();
        };
        tokio::join!(world.service.rank_due_designs(), deletion).0.unwrap();
        assert_eq!(search(&world, "walrus").await.total, 0, "{delete}");
    }
}

#[testkit::test]
async fn an_erasure_masks_whole_names_and_queues_only_the_designs_that_have_them(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, draft(&world, "Format", "Plain files.").await, "Use Markdown, says @Ada Lovelace.").await;
    accept(&world, draft(&world, "Cache", "One bucket.").await, "Yes.").await;
    world.service.rank_due_designs().await.unwrap();
    let erase = "update decisions set erased_names = case when summary = 'Yes.' then erased_names else '{Mark,@Ada,@Ada Lovelace}' end";
    sqlx::query(erase).execute(&world.db).await.unwrap();
    let queued = sqlx::query_scalar::<_, String>("select distinct title from search_queue join designs on id = design");
    assert_eq!(queued.fetch_all(&world.db).await.unwrap(), ["Format"]);
    assert_eq!((numbers(&world, "markdown").await, numbers(&world, "lovelace").await), (vec![1], vec![]));
}

#[testkit::test]
async fn a_moved_design_is_found_in_its_new_team_and_among_the_archived_of_the_old(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    accept(&world, proposal, "For simplicity.").await;
    assert_eq!(numbers(&world, "simplicity").await, [1]);
    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();

    for (typed, place) in [("simplicity", "1"), ("entries", "1#found=entries")] {
        let there = world.service.call(&world.eve, SearchTeams { teams: vec!["elsewhere".into()], ..request(typed) }).await.unwrap();
        assert_eq!((there.total, there.items[0].decision.as_deref()), (1, Some("For simplicity.")));
        assert_eq!(there.items[0].link.split('&').next(), Some(&*format!("/teams/elsewhere/designs/{place}")));
        assert_eq!(search(&world, typed).await.total, 0);
        assert_eq!(browse(&world, typed, DesignFilter { archived: true, ..DesignFilter::default() }).await.total, 1);
    }
}

#[testkit::test(slow)]
async fn both_searches_find_the_last_word_of_a_very_long_text(db: PgPool) {
    let world = World::new(db).await;
    let paragraph = format!("{}\r\n\r\n", "Reconciliation notwithstanding. ".repeat(100));
    draft(&world, "Long", &format!("\u{feff}# Long\r\n\r\n{}A kestrel.\r\n", paragraph.repeat(1_600))).await;
    world.service.rank_due_designs().await.unwrap();
    assert_eq!((numbers(&world, "kestrel").await, matching_numbers(&world, "kestrel").await), (vec![1], vec![1]));
}
