//! The lines about PostgreSQL: the server, the schema, the clock, and the providers and passkeys that it stores.

use std::time::Duration;

use db::check::ServerFacts;
use db::time_zones::UnknownZone;
use platform::clock::Clock;
use service::{Links, explain_lockouts};
use sign_in::oidc::admission_warning;
use sqlx::PgConnection;
use tokio::time::Instant;

use super::{DATABASE_ADVICE, Verdict};
use crate::cli::{database, migrate};
use crate::config::{AddressConfig, DatabaseConfig};

const MIN_VERSION: i32 = 15;
/// What a command, such as a backup, may open beside the server.
const COMMAND_CONNECTIONS: i64 = 5;
const COMMITS: usize = 20;
/// Every edit waits for a commit before it counts as saved.
const MAX_COMMIT: Duration = Duration::from_millis(10);
/// Enough to know that commits are slow, and well within the time limit of the line.
const MAX_MEASURING: Duration = Duration::from_secs(2);
const MAX_CLOCK_DIFFERENCE: time::Duration = time::Duration::seconds(2);

/// A database that answered.
pub struct Reached {
    connection: PgConnection,
    pub fingerprint: String,
}

/// Checks version, encoding, rights, limits and the speed of commits. Leaves the connection in `reached`, even if one of them is wrong.
pub async fn server(settings: &DatabaseConfig, reached: &mut Option<Reached>) -> Result<Verdict, String> {
    let mut connection = database::dedicated(settings).await.map_err(|error| error.to_string())?;
    let facts = db::check::load_facts(&mut connection).await.map_err(failed)?;
    let fingerprint = db::check::fingerprint(&mut connection).await.map_err(failed)?;
    let (mut faults, mut warnings) = (faults(&facts), warnings(&facts));
    // Quorum runs on SQL_ASCII, which stores any bytes, but its search then misses words with other letters.
    if facts.encoding == "SQL_ASCII" {
        warnings.extend(facts.encoding_problem());
    } else {
        faults.extend(facts.encoding_problem());
    }
    faults.extend(low_limits(&facts, settings.database_connections));
    let mut summary = format!("PostgreSQL {}.", facts.version);
    if !facts.read_only {
        match median_commit(&mut connection).await {
            Ok(median) if median > MAX_COMMIT => faults.push(format!(
                "A commit takes {median:.1?}, and every edit waits for one. Point DATABASE_URL at a server that is nearer or has a faster \
                 disk, to get under {MAX_COMMIT:?}."
            )),
            Ok(median) => summary = format!("{summary} A commit takes {median:.1?}."),
            Err(error) => warnings.push(format!("Commits could not be timed: {error}.")),
        }
    }
    let certificates = database::certificate_check(settings).map_err(|error| error.to_string())?;
    summary.extend(certificates.summary().into_iter().flat_map(|sentence| [" ", sentence]));
    warnings.extend(certificates.warning().map(str::to_owned));
    // An empty database has no teams, and the other lines report every other failure.
    warnings.extend(db::time_zones::list_unknown(&mut connection).await.unwrap_or_default().iter().map(zone_warning));
    *reached = Some(Reached { connection, fingerprint });
    Ok(match (faults.is_empty(), warnings.is_empty()) {
        (true, true) => Verdict::Ok(summary),
        (true, false) => Verdict::Warning(format!("{summary} {}", warnings.join(" "))),
        (false, _) => {
            Verdict::Wrong([faults, warnings, certificates.summary().map(str::to_owned).into_iter().collect()].concat().join(" "))
        }
    })
}

fn faults(facts: &ServerFacts) -> Vec<String> {
    let ServerFacts { version, role, database, .. } = facts;
    let mut faults = Vec::new();
    if *version < MIN_VERSION {
        faults.push(format!("PostgreSQL {version} is too old. Point DATABASE_URL at version {MIN_VERSION} or newer."));
    }
    if facts.read_only {
        faults.push("The database is read-only. Point DATABASE_URL at the primary server.".into());
    }
    if !facts.may_create {
        faults.push(format!(
            "The role {role} may not create tables. Run `alter database {database} owner to {role}`, or name the owner in DATABASE_URL."
        ));
    } else if let Some(owner) = &facts.other_owner {
        faults.push(format!("The tables belong to {owner}, so the role {role} cannot upgrade them. Name {owner} in DATABASE_URL."));
    }
    faults
}

