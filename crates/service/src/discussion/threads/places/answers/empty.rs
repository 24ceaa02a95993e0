//! Finds the Dones whose reviewer would read that nothing has changed, so that Send can offer their writer the changes that are left.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use api::threads::{DiffPoints, ListEmptyAnswers};
use async_trait::async_trait;
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{CarriedChange, EmptyAnswer, OfferedChange, PointDiff};

use super::TextPair;
use super::choose::{MAX_CHOSEN, to_offered};
use super::offer::Answers;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<ListEmptyAnswers> for Service {
    async fn handle(&self, caller: &Caller, ListEmptyAnswers { proposal }: ListEmptyAnswers) -> Result<Vec<EmptyAnswer>> {
        self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let mut answers = Answers::load(self, caller, proposal, None).await?;
        let mut empty: Vec<EmptyAnswer> = Vec::new();
        for done in &answers.unsent {
            if empty.iter().all(|other| other.thread != done.thread) {
                let by = (done.by.id != Some(caller.account)).then(|| done.by.name.clone());
                empty.push(EmptyAnswer { thread: done.thread, by, offered: Vec::new() });
            }
        }
        let threads: Vec<ThreadId> = empty.iter().map(|answer| answer.thread).collect();
        let diffs = self.handle(caller, DiffPoints { proposal, to: ComparisonSide::Live, threads: threads.clone() }).await?;
        empty.retain(|answer| !diffs.iter().any(|diff| diff.thread == answer.thread && shows_a_change(diff)));

        let (rechecked, mut by_revision) = (db::reviews::list_rechecked(&self.db, proposal).await?, BTreeMap::new());
        for row in db::threads::list_by_ids(&self.db, &threads).await? {
            let Some(answer) = empty.iter_mut().find(|answer| answer.thread == row.id && answer.by.is_none()) else { continue };
            let revision = answers.base_of(&row, rechecked.get(&row.id).copied()).await?;
            let Some(revision) = revision else { continue };
            if !answers.texts.side_of(revision).await?.is_some_and(|side| answers.texts.can_load(side)) {
                continue;
            }
            if let Entry::Vacant(entry) = by_revision.entry(revision) {
                entry.insert(self.list_uncarried(proposal, &mut answers, revision).await?);
            }
            answer.offered.clone_from(&by_revision[&revision]);
        }
        Ok(empty)
    }
}

fn shows_a_change(diff: &PointDiff) -> bool {
    diff.changed || diff.carried.iter().any(|change| matches!(change, CarriedChange::Shown { .. }))
}

impl Service {
    /// Returns the changes since a revision that no answer's card shows, newest first.
    async fn list_uncarried(&self, proposal: ProposalId, answers: &mut Answers<'_>, revision: i32) -> Result<Vec<OfferedChange>> {
        let pair = TextPair::load(&mut answers.texts, revision, ComparisonSide::Live).await?;
        let (list, carrying) = answers.compare(pair, Vec::new()).await?;
        let shown = answers.shown_on_cards(&list, &carrying, |_, _| true);
        let left: Vec<usize> = (0..list.changes.len()).filter(|index| !shown.contains(index)).collect();
        let anchors = self.anchor_changes(proposal, &list, &left).await?;
        let order = self.newest_first(proposal, &list, &left, &anchors).await?;
        Ok(order.into_iter().take(MAX_CHOSEN).map(|nth| to_offered(&list.changes[left[nth]], anchors[nth].clone())).collect())
    }
}
