//! Sends the files that have no design yet.

use archive::{ImportState, Row};

use super::super::past::Base;
use super::{Outcome, Run};
use crate::Result;

impl Run<'_> {
    pub(super) async fn propose_design(&mut self, row: &Row) -> Result<()> {
        if !self.is_committed(row) {
            self.note(&row.path, Outcome::Warning, "It becomes a design once it is committed.".into());
            return Ok(());
        }
        if self.holds_back(row, &Base::default())? {
            return Ok(());
        }
        self.warn_of_markers(row, "");
        if self.is_dry {
            self.note(&row.path, Outcome::Proposed, format!("It is new, and would become D-{}.", row.number.unwrap_or_default()));
            return Ok(());
        }
        let mut by = self.past.authorship(row, &Base::default())?;
        by.add_addresses(&row.authors);
        let draft = Row { state: ImportState::Proposed, successor: None, ..row.clone() };
        let number = match self.sender.create(&draft, self.last_commit(row), &by, None).await {
            Err(error) if error.code == "restricted-copy" => {
                self.note(&row.path, Outcome::Warning, format!("It was not sent. {error}"));
                return Ok(());
            }
            created => created?,
        };
        self.note(&row.path, Outcome::Proposed, format!("It is new, and became {}", self.to_review(number, 1)));
        Ok(())
    }

    /// The plan keeps files only for an admin's token with the scope `admin`.
    pub(super) async fn keep_template(&mut self, row: &Row) -> Result<()> {
        if !self.is_committed(row) {
            self.note(&row.path, Outcome::Warning, "This template is sent once it is committed.".into());
        } else if self.holds_back(row, &Base::default())? {
            return Ok(());
        } else if self.is_dry {
            self.note(&row.path, Outcome::Kept, "It would be sent as a template for new designs.".into());
        } else {
            self.sender.keep(row).await?;
            self.note(&row.path, Outcome::Kept, "It was sent as a template for new designs.".into());
        }
        Ok(())
    }
}
