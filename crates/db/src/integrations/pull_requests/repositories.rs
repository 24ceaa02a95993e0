//! The repositories of pull requests, whose ids outlast their names.

use model::ids::ConnectionId;
use sqlx::PgExecutor;
use uuid::Uuid;

/// Stands for the id of a repository that was known by a name which leads to another now. No host uses it.
pub const LOST_REPOSITORY: i64 = 0;

/// Gives a repository's pull requests its present name, and its id to the ended ones that have only this name.
pub async fn follow_repository(db: impl PgExecutor<'_>, connection: ConnectionId, id: i64, name: &str) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update pull_requests
        set repository_id = $2, name = $3 || substr(name, length(repository_of(name)) + 1),
            url = replace(url, '/' || repository_of(name) || '/', '/' || $3 || '/'),
            repository = case when repository like '%/%' then $3 else repository end
        where connection = $1
            and (repository_id = $2 and repository_of(name) <> $3 or repository_id is null and state <> 'open' and repository_of(name) = $3)
        ",
        connection.0,
        id,
        name,
    );
    query.execute(db).await.map(drop)
}

/// Gives a pull request the id of its repository, unless it has one.
pub async fn keep_repository_id(db: impl PgExecutor<'_>, pull_request: Uuid, id: i64) -> sqlx::Result<()> {
    let query = sqlx::query!("update pull_requests set repository_id = $2 where id = $1 and repository_id is null", pull_request, id);
    query.execute(db).await.map(drop)
}
