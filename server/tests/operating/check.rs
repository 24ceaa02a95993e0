//! `quorum check`: each line when it is right, and in each way that it can be wrong.

use axum::Router;
use http::StatusCode;
use sqlx::PgPool;
use tempfile::TempDir;
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::process::Command;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use crate::common::port::free_port;
use crate::operating::support::{Running, quorum, run, url_of, wait_until};

mod address;
mod database;
mod oauth;
mod services;

const SUBJECTS: [&str; 8] = ["database", "schema", "clock", "pictures", "bus", "mail", "address", "secrets"];

/// Builds `quorum check` for a server that is not running.
fn check(database_url: &str) -> Command {
    let mut command = quorum(database_url, &["check"]);
    command.env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()));
    command
}

struct Report(String);

impl Report {
    /// Runs the command, and checks what holds for every report.
    async fn of(command: &mut Command) -> Self {
        let finished = run(command).await;
        let subjects = finished.out.lines().filter_map(|line| line.split_whitespace().nth(1)).filter(|subject| *subject != "settings");
        assert_eq!(subjects.collect::<Vec<_>>(), SUBJECTS, "{finished:?}");
        assert_eq!(finished.code, Some(finished.out.lines().any(|line| line.starts_with("wrong")).into()), "{finished:?}");
        assert!(!format!("{finished:?}").contains("hunter2"), "a secret is shown: {finished:?}");
        Self(finished.out)
    }

    /// Returns whether a line begins with two words, such as "wrong bus", and contains all `parts`.
    fn has(&self, start: &str, parts: &[&str]) -> bool {
        self.0.lines().any(|line| line.split_whitespace().take(2).eq(start.split(' ')) && parts.iter().all(|part| line.contains(part)))
    }

    #[track_caller]
    fn says(&self, start: &str, parts: &[&str]) -> &Self {
        assert!(self.has(start, parts), "no line “{start}” with {parts:?} in\n{}", self.0);
        self
    }
}

async fn listen() -> (TcpListener, u16) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    (listener, port)
}

/// Starts a web server, and returns its URL.
pub async fn serve(router: Router) -> String {
    let (listener, port) = listen().await;
    tokio::spawn(axum::serve(listener, router).into_future());
    format!("http://127.0.0.1:{port}")
}

/// Starts a web server that has one answer to everything, and returns its URL.
pub async fn answer_with(status: u16, text: &'static str) -> String {
    serve(Router::new().fallback(move || async move { (StatusCode::from_u16(status).unwrap(), text) })).await
}

/// Passes connections on to a port until `cut`, after ending TLS if there is an acceptor. Returns its own port.
pub async fn relay(to: u16, tls: Option<TlsAcceptor>, cut: CancellationToken) -> u16 {
    let (listener, port) = listen().await;
    tokio::spawn(async move {
        while let Some(Ok((mut client, _))) = cut.run_until_cancelled(listener.accept()).await {
            let tls = tls.clone();
            tokio::spawn(cut.clone().run_until_cancelled_owned(async move {
                let mut server = TcpStream::connect(("127.0.0.1", to)).await?;
                match tls {
                    Some(tls) => copy_bidirectional(&mut tls.accept(client).await?, &mut server).await,
                    None => copy_bidirectional(&mut client, &mut server).await,
                }
            }));
        }
    });
    port
}

#[testkit::test(slow, own_database)]
async fn check_passes_beside_a_running_server(db: PgPool) {
    let server = Running::start(&mut quorum(&url_of(&db), &["serve"])).await;
    database::shadow_settings(&db, "('fsync', 'on'), ('synchronous_commit', 'on')").await;
    let mut command = check(&url_of(&db));
    command.env("QUORUM_LISTEN", server.url.trim_start_matches("http://"));
    // On a busy machine commits may really be slow for a while.
    wait_until("every line is ok", async || {
        let report = Report::of(&mut command).await;
        let is_busy = report.has("wrong database", &["A commit takes"]) || report.has("wrong address", &["not ready"]);
        assert!(is_busy || report.0.lines().all(|line| line.starts_with("ok")), "{}", report.0);
        !is_busy
    })
    .await;
}

#[testkit::test(slow)]
async fn check_lists_every_invalid_setting_and_goes_on(db: PgPool) {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("quorum.env");
    let content = "QUORUM_PUBLIC_URL=http://example.org\nQUORUM_SMPT_URL=smtp://hunter2@localhost\nhunter2\nTZ_NAME=UTC\nQUORUM_BUS_FILE=none\nQUORUM_COLOUR=1";
    std::fs::write(&file, content).unwrap();
    let mut command = check(&url_of(&db));
    command.env("QUORUM_SETTINGS", &file).env("QUORUM_MAIL_FROM", "nobody").env("QUORUM_LOG", "a=b=c");
    Report::of(command.args(["--pictures", "folder", "--database-connections", "1"]))
        .await
        .says("wrong settings", &["QUORUM_SMPT_URL", "line 2", "QUORUM_SMTP_URL?"])
        .says("wrong settings", &["line 3", "NAME=value"])
        .says("warning settings", &["TZ_NAME", "line 4"])
        .says("wrong settings", &["QUORUM_COLOUR", "line 6"])
        .says("wrong settings", &["QUORUM_LOG is invalid"])
        .says("wrong settings", &["--database-connections is invalid"])
        .says("ok schema", &[])
        .says("ok clock", &[])
        .says("wrong pictures", &["--pictures is invalid"])
        .says("wrong bus", &["QUORUM_BUS_FILE", "line 5"])
        .says("wrong mail", &["QUORUM_MAIL_FROM is invalid"])
        .says("wrong address", &["QUORUM_PUBLIC_URL", "line 1", "https://"]);
}

#[testkit::test(slow)]
async fn check_gives_up_on_servers_that_say_nothing() {
    // The system accepts connections for a listener that nobody serves.
    let (_silent, port) = listen().await;
    let at = |scheme: &str| format!("{scheme}://ada:hunter2@127.0.0.1:{port}");
    let mut command = check(&at("postgres"));
    command.args(["--timeout", "1", "--bus", &at("nats"), "--smtp-url", &at("smtp"), "--mail-from", "quorum@example.org"]);
    command.envs(services::bucket(&format!("http://127.0.0.1:{port}"))).env("QUORUM_LISTEN", format!("127.0.0.1:{port}"));
    Report::of(&mut command)
        .await
        .says("wrong database", &["DATABASE_URL"])
        .says("skipped schema", &[])
        .says("skipped clock", &[])
        .says("wrong pictures", &["No response", "AWS_ENDPOINT"])
        .says("wrong bus", &["No response", "QUORUM_BUS"])
        .says("wrong mail", &["No response", "QUORUM_SMTP_URL"])
        .says("wrong address", &["No response", "QUORUM_PUBLIC_URL"]);
}

#[testkit::test(slow)]
async fn check_names_an_unescaped_password_in_a_url_that_still_parses() {
    for sign in ['/', '?', '#'] {
        // The user is read as the host, and the password's first digits as the port.
        let at = |scheme: &str| format!("{scheme}://127.0.0.1:{}{sign}hunter2@localhost", free_port());
        let mut command = check(&at("postgres"));
        command.args(["--smtp-url", &at("smtp"), "--mail-from", "quorum@example.org"]);
        Report::of(&mut command).await.says("wrong database", &["DATABASE_URL", "%2F"]).says("wrong mail", &["QUORUM_SMTP_URL", "%2F"]);
    }
}
