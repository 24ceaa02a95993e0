//! Two authors fix comments over three rounds. Each edit has a word of its own, by which the oracle knows whose comment it was made for.
//!
//! In each round two comments share a sentence. The authors reload, fix after Done, and continue a fix when the next card is open.

use std::collections::BTreeSet;

use api::proposals::{MergeProposal, SendForReview};
use api::threads::ResolveThread;
use api::why::{ExplainPassages, GetPassageHistory};
use model::account::Caller;
use model::ids::ThreadId;
use model::review::Verdict;
use model::revision::ComparisonSide::Revision;
use model::thread::{CarriedChange, Positions};
use model::why::ExplainedText;
use platform::clock::Clock;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;
use testkit::world::{SLUG, World, service};

use super::page::Page;
use super::{Scene, tagged};

const SENTENCES: usize = 144;

/// One comment, with the marks of the edits that were made for it.
struct Fix {
    thread: ThreadId,
    /// Its sentence, and the word that ends its passage.
    nth: usize,
    word: &'static str,
    /// The mark in its own passage, if that was edited.
    own: Option<String>,
    others: BTreeSet<String>,
}

impl Fix {
    fn marks(&self) -> BTreeSet<String> {
        self.others.iter().chain(&self.own).cloned().collect()
    }
}

fn sentence(nth: usize) -> String {
    format!("Part{nth}x keeps old{nth}x for item{nth}x and keeps was{nth}x in box{nth}x.")
}

fn is_prose(nth: usize) -> bool {
    !matches!(nth / 4 % 6, 2 | 5)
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
    let (inserted, deleted) = (tagged(html, "ins").join(" "), tagged(html, "del").join(" "));
    let words =
        |text: &str, start: &str| text.split([' ', '.']).filter(|word| word.starts_with(start)).map(str::to_owned).collect::<Vec<_>>();
    [words(&inserted, "new"), words(&deleted, "Part")].concat().into_iter().collect()
}

/// The authors' work in one round.
struct Work<'s> {
    scene: &'s Scene,
    pages: [Page<'s>; 2],
    /// The sentences that nobody has touched.
    free: Vec<usize>,
    /// For each author, the last words of a sentence in which they made a fix that has its Done.
    fixed: [Option<String>; 2],
    /// The marks of the edits that belong to no answer, oldest first.
    strays: Vec<String>,
    random: StdRng,
}

impl Work<'_> {
    /// Changes a free sentence with a card open, and perhaps reloads. Returns the words after which the fix can be continued.
    async fn fix_elsewhere(&mut self, author: usize, fix: &mut Fix) -> Option<String> {
        let (nth, kind) = (self.free.pop().unwrap(), self.random.random_range(0..3));
        let (mark, edits) = self.scene.change(self.pages[author].who, nth, kind).await;
        fix.others.insert(mark);
        self.pages[author].report(fix.thread, edits).await;
        if self.random.random_bool(0.4) {
            self.pages[author].reload().await;
        }
        [Some(format!("applies{nth}x.")), None, Some(format!("box{nth}x."))].into_iter().nth(kind).flatten().filter(|_| is_prose(nth))
    }

    /// Replaces the last word of the passage, adds a word at its edge, or leaves it alone.
    async fn fix_passage(&mut self, author: usize, fix: &mut Fix) -> Option<String> {
        let Fix { thread, nth, word, .. } = *fix;
        let (old, mark) = (format!("{word}{nth}x"), format!("new{nth}{word}"));
        match self.random.random_range(0..4) {
            0 => return None,
            1 => {
                self.pages[author].edit(thread, &old, "", &format!(" {mark}")).await;
                fix.others.insert(mark);
            }
            _ => {
                self.pages[author].edit(thread, "keeps ", &old, &mark).await;
                fix.own = Some(mark);
            }
        }
        is_prose(nth).then(|| format!("box{nth}x."))
    }

    /// Each author has one card open, and both type by turns. Some edits are made for no comment.
    async fn fix_two(&mut self, fixes: &mut [Fix]) {
        let (stray, _) = self.scene.change(self.pages[1].who, self.free.pop().unwrap(), self.random.random_range(0..3)).await;
        self.strays.push(stray);
        for (author, fix) in fixes.iter().enumerate() {
            if let Some(end) = self.fixed[author].take() {
                let mark = format!("new{}more{author}", self.free.len());
                self.pages[author].edit(fix.thread, &end, "", &format!(" And {mark} follows.")).await;
                self.strays.push(mark);
            }
        }
        let mut turns: Vec<usize> = (0..2).flat_map(|author| vec![author; self.random.random_range(0..=2)]).collect();
        turns.shuffle(&mut self.random);
        for author in turns {
            self.fixed[author] = self.fix_elsewhere(author, &mut fixes[author]).await;
        }
        for (author, fix) in fixes.iter_mut().enumerate() {
            let in_passage = self.fix_passage(author, fix).await;
            self.fixed[author] = self.fixed[author].take().or(in_passage);
            self.check_ticks(author, fix).await;
            self.pages[author].done(fix.thread).await;
            if self.random.random_bool(0.4) {
                self.fix_elsewhere(author, fix).await;
                self.check_ticks(author, fix).await;
                self.pages[author].pause().await;
            }
        }
    }

    async fn check_ticks(&self, author: usize, fix: &Fix) {
        let offered = self.pages[author].offer(fix.thread).await;
        let ticked: BTreeSet<String> = offered.iter().filter(|change| change.is_ticked).flat_map(|change| marks(&change.html)).collect();
        assert_eq!(ticked, fix.others, "the ticks: {offered:#?}");
    }

    async fn check_send(&mut self, fixes: &[Fix]) {
        let empty = self.scene.empty_answers(self.pages[0].who).await;
        let expected = fixes.iter().filter(|fix| fix.marks().is_empty()).map(|fix| fix.thread);
        assert_eq!(empty.iter().map(|answer| answer.thread).collect::<BTreeSet<_>>(), expected.collect(), "the empty answers");
        let newest_first: Vec<String> = self.strays.drain(..).rev().collect();
        for answer in empty.iter().filter(|answer| answer.by.is_none()) {
            assert_eq!(answer.offered.iter().flat_map(|change| marks(&change.html)).collect::<Vec<_>>(), newest_first, "what Send offers");
        }
    }
}

