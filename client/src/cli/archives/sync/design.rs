//! Decides for one design which side has changed.

use archive::{Row, StoredDesign};

use super::super::past::Base;
use super::versions::{self, Lineage, Snapshot, Version};
use super::{Outcome, Run};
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
            self.place(number, path).await?;
            self.note(path, Outcome::Moved, format!("It {} the file of D-{number}.", if self.is_dry { "would become" } else { "is now" }));
        }
        if row.map_or(latest == 0 || design.restricted, |row| self.is_in_step(design, row)) {
            return Ok(());
        }
        if row.is_none() && source.is_none() {
            self.place(number, path).await?;
        }
        self.exchange(design, path, row, latest).await
    }

    async fn place(&self, design: i32, path: &str) -> Result<()> {
        if self.is_dry { Ok(()) } else { self.sender.place(design, path).await }
    }

    /// Sends the file's changes, or writes the versions up to the `latest`.
    async fn exchange(&mut self, design: &StoredDesign, path: &str, row: Option<&Row>, latest: i32) -> Result<()> {
        let (number, source) = (design.number, design.source.as_ref());
        let place = DesignRef { team: self.sender.team.into(), design: number };
        let mut versions = versions::load(self.sender.api, &place, latest, path).await?;
        if let Some(row) = row {
            versions::find_removed(self.sender.api, &mut versions, row).await;
        }
        let lineage = row.map_or_default(|row| self.trace(row, source, &versions));
        let (held, mut sent) = (lineage.held.0, lineage.sent.as_ref().and(source).map(|source| (source.version, source.proposal)));
        if let Some(row) = row.filter(|_| !lineage.is_changed && lineage.undone.is_some()) {
            self.take_back(design, row, &lineage, &versions).await?;
        }
        if let Some(row) = row.filter(|_| lineage.is_changed) {
            self.warn_if_altered(number, row);
            let base = base(design, &lineage, &versions);
            if !self.may_send(design, row, &lineage, &base)? {
                return Ok(());
            }
            self.warn_of_markers(row, versions.last().map_or("", |version| &version.file.text));
            if self.is_dry {
                self.note(path, Outcome::Proposed, format!("Any of its changes that D-{number} lacks would be proposed."));
                return Ok(());
            }
            let proposal = match self.propose(design, row, &lineage, &base).await {
                Err(error) if matches!(&*error.code, "pushed" | "design-over" | "archived" | "not-accepted-yet") => {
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
                    self.note(
                        path,
                        Outcome::Conflict,
                        format!("The file and D-{number} have both changed, so the file was left alone. {advice}"),
                    );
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
        let source = design.source.as_ref();
        match &design.accepted {
            // The open proposal may have a commit that was reverted since.
            Some(_) if source.is_some_and(|source| source.is_open && source.fingerprint.as_ref() != Some(&row.fingerprint)) => false,
            Some(accepted) => self.is_committed(row) && snapshot.is(accepted, &row.path, &[]),
            None => source.is_some_and(|source| source.fingerprint.as_ref() == Some(&row.fingerprint)),
        }
    }

    /// An older release, or a run that was killed before its check, may have left a commit that a hook has altered.
    fn warn_if_altered(&mut self, number: i32, row: &Row) {
        let Some((commit, _)) = self.past.history.of(row).pop() else { return };
        if let Some(name) = commit.design.as_ref().filter(|name| name.starts_with(&format!("D-{number}@"))) {
            let advice = "If a git hook altered it, revert that commit and add --no-hooks.";
            self.note(&row.path, Outcome::Warning, format!("Commit {} names {name}, but contains a different text. {advice}", commit.id));
        }
    }

    /// Says why not, if the file cannot be sent from this checkout.
    fn may_send(&mut self, design: &StoredDesign, row: &Row, lineage: &Lineage, base: &Base<'_>) -> Result<bool> {
        let (number, source) = (design.number, design.source.as_ref());
        let last_sent = source.filter(|source| source.is_open && !lineage.has_sent).and_then(|source| source.commit.as_deref());
        let reason = match last_sent.filter(|commit| !self.git.has(commit)) {
            // Sending an older file would undo the newer one in its proposal.
            Some(commit) => {
                format!("D-{number} has changes from commit {commit}, which this checkout lacks. Run “git pull”, or close the proposal.")
            }
            None if !self.is_committed(row) => "It has changes that are not committed, so it was left alone. Commit them first.".into(),
            None => return Ok(!self.holds_back(row, base)?),
        };
        self.note(&row.path, Outcome::Conflict, reason);
        Ok(false)
    }

    /// Takes the changes of reverted commits out of their proposal, if that is open.
    async fn take_back(&mut self, design: &StoredDesign, row: &Row, lineage: &Lineage, versions: &[Version]) -> Result<()> {
        // A checkout that lacks the commit may have reverted only an earlier one with the same text.
        let source = design.source.as_ref().filter(|source| source.commit.as_deref().is_none_or(|commit| self.git.has(commit)));
        let Some(proposal) = source.filter(|source| source.is_open && self.is_committed(row)).and_then(|source| source.proposal) else {
            return Ok(());
        };
        let name = format!("D-{}/P-{proposal}", design.number);
        let (outcome, result) = if self.is_dry {
            (Outcome::Reverted, format!("They would be removed from {name}."))
        } else {
            let by = self.past.authorship(row, &Base { commit: lineage.undone.as_deref(), ..base(design, lineage, versions) })?;
            match self.sender.change(design.number, row, self.last_commit(row), &by, Some(lineage.held.0), None).await {
                Ok(updated) if updated.closed.is_some() => (Outcome::Reverted, format!("{name} is closed.")),
                Ok(_) => (Outcome::Reverted, format!("They were removed from {name}, which stays open with its other changes.")),
                Err(error) if matches!(error.status, Some(403 | 409)) => {
                    (Outcome::Warning, format!("{name} still has them. Close it, or edit it."))
                }
                Err(error) => return Err(error),
            }
        };
        self.note(&row.path, outcome, format!("Its changes were undone in git. {result}"));
        Ok(())
    }

    /// Returns the number of the proposal, if the file needs one.
    async fn propose(&mut self, design: &StoredDesign, row: &Row, lineage: &Lineage, base: &Base<'_>) -> Result<Option<i32>> {
        let (number, held, by) = (design.number, lineage.held.0, self.past.authorship(row, base)?);
        let version = (sent_in(design, lineage).is_none() && held > 0).then_some(held);
        let updated = self.sender.change(number, row, self.last_commit(row), &by, version, Some(&self.past)).await?;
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
