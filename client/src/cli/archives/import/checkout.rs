//! What git knows of the files of an import.

use std::collections::HashSet;

use archive::{Action, Entry, ImportState, Row};

use super::super::git::Git;
use super::super::history::History;
use super::super::log;
use super::super::past::{Past, Restricted};
use super::super::source::Source;
use crate::Result;
use crate::io::warn;

pub struct Checkout {
    pub git: Git,
    pub head: String,
    pub uncommitted: HashSet<String>,
    /// Empty in a shallow clone.
    history: History,
    is_shallow: bool,
}

impl Checkout {
    pub fn read(git: Git, source: &Source, entries: &[Entry]) -> Result<Option<Self>> {
        let Some(head) = git.head() else { return Ok(None) };
        let is_shallow = git.is_shallow()?;
        let history = if is_shallow {
            warn("This clone is shallow, so authors and dates are not taken from git. “git fetch --unshallow” gets its history.");
            History::default()
        } else {
            History::read(&git, source, entries)?
        };
        Ok(Some(Self { uncommitted: git.uncommitted()?, git, head, history, is_shallow }))
    }

    /// Gives a new design the authors and the date that its text lacks.
    pub fn complete(&self, row: &mut Row) {
        let commits = self.history.of(row);
        if row.action == Action::Create && row.authors.is_empty() {
            // Everybody who changed a draft must be known. Of a decided design, the first author is the one to name.
            let count = if row.state == ImportState::Proposed { commits.len() } else { 1 };
            row.authors = log::authors(commits.iter().take(count).map(|(commit, _)| *commit));
        }
        row.date = row.date.take().or_else(|| Some(commits.first()?.0.date.clone()));
    }

    /// Returns whether git is asked who wrote a file, which matters if it can come up for review.
    pub fn traces(&self, row: &Row) -> bool {
        let is_accepted = matches!(row.state, ImportState::Accepted | ImportState::Implemented | ImportState::Superseded);
        !self.is_shallow && (row.action == Action::Change || (row.action == Action::Create && !is_accepted))
    }

    pub fn past<'a>(&'a self, source: &'a Source, rows: &[Row], restricted: &Restricted) -> Past<'a> {
        Past::new(&self.git, source, &self.history, rows, |row| self.traces(row) || !restricted.is_empty())
    }
}