impl Scene {
    /// Edits, follows or deletes a sentence, and returns the mark of that with what the editor reports.
    async fn change(&self, who: &Caller, nth: usize, kind: usize) -> (String, Vec<Positions>) {
        let mark = format!("new{nth}x");
        match kind {
            0 if is_prose(nth) => (mark.clone(), self.edit(who, &sentence(nth), "", &format!(" Also {mark} applies{nth}x.")).await),
            1 if is_prose(nth) => (format!("Part{nth}x"), self.edit(who, &sentence(nth - 1), &format!(" {}", sentence(nth)), "").await),
            _ => (mark.clone(), self.edit(who, &format!("Part{nth}x keeps "), &format!("old{nth}x"), &mark).await),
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
                assert!(fix.marks().contains(&mark), "{mark} counts as seen, but is not on the card");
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
            let named: BTreeSet<ThreadId> =
                passage.iter().flat_map(|passage| &passage.entries).filter_map(|entry| Some(entry.thread.as_ref()?.id)).collect();
            let stands_there = |fix: &Fix| ["old", "was"].iter().any(|word| mark == format!("new{}{word}", fix.nth));
            let made_for = fixes.iter().filter(|fix| fix.others.contains(mark) || stands_there(fix));
            assert_eq!(named, made_for.map(|fix| fix.thread).collect(), "why {mark}");
        }
        for fix in fixes {
            let text = ExplainedText::Accepted { team: SLUG.into(), number: self.design, version: 1 };
            let history = world.service.call(&world.vi, GetPassageHistory { text, id: fix.thread }).await.unwrap();
            let entry = history.entries.into_iter().filter_map(|entry| entry.thread).find(|thread| thread.id == fix.thread).unwrap();
            assert_eq!(marks(&entry.change.unwrap_or_default()), fix.marks(), "the change in Why");
        }
    }
}

async fn play(world: World, seed: u64) {
    let (scene, mut random) = (Scene::in_world(world, &text()).await, StdRng::seed_from_u64(seed));
    let world @ World { ada, bo, di, .. } = &scene.world;
    // Every other sentence, because a removal directly beside an addition reads as one rewritten sentence.
    let (mut free, mut all): (Vec<usize>, Vec<Fix>) = ((1..SENTENCES).step_by(2).collect(), Vec::new());
    free.shuffle(&mut random);
    let pages = [ada, di].map(|who| Page::open(&scene, who));
    let mut work = Work { scene: &scene, pages, free, fixed: [None, None], strays: Vec::new(), random };
    for revision in 2..=4 {
        let (old, mut fixes) = (world.text(scene.proposal).await, Vec::new());
        let [shared, second, third] = [(); 3].map(|()| work.free.pop().unwrap());
        for (nth, word) in [(shared, "old"), (shared, "was"), (second, "old"), (third, "was")] {
            let thread = scene.comment(&format!("keeps {word}{nth}x")).await;
            fixes.push(Fix { thread, nth, word, own: None, others: BTreeSet::new() });
        }
        fixes.shuffle(&mut work.random);
        work.fixed = [None, None];
        for two in fixes.chunks_mut(2) {
            work.fix_two(two).await;
        }
        work.check_send(&fixes).await;
        assert_eq!(world.send(scene.proposal).await, Ok(revision));
        world.service.call(di, SendForReview::new(scene.proposal, Vec::new())).await.unwrap();
        for fix in fixes {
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
