//! The settings file, secrets in files, and `quorum ready`.

use std::path::{Path, PathBuf};

use api::rest::{LEVEL, LEVEL_HEADER};
use axum::Router;
use sqlx::PgPool;
use tempfile::TempDir;
use tokio::process::Command;

use crate::common::port::free_port;
use crate::operating::check::{answer_with, relay, serve};
use crate::operating::support::{Running, quorum, run, succeed, url_of, wait_until};

fn write(folder: &TempDir, name: &str, content: impl AsRef<[u8]>) -> PathBuf {
    std::fs::write(folder.path().join(name), content).unwrap();
    folder.path().join(name)
}

/// Builds a command whose only source of settings is a file.
fn with_file(file: &Path, arguments: &[&str]) -> Command {
    let mut command = quorum("", arguments);
    command.env_remove("DATABASE_URL").env("QUORUM_SETTINGS", file);
    command
}

/// Returns the address of a server whose every answer is a gate that passes.
async fn passing_gate() -> String {
    let gate =
        r#"{"number":1,"title":"Ledger","state":"accepted","version":1,"imported":false,"passes":true,"why":"Accepted.","proposals":[]}"#;
    serve(Router::new().fallback(move || async move { ([(LEVEL_HEADER, LEVEL.to_string())], gate) })).await
}

fn free_address() -> String {
    format!("127.0.0.1:{}", free_port())
}

/// Runs a command that must end with `code`, and checks that it says each of `parts`. Returns all that it said.
async fn expect(command: &mut Command, code: i32, parts: &[&str]) -> String {
    let finished = run(command).await;
    let said = format!("{}{}", finished.out, finished.err);
    assert_eq!(finished.code, Some(code), "{said}");
    assert!(parts.iter().all(|part| said.contains(part)), "{parts:?} in {said}");
    assert!(!said.contains("hunter2"), "a secret is shown: {said}");
    said
}

#[testkit::test(slow)]
async fn the_settings_file_is_read_however_it_was_saved(db: PgPool) {
    let (folder, url) = (TempDir::new().unwrap(), url_of(&db));
    let windows = format!("\u{feff}# Für Quorum\r\n\r\nDATABASE_URL=\"{url}\"\r\n");
    let files: [Vec<u8>; 6] = [
        format!("DATABASE_URL={url}").into(),
        format!("DATABASE_URL=postgres://old\n  export DATABASE_URL = '{url}'  # the new one\n").into(),
        [b"# F\xfcr Quorum\nDATABASE_URL=", url.as_bytes()].concat(),
        windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        windows.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        windows.into(),
    ];
    for content in files {
        succeed(&mut with_file(&write(&folder, "quorum.env", content), &["audit", "verify"])).await;
    }
}

#[testkit::test(slow)]
async fn a_bad_line_of_the_settings_file_is_refused_with_its_number() {
    let folder = TempDir::new().unwrap();
    let lines: [(&[u8], &str); 7] = [
        (b"DATABASE_PASSWORD: hunter2", "NAME=value"),
        (b"DATABASE_PASSWORD=\"hunter2", "Close the quote"),
        (b"DATABASE_PASSWORD=hunter2\xe4", "UTF-8"),
        (b"A\0=\0b\0\n\0", "UTF-8"),
        (b"QUORUM_SET_UP_CODE=hunter2", "16 characters"),
        (b"QUORUM_PUBLIC_URL=https://ada:hunter2@example.org", "more than a host"),
        (b"QUORUM_LOG_FORMAT=xml", "text or json"),
    ];
    for (line, advice) in lines {
        let file = write(&folder, "quorum.env", [b"# Quorum\r\n\r\n", line].concat());
        expect(&mut with_file(&file, &["serve"]), 2, &["quorum.env, line 3", advice]).await;
    }
}

