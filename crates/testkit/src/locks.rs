//! Lets a test lock several tables while the product works in the background.

use sqlx::{Acquire, AssertSqlSafe, Executor, Postgres};

/// PostgreSQL's code for a wait that `lock_timeout` has ended.
const LOCK_NOT_AVAILABLE: &str = "55P03";

/// Runs the statements together, and starts over when a lock is taken, because waiting with some of the locks could deadlock.
pub async fn run_without_deadlock(db: impl Acquire<'_, Database = Postgres>, statements: &str) {
    let mut connection = db.acquire().await.unwrap();
    let impatient = format!("set local lock_timeout = '10ms'; {statements}; set local lock_timeout to default");
    loop {
        let mut attempt = connection.begin().await.unwrap();
        match attempt.execute(sqlx::raw_sql(AssertSqlSafe(impatient.as_str()))).await {
            Ok(_) => return attempt.commit().await.unwrap(),
            Err(sqlx::Error::Database(error)) if error.code().as_deref() == Some(LOCK_NOT_AVAILABLE) => attempt.rollback().await.unwrap(),
            Err(error) => panic!("{error}"),
        }
    }
}
