//! `quorum restore --drill` gives a verdict and leaves nothing behind.

use std::process::Stdio;

use rustix::process::{Pid, Signal, kill_process};
use sqlx::PgPool;
use tokio::io::AsyncWriteExt;

use super::fixture::{World, ask, assert_says, count_objects, execute, plain_owner, restore};
use crate::operating::support::{quorum, wait_until};

const DATABASES: &str = "select count(*) from pg_database where pg_get_userbyid(datdba) = current_user";

#[testkit::test(slow)]
async fn a_drill_drops_its_database_however_it_ends(db: PgPool) {
    let world = World::new(db.clone()).await;
    let (file, owner) = (world.back_up().await, plain_owner(&db, "createdb").await);
    // No process has this number, so the database counts as left by a killed drill.
    execute(&owner, &format!("create database quorum_drill_0{} template template0", rand::random::<u32>())).await;
    let store = world.file("store");
    std::fs::create_dir(&store).unwrap();
    let drilled = restore(&owner, &file, &["--drill", "--pictures", &format!("file://{}", store.display())]).await;
    assert_says(&drilled, 0, "can be restored: 1 team, 1 design, 1 picture");
    assert_eq!((ask(&owner, DATABASES).await.as_str(), count_objects(&owner).await), ("1", 0));
    assert_eq!(store.read_dir().unwrap().count(), 0);

    let whole = std::fs::read(&file).unwrap();
    let half = &whole[..whole.len() / 2];
    std::fs::write(&file, half).unwrap();
    assert_says(&restore(&owner, &file, &["--drill"]).await, 1, "cannot be restored. The backup is cut off");
    assert_eq!(ask(&owner, DATABASES).await, "1");

    let mut drill = quorum(&owner, &["restore", "--drill", "-"]).stdin(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut pipe = drill.stdin.take().unwrap();
    pipe.write_all(half).await.unwrap();
    wait_until("the scratch database exists", async || ask(&owner, DATABASES).await == "2").await;
    kill_process(Pid::from_raw(drill.id().unwrap().cast_signed()).unwrap(), Signal::TERM).unwrap();
    assert_eq!(drill.wait().await.unwrap().code(), Some(1));
    assert_eq!(ask(&owner, DATABASES).await, "1");
}

#[testkit::test(slow)]
async fn a_drill_in_a_given_database_names_damaged_texts_and_records(db: PgPool) {
    let world = World::new(db.clone()).await;
    let (_, proposal) = world.create_design(&world.server).await;
    world.server.service.rooms().shutdown().await;
    let damage = format!(
        "update updates set bytes = 'lost' where document = '{proposal}';
         update snapshots set state = 'lost' where document = '{proposal}';
         update decisions set why = 'Rewritten.'"
    );
    execute(&world.url, &damage).await;
    let (file, owner) = (world.back_up().await, plain_owner(&db, "").await);
    assert_says(&restore(&owner, &file, &["--drill"]).await, 1, "--into");
    assert_says(&restore(&owner, &file, &["--drill", "--into", &world.url]).await, 1, "is not an empty scratch database");
    assert_eq!(ask(&world.url, "select count(*) from designs").await, "2");

    let drilled = restore(&world.url, &file, &["--drill", "--into", &owner]).await;
    assert_says(&drilled, 1, &format!("The text of proposal {proposal} in payments is damaged."));
    assert_says(&drilled, 1, "of the audit record of payments is wrong");
    assert_eq!(count_objects(&owner).await, 0);
}
