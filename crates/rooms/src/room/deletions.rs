//! Large deletions. The text from before one is saved as a checkpoint in the transaction of the edit that makes it large.
//!
//! A deletion can come in many small steps, such as a held Backspace, so each account's steps add up to a run.

use std::collections::HashMap;
use std::time::Duration;

use bytes::Bytes;
use db::checkpoints::{ReplacedText, Replacement};
use model::ids::AccountId;
use time::OffsetDateTime;
use tokio::time::Instant;

use super::Room;
use crate::committer::PendingRow;
use crate::document::{Damaged, Deletion};
use crate::registry::lock;
use crate::scan::scan;
use crate::token_bucket::TokenBucket;
use crate::trail::Trail;

/// About a sentence, in UTF-16 units. Less is a correction.
const LARGE: u32 = 80;
/// Half of a short text is large too, from this many units on.
const SMALLEST_HALF: u32 = 10;
/// So is a whole text, unless it is only a false start.
const SMALLEST_WHOLE: u32 = 3;
/// A pause of this length ends a run.
const PAUSE: Duration = Duration::from_secs(30);
/// The least that a checkpoint costs of its account's allowance, which also bounds the number of rows.
const MIN_CHARGE: usize = 10_000;

/// A room's runs of deletions, and the past that their texts are rebuilt from.
pub(super) struct Deletions {
    trail: Trail,
    /// The latest run of each account, or of the server.
    runs: HashMap<Option<AccountId>, Run>,
    /// Each client's clock in the last text that was saved. What is older and still there is in that text.
    saved_clocks: HashMap<u64, u32>,
}

/// Deletions by one account of characters that were all there before the first of them.
struct Run {
    /// The first step's number in the trail.
    start: usize,
    /// The text's length, and the writing session, before the first step.
    length: u32,
    began: Option<OffsetDateTime>,
    authors: Vec<AccountId>,
    /// The first clock of each client that has written since.
    newer: HashMap<u64, u32>,
    deleted: u32,
    /// How much of `deleted` other people wrote and no saved text has.
    deleted_of_others: u32,
    is_saved: bool,
    last_step: Instant,
}

impl Run {
    /// Returns whether the text from before this run also stands for the text before another deletion.
    fn covers(&self, deletion: &Deletion) -> bool {
        let takes_newer = deletion.ranges.iter().any(|(client, range)| self.newer.get(client).is_some_and(|first| range.end > *first));
        let stands_alone = !self.newer.is_empty() && is_large(deletion.count(), deletion.length_before);
        self.last_step.elapsed() < PAUSE && !takes_newer && !stands_alone
    }
}

fn is_large(deleted: u32, length: u32) -> bool {
    deleted >= LARGE || (deleted >= SMALLEST_HALF && deleted * 2 >= length) || (deleted >= SMALLEST_WHOLE && deleted >= length)
}

impl Deletions {
    /// Begins at a document's whole state.
    pub fn new(state: Bytes) -> Self {
        Self { trail: Trail::new(state), runs: HashMap::new(), saved_clocks: HashMap::new() }
    }

    /// Returns a state and the updates since, which still have the text of what was deleted lately.
    pub fn past(&self) -> impl Iterator<Item = &[u8]> {
        self.trail.updates()
    }
}

impl Room {
    /// Follows a row that was just applied, and attaches the earlier text if it makes a deletion large.
    pub(super) fn watch_row(&mut self, row: &mut PendingRow) -> Result<(), Damaged> {
        let number = self.deletions.trail.push(&row.bytes);
        let deletion = self.document.take_deletion();
        // A restore brings its own checkpoint.
        if !deletion.ranges.is_empty() && row.replaced_text.is_none() {
            self.add_to_run(row.account, number, &deletion);
            row.replaced_text = self.text_to_save(row.account, number)?.map(Box::new);
        }
        self.follow_insertions(&row.bytes)
    }

