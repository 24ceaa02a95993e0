//! Each write is cut off at each of its commits.

use sqlx::PgPool;
use testkit::commits::Commits;

use super::writes::{Prepare, Scene, WRITES};
use super::{check_commits, is_listed};
use crate::common::TestResponse;

/// Lets a write fail from each commit of `places` on, until it succeeds. Returns the problems.
async fn interrupt(
    scene: &Scene,
    commits: &mut Commits,
    (name, prepare): (&str, Prepare),
    places: impl Iterator<Item = i32>,
) -> Vec<String> {
    let (world, mut wrong) = (&scene.world, Vec::new());
    for nth in places {
        let write = prepare(scene).await;
        scene.settle().await;
        let before = (commits.dump().await, write.stored_text(world).await);
        commits.fail_from(nth).await;
        let answer = TestResponse::send(write.request(&scene.server.url)).await;
        let written = commits.take().await;
        if answer.status != 500 {
            wrong
                .extend((answer.status >= 300 || nth == 1).then(|| format!("{name} from commit {nth}: {} {}", answer.status, answer.text)));
            wrong.extend((!write.is_done(world).await).then(|| format!("{name} is not whole after its answer")));
            wrong.extend(check_commits(name, &written));
            break;
        }
        if (nth == 1 || !is_listed(name)) && (commits.dump().await, write.stored_text(world).await) != before {
            wrong.push(format!("{name} left {written:?} behind when commit {nth} failed"));
        }
        let again = TestResponse::send(write.request(&scene.server.url)).await;
        if !write.is_done(world).await {
            wrong.push(format!("{name} is not whole after commit {nth} failed and a retry got {} {}", again.status, again.text));
        }
    }
    wrong
}

#[testkit::test(slow, own_database)]
async fn a_write_that_is_cut_off_at_any_commit_did_not_happen_or_a_retry_completes_it(db: PgPool) {
    let (mut commits, scene, mut wrong) = (Commits::watch(&db).await, Scene::new(db).await, Vec::new());
    for write in WRITES {
        wrong.extend(interrupt(&scene, &mut commits, write, 1..).await);
    }
    wrong.extend(interrupt(&scene, &mut commits, SAMPLE, [20].into_iter()).await);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

const SAMPLE: (&str, Prepare) = ("/rpc/accounts/load_sample", |scene| Box::pin(scene.load_sample()));

#[testkit::test(own_database)]
#[ignore = "exhaustive: make prove ONLY=writes"]
async fn a_retry_loads_the_sample_after_any_of_its_commits(db: PgPool) {
    let (mut commits, scene) = (Commits::watch(&db).await, Scene::new(db).await);
    assert_eq!(interrupt(&scene, &mut commits, SAMPLE, 1..).await, [""; 0]);
}
