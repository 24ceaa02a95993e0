//! What a sample team and its invented people can never do. One person can give every approval there, so none may count elsewhere.

use model::ids::{AccountId, TeamId};
use model::role::Role;
use sqlx::PgExecutor;

use crate::{Error, Result};

/// Refuses a sample team. `consequence` ends the sentence that says why.
pub(crate) async fn require_real_team(db: impl PgExecutor<'_>, team: TeamId, consequence: &str) -> Result<()> {
    if db::samples::is_sample(db, team).await? {
        return Err(Error::conflict("sample", format!("In the sample team one person can give every approval, so {consequence}.")));
    }
    Ok(())
}

/// Refuses to answer a pipeline's question about a sample team.
pub(crate) async fn require_gate(db: impl PgExecutor<'_>, team: TeamId) -> Result<()> {
    require_real_team(db, team, "its designs cannot clear any code").await
}

/// Refuses an invented person.
pub(crate) async fn require_real_person(db: impl PgExecutor<'_>, account: AccountId) -> Result<()> {
    db::samples::find_home(db, account).await?.map_or(Ok(()), |_| Err(invented()))
}

/// Refuses an invented person in another team, and as an admin.
pub(crate) async fn require_possible_role(db: impl PgExecutor<'_>, team: TeamId, account: AccountId, role: Role) -> Result<()> {
    let home = db::samples::find_home(db, account).await?;
    if home.is_some_and(|home| home != team || role == Role::Admin) { Err(invented()) } else { Ok(()) }
}

fn invented() -> Error {
    Error::conflict(
        "sample",
        "This person was invented for the sample team, and cannot have a token, another address, another team or the admin role.",
    )
}
