//! Refuses a file that was probably not meant to be sent as it is.

use archive::dialect::find_new_remark;

use super::Push;
use crate::cli::files::Files;
use crate::cli::markers;
use crate::io::warn;
use crate::{Error, Result};

/// Checks the files of a new design.
pub fn check_new(local: &Files, push: &Push) -> Result<()> {
    if !push.force && local.text.trim().is_empty() {
        let file = local.first().display();
        return Err(Error::new("empty", format!("{file} is empty. Nothing was sent. To create an empty design, add --force.")));
    }
    check(local, "", push)
}

/// Checks what the files add to the text that they started from.
pub fn check(local: &Files, base: &str, push: &Push) -> Result<()> {
    check_markers(local, base, push.force)?;
    if push.allow_remarks { Ok(()) } else { check_remarks(local, base) }
}

fn check_markers(local: &Files, base: &str, is_forced: bool) -> Result<()> {
    let Some(found) = markers::find(&local.text, base) else { return Ok(()) };
    let finding = format!("{} contains git conflict markers.", local.locate(&local.text, &[found.byte])[0]);
    if !is_forced && !found.is_in_code {
        return Err(Error::new("conflict-markers", format!("{finding} Nothing was sent. Resolve the conflict, or add --force.")));
    }
    warn(&finding);
    Ok(())
}

/// The remarks cannot be left out instead, because `pull` would then remove them from the file.
fn check_remarks(local: &Files, base: &str) -> Result<()> {
    let Some(remark) = find_new_remark(&local.text, || vec![base.to_owned()]) else { return Ok(()) };
    let place = &local.locate(&local.text, &[remark.byte])[0];
    let advice = "Remove it, or add --allow-remarks if every reader may see it.";
    Err(Error::new("remarks", format!("{place} has a remark between %% and %%, which Obsidian hides. Nothing was sent. {advice}")))
}
