//! Finds the change that a program names by a quote. Pure.

use model::anchor::IndexedText;
use model::ids::ThreadId;
use model::revision::ComparisonSide;
use model::sentence::truncate_quote;

use super::ChangeList;
use crate::{Error, Result};

/// Enough to choose from, and short enough for a message.
const MAX_CANDIDATES: usize = 20;
const MAX_CANDIDATE_CHARS: usize = 120;

impl ChangeList {
    /// Returns the changes of the sentence that a quote names. Of several, it takes those whose words are quoted, and then those that are
    /// in no other comment's passage, unless that would leave none.
    pub(super) fn find_quoted(&self, quote: &str, thread: ThreadId) -> Result<Vec<usize>> {
        let texts = [&self.texts.new, &self.texts.old].map(|text| IndexedText::new(&text.text.markdown));
        let words = |side: usize, (from, to): (u32, u32)| collapse(texts[side].slice(from, to).unwrap_or_default());
        let all = Vec::from_iter(0..self.changes.len());
        let sentences: Vec<&[usize]> = all.chunk_by(|one, next| self.changes[*one].sentence == self.changes[*next].sentence).collect();
        let ranges = sentences.iter().map(|changes| self.changes[changes[0]].sentence);
        let sides: Vec<[String; 2]> = ranges.map(|(old, new)| [words(0, new), words(1, old)]).collect();
        let sentence = self.find_sentence(&sides, quote)?;

        let wanted = collapse(quote);
        let is_quoted = |index: usize| {
            let change = &self.changes[index];
            [(change.sentence.1, change.new), (change.sentence.0, change.old)].into_iter().enumerate().any(|(side, (whole, own))| {
                let end = words(side, (whole.0, own.1.max(whole.0))).len();
                let start = end.saturating_sub(words(side, own).len());
                own.0 < own.1 && sides[sentence][side].find(&wanted).is_some_and(|at| at < end && start < at + wanted.len())
            })
        };
        let quoted = narrow(sentences[sentence].to_vec(), is_quoted);
        Ok(narrow(quoted, |index| self.is_in_passage_of(index, thread) || self.threads_of(index).next().is_none()))
    }

    /// Returns the one sentence that has the quote in its new words or, failing that, in its old words. White space does not count.
    fn find_sentence(&self, sides: &[[String; 2]], quote: &str) -> Result<usize> {
        let wanted = collapse(quote);
        let matching = |(side, is_exact): (usize, bool)| {
            let matches = |words: &str| !wanted.is_empty() && if is_exact { words == wanted } else { words.contains(&wanted) };
            (0..sides.len()).filter(|index| matches(&sides[*index][side])).collect::<Vec<_>>()
        };
        let found = [(0, true), (1, true), (0, false), (1, false)].into_iter().map(matching).find(|found| !found.is_empty());
        let quote = truncate_quote(quote, MAX_CANDIDATE_CHARS);
        let base = match self.texts.old.side {
            ComparisonSide::Version(number) => format!("version {number}"),
            _ => format!("revision {}", self.texts.revision),
        };
        match found.as_deref() {
            Some([only]) => Ok(*only),
            Some(several) => {
                let candidates = list(several.iter().map(|index| &sides[*index]));
                Err(Error::conflict("ambiguous-change", format!("“{quote}” is in several changes. Quote one of these: {candidates}")))
            }
            None if sides.is_empty() => Err(Error::conflict("change-not-found", format!("Nothing has changed since {base}."))),
            None => {
                let candidates = list(sides.iter());
                let message = format!("“{quote}” is in no change since {base}. Quote one of these: {candidates}");
                Err(Error::conflict("change-not-found", message))
            }
        }
    }
}

fn narrow(all: Vec<usize>, keeps: impl Fn(usize) -> bool) -> Vec<usize> {
    let kept: Vec<usize> = all.iter().copied().filter(|index| keeps(*index)).collect();
    if kept.is_empty() { all } else { kept }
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