    /// Follows a row of another process, which has saved what it deletes.
    pub(super) fn watch_remote_row(&mut self, update: &[u8]) -> Result<(), Damaged> {
        self.deletions.trail.push(update);
        self.document.take_deletion();
        self.follow_insertions(update)
    }

    /// Frees the past of a room in which nobody writes.
    pub(super) fn forget_deletions(&mut self) -> Result<(), Damaged> {
        self.deletions.runs.clear();
        self.deletions.trail.shorten(&mut self.document, &[])
    }

    fn add_to_run(&mut self, account: Option<AccountId>, number: usize, deletion: &Deletion) {
        let Deletions { runs, saved_clocks, .. } = &mut self.deletions;
        let mut run = runs.remove(&account).filter(|run| run.covers(deletion)).unwrap_or_else(|| {
            let (began, mut authors) = self.session.start_and_authors();
            authors.extend(self.queue.entries().filter_map(|entry| entry.account()));
            Run {
                start: number,
                length: deletion.length_before,
                began,
                authors: authors.into_iter().collect(),
                newer: HashMap::new(),
                deleted: 0,
                deleted_of_others: 0,
                is_saved: false,
                last_step: Instant::now(),
            }
        });
        for (client, range) in &deletion.ranges {
            if self.owners.accounts.get(client) != account.as_ref() {
                run.deleted_of_others += range.end.saturating_sub(range.start.max(saved_clocks.get(client).copied().unwrap_or(0)));
            }
        }
        run.deleted += deletion.count();
        run.last_step = Instant::now();
        runs.insert(account, run);
    }

    /// Returns the text from before an account's run, once, when the run has become large.
    fn text_to_save(&mut self, account: Option<AccountId>, number: usize) -> Result<Option<ReplacedText>, Damaged> {
        let Deletions { trail, runs, saved_clocks } = &mut self.deletions;
        let Some(run) = runs.get_mut(&account).filter(|run| !run.is_saved && is_large(run.deleted, run.length)) else { return Ok(None) };
        let is_allowed = account.is_none_or(|account| {
            let (limits, now) = (&self.shared.limits, Instant::now());
            let full = || TokenBucket::new(limits.deletion_bytes, limits.deletion_bytes_per_second, now);
            lock(&self.shared.deletion_allowances).entry(account).or_insert_with(full).take((run.length as usize).max(MIN_CHARGE), now)
        });
        // Using up the allowance must not be a way to wipe what other people wrote.
        if !is_allowed && !is_large(run.deleted_of_others, run.length) {
            return Ok(None);
        }
        run.is_saved = true;
        saved_clocks.clone_from(self.document.clocks());
        saved_clocks.extend(&run.newer);
        // PostgreSQL stores no U+0000, which another process may not have removed yet.
        let text = trail.text_before(run.start)?.replace('\0', "");
        let by = Replacement::Deletion { earlier_rows: i64::try_from(number - run.start).map_err(|_| Damaged)? };
        Ok(Some(ReplacedText { began: run.began, authors: run.authors.clone(), text, by }))
    }

    /// Tells the runs what an update has added, and keeps the trail short.
    fn follow_insertions(&mut self, update: &[u8]) -> Result<(), Damaged> {
        let Deletions { trail, runs, .. } = &mut self.deletions;
        runs.retain(|_, run| run.last_step.elapsed() < PAUSE);
        if !runs.is_empty() {
            for section in scan(update, |_| 0).map_err(|_| Damaged)?.sections {
                for run in runs.values_mut() {
                    run.newer.entry(section.client).and_modify(|first| *first = section.clock.min(*first)).or_insert(section.clock);
                }
            }
        }
        if trail.is_long() {
            let needed: Vec<usize> = runs.values().filter(|run| !run.is_saved).map(|run| run.start).collect();
            trail.shorten(&mut self.document, &needed)?;
        }
        Ok(())
    }
}
