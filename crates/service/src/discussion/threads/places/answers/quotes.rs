//! Finds the change that a program names by a quote. Pure.

use model::anchor::IndexedText;
use model::sentence::truncate_quote;

use super::ChangeList;
use crate::{Error, Result};

/// Enough to choose from, and short enough for a message.
const MAX_CANDIDATES: usize = 20;
const MAX_CANDIDATE_CHARS: usize = 120;

impl ChangeList {
    /// Returns the one change that has the quote in its new words or, failing that, in its old words. White space does not count.
    pub(super) fn find_quoted(&self, quote: &str) -> Result<usize> {
        let (old, new) = (IndexedText::new(&self.old.text.markdown), IndexedText::new(&self.new.text.markdown));
        let words = |text: &IndexedText<'_>, (from, to): (u32, u32)| collapse(text.slice(from, to).unwrap_or_default());
        let sides: Vec<[String; 2]> = self.changes.iter().map(|change| [words(&new, change.new), words(&old, change.old)]).collect();
        let wanted = collapse(quote);
        let matching = |(side, is_exact): (usize, bool)| {
            let matches = |words: &str| !wanted.is_empty() && if is_exact { words == wanted } else { words.contains(&wanted) };
            (0..sides.len()).filter(|index| matches(&sides[*index][side])).collect::<Vec<_>>()
        };
        let found = [(0, true), (1, true), (0, false), (1, false)].into_iter().map(matching).find(|found| !found.is_empty());
        let (quote, revision) = (truncate_quote(quote, MAX_CANDIDATE_CHARS), self.revision);
        match found.as_deref() {
            Some([only]) => Ok(*only),
            Some(several) => {
                let candidates = list(several.iter().map(|index| &sides[*index]));
                Err(Error::conflict("ambiguous-change", format!("“{quote}” is in several changes. Quote one of these: {candidates}")))
            }
            None if sides.is_empty() => Err(Error::conflict("change-not-found", format!("Nothing has changed since revision {revision}."))),
            None => {
                let candidates = list(sides.iter());
                let message = format!("“{quote}” is in no change since revision {revision}. Quote one of these: {candidates}");
                Err(Error::conflict("change-not-found", message))
            }
        }
    }
}

fn collapse(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn list<'a>(candidates: impl ExactSizeIterator<Item = &'a [String; 2]>) -> String {
    let more = candidates.len().saturating_sub(MAX_CANDIDATES);
    let name = |[new, old]: &[String; 2]| format!("“{}”", truncate_quote(if new.is_empty() { old } else { new }, MAX_CANDIDATE_CHARS));
    let names = candidates.take(MAX_CANDIDATES).map(name).chain((more > 0).then(|| format!("and {more} more")));
    names.collect::<Vec<_>>().join(", ")
}
