//! The server gets `kill -9` at each commit of each write.

use sqlx::PgPool;
use testkit::commits::Commits;
use testkit::world::wait_for_blocked_queries;

use super::is_listed;
use super::writes::{Scene, WRITES};
use crate::common::TestResponse;
use crate::rooms::process::Process;

#[testkit::test(own_database)]
#[ignore = "exhaustive: make prove ONLY=writes"]
async fn a_write_is_whole_or_a_retry_completes_it_after_a_kill_at_any_commit(db: PgPool) {
    let (mut commits, scene) = (Commits::watch(&db).await, Scene::new(db.clone()).await);
    let (world, mail) = (&scene.world, scene.server.mail.as_ref().unwrap().url());
    for ((name, prepare), is_lost) in WRITES.into_iter().flat_map(|write| [(write, true), (write, false)]) {
        for nth in 1.. {
            let write = prepare(&scene).await;
            world.service.run_due_jobs().await.unwrap();
            scene.settle().await;
            let mut process = Process::start_with(&db, &[("QUORUM_SMTP_URL", &mail), ("QUORUM_MAIL_FROM", "quorum@example.org")]).await;
            let before = (commits.dump().await, write.stored_text(world).await);
            commits.pause_at(nth).await;
            let is_answered = tokio::select! {
                _ = write.request(&format!("http://{}", process.host_and_port())).send() => true,
                () = wait_for_blocked_queries(&db, 1) => false,
            };
            process.kill();
            if is_lost {
                commits.lose_paused().await;
            }
            commits.resume().await;
            commits.take().await;
            if is_lost && nth == 1 {
                assert!((commits.dump().await, write.stored_text(world).await) == before, "{name} left something behind");
            }
            if !is_answered && (is_lost || is_listed(name)) {
                TestResponse::send(write.request(&scene.server.url)).await;
            }
            assert!(write.is_done(world).await, "{name} is not whole after a kill at commit {nth}");
            if is_answered || !is_listed(name) {
                assert!(nth > 1 || !is_answered, "{name} commits nothing");
                break;
            }
        }
    }
}
