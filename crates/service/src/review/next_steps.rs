//! Loads what `model::next_step` needs, for Home, e-mails and nudges. Reading a live text may load its room, so the result is remembered.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use db::next_steps::StepRow;
use futures::future::try_join_all;
use model::ids::{AccountId, ProposalId};
use model::next_step::StepFacts;
use model::status::Status;

use super::statuses::ListedStatus;
use crate::{Result, Service};

/// One list reads no more live texts. The others count as edited until the next list, as a text with later edits almost always is.
const MAX_TEXTS: usize = 8;

/// Far more than are edited during a review at one time. When it is reached, everything is forgotten.
const MAX_REMEMBERED: usize = 20_000;

/// Whether each live text differed from its newest revision, with [`StepRow::edit_stamp`] at that time.
#[derive(Default)]
pub(crate) struct EditedTexts(Mutex<HashMap<ProposalId, (String, bool)>>);

impl EditedTexts {
    fn lock(&self) -> MutexGuard<'_, HashMap<ProposalId, (String, bool)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn get(&self, row: &StepRow) -> Option<bool> {
        let Some(stamp) = &row.edit_stamp else { return Some(false) };
        self.lock().get(&row.proposal).filter(|(then, _)| then == stamp).map(|(_, is_edited)| *is_edited)
    }

    fn remember(&self, row: &StepRow, is_edited: bool) {
        let mut all = self.lock();
        if all.len() >= MAX_REMEMBERED {
            all.clear();
        }
        all.insert(row.proposal, (row.edit_stamp.clone().unwrap_or_default(), is_edited));
    }
}

/// Where a proposal stands.
pub(crate) struct Progress {
    pub status: Status,
    /// `None` once it is merged, closed, paused or archived.
    pub facts: Option<StepFacts>,
}

impl Service {
    /// Returns where each proposal that still exists stands for `viewer`. The caller has checked access.
    pub(crate) async fn progress(&self, proposals: &[ProposalId], viewer: AccountId) -> Result<HashMap<ProposalId, Progress>> {
        let (rows, statuses) =
            tokio::join!(db::next_steps::load(&self.db, proposals, viewer, self.clock.now()), self.listed_statuses(proposals));
        let (rows, statuses) = (rows?, statuses?);
        self.compare_with_revisions(&rows).await?;
        let mut rows: HashMap<ProposalId, StepRow> = rows.into_iter().map(|row| (row.proposal, row)).collect();
        let progress = statuses.into_iter().map(|(proposal, ListedStatus { status, obstacle, .. })| {
            let facts = rows.remove(&proposal).map(|row| StepFacts {
                is_edited: self.edited_texts.get(&row).unwrap_or(true),
                obstacle,
                uncounted: self.uncounted_approvals(proposal),
                ..row.facts
            });
            (proposal, Progress { status, facts })
        });
        Ok(progress.collect())
    }

    async fn compare_with_revisions(&self, rows: &[StepRow]) -> Result<()> {
        let unknown: Vec<_> =
            rows.iter().filter(|row| self.edited_texts.get(row).is_none()).take(MAX_TEXTS).map(|row| row.proposal).collect();
        let revised = self.load_revised(&unknown).await?;
        let readings: Vec<_> = revised.iter().map(|(context, newest)| self.read_edited(context, newest)).collect();
        let results = try_join_all(readings).await?;
        for ((context, _), is_edited) in revised.iter().zip(results) {
            if let Some((row, is_edited)) = rows.iter().find(|row| row.proposal == context.proposal).zip(is_edited) {
                self.edited_texts.remember(row, is_edited);
            }
        }
        Ok(())
    }
}
