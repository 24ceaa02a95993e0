//! The passages that both the files and the server have changed, and which of them the user has seen.

use render::{MergedText, TextConflict};
use serde_json::json;

use super::checkout::{Checkout, Link};
use super::files::Files;
use super::output::{Exit, Output};
use crate::{Result, report};

/// Returns whether every conflict was printed before. Only the server's side counts, since the user is asked to rewrite their own.
pub fn were_shown(link: &Link, merged: &MergedText) -> bool {
    let mut shown = link.shown.clone();
    merged.conflicts.iter().map(fingerprint).all(|new| shown.iter().position(|old| *old == new).map(|at| shown.swap_remove(at)).is_some())
}

/// Shows both versions of each conflict, and remembers that.
pub fn refuse(checkout: &mut Checkout, link: &mut Link, local: &Files, merged: &MergedText) -> Result<Output> {
    link.shown = merged.conflicts.iter().map(fingerprint).collect();
    checkout.remember(link)?;
    let starts = merged.conflicts.iter().map(|conflict| conflict.range.end - merged.text[conflict.range.clone()].trim_start().len());
    let places = local.locate(&merged.text, &starts.collect::<Vec<_>>());
    let sides = merged.conflicts.iter().map(|conflict| (&merged.text[conflict.range.clone()], conflict.theirs.as_str()));
    let (shown, data): (Vec<_>, Vec<_>) = sides
        .zip(places)
        .map(|((mine, theirs), place)| {
            let shown = format!("## {place}\n\n{}", report::versions(("Mine", mine), ("Theirs", theirs)));
            (shown, json!({ "place": place, "mine": mine, "theirs": theirs }))
        })
        .unzip();
    let (file, is_behind) = (local.first().display(), link.history.ahead().is_some());
    let cause = if is_behind { format!("{file} may be an older copy. ") } else { String::new() };
    let lead = format!("{cause}The same words have changed on the server. Nothing was written.");
    let advice = format!("Write the wording you want, then run “quorum pull {file} --keep mine”. Or use “--keep theirs”.");
    let advice = format!("{advice} Both options apply only to the conflicts above.");
    let text = report::paragraphs([vec![lead], shown, vec![advice]].concat(), "");
    Ok(Output::new(text, json!({ "changed": false, "behind": is_behind, "conflicts": data })).exit(Exit::No))
}

fn fingerprint(conflict: &TextConflict) -> String {
    archive::hash(conflict.theirs.trim())
}
