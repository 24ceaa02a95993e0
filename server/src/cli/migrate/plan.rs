//! What migrating would do, and what stands in its way. A process runs only on a database of its own format.

use db::schema::{Applied, Process};
use db::{MIGRATIONS, schema};
use sqlx::PgConnection;
use sqlx::migrate::Migration;

/// The database's schema compared with this binary's.
#[derive(Debug)]
pub struct Plan {
    applied: Vec<Applied>,
    /// The connected processes of earlier formats, if a migration is missing.
    older: Vec<Process>,
}

impl Plan {
    /// Reads the state of the schema, and changes nothing.
    pub async fn read(db: &mut PgConnection) -> sqlx::Result<Self> {
        let mut plan = Self { applied: schema::list_applied(db).await?, older: vec![] };
        if plan.format().is_some() && plan.missing().next().is_some() {
            plan.older = schema::list_processes(db).await?;
            plan.older.retain(|process| release_of(process).is_none_or(|(_, format)| format < newest_known()));
        }
        Ok(plan)
    }

    /// Returns the migrations that the database lacks, oldest first.
    pub fn missing(&self) -> impl Iterator<Item = &'static Migration> {
        MIGRATIONS.iter().filter(|migration| !self.applied.iter().any(|applied| applied.version == migration.version))
    }

    /// Returns the database's newest migration, or nothing for an empty database.
    pub fn format(&self) -> Option<i64> {
        self.applied.last().map(|applied| applied.version)
    }

    /// Describes the schema in one line.
    pub fn summary(&self) -> String {
        let (ours, count) = (newest_known(), self.missing().count());
        let Some(format) = self.format() else { return format!("The database is empty; the first start creates format {ours:04}.") };
        let migrations = if count == 1 { "1 migration leads".to_owned() } else { format!("{count} migrations lead") };
        let state = match count {
            0 if self.problem().is_some() => "this version cannot run on it".to_owned(),
            0 => "there is nothing to migrate".to_owned(),
            _ => format!("{migrations} to {ours:04}, and all older processes must stop first"),
        };
        format!("The database has format {format:04}; {state}.")
    }

    /// Explains why this binary cannot use the database, if it cannot.
    pub fn problem(&self) -> Option<String> {
        let ours = newest_known();
        if let Some(format) = self.format().filter(|format| *format > ours) {
            return Some(format!(
                "The database was upgraded by a newer Quorum: it has format {format:04}, and Quorum {} has format {ours:04}. \
                 Install the newer version, or restore a backup from before the upgrade.",
                env!("CARGO_PKG_VERSION")
            ));
        }
        let differs =
            |applied: &&Applied| MIGRATIONS.iter().any(|ours| ours.version == applied.version && *ours.checksum != *applied.checksum);
        self.applied.iter().find(differs).map(|applied| {
            format!(
                "Migration {:04} in the database differs from this version's, so another program or a modified Quorum applied it. \
                 Check that DATABASE_URL names the right database.",
                applied.version
            )
        })
    }

    /// Names the processes that must stop before migrating, if there are any.
    pub fn still_running(&self) -> Option<String> {
        if self.older.is_empty() {
            return None;
        }
        let sentences = self.older.iter().map(|process| {
            let version = release_of(process).map_or("(an earlier release)", |(version, _)| version);
            format!("Quorum {version} still runs at {}. ", process.address.as_deref().unwrap_or("a local or hidden address"))
        });
        Some(format!(
            "{}It cannot run on format {:04}. Stop all processes, then start the new version.",
            sentences.collect::<String>(),
            newest_known()
        ))
    }
}

fn newest_known() -> i64 {
    MIGRATIONS.iter().map(|migration| migration.version).max().unwrap_or_default()
}

/// Returns the version and the newest migration that a process has announced.
fn release_of(process: &Process) -> Option<(&str, i64)> {
    let (version, format) = process.name.strip_prefix("quorum/")?.split_once('/')?;
    Some((version, format.parse().ok()?))
}
