//! Passes “superseded by” between git and Quorum.

use std::collections::HashMap;
use std::fmt::Write;

use archive::{Facts, StoredDesign, Superseded, decode, export};
use model::file_path::encode;
use serde_json::json;

use super::{Outcome, Run};
use crate::Result;

/// A design's file has only approved text, so a state that was set in Quorum stands in this file beside it.
pub const LIST: &str = "SUPERSEDED.md";

impl Run<'_> {
    fn facts(&self, path: &str) -> Option<Facts> {
        Some(archive::describe(path, &decode::text(&self.read(path).ok()??).0))
    }

    /// Has Quorum supersede a design whose amended text names a successor.
    pub(super) async fn follow_status(&mut self, design: &StoredDesign, path: &str) -> Result<()> {
        let Some(accepted) = design.accepted.as_ref().filter(|accepted| accepted.version > 1 && design.ties.in_force) else {
            return Ok(());
        };
        if !self.facts(path).is_some_and(|facts| facts.successor.is_some() && facts.text_hash == accepted.text_hash) {
            return Ok(());
        }
        let number = design.number;
        // Only an amendment counts. The versions are counted, because after a restore the first can be v101.
        if self.sender.api.list_versions(&crate::api::DesignRef { team: self.sender.team.into(), design: number }).await?.len() < 2 {
            return Ok(());
        }
        if self.is_dry {
            self.note(path, Outcome::Superseded, format!("D-{number} would be marked as superseded, if its successor is accepted."));
            return Ok(());
        }
        match self.sender.api.post(&format!("/teams/{}/designs/{number}/file/status", self.sender.team), json!({})).await {
            Ok(Superseded { successor }) => self.note(path, Outcome::Superseded, format!("D-{number} is now superseded by D-{successor}.")),
            Err(error) if error.is_temporary() => return Err(error),
            Err(error) => self.note(
                path,
                Outcome::Warning,
                format!("The file says that it is superseded, but D-{number} was not marked as superseded. {error}"),
            ),
        }
        Ok(())
    }

    /// Lists the designs that no longer hold, unless their own files say so.
    pub(super) fn write_states(&mut self, list: &str, designs: &[(&StoredDesign, String)]) -> Result<()> {
        let paths: HashMap<i32, &String> = designs.iter().map(|(design, path)| (design.number, path)).collect();
        let link = |number: i32| paths.get(&number).map_or(format!("D-{number}"), |path| format!("[D-{number}](/{})", encode(path)));
        let mut lines = String::new();
        for (design, path) in designs.iter().filter(|(design, _)| !design.restricted) {
            if let Some(state) = design.ties.ended.as_ref().filter(|_| self.facts(path).is_some_and(|facts| facts.successor.is_none())) {
                let by = design.ties.successor.map_or_default(|number| format!(" by {}", link(number)));
                let _ = writeln!(lines, "- {} is {state}{by}.", link(design.number));
            }
        }
        let wanted = (!lines.is_empty()).then(|| format!("{}\n\n# Designs that no longer hold\n\n{lines}", export::MARK));
        let found = self.read(list).unwrap_or_default().map(|bytes| decode::text(&bytes).0.replace("\r\n", "\n"));
        if found.as_ref().is_some_and(|found| !found.starts_with(export::MARK)) {
            if wanted.is_some() {
                self.note(
                    list,
                    Outcome::Warning,
                    "Quorum did not write this file, so the designs that no longer hold are not listed.".into(),
                );
            }
            return Ok(());
        }
        let committer = self.committer.as_ref().filter(|_| wanted.is_some() || self.past.history.knows(list));
        if found == wanted && (committer.is_none() || found.is_none() || !self.uncommitted.contains(list)) {
            return Ok(());
        }
        if !self.is_dry {
            self.put(list, wanted.as_deref().map(str::as_bytes))?;
            committer.map(|committer| committer.commit(&[list], "List the designs that no longer hold")).transpose()?;
        }
        self.note(
            list,
            Outcome::Written,
            format!("{} the list of designs that no longer hold.", if self.is_dry { "Would update" } else { "Updated" }),
        );
        Ok(())
    }
}
