//! What Send says of a Done that shows no change.

use api::threads::{ChooseChanges, ListEmptyAnswers};
use model::account::Caller;
use model::thread::{ChangeChoice, EmptyAnswer, Outcome};
use sqlx::PgPool;
use testkit::world::World;

use super::page::Page;
use super::{Scene, TEXT, tagged};

impl Scene {
    pub(super) async fn empty_answers(&self, who: &Caller) -> Vec<EmptyAnswer> {
        self.world.service.call(who, ListEmptyAnswers { proposal: self.proposal }).await.unwrap()
    }
}

#[testkit::test]
async fn send_names_a_done_without_a_change_and_offers_what_no_answer_carries_newest_first(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, di, .. } = &scene.world;
    let (fixed, carrying) = (scene.comment("five").await, scene.comment("a request").await);
    let (empty, declined) = (scene.comment("Disable endpoint").await, scene.comment("Flow").await);
    let mut page = Page::open(&scene, ada);
    page.edit(fixed, "We retry ", "five", "eight").await;
    page.edit(carrying, "## ", "Rollout", "Rollout plan").await;
    scene.edit(di, "We start in ", "May", "June").await;
    scene.edit(ada, "a request.", " It has a body.", "").await;
    scene.edit(ada, "is told.", "", " Each has a key.").await;
    scene.edit(ada, "# ", "Hooks", "Hooks today").await;
    for thread in [fixed, carrying, empty] {
        page.done(thread).await;
    }
    scene.answer(ada, declined, Outcome::WontDo, ChangeChoice::default()).await;

    let [EmptyAnswer { thread, by: None, offered }] = &scene.empty_answers(ada).await[..] else { panic!("one Done is empty") };
    let words = offered.iter().map(|change| [tagged(&change.html, "del"), tagged(&change.html, "ins")].concat().join(" "));
    assert_eq!(*thread, empty);
    assert_eq!(words.collect::<Vec<_>>(), ["today", "Each has a key.", "It has a body.", "May June"]);
    let seen = scene.empty_answers(di).await;
    assert!(matches!(&seen[..], [EmptyAnswer { by: Some(_), offered, .. }] if offered.is_empty()), "{seen:?}");

    let choice = ChangeChoice { ticked: vec![offered[1].name.clone()], ..ChangeChoice::default() };
    world.service.call(ada, ChooseChanges { thread: empty, choice }).await.unwrap();
    assert_eq!(scene.empty_answers(ada).await, []);
    scene.edit(ada, "is told.", " Each has a key.", "").await;
    assert_eq!(scene.empty_answers(ada).await.len(), 1, "a change that was undone shows nothing");
    world.send(scene.proposal).await.unwrap();
    assert_eq!(scene.inserted(bo, empty).await, [""; 0]);
}
