//! The upgrade from format 0090 records which proposals an import closed.

use api::decision_log::GetDecisionLog;
use api::standing::GetStanding;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

/// Four closed designs with the same reason. An import closed D-1 at its file's date, and D-2 at its own time. A person closed D-3 after
/// its import, and D-4, which was written here.
const CLOSED: &str = "
    insert into designs (id, team, number, title, created_at, changed_at, imported_at)
    select gen_random_uuid(), team_of('payments'), number, 'Plan', now(), now(), case when number < 4 then now() end
    from generate_series(1, 4) as number;
    insert into sources (design, team, path, origin)
    select id, team, number || '.md', '{\"path\": \"plan.md\", \"status\": \"\", \"authors\": []}' from designs where number < 4;
    insert into proposals (id, design, number, title, base, state, closed_as, close_reason, created_at, closed_at)
    select id, id, 1, title, 0, 'closed', 'rejected', 'Imported from plan.md.', now(), now() + make_interval(days => days)
    from designs join (values (1, -900), (2, 0), (3, 1), (4, 0)) as closings (number, days) using (number);
";

#[testkit::test(no_schema)]
async fn a_persons_reason_is_not_taken_for_that_of_an_import(db: PgPool) {
    db::MIGRATIONS.run_to(90, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(CLOSED).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    let log = world.service.call(&world.vi, GetDecisionLog { after: None }).await.unwrap().items;
    for (number, is_imported) in [(1, true), (2, true), (3, false), (4, false)] {
        let decisions = world.service.call(&world.vi, GetStanding { team: SLUG.into(), number }).await.unwrap();
        assert_eq!(decisions.standing.line(), if is_imported { "" } else { "Imported from plan.md." }, "D-{number}");
        assert_eq!(decisions.refusal.unwrap().imported, is_imported, "D-{number}");
        assert_eq!(log.iter().find(|entry| entry.design == number).unwrap().imported.is_some(), is_imported, "D-{number}");
    }
}
