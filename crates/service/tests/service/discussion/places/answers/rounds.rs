//! Two authors fix comments over three rounds. Each edit has a word of its own, by which the oracle knows whose comment it was made for.

use std::collections::BTreeSet;

use api::proposals::{MergeProposal, SendForReview};
use api::threads::ResolveThread;
use api::why::ExplainPassages;
use model::account::Caller;
use model::ids::ThreadId;
use model::review::Verdict;
use model::revision::ComparisonSide::Revision;
use model::thread::{CarriedChange, ChangeChoice, Outcome, Positions};
use platform::clock::Clock;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;
use testkit::world::{SLUG, World, service};

use super::{Scene, edited};

const SENTENCES: usize = 144;
const COMMENTS: usize = 4;

/// One comment, with the marks of the edits that were made for it.
struct Fix {
    thread: ThreadId,
    /// The mark in its own sentence, if that was edited.
    own: Option<String>,
    others: BTreeSet<String>,
    /// What the author's editor has reported while the card was open.
    edits: Vec<Positions>,
}

fn sentence(nth: usize) -> String {
    format!("Part{nth}x keeps old{nth}x for item{nth}x.")
}

/// Paragraphs of four sentences, lists and tables, under several headings.
fn text() -> String {
    let block = |index: usize| {
        let sentences = (4 * index..4 * index + 4).map(sentence);
        let heading = if index.is_multiple_of(4) { format!("## Section {index}\n\n") } else { String::new() };
        heading
            + &match index % 6 {
                2 => sentences.map(|one| format!("- {one}")).collect::<Vec<_>>().join("\n") + "\n\n",
                5 => "| Rule |\n|---|\n".to_owned() + &sentences.map(|one| format!("| {one} |")).collect::<Vec<_>>().join("\n") + "\n\n",
                _ => sentences.collect::<Vec<_>>().join(" ") + "\n\n",
            }
    };
    "# Rules\n\n".to_owned() + &(0..SENTENCES / 4).map(block).collect::<String>()
}

/// Returns the marks that some HTML shows as changed: the new word of an edit or an addition, and the first word of a deleted sentence.
fn marks(html: &str) -> BTreeSet<String> {
    let changed = |tag: &str| {
        html.split(&format!("<{tag}>")).skip(1).map(|rest| rest.split("</").next().unwrap().to_owned()).collect::<Vec<_>>().join(" ")
    };
    let (inserted, deleted) = (changed("ins"), changed("del"));
    let words =
        |text: &str, start: &str| text.split([' ', '.']).filter(|word| word.starts_with(start)).map(str::to_owned).collect::<Vec<_>>();
    [words(&inserted, "new"), words(&deleted, "Part")].concat().into_iter().collect()
}

impl Scene {
    /// Edits, follows or deletes a sentence, and returns the mark of that with what the editor reports.
    async fn change(&self, who: &Caller, nth: usize, kind: usize) -> (String, Vec<Positions>) {
        let (mark, is_prose) = (format!("new{nth}x"), !matches!(nth / 4 % 6, 2 | 5));
        match kind {
            0 if is_prose => (mark.clone(), self.edit(who, &sentence(nth), "", &format!(" Also {mark} applies{nth}x.")).await),
            1 if is_prose => (format!("Part{nth}x"), self.edit(who, &sentence(nth - 1), &format!(" {}", sentence(nth)), "").await),
            _ => (mark.clone(), self.edit(who, &format!("Part{nth}x keeps "), &format!("old{nth}x"), &mark).await),
        }
    }

    /// Each author has one card open, and both type by turns. Some edits are made for no comment.
    async fn fix_two(&self, fixes: &mut [(usize, Fix)], free: &mut Vec<usize>, random: &mut StdRng) {
        let authors = [&self.world.ada, &self.world.di];
        let mut turns: Vec<usize> = (0..2).flat_map(|author| vec![author; random.random_range(0..=3)]).chain([2]).collect();
        turns.shuffle(random);
        for turn in turns {
            let (mark, edits) = self.change(authors[turn % 2], free.pop().unwrap(), random.random_range(0..3)).await;
            if let Some((_, fix)) = fixes.get_mut(turn) {
                fix.others.insert(mark);
                fix.edits.extend(edits);
            }
        }
        for ((nth, fix), who) in fixes.iter_mut().zip(authors) {
            if random.random_bool(0.7) {
                let (mark, edits) = self.change(who, *nth, 2).await;
                fix.own = Some(mark);
                fix.edits.extend(edits);
            }
            let choice: ChangeChoice = edited(fix.edits.clone());
            let offered = self.offer(who, fix.thread, &choice).await;
            let ticked: BTreeSet<String> =
                offered.iter().filter(|change| change.is_ticked).flat_map(|change| marks(&change.html)).collect();
            assert_eq!(ticked, fix.others, "the ticks");
            self.answer(who, fix.thread, Outcome::Done, choice).await;
        }
    }