#[testkit::test(slow)]
async fn settings_come_from_flag_then_variable_then_credential_then_file() {
    let (folder, credentials) = (TempDir::new().unwrap(), TempDir::new().unwrap());
    let [in_file, in_credential, in_secret, in_variable, in_flag] = [(); 5].map(|()| free_address());
    let mut command = with_file(&write(&folder, "quorum.env", format!("QUORUM_LISTEN={in_file}")), &["ready"]);
    expect(&mut command, 1, &[&in_file]).await;
    write(&credentials, "QUORUM_LISTEN", &in_credential);
    expect(command.env("CREDENTIALS_DIRECTORY", credentials.path()), 1, &[&in_credential]).await;
    expect(command.env("QUORUM_LISTEN_FILE", write(&folder, "listen", format!("{in_secret}\r\n"))), 1, &[&in_secret]).await;
    expect(command.env("QUORUM_LISTEN", &in_variable), 2, &["QUORUM_LISTEN and QUORUM_LISTEN_FILE are both set"]).await;
    expect(command.env_remove("QUORUM_LISTEN_FILE"), 1, &[&in_variable]).await;
    expect(command.args(["--listen", &in_flag]), 1, &[&in_flag]).await;
}

#[testkit::test(slow)]
async fn settings_for_every_command_keep_their_order_on_both_sides_of_it(db: PgPool) {
    let (folder, url) = (TempDir::new().unwrap(), url_of(&db));
    let file = write(&folder, "quorum.env", "DATABASE_URL=mysql://ada:hunter2@localhost");
    succeed(&mut with_file(&file, &["--database-url", &url, "audit", "verify"])).await;
    succeed(&mut with_file(&file, &["audit", "verify", "--database-url", &url])).await;
    expect(with_file(&file, &["audit", "verify"]).env("DATABASE_URL", ""), 2, &["No database is configured"]).await;
    write(&folder, "url", format!("{url}\n"));
    let other = write(&folder, "other.env", "DATABASE_URL_FILE=url");
    succeed(with_file(&file, &["audit", "verify", "--settings"]).arg(&other)).await;
}

#[testkit::test(slow)]
async fn settings_in_a_file_of_their_own_must_be_one_line() {
    let folder = TempDir::new().unwrap();
    let mut command = quorum("", &["migrate"]);
    for (path, why) in
        [("hunter2".into(), "cannot be read"), (write(&folder, "a", "\n"), "is empty"), (write(&folder, "b", "hunter2\nb"), "one line")]
    {
        expect(command.env("DATABASE_PASSWORD_FILE", path), 2, &["DATABASE_PASSWORD_FILE", why]).await;
    }
}

#[testkit::test(slow)]
async fn only_commands_that_need_settings_need_the_settings_file() {
    let folder = TempDir::new().unwrap();
    let server = passing_gate().await;
    let ready = answer_with(200, "ready").await;
    let design = write(&folder, "design.md", "# Ledger\n");
    // Not even root can read a folder as a file.
    for file in [folder.path(), &folder.path().join("missing.env")] {
        expect(&mut with_file(file, &["migrate"]), 2, &[file.to_str().unwrap(), "cannot be read", "--settings"]).await;
        let free: [&[&str]; 5] = [
            &["--version"],
            &["serve", "--help"],
            &["gate", "payments/D-1", "--server", &server, "--token", "t"],
            &["ready", "--listen", ready.trim_start_matches("http://")],
            &["model", "check", design.to_str().unwrap()],
        ];
        for arguments in free {
            let said = run(with_file(file, arguments).env("DATABASE_PASSWORD_FILE", file)).await;
            assert!(!said.err.contains("cannot be read") && (said.code == Some(0) || arguments[0] == "model"), "{arguments:?}: {said:?}");
        }
    }
}

#[testkit::test(slow)]
async fn help_shows_nothing_from_the_settings_file() {
    let folder = TempDir::new().unwrap();
    let file = write(&folder, "quorum.env", "DATABASE_PASSWORD=hunter2\nQUORUM_BUS=nats://hunter2@bus\nAWS_SECRET_ACCESS_KEY=hunter2");
    expect(&mut with_file(&file, &["serve", "--help"]), 0, &["--settings <FILE>", "/etc/quorum/quorum.env", "json"]).await;
    expect(&mut with_file(&file, &["help", "check"]), 0, &["--mail-to"]).await;
    expect(&mut with_file(&file, &["serve", "--nonsense"]), 2, &["--nonsense"]).await;
}

