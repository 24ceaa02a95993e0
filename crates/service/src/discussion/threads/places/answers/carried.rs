//! What has become of the changes that answers carry, in the text on the screen.

use std::collections::{BTreeMap, BTreeSet};

use db::answer_changes::{AnswerRow, ChosenChange};
use db::threads::ThreadRow;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::thread::{Blocks, CarriedChange, PointDiff};

use super::super::texts::ThreadTexts;
use super::{ChangeList, TextPair, stand_in};
use crate::{Result, Service};

/// What one thread's answers carry, counted from one revision.
pub(crate) struct Carried {
    pub thread: ThreadId,
    revision: i32,
    changes: Vec<CarriedChange>,
    /// The blocks whose changes the card shows whole.
    blocks: Blocks,
    /// The UTF-16 ranges of the changes' sentences in the later text. A removed sentence has the empty range at its block.
    pub places: Vec<(u32, u32)>,
}

/// A chosen change, with its answer and the index of its stand-in.
type Chosen<'a> = (usize, &'a AnswerRow, &'a ChosenChange);

impl Carried {
    /// Returns the changes that did not come with the thread to this proposal, which has no text to compare them with.
    fn moved(answer: &AnswerRow, proposal: ProposalId) -> Option<Self> {
        let changes: Vec<_> = answer.changes.iter().filter(|change| change.proposal != proposal).map(|_| CarriedChange::Moved).collect();
        (!changes.is_empty()).then(|| Self { thread: answer.thread, revision: 0, changes, blocks: Blocks::default(), places: Vec::new() })
    }

    /// Adds the changes to their thread's diff. A thread about the whole text has no diff without them.
    pub(in crate::discussion::threads::places) fn add_to(self, diffs: &mut Vec<PointDiff>) {
        let Self { thread, revision, changes, blocks, .. } = self;
        if let Some(diff) = diffs.iter_mut().find(|diff| diff.thread == thread) {
            diff.carried.extend(changes);
            if let Some((_, shown)) = diff.shown.as_mut().filter(|(own, _)| *own == revision) {
                shown.add(&blocks);
            }
        } else {
            let shown = Some((revision, blocks));
            diffs.push(PointDiff { thread, html: String::new(), changed: false, is_same_text: false, shown, carried: changes });
        }
    }
}

impl Service {
    /// `rows` has at least the threads of the `answers`.
    pub(crate) async fn find_carried(
        &self,
        proposal: ProposalId,
        rows: &[ThreadRow],
        answers: &[AnswerRow],
        to: ComparisonSide,
    ) -> Result<Vec<Carried>> {
        let mut carried: Vec<Carried> = answers.iter().filter_map(|answer| Carried::moved(answer, proposal)).collect();
        let mut by_revision: BTreeMap<i32, BTreeMap<ThreadId, Vec<Chosen<'_>>>> = BTreeMap::new();
        let mut placed: Vec<ThreadRow> = rows.iter().filter(|row| answers.iter().any(|answer| answer.thread == row.id)).cloned().collect();
        let all = answers.iter().flat_map(|answer| answer.changes.iter().map(move |change| (answer, change)));
        for (index, (answer, change)) in all.filter(|(_, change)| change.proposal == proposal).enumerate() {
            let Some(row) = rows.iter().find(|row| row.id == answer.thread) else { continue };
            placed.extend(change.new.clone().map(|words| stand_in(row, index, words, answer.at)));
            by_revision.entry(change.revision).or_default().entry(row.id).or_default().push((index, answer, change));
        }
        if by_revision.is_empty() {
            return Ok(carried);
        }
        let mut texts = ThreadTexts::open(self, proposal, placed).await?;
        let sent = if let ComparisonSide::Revision(number) = to { texts.sent_at(number) } else { None };
        for (revision, threads) in by_revision.into_iter().rev() {
            if texts.side_of(revision).await?.is_some_and(|side| texts.can_load(side)) {
                let pair = TextPair::load(&mut texts, revision, to).await?;
                let ranges = |chosen: &Vec<Chosen<'_>>| chosen.iter().map(|&(index, _, change)| pair.place_of(change, index)).collect();
                let apart = threads.values().map(ranges).collect();
                let list = pair.compare(self, proposal, apart).await?;
                let is_later = |answer: &AnswerRow| sent.is_some_and(|sent| sent < answer.at);
                carried.extend(threads.into_iter().map(|(thread, chosen)| list.carried_by(thread, &chosen, &is_later)));
            }
        }
        Ok(carried)
    }
}

impl ChangeList {
    fn carried_by(&self, thread: ThreadId, chosen: &[Chosen<'_>], is_later: &dyn Fn(&AnswerRow) -> bool) -> Carried {
        let (mut found, mut missing) = (BTreeSet::new(), Vec::new());
        for &(index, answer, change) in chosen {
            let now = self.find(self.texts.place_of(change, index));
            missing.extend(now.is_empty().then(|| if is_later(answer) { CarriedChange::Later } else { CarriedChange::Undone }));
            found.extend(now.into_iter().filter(|change| !self.is_in_passage_of(*change, thread)));
        }
        let own: Vec<usize> = (0..self.changes.len()).filter(|change| self.is_in_passage_of(*change, thread)).collect();
        let is_shown = |change: usize| found.contains(&change) || (own.len() <= render::MAX_EXCERPT_LINES && own.contains(&change));
        let (mut blocks, shown) = (Blocks::default(), found.iter().map(|index| &self.changes[*index]));
        for change in shown.clone().filter(|change| change.is_whole) {
            if (0..self.changes.len()).filter(|other| self.changes[*other].block == change.block).all(is_shown) {
                blocks.add(&change.block);
            }
        }
        let places = shown.clone().map(|change| change.sentence.1).collect();
        let changes = shown.map(|change| CarriedChange::Shown { section: change.section.clone(), html: change.html.clone() });
        Carried { thread, revision: self.texts.revision, changes: changes.chain(missing).collect(), blocks, places }
    }
}
