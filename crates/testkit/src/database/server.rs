//! The PostgreSQL server on which tests create their databases: the one in `DATABASE_URL`, or else a private one.
//!
//! The database in that address is only connected to. All that a run creates is named after the run, so that a later run can tell what is
//! safe to remove.

use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};

use sqlx::postgres::PgConnectOptions;
use sqlx::{Connection, PgConnection};

use super::private::PrivateServer;
use super::{SHARED, execute};

/// The statements that grant what the role lacks.
const MISSING_PRIVILEGES: &str = "
    select format('alter role %I createdb;', rolname) from pg_roles where rolname = current_user and not (rolsuper or rolcreatedb)
    union all
    select format('grant set on parameter session_replication_role to %I;', current_user)
    where not has_parameter_privilege('session_replication_role', 'set')";

/// The statements that remove the databases and roles of runs that have ended.
const LEFTOVERS: &str = "
    select statement from (
        select datname, format('drop database %I with (force)', datname) from pg_database where pg_has_role(datdba, 'usage')
        union all
        select rolname, format('drop role %I', rolname) from pg_roles
    ) as created (name, statement)
    where name ~ '^quorum_test_[0-9a-f]{16}_[0-9]+$'
        and not exists (select from pg_stat_activity where application_name = substring(name from '^quorum_test_[0-9a-f]{16}'))
    order by statement";

/// One run's use of a server.
pub struct Server {
    pub(super) options: PgConnectOptions,
    run: String,
    names: AtomicU32,
    /// Carries the run's name, and so tells other runs that this one goes on.
    _presence: PgConnection,
}

impl Server {
    /// Begins a run, and removes what earlier runs have left. The error says what to do.
    pub async fn join(options: PgConnectOptions) -> Result<Self, String> {
        let failed = |error| format!("The tests cannot use the PostgreSQL in DATABASE_URL, which must be version 15 or newer: {error}");
        let run = format!("quorum_test_{:016x}", rand::random::<u64>());
        let mut presence = PgConnection::connect_with(&options.clone().application_name(&run)).await.map_err(failed)?;
        let grants: Vec<String> = sqlx::query_scalar(MISSING_PRIVILEGES).fetch_all(&mut presence).await.map_err(failed)?;
        if !grants.is_empty() {
            return Err(format!(
                "The role in DATABASE_URL may not create and empty the tests' databases. Unset DATABASE_URL, or have a superuser run: {}",
                grants.join(" ")
            ));
        }
        execute(&mut presence, "set idle_session_timeout = 0").await.map_err(failed)?;
        for statement in sqlx::query_scalar::<_, String>(LEFTOVERS).fetch_all(&mut presence).await.map_err(failed)? {
            // Another run may have been quicker.
            let _ = execute(&mut presence, &statement).await;
        }
        Ok(Self { options, run, names: AtomicU32::new(1), _presence: presence })
    }

    /// Returns a name for a database or a role, which is removed after this run.
    pub fn unused_name(&self) -> String {
        format!("{}_{}", self.run, self.names.fetch_add(1, Ordering::Relaxed))
    }

    pub(super) async fn execute(&self, statement: String) -> sqlx::Result<()> {
        let mut connection = PgConnection::connect_with(&self.options).await?;
        execute(&mut connection, &statement).await?;
        connection.close().await
    }
}

/// Returns this process's run. Without a usable server, every test that asks fails with the cause.
pub(super) fn server() -> &'static Server {
    static PRIVATE: LazyLock<Result<PrivateServer, String>> = LazyLock::new(PrivateServer::start);
    static SERVER: LazyLock<Result<Server, String>> = LazyLock::new(|| {
        let url = match std::env::var_os("DATABASE_URL").filter(|url| !url.is_empty()) {
            Some(url) => url.to_string_lossy().into_owned(),
            None => PRIVATE.as_ref()?.url.clone(),
        };
        SHARED.block_on(Server::join(url.parse().map_err(|error| format!("DATABASE_URL is invalid: {error}"))?))
    });
    SERVER.as_ref().unwrap_or_else(|cause| panic!("{cause}"))
}

/// Returns a name for a further database or a role of a test that has a database.
pub fn unused_name() -> String {
    server().unused_name()
}
