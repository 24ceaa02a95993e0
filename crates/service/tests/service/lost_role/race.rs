//! Takes Di's role away at the moment when her request waits for a lock.

use model::error::{AppError, Result};
use sqlx::PgExecutor;
use testkit::commits::Commits;
use testkit::locks::run_without_deadlock;
use testkit::world::{World, wait_for_blocked_queries};

#[derive(Clone, Copy, Debug)]
pub enum Loss {
    Demoted,
    Removed,
}

/// Asserts that the request is refused and stores nothing after each loss, and that it succeeds with one commit when Di keeps her role.
pub async fn race(world: &World, losses: &[Loss], request: impl AsyncFn() -> Result<()>) {
    let di = world.di.account.0;
    for &loss in losses {
        let mut blocker = world.db.begin().await.unwrap();
        // A change waits for its team, and an edit of the text for the log.
        run_without_deadlock(&mut blocker, "select from teams for update; lock table updates in exclusive mode").await;
        let take_role = async {
            wait_for_blocked_queries(&world.db, 1).await;
            let statement = match loss {
                Loss::Demoted => "update members set role = 'viewer' where account = $1 and team = $2",
                Loss::Removed => "delete from members where account = $1 and team = $2",
            };
            sqlx::query(statement).bind(di).bind(world.team.0).execute(&mut *blocker).await.unwrap();
            let before = dump(&mut *blocker).await;
            blocker.commit().await.unwrap();
            before
        };
        let (result, before) = tokio::join!(request(), take_role);
        let refused = match (&result, loss) {
            (Err(AppError::Forbidden(_)), Loss::Demoted) | (Err(AppError::NotFound(_)), Loss::Removed) => true,
            (Err(AppError::Conflict { code, .. }), _) => code == "read-only",
            _ => false,
        };
        assert!(refused, "{loss:?}: {result:?}");
        let changed: Vec<_> = dump(&world.db).await.into_iter().filter(|table| !before.contains(table)).map(|(name, _)| name).collect();
        assert_eq!(changed, [""; 0], "{loss:?}");

        let restore = "insert into members (team, account, role, joined_at) values ($1, $2, 'admin', now())
                       on conflict (team, account) do update set role = 'admin'";
        sqlx::query(restore).bind(world.team.0).bind(di).execute(&world.db).await.unwrap();
    }
    let mut commits = Commits::watch(&world.db).await;
    request().await.unwrap();
    let written = commits.take().await;
    commits.stop().await;
    assert!(written.len() <= 1, "a write must be one commit: {written:#?}");
}

/// The rows of every table, apart from the rate limits, which count refused requests too.
async fn dump(db: impl PgExecutor<'_>) -> Vec<(String, String)> {
    let tables = "select tablename::text, query_to_xml(format('select t::text from %I t order by 1', tablename), true, false, '')::text
                  from pg_tables where schemaname = 'public' and tablename <> 'rate_limits'";
    sqlx::query_as(tables).fetch_all(db).await.unwrap()
}
