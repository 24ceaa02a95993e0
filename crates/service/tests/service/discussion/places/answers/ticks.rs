//! What an open card ticks after a reload, after Done, and next to another answer's fix.

use api::threads::AnswerPoint;
use model::review::Verdict;
use model::thread::{ChangeChoice, Outcome};
use sqlx::PgPool;
use testkit::world::World;

use super::page::Page;
use super::{Scene, TEXT};

const NOTHING: [&str; 0] = [];

#[testkit::test]
async fn ticks_outlast_a_reload_but_not_their_round(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let (world @ World { ada, bo, .. }, thread) = (&scene.world, scene.comment("a request").await);
    let (mut page, mut other_tab) = (Page::open(&scene, ada), Page::open(&scene, ada));
    other_tab.edit(thread, "We retry ", "five", "eight").await;
    page.edit(thread, "We start in ", "May", "June").await;
    page.edit(thread, "is told.", "", " Each has a key.").await;
    page.tick(thread, "June", false).await;
    page.tick(thread, "eight", true).await;
    page.reload().await;
    page.done(thread).await;
    assert_eq!(scene.inserted(ada, thread).await, ["eight", "Each has a key."]);

    world.send(scene.proposal).await.unwrap();
    world.service.call(bo, AnswerPoint::new(thread, Outcome::NotYet, "More.")).await.unwrap();
    world.review(bo, scene.proposal, 2, Verdict::RequestChanges).await.unwrap();
    scene.edit(ada, "We retry eight", "", "een").await;
    other_tab.reload().await;
    assert_eq!(other_tab.ticked(thread).await, NOTHING);
}

#[testkit::test]
async fn a_fix_after_done_is_ticked_until_the_answer_is_sent(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, .. } = &scene.world;
    let (done, declined) = (scene.comment("a request").await, scene.comment("a body").await);
    let mut page = Page::open(&scene, ada);
    page.done(done).await;
    scene.answer(ada, declined, Outcome::WontDo, ChangeChoice::default()).await;
    page.edit(declined, "We retry ", "five", "eight").await;
    page.edit(done, "is told.", "", " Each has a key.").await;
    page.tick(done, "Each has a key.", false).await;
    page.edit(done, "Each has a ", "key", "secret").await;
    assert_eq!(page.ticked(done).await, NOTHING, "what was unticked stays so");

    page.report(done, scene.edit(ada, "We start in ", "May", "June").await).await;
    page.reload().await;
    world.send(scene.proposal).await.unwrap();
    page.edit(done, "# ", "Hooks", "Webhooks").await;
    assert_eq!(scene.inserted(bo, done).await, ["June"]);
    assert_eq!(scene.inserted(bo, declined).await, NOTHING);
}

#[testkit::test]
async fn an_edit_that_continues_another_answers_fix_is_offered_and_not_ticked(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let World { ada, di, .. } = &scene.world;
    let (first, second, next) = (scene.comment("five").await, scene.comment("a request").await, scene.comment("Disable endpoint").await);
    let (mut page, mut co_author) = (Page::open(&scene, ada), Page::open(&scene, di));
    page.edit(first, "We retry ", "five", "eight").await;
    page.done(first).await;
    scene.edit(di, "# ", "Hooks", "Webhooks").await;
    co_author.edit(second, "is told.", "", " Each has a key.").await;
    co_author.done(second).await;
    for (before, deleted, typed) in [
        ("eight times", "", " daily"),
        ("daily.", "", " That covers an hour."),
        ("Each has a ", "key", "secret"),
        ("a secret.", "", " It is long. Owners rotate it."),
        ("rotate it.", "", "\n\nSupport cannot read it."),
    ] {
        page.edit(next, before, deleted, typed).await;
        assert_eq!(page.ticked(next).await, NOTHING, "{typed}");
    }
    assert_eq!(page.offer(next).await.iter().filter(|change| change.is_likely).count(), 5);
    assert_eq!(scene.inserted(ada, second).await, ["Each has a secret."]);
    page.edit(next, "We start in ", "May", "June").await;
    assert_eq!(page.ticked(next).await, ["June"]);

    page.edit(first, "an hour.", "", " Then we stop.").await;
    assert_eq!(scene.inserted(ada, first).await, ["eight", "Then we stop."]);
}
