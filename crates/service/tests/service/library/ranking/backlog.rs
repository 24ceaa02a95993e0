//! A search answers while much waits to be indexed, and does only a little of that work itself.

use api::search::SearchTeams;
use sqlx::PgPool;
use testkit::locks::run_without_deadlock;
use testkit::world::{SLUG, World, block_writes, wait_for_blocked_queries};

use super::related::related;
use super::{draft, numbers, search};

async fn count(world: &World, table: &str) -> i64 {
    let ask = sqlx::AssertSqlSafe(format!("select count(distinct design) from {table}"));
    sqlx::query_scalar(ask).fetch_one(&world.db).await.unwrap()
}

#[testkit::test(own_database)]
async fn a_search_indexes_what_it_needs_first_and_hands_the_rest_to_the_background(db: PgPool) {
    let world = World::new(db).await;
    for title in ["Kestrel one", "Kestrel two", "Kestrel three", "Cache", "Logs", "Osprey"] {
        draft(&world, title, &"Some words. ".repeat(2_500)).await;
    }
    assert_eq!((numbers(&world, "osprey").await, count(&world, "search_texts").await), (vec![6], 2), "after an import");

    run_without_deadlock(&world.db, "truncate search_texts, search_remarks, search_postings, search_queue").await;
    assert_eq!((search(&world, "kestrel").await.total, count(&world, "search_texts").await), (2, 2), "after an upgrade");
    assert_eq!((search(&world, "kestrel").await.total, count(&world, "search_texts").await), (3, 4));
    assert_eq!(numbers(&world, "D-4").await, [4]);
}

#[testkit::test]
async fn all_teams_of_a_search_share_one_budget(db: PgPool) {
    let world = World::new(db).await;
    let queues = "insert into designs (id, team, number, title, created_at, changed_at)
        select gen_random_uuid(), id, n, 'Queue', now(), now() from teams, generate_series(1, 15) as n";
    sqlx::query(queues).execute(&world.db).await.unwrap();
    world.service.ensure_member("elsewhere", &world.vi.email, model::role::Role::Viewer).await.unwrap();
    let palette = SearchTeams { teams: vec![SLUG.into(), "elsewhere".into()], query: "queue".into(), exact: false };
    assert_eq!(world.service.call(&world.vi, palette).await.unwrap().total, 25);
}

#[testkit::test]
async fn a_large_design_and_the_draft_that_asks_are_left_to_the_background(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Large", &"Some words. ".repeat(17_000)).await;
    related(&world, draft(&world, "Small", "Some words.").await).await;
    assert_eq!(count(&world, "search_texts").await, 0);
    assert_eq!(numbers(&world, "words").await, [2]);
    world.service.rank_due_designs().await.unwrap();
    assert_eq!(search(&world, "words").await.total, 2);
}

#[testkit::test]
async fn a_search_answers_while_an_indexer_is_stuck(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Cache", "Some words.").await;
    world.service.rank_due_designs().await.unwrap();
    draft(&world, "Logs", "Other words.").await;
    let blocker = block_writes(&world, "search_postings").await;
    let meanwhile = async {
        wait_for_blocked_queries(&world.db, 1).await;
        assert_eq!(numbers(&world, "words").await, [1]);
        blocker.rollback().await.unwrap();
    };
    tokio::join!(world.service.rank_due_designs(), meanwhile).0.unwrap();
    assert_eq!(search(&world, "words").await.total, 2);
}
