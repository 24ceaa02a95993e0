//! Pictures come back wherever they were and wherever they are to go.

use std::path::{Path, PathBuf};

use pictures::PictureStore;
use service::PictureStorage;
use sqlx::PgPool;
use tempfile::TempDir;

use super::fixture::{World, ask, assert_says, restore};
use crate::common::ServerOptions;
use crate::operating::support::{empty_database, quorum, run};

pub fn url_of(store: &TempDir) -> String {
    format!("file://{}", store.path().display())
}

/// Returns the file of a picture of the store's only team.
pub fn file_of(store: &Path, address: &str) -> PathBuf {
    store.read_dir().unwrap().next().unwrap().unwrap().path().join(address.rsplit('/').next().unwrap())
}

#[testkit::test(slow)]
async fn pictures_move_from_a_store_to_the_database_and_back_and_lost_ones_are_reported(db: PgPool) {
    let (first, second) = (TempDir::new().unwrap(), TempDir::new().unwrap());
    let pictures = PictureStorage::new(Some(PictureStore::open(&url_of(&first).parse().unwrap(), &[]).unwrap()), 10);
    let world = World::with(db.clone(), ServerOptions { pictures, ..ServerOptions::default() }).await;
    let (missing, damaged) = (world.upload(1).await, world.upload(2).await);
    std::fs::remove_file(file_of(first.path(), &missing)).unwrap();
    std::fs::write(file_of(first.path(), &damaged), "something else").unwrap();

    let older = world.file("quorum-2020-01-01T000000Z.tar");
    std::fs::write(&older, "").unwrap();
    let without_store = run(quorum(&world.url, &["backup", "--keep", "1"]).arg(world.folder.path())).await;
    assert_says(&without_store, 1, "--pictures is not set");
    assert!(older.exists());
    let file = world.file("backup.tar");
    let written = run(quorum(&world.url, &["backup", "--pictures", &url_of(&first)]).arg(&file)).await;
    for words in ["is missing from the store", "is damaged", "lacks 2 pictures"] {
        assert_says(&written, 1, words);
    }
    assert_eq!(ask(&world.url, "select backed_up_at from instance").await, "");

    let in_database = empty_database(&db).await;
    assert_says(&restore(&in_database, &file, &[]).await, 1, "2 pictures could not be read");
    assert_eq!(ask(&in_database, "select (count(*), count(*) filter (where sha256(bytes) = hash)) from pictures").await, "(3,1)");

    assert_says(&run(quorum(&in_database, &["backup"]).arg(&file)).await, 1, "1 picture,");
    let in_store = empty_database(&db).await;
    assert_says(&restore(&in_store, &file, &["--pictures", &url_of(&second)]).await, 1, "1 picture,");
    assert_eq!(ask(&in_store, "select count(bytes) from pictures").await, "0");
    let read = |store: &TempDir| std::fs::read(file_of(store.path(), &world.picture)).unwrap();
    assert_eq!(read(&second), read(&first));
}
