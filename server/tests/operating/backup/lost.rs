//! The ways out of a lost picture.

use std::fs;

use pictures::PictureStore;
use service::PictureStorage;
use sqlx::PgPool;
use tempfile::TempDir;

use super::fixture::{World, ask, assert_says, execute, restore};
use super::pictures::{file_of, url_of};
use crate::common::ServerOptions;
use crate::common::port::free_port;
use crate::operating::support::{empty_database, quorum, run};

#[testkit::test(slow)]
async fn lost_pictures_are_named_until_each_is_uploaded_repaired_or_removed(db: PgPool) {
    let store = TempDir::new().unwrap();
    let pictures = PictureStorage::new(Some(PictureStore::open(&url_of(&store).parse().unwrap(), &[]).unwrap()), 10);
    let world = World::with(db.clone(), ServerOptions { pictures, ..ServerOptions::default() }).await;
    let command = async |arguments: &[&str]| {
        let listen = format!("127.0.0.1:{}", free_port());
        run(quorum(&world.url, arguments).env("QUORUM_PICTURES", url_of(&store)).env("QUORUM_LISTEN", listen)).await
    };
    let back_up = async || command(&["backup", "--keep", "1", world.folder.path().to_str().unwrap()]).await;
    let (missing, damaged, in_backup) = (world.upload(1).await, world.upload(2).await, world.upload(3).await);
    let older = ["2020", "2021", "2022"].map(|year| world.file(&format!("quorum-{year}-01-01T000000Z.tar")));
    let complete = older[1].to_str().unwrap();
    assert_says(&command(&["backup", complete]).await, 0, "4 pictures");
    fs::copy(complete, &older[0]).unwrap();
    let unwanted = world.upload(4).await;
    for address in [&missing, &in_backup, &unwanted] {
        fs::remove_file(file_of(store.path(), address)).unwrap();
    }
    fs::write(file_of(store.path(), &damaged), "something else").unwrap();

    let checked = command(&["check"]).await.out;
    assert!(checked.contains("of payments and 1 more") && checked.contains("quorum picture repair"), "{checked}");
    assert_says(&command(&["backup", older[2].to_str().unwrap()]).await, 1, "lacks 4 pictures");
    execute(&world.url, "update accounts set operator = true").await;
    let page = world.ada.browser.get("/operator").await.text;
    assert!(page.contains("4 lost pictures") && page.contains(&missing[10..]), "{page}");
    assert_eq!(world.get(&world.server, &damaged).await.status, 503);

    assert_eq!([world.upload(1).await, world.upload(2).await], [missing, damaged]);
    assert_says(&back_up().await, 1, "lacks 2 pictures");
    assert_eq!(older.each_ref().map(|file| file.exists()), [false, true, false], "only the last one with a lost picture stays");
    assert_says(&command(&["picture", "repair", complete]).await, 1, "Restored 1 picture");
    assert_says(&command(&["picture", "verify"]).await, 1, &format!("{} of payments is missing", &unwanted[10..]));
    let pasted = format!("![Plan]({}{unwanted})", world.server.url);
    assert_says(&command(&["picture", "remove", "--team", "payments", &pasted]).await, 2, "again with --yes");
    assert_says(&command(&["picture", "list", "--team", "payments"]).await, 0, "LOST");
    assert_says(&command(&["picture", "remove", "--team", "payments", &pasted, "--yes"]).await, 0, "was removed");

    assert_eq!(ask(&world.url, "select count(lost_at) from pictures").await, "0");
    assert!(!command(&["check"]).await.out.contains("Missing or damaged"));
    assert_says(&back_up().await, 0, "4 pictures");
    let left: Vec<_> = world.folder.path().read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
    assert_eq!(left.len(), 1);
    assert_says(&restore(&empty_database(&db).await, &left[0], &[]).await, 0, "The audit records are intact.");
}
