//! Finds the version that files descend from. Where two are possible, it is the older, since merging from that removes nothing.

use std::collections::HashSet;

use archive::descent::{Phrase, SEAM};

use super::Version;
use super::git::Traces;
use super::wording::{Wording, passages};
use crate::cli::files::JoinedText;

/// A change that added fewer words and is gone was more likely edited again than never there.
const MIN_ADDED_WORDS: usize = 4;

/// Takes at least one version. `traces` is `None` if git has not written the files since the last.
/// `exchanged` is the server's text as far as this checkout knows.
pub fn find<'a>(versions: &'a [Version], exchanged: &str, files: &JoinedText, traces: Option<&Traces<'_>>) -> &'a Version {
    let last = versions.len() - 1;
    if versions[last].files.text == files.text {
        return &versions[last];
    }
    let search = Search::new(versions);
    let file = Candidate::of(files);
    // An author who rewrites or empties a pulled section keeps nothing of it but the heading.
    let has_heading = |old: usize, new: usize| traces.is_none() && has_new_heading(&files.text, &versions[old], &versions[new]);
    let is_ancestor = |new: &usize| (0..*new).rev().all(|old| !search.lacks_change(&file, old, *new) || has_heading(old, *new));
    let newest = (1..=last).rev().find(is_ancestor).unwrap_or(0);
    let was_here = |traces: &Traces<'_>| {
        traces.replaced.is_none() && traces.committed().iter().any(|text| search.lacks_change(&Candidate::of(text), last, newest))
    };
    // If neither git nor a pull has written the files, their author has undone the edits by hand.
    let is_undo = newest < last && versions[newest].pulls == versions[last].pulls && traces.is_none_or(was_here);
    match traces {
        _ if is_undo => &versions[last],
        Some(traces) => &versions[search.least_loss(&file.wording, &Wording::of(&JoinedText::whole(exchanged)), newest, traces)],
        None => &versions[newest],
    }
}

/// Returns whether `file` lacks any of what changed from `old` to `new`.
pub fn is_behind(file: &str, old: &str, new: &str) -> bool {
    let versions = [old, new].map(|text| Version::earlier(JoinedText::whole(text)));
    // A merge brings nothing where both changed one sentence, so there the phrases tell.
    render::merge_texts(old, file, new).text != file || Search::new(&versions).lacks_change(&Candidate::of(&JoinedText::whole(file)), 0, 1)
}

struct Search<'a> {
    versions: &'a [Version],
    wordings: Vec<Wording>,
}

/// A text whose ancestor is looked for.
struct Candidate<'a> {
    text: &'a str,
    wording: Wording,
}

impl<'a> Candidate<'a> {
    fn of(files: &'a JoinedText) -> Self {
        Self { text: &files.text, wording: Wording::of(files) }
    }
}

impl<'a> Search<'a> {
    fn new(versions: &'a [Version]) -> Self {
        Self { versions, wordings: versions.iter().map(|version| Wording::of(&version.files)).collect() }
    }

    /// Returns whether `file` looks like the version `old`, and has no trace of what changed from there to `new`.
    fn lacks_change(&self, file: &Candidate<'_>, old: usize, new: usize) -> bool {
        let (before, after) = (&self.wordings[old], &self.wordings[new]);
        if before.parts == after.parts {
            return has_old_lines(file.text, &self.versions[old].files.text, &self.versions[new].files.text);
        }
        let lacks = |old_parts: &[Vec<Phrase>], new_parts: &[Vec<Phrase>]| {
            let (mut added, removed) = (passages(new_parts, |phrase| before.has(phrase)), passages(old_parts, |phrase| after.has(phrase)));
            let has_grown = size(&added) >= size(&removed) + MIN_ADDED_WORDS && file.wording.keeps(&old_parts.concat());
            // A lone phrase proves nothing, because any new passage that ends in the same word has that phrase too.
            added.retain(|passage| !has_grown || passage.len() >= SEAM);
            let shows = |passages: &[&[Phrase]]| passages.iter().any(|passage| file.wording.shows(passage));
            !shows(&added) && (has_grown || shows(&removed))
        };
        // One of several files can miss a pull by itself.
        let count = before.parts.len();
        let misses_pull = |next: &Wording| {
            let is_joined = count > 1 && [next, after, &file.wording].iter().all(|other| other.parts.len() == count);
            let misses =
                |part: usize| next.parts[part] != before.parts[part] && lacks(&before.parts[part..=part], &after.parts[part..=part]);
            is_joined && (0..count).any(misses)
        };
        let is_pull = old < new && self.versions[old + 1].pulls > self.versions[old].pulls;
        lacks(&before.parts, &after.parts) || (is_pull && misses_pull(&self.wordings[old + 1]))
    }

    /// A stash or a rebase can bring a later change without an earlier one. So after git's work this returns the version, up to
    /// `newest`, from which the file lacks the fewest words that its author never had before them.
    fn least_loss(&self, file: &Wording, exchanged: &Wording, newest: usize, traces: &Traces<'_>) -> usize {
        let last = &self.wordings[self.wordings.len() - 1];
        let mut had: HashSet<Phrase> = last.parts.iter().flatten().copied().collect();
        if let Some(replaced) = &traces.replaced {
            let put = Wording::of(&replaced.by);
            let mut taken = replaced.committed.as_ref().map_or_default(|text| Wording::of(text).parts.concat());
            for part in &last.parts {
                let uncommitted: Vec<Phrase> = part.iter().copied().filter(|phrase| !put.has(*phrase)).collect();
                let is_back_from_stash = file.count(&uncommitted) * 2 > uncommitted.len();
                taken.extend(uncommitted.into_iter().filter(|_| !is_back_from_stash));
            }
            had = &had - &taken.into_iter().collect();
            had.extend(put.parts.concat());
        }
        let loss = |version: usize, counts: &dyn Fn(Phrase) -> bool| -> usize {
            let missing = passages(&self.wordings[version].parts, |phrase| file.has(phrase) || had.contains(&phrase) || !counts(phrase));
            missing.iter().map(|passage| passage.len().saturating_sub(SEAM)).sum()
        };
        // Words that the server no longer has cannot be lost, so those words only break a tie.
        (0..=newest)
            .rev()
            .min_by_key(|version| (loss(*version, &|phrase| exchanged.has(phrase)), loss(*version, &|_| true)))
            .unwrap_or(newest)
    }
}

fn size(passages: &[&[Phrase]]) -> usize {
    passages.iter().map(|passage| passage.len()).sum()
}

/// Returns whether `file` has the headings that were added from `old` to `new`, and there is at least one.
fn has_new_heading(file: &str, old: &Version, new: &Version) -> bool {
    let [file, old, new] = [file, old.files.text.as_str(), new.files.text.as_str()]
        .map(|text| text.lines().filter(|line| line.starts_with("##")).collect::<HashSet<_>>());
    !new.is_subset(&old) && new.difference(&old).all(|heading| file.contains(heading))
}

/// Decides between two texts that differ only in punctuation and white space.
fn has_old_lines(file: &str, old: &str, new: &str) -> bool {
    let [file, old, new] = [file, old, new].map(|text| text.lines().collect::<HashSet<_>>());
    old.difference(&new).any(|line| file.contains(line)) && !new.difference(&old).any(|line| file.contains(line))
}
