//! What was saved before a backup began is there after a restore, and work goes on.

use std::fs::File;
use std::process::Stdio;

use model::instance::InstanceStatus;
use sqlx::PgPool;
use tokio::io::AsyncReadExt;

use super::fixture::{World, ask, assert_says, describe, execute, plain_owner, restore};
use crate::common::Server;
use crate::common::yjs::{Client, document};
use crate::operating::support::{empty_database, quorum, run, succeed, url_of};

/// More than the pipe and the backup's buffers take, in a table that comes before those of texts, votes and pictures.
const BALLAST: &str = "insert into challenges (id, data, tries, expires_at)
    select sha256(n::text::bytea), to_jsonb(case when n = 1 then noise else repeat('x', 1000000) end), 0, now() + interval '1 day'
    from generate_series(1, 14) as n, (select string_agg(md5(i::text), '') as noise from generate_series(1, 12000) as i) as random";

#[testkit::test(slow)]
async fn a_backup_holds_one_moment_while_people_write_vote_and_upload(db: PgPool) {
    let world = World::new(db.clone()).await;
    execute(&world.url, BALLAST).await;
    let (_, proposal) = world.create_design(&world.server).await;
    let mut editor = Client::connect(world.ada.browser.socket_request(&format!("/sync/{proposal}?acks=1")), document()).await;
    editor.until(|client| client.step2_received > 0 && client.step1_received > 0).await;
    let mut backup = quorum(&world.url, &["backup", "-"]);
    editor.insert(0, "Saved before. ").await;
    editor.wait_saved().await;
    let saved = editor.text();

    let mut backup = backup.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut pipe = backup.stdout.take().unwrap();
    let typing = async {
        loop {
            editor.insert(0, "+").await;
            editor.wait_saved().await;
        }
    };
    let mut archive = tokio::select! { first = pipe.read_u8() => vec![first.unwrap()], () = typing => unreachable!() };
    // The backup is now stuck in its transaction, and holds nobody up.
    editor.insert(0, "Too late. ").await;
    editor.wait_saved().await;
    world.accept_design().await;
    let late_picture = world.upload(1).await;
    assert!(backup.try_wait().unwrap().is_none());
    pipe.read_to_end(&mut archive).await.unwrap();
    assert!(backup.wait().await.unwrap().success());

    let (target, file) = (empty_database(&db).await, world.file("piped.tar"));
    std::fs::write(&file, archive).unwrap();
    let restored = run(quorum(&target, &["restore", "-"]).stdin(File::open(&file).unwrap())).await;
    assert_says(&restored, 0, "1 team, 2 designs, 1 picture");
    assert_says(&restored, 0, "--copy");
    assert_eq!(ask(&target, "select count(*) from reviews").await, "1");
    assert_eq!(ask(&target, "select count(*) from challenges").await, "14");
    assert!(succeed(&mut quorum(&target, &["audit", "verify"])).await.contains("all as they were recorded"));
    let server = Server::start(PgPool::connect(&target).await.unwrap()).await;
    assert_eq!(world.get(&server, &format!("/proposals/{proposal}/text")).await.text.trim_start_matches('+'), saved);
    assert_eq!(world.get(&server, &world.picture).await.status, 200);
    assert_eq!(world.get(&server, &late_picture).await.status, 404);
}

