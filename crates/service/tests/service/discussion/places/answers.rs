//! The changes that an answer carries.

use api::texts::{EditText, TextEdit};
use api::threads::{AnswerPoint, ChooseChanges, DiffPoints, OfferChanges, PostReply};
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide::{self, Live, Revision};
use model::thread::{CarriedChange, ChangeChoice, Kind, OfferedChange, Outcome, PointDiff, Positions};
use sqlx::PgPool;
use testkit::world::{World, conflict_code, invalid_field};

mod page;
mod rounds;
mod sending;
mod sentences;
mod ticks;

const TEXT: &str = "# Hooks\n\n## Flow\n\nWe send a request. It has a body.\n\nWe retry five times.\n\n## Rollout\n\nWe start in May. \
                    Nobody is told.\n\n```mermaid\ngraph LR\n  a[Fail] --> b[Disable endpoint]\n```\n";

struct Scene {
    world: World,
    design: i32,
    proposal: ProposalId,
}

impl Scene {
    async fn new(db: PgPool, text: &str) -> Self {
        Self::in_world(World::new(db).await, text).await
    }

    async fn in_world(world: World, text: &str) -> Self {
        let (design, proposal) = world.create_design().await;
        world.write(&world.ada, proposal, text).await;
        world.send(proposal).await.unwrap();
        Self { world, design, proposal }
    }

    async fn comment(&self, quote: &str) -> ThreadId {
        self.world.start_thread(&self.world.bo, self.proposal, quote, Kind::Question).await
    }

    /// Replaces `deleted` after `before` by `typed`, and returns what the editor reports of that edit.
    async fn edit(&self, who: &Caller, before: &str, deleted: &str, typed: &str) -> Vec<Positions> {
        let positions = async |words: &str| {
            let edit = self.world.suggested_edit(self.proposal, words.trim(), "").await;
            (edit.start, edit.end)
        };
        let gone = if deleted.is_empty() { None } else { Some(positions(deleted).await) };
        let edits = vec![TextEdit { old: format!("{before}{deleted}"), new: format!("{before}{typed}") }];
        self.world.service.call(who, EditText { proposal: self.proposal, edits }).await.unwrap();
        gone.into_iter().chain(if typed.is_empty() { None } else { Some(positions(typed).await) }).collect()
    }

    async fn offer(&self, who: &Caller, thread: ThreadId, choice: &ChangeChoice) -> Vec<OfferedChange> {
        self.world.service.call(who, OfferChanges { thread, choice: choice.clone() }).await.unwrap()
    }

    async fn answer(&self, who: &Caller, thread: ThreadId, outcome: Outcome, changes: ChangeChoice) {
        self.world.service.call(who, AnswerPoint { id: None, thread, outcome, body: "See.".into(), shared: true, changes }).await.unwrap();
    }

    async fn diff(&self, who: &Caller, thread: ThreadId, to: ComparisonSide) -> Option<PointDiff> {
        self.world.service.call(who, DiffPoints { proposal: self.proposal, to, threads: vec![thread] }).await.unwrap().pop()
    }

    async fn carried(&self, who: &Caller, thread: ThreadId, to: ComparisonSide) -> Vec<String> {
        let describe =
            |change| if let CarriedChange::Shown { section, html } = change { format!("{section}: {html}") } else { format!("{change:?}") };
        self.diff(who, thread, to).await.into_iter().flat_map(|diff| diff.carried).map(describe).collect()
    }

    /// Returns the words that a card marks as inserted in the live text.
    async fn inserted(&self, who: &Caller, thread: ThreadId) -> Vec<String> {
        let own = self.diff(who, thread, Live).await.map_or_default(|diff| diff.html);
        tagged(&(own + &self.carried(who, thread, Live).await.concat()), "ins")
    }
}

fn edited(edited: Vec<Positions>) -> ChangeChoice {
    ChangeChoice { edited, ..ChangeChoice::default() }
}

fn ticks(offered: &[OfferedChange]) -> Vec<bool> {
    offered.iter().map(|change| change.is_ticked).collect()
}

/// Returns the words in one kind of tag.
fn tagged(html: &str, tag: &str) -> Vec<String> {
    html.split(&format!("<{tag}>")).skip(1).map(|rest| rest.split("</").next().unwrap().trim().to_owned()).collect()
}

#[testkit::test]
async fn a_chosen_change_is_private_until_it_is_sent_and_then_follows_later_edits(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let (world @ World { ada, bo, .. }, thread) = (&scene.world, scene.comment("a request").await);
    let mut edits = scene.edit(ada, "We send a ", "", "signed ").await;
    edits.extend(scene.edit(ada, "May.", "", " Each has a key.").await);
    scene.answer(ada, thread, Outcome::Done, edited(edits)).await;
    assert_eq!(scene.carried(ada, thread, Live).await, ["Rollout: <ins>Each has a key.</ins>"]);
    assert_eq!(scene.carried(ada, thread, Revision(1)).await, ["Later"]);
    assert_eq!(scene.carried(bo, thread, Live).await, [""; 0]);

    world.send(scene.proposal).await.unwrap();
    assert_eq!(conflict_code(world.service.call(ada, ChooseChanges { thread, choice: ChangeChoice::default() }).await), "already-sent");
    scene.edit(ada, "Each has a ", "key", "secret").await;
    assert_eq!(scene.carried(bo, thread, Revision(2)).await, ["Rollout: <ins>Each has a key.</ins>"]);
    assert_eq!(scene.carried(bo, thread, Live).await, ["Rollout: <ins>Each has a secret.</ins>"]);
    scene.edit(ada, "May.", " Each has a secret.", "").await;
    assert_eq!(scene.carried(bo, thread, Live).await, ["Undone"]);
}

