//! The built binary as a command and as a running server, and empty databases for it.

use std::process::{Output, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use sqlx::{AssertSqlSafe, ConnectOptions, PgPool};
use testkit::database::unused_name;
use tokio::io::{AsyncBufReadExt, AsyncRead, BufReader};
use tokio::process::{Child, Command};

use crate::common::port::free_port;

/// Only turns a test that would wait for ever into a failure.
const PATIENCE: Duration = Duration::from_mins(2);

pub fn url_of(db: &PgPool) -> String {
    db.connect_options().to_url_lossy().into()
}

/// Builds the `quorum` command with no other setting than its database.
pub fn quorum(database_url: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(crate::common::binary());
    command.args(arguments).env_clear().env("DATABASE_URL", database_url).stdin(Stdio::null()).kill_on_drop(true);
    // This machine may have a settings file of its own.
    command.env("QUORUM_SETTINGS", "/dev/null");
    command
}

/// What a command printed, and its exit code.
#[derive(Debug)]
pub struct Finished {
    pub code: Option<i32>,
    pub out: String,
    pub err: String,
}

pub async fn run(command: &mut Command) -> Finished {
    let Output { status, stdout, stderr } = tokio::time::timeout(PATIENCE, command.output()).await.expect("it ends").expect("it starts");
    Finished { code: status.code(), out: String::from_utf8_lossy(&stdout).into(), err: String::from_utf8_lossy(&stderr).into() }
}

/// Runs a command that must succeed, and returns its standard output.
pub async fn succeed(command: &mut Command) -> String {
    let finished = run(command).await;
    assert_eq!(finished.code, Some(0), "{finished:?}");
    finished.out.trim_end().to_owned()
}

pub async fn wait_until(what: &str, mut condition: impl AsyncFnMut() -> bool) {
    let waiting = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(PATIENCE, waiting).await.unwrap_or_else(|_| panic!("waited in vain until {what}"));
}

/// Creates a database without tables beside the test's own, and returns its URL. It is removed after the run.
pub async fn empty_database(beside: &PgPool) -> String {
    let name = unused_name();
    sqlx::raw_sql(AssertSqlSafe(format!("create database {name} template template0"))).execute(beside).await.expect("a database");
    beside.connect_options().as_ref().clone().database(&name).to_url_lossy().into()
}

/// A running `quorum serve`. It is killed when dropped.
pub struct Running {
    /// `http://127.0.0.1:port`.
    pub url: String,
    pub child: Child,
    output: Arc<Mutex<String>>,
}

impl Running {
    /// Starts a command such as `quorum(url, &["serve"])` on a free port, and waits until it listens.
    pub async fn start(command: &mut Command) -> Self {
        let address = format!("127.0.0.1:{}", free_port());
        let mut child = command.env("QUORUM_LISTEN", &address).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it starts");
        let output = Arc::<Mutex<String>>::default();
        tokio::spawn(collect(child.stdout.take().expect("a pipe"), output.clone()));
        tokio::spawn(collect(child.stderr.take().expect("a pipe"), output.clone()));
        let mut server = Self { url: format!("http://{address}"), child, output };
        wait_until("the server listens", async || {
            assert!(server.child.try_wait().expect("a status").is_none(), "the server ended: {}", server.output());
            server.output().contains("Quorum is at")
        })
        .await;
        server
    }

    /// Returns all that it has printed and logged so far.
    pub fn output(&self) -> String {
        self.output.lock().expect("the output").clone()
    }
}

async fn collect(pipe: impl AsyncRead + Unpin, output: Arc<Mutex<String>>) {
    let mut lines = BufReader::new(pipe).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        output.lock().expect("the output").extend([&line, "\n"]);
    }
}