#[testkit::test(slow)]
async fn a_plain_owner_gets_every_row_back_and_work_goes_on(db: PgPool) {
    let world = World::new(db.clone()).await;
    execute(&world.url, "insert into jobs (kind, payload, run_at, done_at) values ('old', '{}', now(), now())").await;
    // The server may still be finishing what followed the merge.
    let (file, original) = loop {
        let (before, file) = (describe(&world.url).await, world.back_up().await);
        if describe(&world.url).await == before {
            break (file, before);
        }
    };
    let target = plain_owner(&db, "").await;
    // A server that was started too early has left its tables.
    succeed(&mut quorum(&target, &["migrate"])).await;
    assert_says(&restore(&target, &file, &[]).await, 0, "The audit records are intact.");
    assert_eq!(describe(&target).await, original);
    let backed_up_at = ask(&world.url, "select backed_up_at from instance").await;
    world.server.make_operator(&world.ada).await;
    assert!(world.ada.rpc("operator/status", &[]).await.json::<InstanceStatus>().backed_up_at.is_some());
    assert_eq!(ask(&target, "select backed_up_at from instance where restored_at > backed_up_at").await, backed_up_at);

    let server = Server::start(PgPool::connect(&target).await.unwrap()).await;
    let browser = server.browser().with_cookie(&world.ada.browser.cookies().unwrap());
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"));
    let (number, proposal) = world.create_design(&server).await;
    assert_eq!(number, 102);
    assert_eq!(ask(&target, "select next_proposal > 100 from designs where number = 1").await, "true");
    world.approve_and_merge(&server, &proposal).await;
    execute(&target, "insert into jobs (kind, payload, run_at, done_at) values ('new', '{}', now(), now())").await;
    assert_eq!(ask(&target, "select max(id) filter (where kind = 'new') > max(id) filter (where kind = 'old') from jobs").await, "true");

    assert_says(&restore(&target, &file, &[]).await, 2, "a restore never deletes data");
    assert_eq!(ask(&target, "select count(*) from decisions").await, "2");
}

#[testkit::test(slow, own_database)]
async fn a_copy_sends_no_mail_and_sessions_can_be_ended(db: PgPool) {
    let world = World::new(db.clone()).await;
    let target = empty_database(&db).await;
    let theirs = "create table notes (note text); insert into notes values ('mine')";
    execute(&world.url, theirs).await;
    execute(&target, theirs).await;
    assert_says(&restore(&target, &world.back_up().await, &["--copy", "--end-sessions"]).await, 0, "sends no e-mail");
    assert_eq!(ask(&target, "select (mail_paused, (select count(*) from sessions)) from instance").await, "(t,0)");
    assert_eq!(ask(&target, "select note from notes").await, "mine");
}

#[testkit::test(slow)]
async fn a_restore_is_refused_while_another_quorum_is_connected(db: PgPool) {
    let folder = tempfile::TempDir::new().unwrap();
    let (url, file) = (url_of(&db), folder.path().join("backup.tar"));
    succeed(quorum(&url, &["backup"]).arg(&file)).await;
    let mut other = db.acquire().await.unwrap();
    sqlx::raw_sql("set application_name = 'quorum/0.1.0/38'").execute(&mut *other).await.unwrap();
    assert_says(&restore(&url, &file, &[]).await, 2, "Another Quorum is connected");
}

#[testkit::test(slow)]
async fn an_older_schema_is_backed_up_as_it_is_and_migrated_by_the_restore(db: PgPool) {
    let (old, target, folder) = (empty_database(&db).await, empty_database(&db).await, tempfile::TempDir::new().unwrap());
    let file = folder.path().join("backup.tar");
    assert_says(&run(quorum(&old, &["backup"]).arg(&file)).await, 2, "nothing to back up");
    assert_eq!(folder.path().read_dir().unwrap().count(), 0);
    db::MIGRATIONS.run_to(31, &PgPool::connect(&old).await.unwrap()).await.unwrap();
    execute(&old, "insert into teams (id, slug, name, created_at) values (gen_random_uuid(), 'old', 'Old', now())").await;
    assert_says(&run(quorum(&old, &["backup"]).arg(&file)).await, 0, "1 team");
    assert_eq!(ask(&old, "select max(version) from _sqlx_migrations").await, "31");
    assert_says(&restore(&target, &file, &[]).await, 0, "1 team");
    assert_eq!(ask(&target, "select count(*) from _sqlx_migrations").await, db::MIGRATIONS.iter().count().to_string());
}
