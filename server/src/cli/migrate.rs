//! Brings the schema up to date.

use super::{CliError, database};
use crate::MIGRATIONS;
use crate::config::DatabaseConfig;

/// Runs the missing migrations.
pub async fn apply(settings: &DatabaseConfig) -> Result<(), CliError> {
    let failed = |error| CliError::Database(format!("The schema could not be migrated: {error}. The failed step changed nothing."));
    MIGRATIONS.run(&mut database::dedicated(settings).await?).await.map_err(failed)
}
