//! Finds the base of files that are proposed for an accepted design, although this checkout has never exchanged them.

use std::path::Path;

use archive::ExchangedText;
use archive::descent::nearest;
use model::text_edit::match_last_line_end;

use super::ancestor::is_behind;
use super::mistakes;
use super::resume::as_written;
use crate::cli::checkout::Link;
use crate::cli::files::{Files, JoinedText};
use crate::cli::identity::site::Site;
use crate::{Error, Result};

impl Link {
    /// Moves the base from the accepted text back to one that the files provably had. Without one, refuses files that would undo an
    /// amendment. `earlier` are the versions before the accepted one, from the first.
    pub fn adopt(&mut self, root: &Path, known: &[ExchangedText], earlier: &[String]) -> Result<()> {
        let files = Files::read(root, &self.files, &self.base)?.joined();
        let accepted = as_written([&self.base], &files).remove(0);
        let undone = as_written(earlier, &files)
            .into_iter()
            .rposition(|old| is_behind(&files.text, &match_last_line_end(old, &accepted), &accepted));
        let texts = as_written(known.iter().filter(|known| known.proposal.is_none()).map(|known| &known.text), &files);
        let committed = Site::at(root).committed(&self.files)?;
        if let Some(held) = last_held(&texts, committed.iter().rev().chain([&files])) {
            // Files that lack nothing may have been copied from a later text since.
            let later = nearest(&texts[held..], &files.text).filter(|_| undone.is_none()).unwrap_or_default();
            self.base.clone_from(&texts[held + later]);
            self.history.ahead = Some(accepted);
        } else if let Some(index) = undone {
            return Err(mistakes::find(&JoinedText::whole(&accepted), &files).unwrap_or_else(|| self.refuse_undoing(index + 2)));
        }
        Ok(())
    }

    fn refuse_undoing(&self, version: usize) -> Error {
        let (file, design) = (self.files[0].path.display(), self.design);
        let finding = format!("{file} looks like an older copy: it would undo a change that D-{design}@v{version} made.");
        let advice =
            format!("Run “quorum pull NEW-FILE --from D-{design}” and make your changes there. To undo it on purpose, add --force.");
        Error::new("older-copy", format!("{finding} Nothing was sent. {advice}"))
    }
}

/// Returns the index of the newest text that the files have been equal to. Both start with the oldest.
/// As in `sync`, it only rises, so going back to an older text counts as a change.
fn last_held<'a>(texts: &[String], states: impl Iterator<Item = &'a JoinedText>) -> Option<usize> {
    states
        .fold(None, |held, files| (held.unwrap_or(0)..texts.len()).find(|index| texts[*index].trim_end() == files.text.trim_end()).or(held))
}
