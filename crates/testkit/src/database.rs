//! The databases of tests.

use std::sync::LazyLock;

use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};
use tokio::runtime::{Builder, Runtime};

use self::server::server;
use crate::run::{Test, runtime};

mod private;
mod server;
mod warm;

pub use server::{Server, unused_name};
pub use warm::WarmDatabase;

/// The size of a test's pool.
const CONNECTIONS: u32 = 5;

/// A socket works only as long as the runtime that opened it, so the connections that outlast a test are opened on this one.
static SHARED: LazyLock<Runtime> = LazyLock::new(|| Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime"));

/// A database that this process has created. It is removed when dropped, which must happen outside a runtime.
pub struct Database {
    name: String,
}

impl Database {
    pub fn migrated() -> Self {
        static TEMPLATE: LazyLock<Database> = LazyLock::new(|| {
            let template = Database::without_schema();
            SHARED.block_on(async {
                let mut connection = template.connect().await;
                db::MIGRATIONS.run(&mut connection).await.expect("the migrations apply");
                connection.close().await.unwrap();
            });
            template
        });
        // First, so that every test reports an unusable server, and not only the test that tried to create the template.
        server();
        Self::copy(&TEMPLATE.name)
    }

    pub fn without_schema() -> Self {
        Self::copy("template0")
    }

    fn copy(template: &str) -> Self {
        let name = unused_name();
        SHARED.block_on(server().execute(format!("create database {name} template {template}"))).expect("a new database");
        Self { name }
    }

    /// Runs one test, with a new pool.
    pub fn give(self, test: impl FnOnce(PgPool) -> Test) {
        runtime().block_on(async { test(pool_options().connect_lazy_with(self.options())).await });
    }

    fn options(&self) -> PgConnectOptions {
        server().options.clone().database(&self.name)
    }

    async fn connect(&self) -> PgConnection {
        PgConnection::connect_with(&self.options()).await.expect("a connection")
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        // The next run removes what is left.
        let _ = SHARED.block_on(server().execute(format!("drop database {} with (force)", self.name)));
    }
}

/// Gives each connection the product's settings.
fn pool_options() -> PgPoolOptions {
    PgPoolOptions::new().max_connections(CONNECTIONS).after_connect(|connection, _| Box::pin(db::connection::configure(connection)))
}

async fn execute(connection: &mut PgConnection, statements: &str) -> sqlx::Result<()> {
    sqlx::raw_sql(AssertSqlSafe(statements)).execute(connection).await.map(drop)
}
