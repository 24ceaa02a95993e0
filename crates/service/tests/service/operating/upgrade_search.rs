//! Migration 0096 leaves one search index, and queues the entries that it cannot use as they are.

use model::design::DesignFilter;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, World};

/// Three indexed designs in format 0090. An earlier release indexed D-1 and missed its text, and D-2 has an open amendment.
const INDEXED: &str = "
    insert into designs (id, team, number, title, state, version, created_at, changed_at)
    select gen_random_uuid(), id, number, 'Plan', 'accepted', 1, now(), now() from teams, generate_series(1, 3) as number where slug = 'payments';
    insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
    select id, 1, title, 'A kestrel.', '', '[]', '', '', now() from designs;
    insert into proposals (id, design, number, title, base, created_at) select id, id, 2, title, 1, now() from designs where number = 2;
    insert into search_texts (design, team, number, length, norm, opening, texts, stems, digests, first_sentence, is_current)
    select id, team, number, 0, 0, '', '[]', '{}', '{}', '', number > 1 from designs;
    delete from search_queue;
";

#[testkit::test(no_schema)]
async fn format_0090_indexes_outdated_entries_and_open_amendments_again(db: PgPool) {
    db::MIGRATIONS.run_to(90, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(INDEXED).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    assert_eq!((world.service.rank_due_designs().await, world.service.rank_due_designs().await), (Ok(2), Ok(0)));
    let filter = DesignFilter { search: "kestrel".into(), ..DesignFilter::default() };
    let found = list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap();
    assert_eq!(found.items.iter().map(|design| design.number).collect::<Vec<_>>(), [2, 1]);
}
