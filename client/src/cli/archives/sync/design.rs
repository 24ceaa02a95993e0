//! Decides for one design which side has changed.

use archive::{Row, StoredDesign};

use super::super::past::{Base, LEFT_OUT};
use super::versions::{self, Lineage, Snapshot, Version};
use super::{Outcome, Run, moves};
use crate::Result;
use crate::api::DesignRef;

impl Run<'_> {
    /// `row` is the design's file, if the checkout has it.
    pub(super) async fn sync_design(&mut self, design: &StoredDesign, path: &str, row: Option<&Row>) -> Result<()> {
        let (number, source) = (design.number, design.source.as_ref());
        let latest = design.accepted.as_ref().map_or(0, |accepted| accepted.version);
        if row.is_none() && source.is_some() && self.past.history.knows(path) && !self.sender.source.has(path) {
            self.note(path, Outcome::Warning, format!("It was deleted. D-{number} stays in Quorum."));
            return Ok(());
        }
        if let Some(row) = row.filter(|row| row.moved) {
            if source.is_some() && !self.is_committed(row) {
                self.note(path, Outcome::Warning, format!("It becomes the file of D-{number} once it is committed."));
                return Ok(());
            }
            self.steps.push(moves::follow(&self.sender, number, path).await?);
        }
        if row.map_or(latest == 0 || design.restricted, |row| self.is_in_step(design, row)) {
            return Ok(());
        }
        if row.is_none() && source.is_none() {
            self.sender.place(number, path).await?;
        }
        let place = DesignRef { team: self.sender.team.into(), design: number };
        let mut versions = versions::load(self.sender.api, &place, latest, path).await?;
        if let Some(row) = row {
            versions::find_removed(self.sender.api, &mut versions, row).await;
        }
        let lineage = row.map(|row| self.trace(row, source, &versions)).unwrap_or_default();
        let (held, mut sent) = (lineage.held.0, lineage.sent.as_ref().and(source).map(|source| (source.version, source.proposal)));
        if let Some(row) = row.filter(|_| lineage.is_changed) {
            self.warn_if_altered(number, row);
            let base = base(design, &lineage, &versions);
            if !self.may_send(design, row, &lineage, &base)? {
                return Ok(());
            }
            let proposal = match self.propose(design, row, &lineage, &base).await {
                Err(error) if matches!(&*error.code, "design-over" | "archived" | "not-accepted-yet") => {
                    self.note(path, Outcome::Warning, format!("Its changes were not proposed. {error}"));
                    return Ok(());
                }
                proposed => proposed?,
            };
            sent = Some((proposal.is_none().then_some(latest), proposal));
        }
        let first = match sent {
            // Its changes are in no version yet.
            Some((None, proposal)) => {
                if latest > held {
                    let advice = format!("Merge D-{number}/P-{}, or undo the change in git.", proposal.unwrap_or(1));
                    self.note(path, Outcome::Conflict, format!("Both it and D-{number} have changed, so it was left alone. {advice}"));
                } else if latest > 0 && !lineage.is_changed && source.is_some_and(|source| !source.is_open) {
                    self.note(path, Outcome::Warning, format!("It differs from D-{number}, and the proposal with its changes was closed."));
                }
                return Ok(());
            }
            Some((Some(version), _)) => version.min(held + 1),
            // A version that is not committed yet may be only partly written.
            None => latest.min(held + 1),
        };
        if design.restricted {
            return Ok(());
        }
        self.write(&place, path, &versions, if self.committer.is_some() { first } else { latest }, lineage.last.as_ref()).await
    }

    /// Answers without git's history, which is enough for most files.
    fn is_in_step(&self, design: &StoredDesign, row: &Row) -> bool {
        let snapshot = Snapshot { text_hash: self.hashes.get(&row.path).cloned().unwrap_or_default(), pictures: row.pictures.clone() };
        match &design.accepted {
            Some(accepted) => self.is_committed(row) && snapshot.is(accepted, &row.path, &[]),
            None => design.source.as_ref().is_some_and(|source| source.fingerprint.as_ref() == Some(&row.fingerprint)),
        }
    }

    /// An older release, or a run that was killed before its check, may have left a commit that a hook has altered.
    fn warn_if_altered(&mut self, number: i32, row: &Row) {
        let Some((commit, _)) = self.past.history.of(row).pop() else { return };
        if let Some(name) = commit.design.as_ref().filter(|name| name.starts_with(&format!("D-{number}@"))) {
            let advice = "If a git hook altered it, revert that commit and add --no-hooks.";
            self.note(&row.path, Outcome::Warning, format!("Commit {} names {name}, but has another text. {advice}", commit.id));
        }
    }

    /// Says why not, if the file cannot be sent from this checkout.
    fn may_send(&mut self, design: &StoredDesign, row: &Row, lineage: &Lineage, base: &Base<'_>) -> Result<bool> {
        let (number, source) = (design.number, design.source.as_ref());
        let last_sent = source.filter(|source| source.is_open && !lineage.has_sent).and_then(|source| source.commit.as_deref());
        let reason = match last_sent.filter(|commit| !self.git.has(commit)) {
            // Sending an older file would undo the newer one in its proposal.
            Some(commit) => format!("D-{number} has changes from commit {commit}, which is not here. Pull first, or close their proposal."),
            None if !self.is_committed(row) => "It has changes that are not committed, so it was left alone.".into(),
            None if self.past.would_leak(row, base, &self.restricted)? => {
                self.note(&row.path, Outcome::Warning, LEFT_OUT.into());
                return Ok(false);
            }
            None => return Ok(true),
        };
        self.note(&row.path, Outcome::Conflict, reason);
        Ok(false)
    }

    /// Returns the number of the proposal, if the file needs one.
    async fn propose(&mut self, design: &StoredDesign, row: &Row, lineage: &Lineage, base: &Base<'_>) -> Result<Option<i32>> {
        let (number, held, by) = (design.number, lineage.held.0, self.past.authorship(row, base)?);
        let version = (sent_in(design, lineage).is_none() && held > 0).then_some(held);
        let updated = self.sender.change(number, row, self.last_commit(row), &by, version).await?;
        if let Some(proposal) = updated.proposal {
            self.note(&row.path, Outcome::Proposed, format!("Its changes are in {}", self.to_review(number, proposal)));
        }
        Ok(updated.proposal)
    }
}

/// Returns the commit whose file Quorum has. What a closed proposal had is new again.
fn sent_in<'a>(design: &StoredDesign, lineage: &'a Lineage) -> Option<&'a str> {
    lineage.sent.as_deref().filter(|_| design.source.as_ref().is_some_and(|source| source.is_open || source.version.is_some()))
}

fn base<'a>(design: &'a StoredDesign, lineage: &'a Lineage, versions: &'a [Version]) -> Base<'a> {
    Base {
        commit: sent_in(design, lineage).or(lineage.held.1.as_deref()),
        accepted: design.accepted.as_ref(),
        texts: versions.iter().map(|version| version.file.text.as_str()).collect(),
    }
}