#[testkit::test]
async fn the_card_ticks_up_to_three_own_changes_outside_other_comments_and_the_author_can_alter_that(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let (world @ World { ada, .. }, thread) = (&scene.world, scene.comment("Disable endpoint").await);
    scene.comment("five times").await;
    let mut edits = scene.edit(ada, "We retry ", "five", "eight").await;
    edits.extend(scene.edit(ada, "b[Disable endpoint]", "", "\n  b --> c[Mail the owner]").await);
    edits.extend(scene.edit(ada, "May.", " Nobody is told.", "").await);
    edits.extend(scene.edit(ada, "a body.", "", "\n\nOne more. Two more. Three more. Four more.").await);
    let offered = scene.offer(ada, thread, &edited(edits.clone())).await;
    assert_eq!(ticks(&offered), [true, true, true, true, false, true, true], "a new paragraph counts once: {offered:#?}");
    edits.extend(scene.edit(ada, "We start in ", "May", "June").await);
    let offered = scene.offer(ada, thread, &edited(edits.clone())).await;
    assert_eq!(ticks(&offered), [false; 8]);

    let named = |words: &str| vec![offered.iter().find(|change| change.html.contains(words)).unwrap().name.clone()];
    scene.answer(ada, thread, Outcome::Done, ChangeChoice { ticked: [named("Mail"), named("eight")].concat(), ..edited(edits) }).await;
    let choice = ChangeChoice { ticked: named("Nobody"), unticked: named("eight"), edited: vec![] };
    world.service.call(ada, ChooseChanges { thread, choice }).await.unwrap();
    let carried = scene.carried(ada, thread, Live).await;
    assert!(
        matches!(&carried[..], [gone, part] if gone == "Rollout: <del>Nobody is told.</del>" && part.contains("Mail the owner")),
        "{carried:?}"
    );

    scene.answer(ada, thread, Outcome::WontDo, ChangeChoice { ticked: named("Mail"), ..ChangeChoice::default() }).await;
    assert_eq!(scene.carried(ada, thread, Live).await, [""; 0]);
}

#[testkit::test]
async fn a_long_addition_is_not_ticked_and_changes_that_a_card_cuts_off_do_not_count_as_seen(db: PgPool) {
    let sentences = |word: &str, count: usize| (0..count).map(|nth| format!("Rule {nth} is {word} here.")).collect::<Vec<_>>().join(" ");
    let scene = Scene::new(db, &format!("# Rules\n\n{}\n\nThe end.\n", sentences("old", 9))).await;
    let (world @ World { ada, .. }, thread) = (&scene.world, scene.comment(&sentences("old", 8)).await);
    let edits = scene.edit(ada, "The end.", "", &format!("\n\n{}", "More words follow. ".repeat(60).trim())).await;
    assert_eq!(ticks(&scene.offer(ada, thread, &edited(edits)).await), [false; 60]);

    world.write(ada, scene.proposal, &format!("# Rules\n\n{}\n\nThe end.\n", sentences("new", 9))).await;
    let ticked = scene.offer(ada, thread, &ChangeChoice::default()).await.into_iter().map(|change| change.name).collect();
    scene.answer(ada, thread, Outcome::Done, ChangeChoice { ticked, ..ChangeChoice::default() }).await;
    let diff = scene.diff(ada, thread, Live).await.unwrap();
    assert_eq!((diff.carried.len(), diff.shown.unwrap().1.new), (1, Vec::new()));
}

#[testkit::test]
async fn a_program_names_its_changes_by_quotes_also_for_a_comment_on_the_whole_text(db: PgPool) {
    let scene = Scene::new(db, TEXT).await;
    let world @ World { ada, bo, .. } = &scene.world;
    let thread = world
        .service
        .call(bo, api::threads::CommentOnQuote { proposal: scene.proposal, quote: String::new(), body: "Vague.".into(), kind: None });
    let thread = thread.await.unwrap();
    world.write(ada, scene.proposal, &TEXT.replace("five", "eight").replace("May", "June").replace(" It has a body.", "")).await;
    let reply = async |outcome, quotes: &[&str]| {
        let changes = quotes.iter().map(ToString::to_string).collect();
        world.service.call(ada, PostReply { thread, body: "Yes.".into(), outcome: Some(outcome), once: true, changes }).await
    };
    let several = reply(Outcome::Done, &["We"]).await.unwrap_err().to_string();
    assert_eq!(several, "“We” is in several changes. Quote one of these: “We retry eight times.”, “We start in June.”");
    assert_eq!(conflict_code(reply(Outcome::Done, &["a request"]).await), "change-not-found");
    assert_eq!(invalid_field(reply(Outcome::WontDo, &["June"]).await), "changes");
    reply(Outcome::Done, &["in\nJune", "a body"]).await.unwrap();
    assert_eq!(
        scene.carried(bo, thread, Live).await,
        ["Flow: <del>It has a body.</del>", "Rollout: We start in <del>May</del><ins>June</ins>."]
    );
}