    /// A change that is in none of the blocks that the cards count as shown stays in the reviewer's list.
    async fn check_card(&self, fix: &Fix, revision: i32, (old, new): (&str, &str)) {
        let diff = self.diff(&self.world.bo, fix.thread, Revision(revision)).await.unwrap();
        assert_eq!(marks(&diff.html), fix.own.iter().cloned().collect(), "the passage");
        let carried = diff.carried.iter().map(|change| match change {
            CarriedChange::Shown { html, .. } => marks(html),
            other => panic!("{other:?}"),
        });
        assert_eq!(carried.flatten().collect::<BTreeSet<_>>(), fix.others, "the carried changes");
        let (_, blocks) = diff.shown.unwrap();
        for (was, is) in blocks.old.iter().zip(&blocks.new) {
            let (was, is) = (&old[was.0 as usize..was.1 as usize], &new[is.0 as usize..is.1 as usize]);
            let only_in = |text: &str, other: &str, start: &str| {
                text.split([' ', '.', '\n'])
                    .filter(|word| word.starts_with(start) && !other.contains(word))
                    .map(str::to_owned)
                    .collect::<Vec<_>>()
            };
            for mark in [only_in(is, old, "new"), only_in(was, new, "Part")].concat() {
                assert!(fix.others.contains(&mark) || fix.own.as_ref() == Some(&mark), "{mark} counts as seen, but is not on the card");
            }
        }
    }

    async fn check_why(&self, fixes: &[Fix]) {
        let world = &self.world;
        let explain = ExplainPassages { team: SLUG.into(), number: self.design, quote: None, version: None, proposal: None };
        let passages = world.service.call(&world.vi, explain).await.unwrap();
        let text = world.text(self.proposal).await;
        for mark in text.split([' ', '.']).filter(|word| word.starts_with("new")) {
            let passage = passages.iter().find(|passage| passage.source.as_ref().is_some_and(|(_, words)| words.contains(mark)));
            let named: Vec<ThreadId> =
                passage.iter().flat_map(|passage| &passage.entries).filter_map(|entry| Some(entry.thread.as_ref()?.id)).collect();
            let made_for = fixes.iter().filter(|fix| fix.others.contains(mark) || fix.own.as_deref() == Some(mark));
            assert_eq!(named, made_for.map(|fix| fix.thread).collect::<Vec<_>>(), "why {mark}");
        }
    }
}

async fn play(world: World, seed: u64) {
    let (scene, mut random) = (Scene::in_world(world, &text()).await, StdRng::seed_from_u64(seed));
    let world @ World { ada, bo, .. } = &scene.world;
    // Every other sentence, because a removal directly beside an addition reads as one rewritten sentence.
    let (mut free, mut all): (Vec<usize>, Vec<Fix>) = ((1..SENTENCES).step_by(2).collect(), Vec::new());
    free.shuffle(&mut random);
    for revision in 2..=4 {
        let (old, mut fixes) = (world.text(scene.proposal).await, Vec::new());
        for nth in free.split_off(free.len() - COMMENTS) {
            let thread = scene.comment(&format!("Part{nth}x keeps old{nth}x")).await;
            fixes.push((nth, Fix { thread, own: None, others: BTreeSet::new(), edits: Vec::new() }));
        }
        for two in fixes.chunks_mut(2) {
            scene.fix_two(two, &mut free, &mut random).await;
        }
        assert_eq!(world.send(scene.proposal).await, Ok(revision));
        world.service.call(&world.di, SendForReview::new(scene.proposal, Vec::new())).await.unwrap();
        for (_, fix) in fixes {
            scene.check_card(&fix, revision, (&old, &world.text(scene.proposal).await)).await;
            world.service.call(bo, ResolveThread { thread: fix.thread, resolved: true }).await.unwrap();
            all.push(fix);
        }
    }
    world.review(bo, scene.proposal, 4, Verdict::Approve).await.unwrap();
    world.service.call(ada, MergeProposal::new(scene.proposal, 4)).await.unwrap();
    scene.check_why(&all).await;
}

#[testkit::test]
async fn each_comment_comes_back_with_its_own_fix(db: PgPool) {
    let (world, (count, first)) = (World::new(db).await, cases("QUORUM_ANSWERS", 1));
    for seed in first..first + count {
        println!("seed {seed}");
        // A new service, because accounts have a limit of comments in each.
        play(World { service: service(&world.db, Clock::system()), ..world.clone() }, seed).await;
    }
}
