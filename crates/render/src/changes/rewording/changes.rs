//! Compares the words of each group of blocks, and gathers the differences by sentence.

use std::collections::HashSet;
use std::ops::Range;

use super::groups::{Group, Half};
use super::sides::{Side, Word};
use super::{ChangedWords, WordChange, pieces};
use crate::changes::diff::{self, Hunk};

/// Fewer equal words that leave one place and appear in another are a coincidence.
const MIN_MOVED_WORDS: usize = 4;

/// Differences in two sentences with at most this many words and signs between them are one change.
const MAX_BETWEEN: usize = 1;

/// How many words an excerpt shows on each side of a change.
const CONTEXT_WORDS: usize = 5;

pub fn of(groups: &[Group<'_>], old: &Side<'_>, new: &Side<'_>) -> Vec<WordChange> {
    let mut compared: Vec<(&Group<'_>, Vec<Hunk>)> = groups.iter().map(|group| (group, compare(group))).collect();
    let all = || compared.iter().flat_map(|(group, hunks)| hunks.iter().map(move |hunk| (*group, hunk)));
    let removed: HashSet<_> = all().filter(|(_, hunk)| hunk.new.is_empty()).map(|(group, hunk)| wording(group, hunk)).collect();
    let added = all().filter(|(_, hunk)| hunk.old.is_empty()).map(|(group, hunk)| wording(group, hunk));
    let moved: HashSet<_> = added.filter(|words| words.len() >= MIN_MOVED_WORDS && removed.contains(words)).collect();
    let mut changes = Vec::new();
    for (group, hunks) in &mut compared {
        let group: &Group<'_> = group;
        hunks.retain(|hunk| !((hunk.old.is_empty() || hunk.new.is_empty()) && moved.contains(&wording(group, hunk))));
        changes.extend(hunks.chunk_by(|last, next| belong_together(group, last, next)).map(|close| describe(group, close, old, new)));
    }
    changes
}

fn compare([old, new]: &Group<'_>) -> Vec<Hunk> {
    let (before, after): (Vec<_>, Vec<_>) = (old.words.iter().map(Word::key).collect(), new.words.iter().map(Word::key).collect());
    let (mut hunks, mut free) = (diff::lists(&before, &after), 0);
    for hunk in &mut hunks {
        let room = hunk.old.start - free;
        let shift = match (hunk.old.is_empty(), hunk.new.is_empty()) {
            (false, true) => shift_to_sentence(&old.words, &hunk.old, room),
            (true, false) => shift_to_sentence(&new.words, &hunk.new, room),
            _ => 0,
        };
        *hunk = Hunk { old: hunk.old.start - shift..hunk.old.end - shift, new: hunk.new.start - shift..hunk.new.end - shift };
        free = hunk.old.end;
    }
    hunks
}

/// Between two sentences that start alike, a diff finds "x. The" for "The x.". Returns how far back the sentence starts.
fn shift_to_sentence(words: &[Word<'_>], range: &Range<usize>, room: usize) -> usize {
    let possible = (1..=room.min(range.start)).take_while(|by| words[range.start - by].key() == words[range.end - by].key()).count();
    (0..=possible).find(|by| is_bound(words, range.start - by) && is_bound(words, range.end - by)).unwrap_or(0)
}

/// Returns whether a sentence starts or ends before the word with this index.
fn is_bound(words: &[Word<'_>], at: usize) -> bool {
    at == 0 || at == words.len() || words[at - 1].sentence != words[at].sentence
}

/// Returns the words that a hunk removes and adds, without signs.
fn wording<'t>([old, new]: &Group<'t>, hunk: &Hunk) -> Vec<&'t str> {
    old.words[hunk.old.clone()].iter().chain(&new.words[hunk.new.clone()]).filter(|word| !word.is_sign()).map(|word| word.text).collect()
}

fn belong_together([_, new]: &Group<'_>, last: &Hunk, next: &Hunk) -> bool {
    let between = last.new.end..next.new.start;
    let crosses = (between.start..=between.end).any(|at| is_bound(&new.words, at));
    !crosses || (between.len() <= MAX_BETWEEN && new.words.get(between.start).is_some_and(|word| !word.is_in_row))
}

fn describe(group: &Group<'_>, hunks: &[Hunk], old_side: &Side<'_>, new_side: &Side<'_>) -> WordChange {
    let ([old, new], first, last) = (group, &hunks[0], &hunks[hunks.len() - 1]);
    let whole = Hunk { old: first.old.start..last.old.end, new: first.new.start..last.new.end };
    let halves = [(&old.words, &whole.old), (&new.words, &whole.new)];
    let goes_on = (
        halves.iter().any(|(words, range)| !range.is_empty() && !is_bound(words, range.start)),
        halves.iter().any(|(words, range)| !range.is_empty() && !is_bound(words, range.end)),
    );
    let locate = |half: &Half<'_>, range: &Range<usize>, side: &Side<'_>| ChangedWords {
        exact: side.units_of(&bytes(half, range)),
        phrase: side.units_of(&bytes(half, &widen(&half.words, range, goes_on, (1, 1)))),
    };
    // A row is known by its first cell.
    let is_row = new.words.get(whole.new.start.saturating_sub(1)).is_some_and(|word| word.is_in_row);
    let mut shown = widen(&new.words, &whole.new, goes_on, (if is_row { usize::MAX } else { CONTEXT_WORDS }, CONTEXT_WORDS));
    // A full stop is shorter than the ellipsis for it.
    if !is_bound(&new.words, shown.end) && new.words[shown.end].is_sign() && is_bound(&new.words, shown.end + 1) {
        shown.end += 1;
    }
    let is_cut = (goes_on.0 && !is_bound(&new.words, shown.start), goes_on.1 && !is_bound(&new.words, shown.end));
    let pieces = pieces::write(group, hunks, shown, is_cut);
    WordChange { old: locate(old, &whole.old, old_side), new: locate(new, &whole.new, new_side), pieces }
}

/// Adds up to `count` words of the same sentence before and after a range, at the ends where the sentence `goes_on`.
fn widen(words: &[Word<'_>], range: &Range<usize>, goes_on: (bool, bool), count: (usize, usize)) -> Range<usize> {
    let (mut start, mut end, mut left) = (range.start, range.end, count);
    while goes_on.0 && left.0 > 0 && start > 0 && (start == range.start || !is_bound(words, start)) {
        start -= 1;
        left.0 -= usize::from(!words[start].is_sign());
    }
    while goes_on.1 && left.1 > 0 && end < words.len() && (end == range.end || !is_bound(words, end)) {
        left.1 -= usize::from(!words[end].is_sign());
        end += 1;
    }
    start..end
}

/// Returns the source of some words. No words stand at the start of the next one.
fn bytes(half: &Half<'_>, range: &Range<usize>) -> Range<usize> {
    if let [first, ..] = &half.words[range.clone()] {
        return first.span.start..half.words[range.end - 1].span.end.max(first.span.start);
    }
    let next = half.words.get(range.start).map(|word| word.span.start);
    let at = next.or(half.words.last().map(|word| word.span.end)).unwrap_or(half.spot);
    at..at
}
