//! Where backups are written, and which ones are kept.

use std::os::unix::fs::PermissionsExt;
use std::process::Stdio;

use sqlx::PgPool;
use tempfile::TempDir;

use super::fixture::assert_says;
use crate::operating::support::{quorum, run, succeed, url_of, wait_until};

#[testkit::test(slow)]
async fn a_folder_keeps_the_newest_backups_and_all_other_files(db: PgPool) {
    let (url, folder) = (url_of(&db), TempDir::new().unwrap());
    let kept = ["notes.txt", "quorum-2020-01-03T000000Z.tar", "quorum-before-upgrade.tar"];
    let removed = ["quorum-2020-01-01T000000Z.tar", "quorum-2020-01-02T000000Z.tar", "quorum-2020-01-04T000000Z.tar.part"];
    for name in kept.iter().chain(&removed) {
        std::fs::write(folder.path().join(name), "").unwrap();
    }
    assert_says(&run(quorum(&url, &["backup", "--keep", "2"]).arg(folder.path())).await, 0, "Removed 2 older backups.");
    let (old, new): (Vec<_>, Vec<_>) =
        folder.path().read_dir().unwrap().map(Result::unwrap).partition(|file| kept.iter().any(|name| file.file_name() == *name));
    assert_eq!((old.len(), new.len()), (3, 1));
    assert_eq!(new[0].metadata().unwrap().permissions().mode() & 0o777, 0o600);
}

#[testkit::test(slow)]
async fn a_backup_that_cannot_be_written_says_why_and_is_not_recorded(db: PgPool) {
    let (url, folder) = (url_of(&db), TempDir::new().unwrap());
    assert_says(&run(quorum(&url, &["backup", "--keep", "2"]).arg(folder.path().join("one.tar"))).await, 2, "--keep needs a folder");
    assert_says(&run(quorum(&url, &["backup"]).arg(folder.path().join("absent/"))).await, 2, "Cannot write to");
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut backup = quorum(&url, &["backup", "-"]);
    let output = backup.stdout(writer).stderr(std::process::Stdio::piped()).spawn().unwrap().wait_with_output().await.unwrap();
    assert!(output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains("cannot be written"), "{output:?}");
    assert_eq!(super::fixture::ask(&url, "select backed_up_at from instance").await, "");
}

#[testkit::test(slow)]
async fn a_nightly_backup_makes_up_for_a_missed_night_and_then_waits(db: PgPool) {
    let folder = TempDir::new().unwrap();
    let names =
        || -> Vec<String> { folder.path().read_dir().unwrap().map(|file| file.unwrap().file_name().into_string().unwrap()).collect() };
    std::fs::write(folder.path().join("quorum-2020-01-01T023000Z.tar"), "old").unwrap();
    let mut nightly =
        quorum(&url_of(&db), &["backup", "--nightly", "--keep", "1"]).arg(folder.path()).stdout(Stdio::null()).spawn().unwrap();
    wait_until("a new backup has replaced the old one", async || matches!(&names()[..], [name] if !name.contains("2020-"))).await;
    assert!(backup::destination::has_backup_since(folder.path(), platform::clock::Clock::system().now() - time::Duration::HOUR).unwrap());
    assert!(nightly.try_wait().unwrap().is_none());
    succeed(tokio::process::Command::new("kill").arg(nightly.id().unwrap().to_string())).await;
    assert!(nightly.wait().await.unwrap().success());
}
