//! What git knows of the files of an import.

use std::collections::HashSet;

use archive::{Action, Entry, ImportState, Row, dates};

use super::super::git::Git;
use super::super::history::History;
use super::super::past::{Past, Restricted};
use super::super::source::Source;
use super::super::writers;
use crate::Result;
use crate::io::warn;

pub struct Checkout {
    pub git: Git,
    pub head: String,
    pub uncommitted: HashSet<String>,
    /// Empty in a shallow clone.
    pub history: History,
    is_shallow: bool,
}

impl Checkout {
    pub fn read(git: Git, source: &Source, entries: &[Entry]) -> Result<Option<Self>> {
        let Some(head) = git.head() else { return Ok(None) };
        let is_shallow = git.is_shallow()?;
        let history = if is_shallow {
            warn("This clone is shallow, so authors and dates are not taken from git. To get them, run “git fetch --unshallow”.");
            History::default()
        } else {
            History::read(&git, source, entries)?
        };
        Ok(Some(Self { uncommitted: git.uncommitted()?, git, head, history, is_shallow }))
    }

    /// Gives the new designs the authors and the dates that their texts lack or leave in doubt.
    pub fn complete(&mut self, rows: &mut [Row]) {
        // Git sees no move if a stub stays at the old path.
        let stubs = rows.iter().filter(|row| ["moved", "renamed"].iter().any(|verb| row.status.to_lowercase().starts_with(verb)));
        self.history.join(&stubs.filter_map(|row| Some((row.path.clone(), row.successor.clone()?))).collect::<Vec<_>>());
        dates::settle(rows, |row| self.history.of_file(&row.path).iter().filter_map(|commit| dates::first_day(&commit.date)).collect());
        for row in rows {
            if row.action == Action::Create && row.authors.is_empty() {
                row.authors = writers::of(&self.history, row, row.state);
            }
            row.date = row.date.take().or_else(|| Some(self.history.of_file(&row.path).first()?.date.clone()));
        }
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