#[testkit::test(slow)]
async fn a_missing_folder_and_a_value_without_quotes_are_named_as_the_cause() {
    let folder = TempDir::new().unwrap();
    let (missing, file) = (folder.path().join("my pictures").display().to_string(), write(&folder, "file", "").display().to_string());
    let mistakes: [(&[&str], &[&str]); 7] = [
        (&["--pictures", &format!("file://{missing}")], &[&missing, "does not exist"]),
        (&["--pictures", &missing], &[&missing, "does not exist"]),
        (&["--pictures", &file], &["is a file"]),
        (&["--pictures", "file://var/pictures"], &["three slashes"]),
        (&["--mail-from", "Quorum", "Team", "q@example.org"], &["'--mail-from', put quotes"]),
        (&["--pictures=/my", "pictures"], &["'--pictures', put quotes"]),
        (&["--mail-from", "Quorum"], &["no e-mail address", "quotes"]),
    ];
    for (arguments, parts) in mistakes {
        expect(quorum("", &["serve"]).args(arguments), 2, parts).await;
    }
}

#[testkit::test(slow)]
async fn settings_that_need_each_other_may_come_from_different_places() {
    let folder = TempDir::new().unwrap();
    let server = passing_gate().await;
    let file = write(&folder, "quorum.env", "QUORUM_MAIL_FROM=Quorum <quorum@example.org>\nQUORUM_TOKEN=hunter2");
    expect(&mut with_file(&file, &["serve"]), 2, &["QUORUM_SMTP_URL"]).await;
    expect(&mut with_file(&file, &["serve", "--smtp-url", "smtp://localhost"]), 2, &["No database is configured"]).await;
    expect(&mut with_file(&file, &["gate", "payments/D-1", "--server", &server]), 0, &["Ledger"]).await;
    expect(&mut quorum("", &["gate", "payments/D-1", "--server", &server]), 2, &["QUORUM_TOKEN"]).await;
}

#[testkit::test(slow)]
async fn a_server_runs_on_the_settings_file_and_names_what_is_misspelt(db: PgPool) {
    let folder = TempDir::new().unwrap();
    write(&folder, "code", "a code that is long enough\n");
    let content = format!(
        "DATABASE_URL={}\nQUORUM_SET_UP_CODE_FILE=code\nQUORUM_PUBILC_URL=https://example.org\nhunter2==\n\
         QUORUM_TRUSTED_PROXIES=10.0.0.0/8, fd00::/8\nQUORUM_HSTS_SUBDOMAINS=yes",
        url_of(&db)
    );
    let mut command = with_file(&write(&folder, "quorum.env", content), &["serve"]);
    let server = Running::start(command.env("QUORUM_LOG_FROMAT", "json").env("QUORUM_PORT", "tcp://10.0.0.1:80")).await;
    let parts = ["a code that is long enough", "line 3, is not a setting. Did you mean QUORUM_PUBLIC_URL?", "QUORUM_LOG_FORMAT?", "line 4"];
    wait_until("all is said", async || parts.iter().all(|part| server.output().contains(part))).await;
    assert!(!server.output().contains("QUORUM_PORT") && !server.output().contains("hunter2"), "{}", server.output());
}

#[testkit::test(slow)]
async fn ready_follows_the_server_and_needs_no_database_settings(db: PgPool) {
    let mut url = url::Url::parse(&url_of(&db)).unwrap();
    let cut = tokio_util::sync::CancellationToken::new();
    url.set_port(Some(relay(url.port().unwrap(), None, cut.clone()).await)).unwrap();
    let mut server = Running::start(&mut quorum(url.as_str(), &["serve"])).await;
    let mut ready = quorum("", &["ready"]);
    ready.env_remove("DATABASE_URL").env("QUORUM_LISTEN", server.url.replace("http://127.0.0.1", "0.0.0.0"));
    wait_until("it is ready", async || run(&mut ready).await.code == Some(0)).await;
    cut.cancel();
    expect(&mut ready, 1, &["127.0.0.1", "is not ready"]).await;
    server.child.kill().await.unwrap();
    expect(&mut ready, 1, &["refused", "QUORUM_LISTEN"]).await;
    let other = answer_with(200, "It works!").await;
    expect(ready.env("QUORUM_LISTEN", other.trim_start_matches("http://")), 1, &["another program"]).await;
}
