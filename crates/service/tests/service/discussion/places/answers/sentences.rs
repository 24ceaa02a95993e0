//! Several comments in one sentence.

use api::suggestions::AcceptAllSuggestions;
use api::threads::PostReply;
use model::revision::ComparisonSide::Live;
use model::thread::{ChangeChoice, Outcome};
use sqlx::PgPool;
use testkit::world::World;

use super::Scene;
use super::page::Page;

const TEXT: &str = "# Hooks\n\nWe retry five times, and every request times out after 30 seconds.\n";

#[testkit::test]
async fn a_fix_for_one_comment_does_not_show_on_the_other_card_of_its_sentence(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, .. } = &scene.world;
    let (retries, timeout) = (scene.comment("five times").await, scene.comment("30 seconds").await);
    let mut page = Page::open(&scene, ada);
    page.edit(retries, "retry ", "five", "eight").await;
    page.edit(retries, "eight times", "", " with jitter").await;
    page.done(retries).await;
    for outcome in [Outcome::WontDo, Outcome::Done] {
        scene.answer(ada, timeout, outcome, ChangeChoice::default()).await;
        let diff = scene.diff(ada, timeout, Live).await.unwrap();
        assert!(!diff.changed && diff.carried.is_empty() && scene.inserted(ada, timeout).await.is_empty(), "{diff:?}");
    }

    page.edit(timeout, "30 seconds", "", " at most").await;
    world.send(scene.proposal).await.unwrap();
    assert_eq!(scene.inserted(bo, retries).await, ["eight", "with jitter"]);
    assert_eq!(scene.inserted(bo, timeout).await, ["at most"]);
    for thread in [retries, timeout] {
        assert_eq!(scene.diff(bo, thread, Live).await.unwrap().shown.unwrap().1.new, [], "neither card shows the whole paragraph");
    }
}

#[testkit::test]
async fn a_programs_quote_takes_its_own_words_of_a_shared_sentence(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, .. } = &scene.world;
    let (retries, request, timeout) = (scene.comment("five").await, scene.comment("every request").await, scene.comment("seconds").await);
    let sentence = "We retry eight times, and every request fails out after 30 seconds at most.";
    world.write(ada, scene.proposal, &format!("# Hooks\n\n{sentence}\n")).await;
    for (thread, quote, expected) in
        [(retries, "retry eight", &["eight"][..]), (timeout, "seconds at most", &["at most"]), (request, sentence, &["fails", "at most"])]
    {
        let reply = PostReply { thread, body: "Yes.".into(), outcome: Some(Outcome::Done), once: true, changes: vec![quote.into()] };
        world.service.call(ada, reply).await.unwrap();
        assert_eq!(scene.inserted(bo, thread).await, expected, "{quote}");
    }
}

#[testkit::test]
async fn an_accepted_suggestion_shows_the_words_that_it_adds_to_its_passage(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, .. } = &scene.world;
    let thread = world.suggest(scene.proposal, "five times", "at most five times").await;
    world.service.call(ada, AcceptAllSuggestions { proposal: scene.proposal }).await.unwrap();
    scene.edit(ada, "after ", "30", "10").await;
    assert_eq!(scene.inserted(bo, thread).await, ["at most"]);
}
