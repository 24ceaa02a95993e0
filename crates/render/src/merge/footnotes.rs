//! Keeps both footnotes if the two sides gave the next free number to different ones. Readers never see a label, so mine gets another.

use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::ops::Range;

use pulldown_cmark::{Event, Tag};

use super::labels::in_brackets;
use crate::parse::markdown::Events;

/// How much of the line before a citation tells where the citation stands.
const PLACE_BYTES: usize = 60;

#[derive(Default)]
struct Footnote<'a> {
    words: Option<&'a str>,
    /// The text before each citation.
    places: HashSet<&'a str>,
    /// The number in each citation and in the definition.
    numbers: Vec<Range<usize>>,
}

/// Returns my text with the new numbers. Two notes on the same passage are rivals, and stay a conflict.
pub fn renumber([base, mine, theirs]: [&str; 3]) -> Cow<'_, str> {
    if !mine.contains("[^") || !theirs.contains("[^") {
        return mine.into();
    }
    let [in_base, in_mine, in_theirs] = [base, mine, theirs].map(mentioned_numbers);
    let mut free = [&in_base, &in_mine, &in_theirs].into_iter().flatten().max().map_or(0, |highest| u64::from(*highest)) + 1..;
    let (my_notes, their_notes) = (find(mine), find(theirs));
    // They have my note under its new number if an earlier merge brought it to them.
    let only_theirs = their_notes.iter().filter(|(number, _)| !in_base.contains(*number) && !in_mine.contains(*number));
    let mut brought: HashMap<_, u64> = only_theirs.map(|(number, note)| (note.words, u64::from(*number))).collect();
    let mut edits = Vec::new();
    for (number, my) in my_notes.iter().filter(|(number, _)| !in_base.contains(*number)) {
        if their_notes.get(number).is_some_and(|their| their.words != my.words && their.places.is_disjoint(&my.places)) {
            let new = brought.remove(&my.words).or_else(|| free.next()).unwrap_or_default();
            edits.extend(my.numbers.iter().map(|range| (range, new)));
        }
    }
    edits.sort_by_key(|(range, _)| range.start);
    let (mut text, mut at) = (String::new(), 0);
    for (range, number) in edits {
        text.extend([&mine[at..range.start], &number.to_string()]);
        at = range.end;
    }
    (text + &mine[at..]).into()
}

fn mentioned_numbers(text: &str) -> HashSet<u32> {
    in_brackets(text).iter().filter_map(|label| number(label.strip_prefix('^')?)).collect()
}

/// `01` is another label than `1`.
fn number(label: &str) -> Option<u32> {
    label.parse().ok().filter(|number: &u32| number.to_string() == label)
}

/// Returns the numbered footnotes that are both defined and cited.
fn find(text: &str) -> BTreeMap<u32, Footnote<'_>> {
    let mut notes: BTreeMap<u32, Footnote<'_>> = BTreeMap::new();
    for (event, span) in Events::new(text) {
        let (Event::FootnoteReference(label) | Event::Start(Tag::FootnoteDefinition(label))) = &event else { continue };
        let Some((number, at)) = number(label).zip(text[span.clone()].find(&**label)) else { continue };
        let (note, range) = (notes.entry(number).or_default(), span.start + at..span.start + at + label.len());
        if matches!(event, Event::Start(_)) {
            note.words.get_or_insert(text[range.end..span.end].trim_start_matches([']', ':']).trim());
        } else {
            note.places.extend(text[text.floor_char_boundary(span.start.saturating_sub(PLACE_BYTES))..span.start].rsplit('\n').next());
        }
        note.numbers.push(range);
    }
    notes.retain(|_, note| note.words.is_some() && !note.places.is_empty());
    notes
}