/// Names each limit on connections that one server can exceed.
fn low_limits(facts: &ServerFacts, pool_size: u32) -> Vec<String> {
    let ServerFacts { login, database, .. } = facts;
    // One connection beyond the pool watches the database.
    let needed = i64::from(pool_size) + 1;
    let advised = needed + COMMAND_CONNECTIONS;
    let limits = [
        (facts.role_limit, format!("The role {login}"), format!("Run `alter role {login} connection limit {advised}`")),
        (facts.database_limit, format!("The database {database}"), format!("Run `alter database {database} connection limit {advised}`")),
        (Some(facts.server_limit), "PostgreSQL".to_owned(), "Raise max_connections".to_owned()),
    ];
    let low = limits.into_iter().filter_map(|(limit, subject, fix)| {
        let limit = limit.filter(|limit| i64::from(*limit) < needed)?;
        Some(format!(
            "{subject} has a connection limit of {limit}, and each server opens up to {needed}. {fix}, or lower \
             QUORUM_DATABASE_CONNECTIONS."
        ))
    });
    low.collect()
}

fn warnings(facts: &ServerFacts) -> Vec<String> {
    let switches = [("fsync", &facts.fsync, "damage the database"), ("synchronous_commit", &facts.synchronous_commit, "lose saved edits")];
    // Neon has fsync off by design, because its storage servers make a commit durable (neon.com/docs/reference/compatibility).
    let off = switches.into_iter().filter(|(name, value, _)| *value == "off" && !(facts.is_neon && *name == "fsync"));
    off.map(|(name, _, harm)| format!("A crash can {harm}: set {name} = on in PostgreSQL.")).collect()
}

fn zone_warning(UnknownZone { slug, name, known_as }: &UnknownZone) -> String {
    let problem = format!("PostgreSQL lacks the time zone {name} of the team {slug}");
    match known_as {
        Some(known) => format!("{problem}. The server renames it to {known} when it starts."),
        None => format!(
            "{problem}, so the team uses UTC for now. Update PostgreSQL and its tzdata, or choose another zone in the team's settings."
        ),
    }
}

async fn median_commit(connection: &mut PgConnection) -> sqlx::Result<Duration> {
    // The first also prepares the statement.
    db::check::commit_nothing(&mut *connection).await?;
    let (mut times, began) = (Vec::new(), Instant::now());
    while times.is_empty() || (times.len() < COMMITS && began.elapsed() < MAX_MEASURING) {
        let start = Instant::now();
        db::check::commit_nothing(&mut *connection).await?;
        times.push(start.elapsed());
    }
    times.sort();
    Ok(times[times.len() / 2])
}

/// Checks that this version can run on the schema. Takes no settings if the database did not answer.
pub async fn schema(settings: Option<&DatabaseConfig>) -> Result<Verdict, String> {
    let Some(settings) = settings else { return Ok(skipped()) };
    let plan = migrate::plan(settings).await.map_err(|error| error.to_string())?;
    Ok(plan.problem().map_or_else(|| Verdict::Ok(plan.summary()), Verdict::Wrong))
}

/// Warns of each provider that limits accounts neither by domains nor by invitations, and of passkeys for another host name.
pub async fn sign_in(reached: Option<&mut Reached>, address: &AddressConfig) -> Vec<Verdict> {
    let Some(Reached { connection, .. }) = reached else { return Vec::new() };
    // An empty or old database has no such table, and the other lines report every other failure.
    let rows = db::providers::list(&mut *connection).await.unwrap_or_default();
    let lockouts = match address.public_url() {
        Ok(url) => explain_lockouts(connection, &Links::new(url)).await.unwrap_or_default(),
        Err(_) => None,
    };
    rows.iter().filter_map(|row| admission_warning(&row.provider)).chain(lockouts).map(Verdict::Warning).collect()
}

/// Compares the database's clock with ours. The time that the question takes does not count as a difference.
pub async fn clock(reached: Option<Reached>) -> Result<Verdict, String> {
    let Some(Reached { mut connection, .. }) = reached else { return Ok(skipped()) };
    let clock = Clock::system();
    let before = clock.now();
    let theirs = db::check::now(&mut connection).await.map_err(failed)?;
    let (ahead, behind) = (theirs - clock.now(), before - theirs);
    let (difference, direction) = if ahead > behind { (ahead, "ahead of") } else { (behind, "behind") };
    if difference < MAX_CLOCK_DIFFERENCE {
        return Ok(Verdict::Ok("This machine and the database agree on the time.".into()));
    }
    Err(format!(
        "The database's clock is {:.0} s {direction} this machine's. Turn on NTP on both, for example with `timedatectl set-ntp true`.",
        difference.as_seconds_f64()
    ))
}

pub fn skipped() -> Verdict {
    Verdict::Skipped("This needs the database.".into())
}

fn failed(error: sqlx::Error) -> String {
    format!("A query failed: {error}. {DATABASE_ADVICE}")
}
