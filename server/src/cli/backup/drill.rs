//! `quorum restore --drill`: restores a backup into a scratch database, reads everything, and drops it.

use std::path::Path;

use backup::format::Summary;
use backup::load::{Loaded, Options};
use backup::reader::Reader;
use backup::{BackupError, PictureTarget, load, texts};
use db::backup::load::drop_schema;
use db::backup::{catalogue, scratch};
use sqlx::{Connection, PgConnection};
use tokio::time::Instant;

use super::interruption::Interruption;
use super::{report, restore};
use crate::cli::{CliError, database, io};
use crate::config::DatabaseConfig;

const SCRATCH_ADVICE: &str = "The drill has just created this database, but a pooler such as PgBouncer, or pg_hba.conf, may allow only the \
    databases that it lists. Give the drill the URL of PostgreSQL itself with --database-url, or name an empty database with --into.";
const INTO_ADVICE: &str = "Check the URL after --into. The database must exist, and a pooler such as PgBouncer must list it.";

enum Failure {
    /// Something is wrong with the backup.
    Backup(String),
    /// The drill could not be carried out, which says nothing about the backup.
    Drill(String),
}

impl From<BackupError> for Failure {
    fn from(error: BackupError) -> Self {
        match error {
            BackupError::CutOff | BackupError::Damaged(_) | BackupError::Unusable(_) => Self::Backup(error.to_string()),
            _ => Self::Drill(error.to_string()),
        }
    }
}

impl From<CliError> for Failure {
    fn from(error: CliError) -> Self {
        Self::Drill(error.to_string())
    }
}

impl From<sqlx::Error> for Failure {
    fn from(error: sqlx::Error) -> Self {
        BackupError::Sql(error).into()
    }
}

struct Drill {
    reader: Reader,
    options: Options,
    interruption: Interruption,
    /// Whether the scratch database may hold the backup's data.
    has_committed: bool,
}

/// Runs the drill and prints its verdict. Returns whether the backup can be restored without faults.
pub async fn run(settings: &DatabaseConfig, file: &Path, into: Option<String>, pictures: PictureTarget) -> Result<bool, CliError> {
    let began = Instant::now();
    let attempt = async {
        let mut interruption = Interruption::listen()?;
        let reader = interruption.guard(restore::open(file)).await??;
        let options = Options { pictures, end_sessions: false, pause_mail: true, open: false };
        let mut drill = Drill { reader, options, interruption, has_committed: false };
        let found = match into {
            Some(url) => drill.in_given_database(&with_url(settings, url)).await?,
            None => drill.in_new_database(settings).await?,
        };
        Ok::<_, Failure>((report::moment(drill.reader.manifest.created_at), found))
    };
    match Box::pin(attempt).await {
        Ok((moment, (summary, faults))) if faults.is_empty() => {
            io::print(&format!("The backup of {moment} can be restored: {}.", report::contents(&summary, began)))?;
            return Ok(true);
        }
        Ok((moment, (_, faults))) => io::print(&format!("The backup of {moment} restores, but with faults:\n{}", faults.join("\n")))?,
        Err(Failure::Backup(why)) => io::print(&format!("The backup cannot be restored. {why}"))?,
        Err(Failure::Drill(why)) => io::warn(&format!("The drill could not be completed. {why}")),
    }
    Ok(false)
}

/// What the backup holds, and its faults.
type Found = (Summary, Vec<String>);

impl Drill {
    async fn in_new_database(&mut self, settings: &DatabaseConfig) -> Result<Found, Failure> {
        let mut owner = self.interruption.guard(database::dedicated(settings)).await??;
        let name = scratch::create(&mut owner).await.map_err(|error| {
            Failure::Drill(format!(
                "A scratch database cannot be created ({error}). Give the database user the CREATEDB permission, or name an empty \
                 database with --into."
            ))
        })?;
        let found = match database::with_name(settings, &name) {
            Ok(beside) => self.restore_and_read(&beside, Some(&name)).await,
            Err(error) => Err(error.into()),
        };
        // The first connection has been idle for long, and may have been cut.
        if scratch::remove(&mut owner, &name).await.is_err() {
            let again = async { Ok::<_, CliError>(scratch::remove(&mut database::dedicated(settings).await?, &name).await) };
            if !matches!(again.await, Ok(Ok(()))) {
                return Err(Failure::Drill(format!("The scratch database {name} could not be dropped. The next drill tries again.")));
            }
        }
        found
    }

    async fn in_given_database(&mut self, settings: &DatabaseConfig) -> Result<Found, Failure> {
        let found = self.restore_and_read(settings, None).await;
        if self.has_committed {
            let mut db = database::dedicated(settings).await?;
            let mut transaction = db.begin().await?;
            drop_schema(&mut transaction).await?;
            transaction.commit().await?;
        }
        found
    }

    async fn restore_and_read(&mut self, settings: &DatabaseConfig, name: Option<&str>) -> Result<Found, Failure> {
        let advice = if name.is_some() { SCRATCH_ADVICE } else { INTO_ADVICE };
        let mut db = self.interruption.guard(database::dedicated_elsewhere(settings, advice)).await??;
        require_scratch(&mut db, name).await?;
        let Loaded { transaction, summary, .. } = self.interruption.guard(load::load(&mut db, &mut self.reader, &self.options)).await??;
        self.has_committed = true;
        transaction.commit().await?;
        let mut faults = report::lines(&self.interruption.guard(texts::read_all(&mut db)).await??);
        faults.extend(self.interruption.guard(restore::find_faults(settings, &summary)).await??);
        Ok((summary, faults))
    }
}

/// Makes sure that this is not the real database, whatever a URL or a connection pooler made of its name.
async fn require_scratch(db: &mut PgConnection, name: Option<&str>) -> Result<(), Failure> {
    let current = scratch::current_name(db).await?;
    let has_tables = catalogue::list_objects(db).await?.iter().any(|(name, _)| catalogue::is_ours(name));
    if has_tables || name.is_some_and(|name| name != current) {
        return Err(Failure::Drill(format!(
            "The database {current} is not an empty scratch database. Name an empty database with --into."
        )));
    }
    Ok(())
}

/// `DATABASE_PASSWORD` is used only for the same user and server.
fn with_url(settings: &DatabaseConfig, url: String) -> DatabaseConfig {
    let server = |url: &str| url.split('/').nth(2).filter(|server| !server.is_empty()).map(str::to_owned);
    let is_same = server(&url).is_some() && settings.database_url.as_deref().and_then(server) == server(&url);
    let database_password = settings.database_password.clone().filter(|_| is_same);
    DatabaseConfig { database_url: Some(url), database_password, ..settings.clone() }
}
