//! Finds the host to use at startup, and explains why there is none.

use std::time::Duration;

use db::connection::ServerStatus;
use platform::url_password;
use sqlx::{Connection, PgConnection};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::address::{describe, has_unescaped_password};
use super::host::Host;
use crate::{Error, Settings, pooler};

/// A host that does not let us in within this time counts as unreachable.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The delay between connection attempts.
pub const RETRY_DELAY: Duration = Duration::from_millis(500);

/// An open connection to one of the hosts.
pub struct Found {
    /// The host's position in `DATABASE_URL`.
    pub host: usize,
    pub connection: PgConnection,
    pub status: ServerStatus,
}

/// Why a host cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    #[error("it does not answer")]
    Silent,
    #[error("it accepts the connection but has no free session")]
    NoSession,
    #[error("it is read-only")]
    ReadOnly,
    #[error(transparent)]
    Sql(#[from] sqlx::Error),
}

impl Failure {
    /// Returns whether retrying may help. It does not for a wrong password, a missing database or a refused certificate.
    fn is_transient(&self) -> bool {
        match self {
            Self::Silent | Self::NoSession | Self::ReadOnly => true,
            Self::Sql(sqlx::Error::Io(_)) => !self.is_about_certificate(),
            // 28 wrong role or password, 3D missing database, 42 missing privilege. `PgBouncer` sends 08P01 for all of these.
            Self::Sql(sqlx::Error::Database(error)) => {
                self.is_over_limit()
                    || !error.code().is_some_and(|code| ["28", "3D", "42", "08P01"].iter().any(|start| code.starts_with(start)))
            }
            Self::Sql(_) => false,
        }
    }

    /// Returns whether PostgreSQL (`too_many_connections`) or `PgBouncer` is at its limit of clients.
    fn is_over_limit(&self) -> bool {
        let Self::Sql(sqlx::Error::Database(error)) = self else { return false };
        error.code().as_deref() == Some("53300") || error.message().contains("max_client_conn")
    }

    fn is_about_certificate(&self) -> bool {
        let Self::Sql(sqlx::Error::Io(error)) = self else { return false };
        matches!(error.get_ref().and_then(|cause| cause.downcast_ref()), Some(rustls::Error::InvalidCertificate(_)))
    }
}

/// Connects to one host. It bypasses the pool, which retries until its timeout and then hides the cause.
pub async fn attempt(index: usize, host: &Host, must_write: bool) -> Result<Found, Failure> {
    let deadline = Instant::now() + CONNECT_TIMEOUT;
    let mut connection = timeout_at(deadline, host.connect()).await.map_err(|_| Failure::Silent)??;
    let signed_in = Instant::now();
    let status = match timeout_at(deadline, db::connection::status(&mut connection)).await {
        Ok(Err(error)) if pooler::has_given_up(&error) => return Err(Failure::NoSession),
        Ok(status) => status?,
        Err(_) if signed_in.elapsed() >= pooler::PATIENCE => return Err(Failure::NoSession),
        Err(_) => return Err(Failure::Silent),
    };
    if must_write && !status.writable {
        let _ = timeout_at(deadline, connection.close()).await;
        return Err(Failure::ReadOnly);
    }
    Ok(Found { host: index, connection, status })
}

/// Returns the first host that answers and is writable, within `settings.wait`. An only host may be read-only, which suffices to read.
pub async fn first_usable(hosts: &[Host], settings: &Settings<'_>) -> Result<Found, Error> {
    let deadline = Instant::now() + settings.wait;
    let mut warned = false;
    loop {
        let mut failures = Vec::new();
        for (index, host) in hosts.iter().enumerate() {
            match attempt(index, host, hosts.len() > 1).await {
                Ok(found) => return refuse_shared_sessions(found, host).await,
                Err(failure) => failures.push(failure),
            }
        }
        let causes: Vec<_> = hosts.iter().zip(&failures).map(|(host, failure)| format!("{}: {failure}", describe(&host.options))).collect();
        // Both the address and PostgreSQL's answer could repeat a part of such a password.
        let causes = if has_unescaped_password(settings.url) {
            format!("a URL that has an @ after its host: {}", url_password::ADVICE)
        } else {
            causes.join("; at ")
        };
        if !failures.iter().any(Failure::is_transient) || Instant::now() >= deadline {
            let problem = format!("Cannot connect to PostgreSQL at {causes}.");
            return Err(match advise(hosts, &failures) {
                Some(advice) => Error::Database(format!("{problem} {advice}")),
                None => Error::Unreachable(problem),
            });
        }
        if !std::mem::replace(&mut warned, true) {
            tracing::warn!("waiting for PostgreSQL at {causes}");
        }
        sleep(RETRY_DELAY).await;
    }
}

/// Returns what to do about a cause that is known.
fn advise(hosts: &[Host], failures: &[Failure]) -> Option<&'static str> {
    let is_about_certificate = failures.iter().any(Failure::is_about_certificate);
    Some(if is_about_certificate && hosts.iter().any(Host::has_own_tls) {
        "Its certificate must come from an authority in the file that sslrootcert or PGSSLROOTCERT names, by default \
         ~/.postgresql/root.crt. With sslmode=verify-full it must also be valid for that host name."
    } else if is_about_certificate {
        "Its certificate must be valid for that host name and come from a trusted authority. Add your authority to the system's \
         store, or name its file in SSL_CERT_FILE or with sslrootcert= in DATABASE_URL."
    } else if failures.iter().any(|failure| matches!(failure, Failure::NoSession)) {
        pooler::ADVICE
    } else if failures.iter().any(Failure::is_over_limit) {
        "Allow more connections there, or lower QUORUM_DATABASE_CONNECTIONS on the servers."
    } else {
        return None;
    })
}

/// Refuses a pooler in transaction or statement mode, which would mix up the prepared statements and settings of our connections.
async fn refuse_shared_sessions(mut found: Found, host: &Host) -> Result<Found, Error> {
    // Such a pooler admits a second client readily, so a failure here is no sign of one.
    let Ok(mut second) = attempt(found.host, host, false).await else { return Ok(found) };
    let shared = timeout(CONNECT_TIMEOUT, share_sessions(&mut found.connection, &mut second.connection)).await;
    let _ = second.connection.close().await;
    if matches!(shared, Ok(Ok(true))) {
        return Err(Error::Database(format!(
            "The database at {} is behind a pooler that shares sessions, such as PgBouncer in transaction mode, and Quorum needs its own. \
             Set pool_mode = session for this database in PgBouncer, or point DATABASE_URL at PostgreSQL itself.",
            describe(&host.options)
        )));
    }
    Ok(found)
}

/// Returns whether one server process answers both connections, or one connection is answered by different processes.
async fn share_sessions(first: &mut PgConnection, second: &mut PgConnection) -> sqlx::Result<bool> {
    let (one, other) = (db::connection::process_id(first).await?, db::connection::process_id(second).await?);
    // The reverse order also catches a pooler that takes turns between two processes.
    Ok(one == other || db::connection::process_id(second).await? != other || db::connection::process_id(first).await? != one)
}
