//! The server as a separate process, which tests can kill, freeze, query and measure.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use model::account::Caller;
use model::ids::ProposalId;
use sqlx::{ConnectOptions, PgPool};

use crate::common::port::free_port;
use crate::rooms::support::World;

/// Builds the `quorum` command for the test's database.
fn quorum(db: &PgPool) -> Command {
    let mut command = Command::new(crate::common::binary());
    command.env_clear().env("DATABASE_URL", db.connect_options().to_url_lossy().as_str());
    command
}

/// Creates a write token for a person.
pub async fn create_token(world: &World, who: &Caller) -> String {
    let slug: String = sqlx::query_scalar("select slug from teams where id = $1").bind(world.team.0).fetch_one(&world.db).await.unwrap();
    let mut command = quorum(&world.db);
    command.args(["token", "create", "--account", &who.email, "--team", &slug, "--scope", "write"]);
    let made = tokio::task::spawn_blocking(move || command.output().unwrap()).await.unwrap();
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    String::from_utf8(made.stdout).unwrap().trim().to_owned()
}

/// Sends a named signal to those processes that still exist.
pub fn signal(name: &str, processes: &[u32]) {
    let kill = processes.iter().fold(format!("kill -{name}"), |line, process| format!("{line} {process}"));
    // Uses the shell builtin, because not every system has a `kill` binary.
    Command::new("sh").args(["-c", &kill]).stderr(Stdio::null()).status().unwrap();
}

/// A running server.
pub struct Process {
    child: Child,
    port: u16,
    metrics: u16,
}

impl Process {
    /// Starts a server on a free port and waits until it listens.
    pub async fn start(db: &PgPool) -> Self {
        Self::start_with(db, &[]).await
    }

    /// Like [`Self::start`], with environment variables.
    pub async fn start_with(db: &PgPool, settings: &[(&str, &str)]) -> Self {
        let (port, metrics) = (free_port(), free_port());
        let mut child = quorum(db)
            .args(["serve", "--listen", &format!("127.0.0.1:{port}"), "--metrics-listen", &format!("127.0.0.1:{metrics}")])
            .args(["--database-connections", "4"])
            .env("QUORUM_SOCKET_MESSAGES_PER_SECOND", "10000")
            .envs(settings.iter().copied())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let out = child.stdout.take().unwrap();
        let first = tokio::task::spawn_blocking(move || BufReader::new(out).lines().next());
        first.await.unwrap().unwrap().unwrap();
        Self { child, port, metrics }
    }

    /// Returns its WebSocket base URL.
    pub fn socket_url(&self) -> String {
        format!("ws://{}", self.host_and_port())
    }

    pub fn host_and_port(&self) -> String {
        format!("127.0.0.1:{}", self.port)
    }

    /// Sends SIGTERM.
    pub fn stop(&self) {
        signal("TERM", &[self.child.id()]);
    }

    /// Waits for it to exit and asserts success.
    pub async fn wait_for_exit(mut self) {
        while self.child.try_wait().unwrap().is_none() {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        assert!(self.child.wait().unwrap().success());
    }

    /// Sends an authenticated GET. Returns `None` if the request fails.
    pub async fn get(&self, path: &str, token: &str) -> Option<reqwest::Response> {
        reqwest::Client::new().get(format!("http://{}{path}", self.host_and_port())).bearer_auth(token).send().await.ok()
    }

    /// Repeats a request while the answer is 503, which any commit that takes over a second causes. Returns `None` once nobody listens.
    pub async fn get_patiently(&self, path: &str, token: &str) -> Option<reqwest::Response> {
        let answered = async {
            loop {
                match self.get(path, token).await {
                    Some(answer) if answer.status() == 503 => tokio::time::sleep(Duration::from_millis(20)).await,
                    other => return other,
                }
            }
        };
        tokio::time::timeout(Duration::from_mins(1), answered).await.unwrap_or_else(|_| panic!("{path} stayed unavailable"))
    }

    /// Sends SIGKILL.
    pub fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    pub fn is_running(&mut self) -> bool {
        self.child.try_wait().unwrap().is_none()
    }

    /// Suspends the process, like a machine going to sleep.
    pub fn freeze(&self) {
        signal("STOP", &[self.child.id()]);
    }

    /// Resumes a frozen process.
    pub fn thaw(&self) {
        signal("CONT", &[self.child.id()]);
    }

    /// Returns a proposal's stored text.
    pub async fn text(&self, token: &str, proposal: ProposalId) -> String {
        let answer = self.get_patiently(&format!("/api/v1/proposals/{proposal}/text"), token).await.unwrap();
        assert_eq!(answer.status(), 200);
        answer.text().await.unwrap()
    }

    pub async fn is_ready(&self) -> bool {
        reqwest::get(format!("http://127.0.0.1:{}/readyz", self.port)).await.unwrap().status() == 200
    }

    /// Returns the value of a metric.
    pub async fn metric(&self, name: &str) -> u64 {
        let body = reqwest::get(format!("http://127.0.0.1:{}/metrics", self.metrics)).await.unwrap().text().await.unwrap();
        let line = body.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        line.unwrap_or_else(|| panic!("{name} is not counted")).parse().unwrap()
    }

    /// Returns its resident memory in bytes.
    pub fn resident_bytes(&self) -> usize {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id())).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap();
        line.trim().strip_suffix(" kB").unwrap().parse::<usize>().unwrap() << 10
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // A failed test must leave nothing running.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
