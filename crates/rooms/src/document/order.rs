//! The order of all characters that a text has ever had, and the rule that keeps this order the same for everybody.
//!
//! An insertion names the two characters between which it was typed, deleted or not: its neighbours. Yjs and yrs trust these names. If they
//! are impossible, the insertion's place depends on the library and on the order in which edits arrive, which a reload changes.
//!
//! The rule is that **the neighbours must have been able to stand side by side**. Both are characters that existed before the insertion,
//! the left one comes first, and neither has a neighbour of its own between them. Whoever has a character also has its neighbours, and later
//! edits never reorder characters. So a real editor obeys the rule, however old its copy is.
//!
//! yrs does not show its characters' neighbours or order, so they are kept here a second time, without the text.

use std::collections::BTreeMap;

use super::sequence::Sequence;
use crate::scan::{ClientStructs, Id, UpdateScan};

/// The text's start and end count as two characters, of a client that no update can name.
const START: Id = (u64::MAX, 0);
const END: Id = (u64::MAX, 1);

/// An insertion breaks the rule, so no real editor has made it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an insertion has impossible neighbours")]
pub struct Forged;

/// Characters that one client typed in a row. Each is the left neighbour of the next, and all have the same right neighbour.
#[derive(Clone, Copy)]
struct Run {
    id: Id,
    length: u32,
    left: Id,
    right: Id,
}

impl Run {
    /// Returns the id after that of the last character.
    fn end(&self) -> Id {
        (self.id.0, self.id.1 + self.length)
    }

    /// Returns the part from `clock` on, which must be inside the run.
    fn tail(self, clock: u32) -> Self {
        Self { id: (self.id.0, clock), length: self.end().1 - clock, left: (self.id.0, clock - 1), right: self.right }
    }
}

/// A text's characters in their order. A run has the same index in `runs` and in `sequence`.
pub struct Order {
    runs: Vec<Run>,
    sequence: Sequence,
    by_first_id: BTreeMap<Id, usize>,
}

impl Order {
    /// Returns the order of a whole state.
    pub fn of(state: &UpdateScan<'_>) -> Result<Self, Forged> {
        let edges = Run { id: START, length: 2, left: START, right: END };
        let mut order = Self { runs: vec![edges], sequence: Sequence::new(), by_first_id: BTreeMap::from([(START, 0)]) };
        order.add(state)?;
        Ok(order)
    }

    /// Adds an update's new characters, each after its neighbours and its client's earlier ones. An error leaves some of them added.
    pub fn add(&mut self, update: &UpdateScan<'_>) -> Result<(), Forged> {
        let mut waiting: BTreeMap<u64, Vec<Run>> = update.sections.iter().map(|section| (section.client, new_runs(section))).collect();
        // A client that waits for another is here instead of in `waiting`, so a cycle ends at a neighbour that is not found.
        let mut blocked = Vec::new();
        // The highest client goes first, as in yrs, because lower ones then need not walk past its insertions.
        while let Some(mut runs) = blocked.pop().or_else(|| Some(waiting.pop_last()?.1)) {
            let Some(&run) = runs.last() else { continue };
            let is_waiting = |id: &Id| waiting.get(&id.0).and_then(|runs| runs.last()).is_some_and(|next| next.id <= *id);
            if let Some((client, _)) = [run.left, run.right].into_iter().find(is_waiting) {
                blocked.push(runs);
                blocked.extend(waiting.remove(&client));
            } else {
                self.insert(run)?;
                runs.pop();
                waiting.insert(run.id.0, runs);
            }
        }
        Ok(())
    }

    /// Returns a value that grows along the text, or `None` for an unknown character. It is valid until the next insertion.
    pub fn place(&self, id: Id) -> Option<(u64, u32)> {
        Some((self.rank_of(id).ok()?, id.1))
    }

    /// Checks the rule, and puts a run in its place.
    fn insert(&mut self, new: Run) -> Result<(), Forged> {
        let right = self.split(self.find(new.right)?, new.right.1);
        let left = self.find(new.left)?;
        self.split(left, new.left.1 + 1);
        let (from, to) = (self.sequence.rank(left), self.sequence.rank(right));
        if to <= from || self.rank_of(self.runs[right].left)? > from || self.rank_of(self.runs[left].right)? < to {
            return Err(Forged);
        }
        let place = self.find_place(&new, left, right)?;
        let before = &mut self.runs[place];
        if place == left && before.end() == new.id && before.right == new.right {
            before.length += new.length;
        } else {
            self.insert_after(place, new);
        }
        Ok(())
    }

    /// Returns the run after which Yjs puts a new one, among those that others have typed between its neighbours (`Item.integrate`).
    fn find_place(&self, new: &Run, left: usize, right: usize) -> Result<usize, Forged> {
        let (mut place, mut at) = (left, self.sequence.next(left));
        while at != right {
            let other = &self.runs[at];
            if other.left == new.left {
                if other.id.0 < new.id.0 {
                    place = at;
                } else if other.right == new.right {
                    break;
                }
            } else {
                let follows = self.rank_of(other.left)?;
                if follows <= self.sequence.rank(left) {
                    break;
                } else if follows <= self.sequence.rank(place) {
                    place = at;
                }
            }
            at = self.sequence.next(at);
        }
        Ok(place)
    }

    /// Returns the run that holds a character.
    fn find(&self, id: Id) -> Result<usize, Forged> {
        self.by_first_id.range(..=id).next_back().map(|(_, run)| *run).filter(|run| id < self.runs[*run].end()).ok_or(Forged)
    }

    fn rank_of(&self, id: Id) -> Result<u64, Forged> {
        Ok(self.sequence.rank(self.find(id)?))
    }

    /// Cuts a run before `clock` and returns its second part, or the whole run if `clock` is at one of its ends.
    fn split(&mut self, run: usize, clock: u32) -> usize {
        let whole = self.runs[run];
        if clock == whole.id.1 || clock == whole.end().1 {
            return run;
        }
        self.runs[run].length = clock - whole.id.1;
        self.insert_after(run, whole.tail(clock))
    }

    fn insert_after(&mut self, place: usize, run: Run) -> usize {
        let index = self.sequence.insert_after(place);
        self.runs.push(run);
        self.by_first_id.insert(run.id, index);
        index
    }
}

/// Returns the characters of a section that the document lacks, the last run first.
fn new_runs(section: &ClientStructs<'_>) -> Vec<Run> {
    let runs = section.insertions().map(|(id, length, [left, right])| Run {
        id,
        length,
        left: left.unwrap_or(START),
        right: right.unwrap_or(END),
    });
    let known = section.known;
    let mut new: Vec<Run> =
        runs.filter(|run| run.end().1 > known).map(|run| if run.id.1 < known { run.tail(known) } else { run }).collect();
    new.reverse();
    new
}
