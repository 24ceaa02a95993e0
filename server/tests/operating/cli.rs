//! The command line, run as the built binary on a real database.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use api::designs::ChangeDesignState;
use api::proposals::{MergeProposal, SendForReview};
use api::reviews::SubmitReview;
use model::design::DesignState;
use model::review::Verdict;
use model::role::Role;
use model::token::Scope;
use service::DesignImport;
use sqlx::{ConnectOptions, PgPool};
use tempfile::{NamedTempFile, TempPath};

use crate::common::mail::FakeSmtpServer;
use crate::common::port::free_port;

/// Builds the `quorum` command for the test's database.
fn quorum(db: &PgPool, arguments: &[&str]) -> Command {
    let mut command = Command::new(crate::common::binary());
    command.args(arguments).env_clear().env("DATABASE_URL", db.connect_options().to_url_lossy().as_str());
    command
}

async fn run(db: &PgPool, arguments: &[&str]) -> Output {
    let mut command = quorum(db, arguments);
    tokio::task::spawn_blocking(move || command.output().expect("it starts")).await.expect("it ends")
}

#[track_caller]
fn expect_stdout(output: &Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim_end().to_owned()
}

#[track_caller]
fn expect_stderr(output: &Output) -> String {
    assert!(!output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    assert_eq!(String::from_utf8_lossy(&output.stdout), "");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Writes a new file for each call, because a parallel test could read a shared file while the file is empty.
fn password_file(content: impl AsRef<[u8]>) -> TempPath {
    let file = NamedTempFile::new().expect("a file").into_temp_path();
    std::fs::write(&file, content).expect("a file");
    file
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

async fn create_account(db: &PgPool, email: &str) {
    let file = password_file("tulip anchor basil\n");
    expect_stdout(
        &run(db, &["account", "create", "--email", email, "--name", "Ada", "--password-file", file.to_str().expect("UTF-8")]).await,
    );
}

#[testkit::test(slow)]
async fn account_creation_is_idempotent_and_the_first_account_is_the_operator(db: PgPool) {
    create_account(&db, "ada@example.org").await;
    create_account(&db, "ada@example.org").await;
    create_account(&db, "bob@example.org").await;
    let operators: Vec<(String, bool)> =
        sqlx::query_as("select email, operator from accounts order by email").fetch_all(&db).await.expect("accounts");
    assert_eq!(operators, [("ada@example.org".into(), true), ("bob@example.org".into(), false)]);

    let file = password_file("herons by the weir");
    let file = file.to_str().expect("UTF-8");
    let clash =
        expect_stderr(&run(&db, &["account", "create", "--email", "ADA@example.org", "--name", "Ada", "--password-file", file]).await);
    assert!(clash.contains("quorum account reset"), "{clash}");
    expect_stdout(&run(&db, &["account", "reset", "--email", "ada@example.org", "--password-file", file]).await);
    let server = crate::common::Server::start(db).await;
    server.browser().sign_in("ada@example.org", "herons by the weir").await.assert_ok();
}

#[testkit::test(slow)]
async fn a_password_is_the_same_however_its_file_was_saved(db: PgPool) {
    create_account(&db, "ada@example.org").await;
    let marked = "\u{feff}tulip anchor basil\r\n";
    for file in [password_file(marked), password_file(utf16(marked)), password_file("tulip anchor basil\n\n")] {
        let again = ["account", "create", "--email", "ada@example.org", "--name", "Ada", "--password-file", file.to_str().expect("UTF-8")];
        assert_eq!(expect_stdout(&run(&db, &again).await), "ada@example.org already has this account; nothing was changed.");
    }
}

#[testkit::test(slow)]
async fn an_invalid_account_is_refused_with_a_reason(db: PgPool) {
    let weak = password_file("password1\n");
    let lines = password_file("tulip anchor\nbasil\n");
    for (email, file, reason) in [
        ("ada@example.org", &*weak, "too easy to guess"),
        ("ada@example.org", &lines, "more than one line"),
        ("ada@example.org", Path::new("/no/such/file"), "cannot be read"),
        ("ada@example.org", &password_file("\n"), "is empty"),
        ("ada@example.org", &password_file(b"tulip caf\xe9 basil"), "not UTF-8 text"),
        ("ada@example.org", &password_file(utf16("tulip anchor basil")), "not UTF-8 text"),
        ("no address", &password_file("tulip anchor basil"), "Enter a valid e-mail address"),
    ] {
        let file = file.to_str().expect("UTF-8");
        let said = expect_stderr(&run(&db, &["account", "create", "--email", email, "--name", "Ada", "--password-file", file]).await);
        assert!(said.contains(reason), "{said}");
    }
}

#[testkit::test(slow)]
async fn creating_teams_and_adding_members_is_idempotent(db: PgPool) {
    create_account(&db, "ada@example.org").await;
    create_account(&db, "bob@example.org").await;
    let team = ["team", "create", "--slug", "payments", "--name", "Payments", "--admin", "ada@example.org"];
    expect_stdout(&run(&db, &team).await);
    expect_stdout(&run(&db, &team).await);
    let clash = expect_stderr(&run(&db, &["team", "create", "--slug", "payments", "--name", "Other", "--admin", "ada@example.org"]).await);
    assert!(clash.contains("The team payments already exists"), "{clash}");

    for role in ["editor", "editor", "viewer"] {
        expect_stdout(&run(&db, &["team", "add", "--team", "payments", "--account", "bob@example.org", "--role", role]).await);
    }
    let roles: Vec<String> = sqlx::query_scalar("select role from members order by role").fetch_all(&db).await.expect("members");
    assert_eq!(roles, ["admin", "viewer"]);
    for (arguments, reason) in [
        (["--team", "payments", "--account", "ada@example.org", "--role", "viewer"], "last admin"),
        (["--team", "nothing", "--account", "ada@example.org", "--role", "viewer"], "There is no team nothing"),
        (["--team", "payments", "--account", "eve@example.org", "--role", "viewer"], "There is no account eve"),
        (["--team", "payments", "--account", "bob@example.org", "--role", "owner"], "is not a role"),
    ] {
        let said = expect_stderr(&run(&db, &[&["team", "add"], arguments.as_slice()].concat()).await);
        assert!(said.contains(reason), "{said}");
    }
}

#[testkit::test(slow)]
async fn a_token_is_printed_alone_and_works(db: PgPool) {
    create_account(&db, "ada@example.org").await;
    let create = ["token", "create", "--account", "ada@example.org", "--team", "payments", "--scope", "write"];
    assert!(expect_stderr(&run(&db, &create).await).contains("There is no team payments"));
    expect_stdout(&run(&db, &["team", "create", "--slug", "payments", "--name", "Payments", "--admin", "ada@example.org"]).await);
    let token = expect_stdout(&run(&db, &create).await);
    assert!(token.starts_with("quorum_") && !token.contains(char::is_whitespace), "{token}");
    let server = crate::common::Server::start(db).await;
    crate::common::TestResponse::send(server.browser().request_without_origin(reqwest::Method::GET, "/api/v1/me").bearer_auth(token))
        .await
        .assert_ok();
}

#[testkit::test(slow)]
async fn a_reset_link_is_printed_alone_under_the_public_address_and_its_owner_is_told(db: PgPool) {
    create_account(&db, "ada@example.org").await;
    let mail = FakeSmtpServer::start().await;
    let settings = format!("--public-url https://quorum.example.org --smtp-url {} --mail-from quorum@example.org", mail.url());
    let command = format!("account reset --email ada@example.org {settings}");
    let link = expect_stdout(&run(&db, &command.split(' ').collect::<Vec<_>>()).await);
    let notice = mail.next().await;
    assert!(notice.to == "ada@example.org" && notice.text.contains("A password link was created"), "{notice:?}");
    let secret = link.strip_prefix("https://quorum.example.org/reset/").expect("a link").to_owned();
    let server = crate::common::Server::start(db).await;
    server.browser().rpc("accounts/reset_password", &[("link", &secret), ("password", "herons by the weir")]).await.assert_ok();
}

#[testkit::test(slow)]
async fn an_invalid_setting_says_what_to_change(db: PgPool) {
    for (arguments, reason) in [
        (["serve", "--public-url", "http://quorum.example.org"], "https://"),
        (["serve", "--public-url", "https://quorum.example.org/docs"], "more than a host and port"),
        (["serve", "--listen", "3000"], "--listen"),
        (["serve", "--trusted-proxies", "everybody"], "--trusted-proxies"),
        (["serve", "--smtp-url", "smtp://localhost"], "--mail-from"),
        (["serve", "--socket-message-bytes", "10"], "at least 65536"),
        (["serve", "--log", "info,,=x"], "QUORUM_LOG"),
        (["serve", "--otlp-endpoint", "https://collector.example.org"], "use the form http://127.0.0.1:4318"),
        (["migrate", "--database-url", "mysql://localhost/x"], "it begins with mysql:"),
    ] {
        let said = expect_stderr(&run(&db, &arguments).await);
        assert!(said.contains(reason), "{arguments:?}: {said}");
    }
    let mut nowhere = quorum(&db, &["migrate"]);
    let said = expect_stderr(&nowhere.env_remove("DATABASE_URL").output().expect("it starts"));
    assert!(said.contains("DATABASE_URL"), "{said}");
    let away = ["migrate", "--database-url", "postgres://postgres@127.0.0.1:1/quorum", "--database-wait", "0"];
    let said = expect_stderr(&run(&db, &away).await);
    assert!(["127.0.0.1:1/quorum", "refused", "Check that it is running"].iter().all(|words| said.contains(words)), "{said}");
}

#[testkit::test(slow, no_schema)]
async fn an_empty_database_is_migrated(db: PgPool) {
    expect_stdout(&run(&db, &["migrate"]).await);
    expect_stdout(&run(&db, &["migrate"]).await);
    let accounts: i64 = sqlx::query_scalar("select count(*) from accounts").fetch_one(&db).await.expect("a table");
    assert_eq!(accounts, 0);
}

#[testkit::test(slow, no_schema)]
async fn serve_prints_its_address_and_code_and_stops_on_sigterm(db: PgPool) {
    let port = free_port();
    let (at, metrics) = (format!("127.0.0.1:{port}"), format!("127.0.0.1:{}", free_port()));
    // With a grace period of a day, it exits promptly only if it waits for nothing.
    let mut command = quorum(&db, &["serve", "--listen", &at, "--metrics-listen", &metrics, "--shutdown-grace", "86400"]);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("it starts");
    let out = child.stdout.take().expect("its output");
    let (first, second) = tokio::task::spawn_blocking(move || {
        let mut lines = BufReader::new(out).lines().map(|line| line.expect("a line"));
        (lines.next().expect("an address"), lines.next().expect("a code"))
    })
    .await
    .expect("lines");
    let url = format!("http://127.0.0.1:{port}");
    assert_eq!(first, format!("Quorum is at {url}"));
    let code = second.rsplit(' ').next().expect("a code").to_owned();
    assert!(second.contains(&format!(" {url}/set-up#code={code} ")), "{second}");
    let browser = crate::common::Browser::new(&url, &url);
    assert_eq!(browser.get("/readyz").await.status, 200);
    assert_eq!(browser.get("/metrics").await.status, 404, "what is counted is not public");
    let counted = crate::common::Browser::new(&format!("http://{metrics}"), &url).get("/metrics").await.text;
    assert!(counted.contains("\nquorum_rooms 0\n") && counted.ends_with("# EOF\n"), "{counted}");
    let form = [("code", code.as_str()), ("name", "Ada"), ("email", "ada@example.org"), ("password", "tulip anchor basil"), ("team", "T")];
    browser.rpc("accounts/set_up", &form).await.assert_ok();

    Command::new("kill").args(["-TERM", &child.id().to_string()]).status().expect("a signal");
    let ended = tokio::task::spawn_blocking(move || child.wait().expect("it ends")).await.expect("it ends");
    assert!(ended.success(), "{ended}");
}

/// Starts a server with the accepted design payments/D-1, and returns it with the author and a read token.
async fn server_with_accepted_design(db: &PgPool) -> (crate::common::Server, crate::common::Person, String) {
    let server = crate::common::Server::start(db.clone()).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Admin).await, server.create_member(team, "bo", Role::Commenter).await);
    let (author, service) = (ada.caller(), &server.service);
    let import = DesignImport { title: "Ledger".into(), markdown: "# Ledger\n".into(), restricted: false };
    let proposal = service.import_design(&author, "payments", import).await.expect("a design").proposal;
    service.call(&author, SendForReview::new(proposal, vec![bo.account.into()])).await.expect("revision 1");
    service.call(&bo.caller(), SubmitReview::new(proposal, 1, Verdict::Approve)).await.expect("an approval");
    service.call(&author, MergeProposal::new(proposal, 1)).await.expect("version 1");
    let token = server.create_token(&ada, team, Scope::Read).await;
    (server, ada, token)
}

fn code_and_stdout(output: &Output) -> (Option<i32>, String) {
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[testkit::test(slow)]
async fn a_pipeline_waits_until_a_design_is_approved_and_current(db: PgPool) {
    let (server, ada, token) = server_with_accepted_design(&db).await;
    // Runs with only the server's address and a token.
    let ask = async |design: &'static str, token: &str, flags: &[&str]| {
        let mut command = quorum(&db, &[&["gate", design, "--server", &server.url], flags].concat());
        command.env_remove("DATABASE_URL").env("QUORUM_TOKEN", token);
        tokio::task::spawn_blocking(move || command.output().expect("it starts")).await.expect("it ends")
    };
    let said = "Go on: payments/D-1 “Ledger”. Version 1 is accepted and current.\n";
    assert_eq!(code_and_stdout(&ask("payments/D-1", &token, &[]).await), (Some(0), said.into()));
    assert_eq!(code_and_stdout(&run(&db, &["gate", "payments/D-1"]).await), (Some(0), said.into()), "beside the database");
    let (code, json) = code_and_stdout(&ask("payments/D-1", &token, &["--json"]).await);
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!((code, &json["passes"], &json["version"]), (Some(0), &true.into(), &1.into()));

    let step = ChangeDesignState {
        team: "payments".into(),
        number: 1,
        state: DesignState::Withdrawn,
        successor: None,
        reason: "Too dear.".into(),
    };
    server.service.call(&ada.caller(), step).await.expect("withdrawn");
    let wait = "Wait: payments/D-1 “Ledger”. It was withdrawn.\n";
    assert_eq!(code_and_stdout(&ask("payments/D-1", &token, &[]).await), (Some(1), wait.into()));
    for (design, token) in [("payments/D-7", token.as_str()), ("payments/D-1", "quorum_nonsense"), ("payments", &token)] {
        let output = ask(design, token, &[]).await;
        assert_eq!(code_and_stdout(&output), (Some(2), String::new()), "{design}");
        assert!(!output.stderr.is_empty(), "{design}");
    }
    for output in [ask("payments/D-7", &token, &["--json"]).await, run(&db, &["gate", "payments/D-7", "--json"]).await] {
        let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
        assert_eq!((output.status.code(), &json["error"]["code"]), (Some(2), &"not-found".into()));
    }
}

#[testkit::test(slow)]
async fn audit_verify_checks_the_log_and_finds_an_exported_hash(db: PgPool) {
    let _server = server_with_accepted_design(&db).await;
    let head = expect_stdout(&run(&db, &["audit", "head", "--team", "payments"]).await);
    let [team, nth, hash] = head.split(' ').collect::<Vec<_>>()[..] else { panic!("{head}") };
    assert_eq!((team, nth, hash.len()), ("payments", "1", 64));
    let (code, said) = code_and_stdout(&run(&db, &["audit", "verify", "--head", hash]).await);
    assert_eq!(
        (code, said.as_str()),
        (Some(0), "payments: 1 entries, all as they were recorded\nThe hash belongs to entry 1 of payments\n")
    );
    assert_eq!(code_and_stdout(&run(&db, &["audit", "verify", "--head", &"1".repeat(64)]).await).0, Some(1));
    let shortened = run(&db, &["audit", "verify", "--head", &hash[..12]]).await;
    assert!(shortened.status.code() == Some(2) && expect_stderr(&shortened).contains("64"), "{shortened:?}");
    sqlx::query("update versions set text = 'Nothing is written.'").execute(&db).await.expect("a change");
    let (code, said) = code_and_stdout(&run(&db, &["audit", "verify"]).await);
    assert_eq!(code, Some(1));
    assert!(said.contains("entry 1 is wrong: the text of version 1 of D-1"), "{said}");
    assert_eq!(run(&db, &["audit", "verify", "--team", "nothing"]).await.status.code(), Some(2));
}
