//! A three-way merge of Markdown texts by sentence, item, cell and line of code.
//!
//! Each text is cut into [`units`]. Each side is matched with the base ([`matching`]), which gives its changes ([`side`]). The three texts
//! are then laid side by side in the merged order ([`order`], [`rows`]), paired where both added the same ([`duplicates`],
//! [`entries`]), searched for [`clashes`] and written ([`write`]).
//!
//! In a conflict the merged text keeps `mine` whole, and the conflict carries what `theirs` has there.

use std::collections::HashSet;
use std::ops::Range;

use model::conflict::ConflictKind;
use model::picture::PictureMap;

use self::labels::Labels;
use self::side::Side;
use self::units::{PADDING, Unit};

mod anchors;
mod cells;
mod citations;
mod clashes;
mod columns;
mod duplicates;
mod entries;
mod footnotes;
mod html_tables;
mod keys;
mod labels;
mod leads;
mod markers;
mod matching;
mod nesting;
mod order;
mod pictures;
mod proofreading;
mod rewrites;
mod row_names;
mod rows;
mod side;
mod successors;
mod ties;
mod units;
mod words;
mod write;

/// Nobody resolves more conflicts one by one, so more become a single conflict.
const MAX_CONFLICTS: usize = 200;

/// The indexes of the three texts.
const BASE: usize = 0;
const MINE: usize = 1;
const THEIRS: usize = 2;

/// The units of the three texts.
type Texts<'a> = [&'a [Unit<'a>]; 3];

/// Paragraphs, tables and code blocks, each as the index of its text and of its first unit.
type Leaves = HashSet<(usize, usize)>;

/// The result of a three-way merge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedText {
    pub text: String,
    /// In text order, and not overlapping.
    pub conflicts: Vec<TextConflict>,
}

/// A passage that the two sides changed differently.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextConflict {
    pub kind: ConflictKind,
    /// The bytes of the merged text that hold my version. Empty if I have nothing there.
    pub range: Range<usize>,
    /// Their version, which can replace the range as it is.
    pub theirs: String,
    /// Shared by conflicts that make sense only if the same side is chosen in all, such as a footnote and the sentences that cite it.
    pub group: Option<usize>,
}

/// Merges the changes from `base` to `theirs` into `mine`. `replaced` are the pictures that the two sides gave to paths.
pub fn merge([base, mine, theirs]: [&str; 3], replaced: [&PictureMap; 2]) -> MergedText {
    let renumbered = footnotes::renumber([base, mine, theirs]);
    let mine = &*renumbered;
    let dropped = [pictures::find_dropped(mine, replaced[0], base, theirs), pictures::find_dropped(theirs, replaced[1], base, mine)];
    if mine == base && dropped[0].is_empty() {
        return MergedText { text: theirs.to_owned(), conflicts: Vec::new() };
    }
    if (theirs == base && dropped[1].is_empty()) || theirs == mine {
        return MergedText { text: mine.to_owned(), conflicts: Vec::new() };
    }
    let is_sound = |merged: &MergedText| merged.conflicts.len() <= MAX_CONFLICTS && proofreading::has_only_words_of(merged, [mine, theirs]);
    merge_units([base, mine, theirs], &dropped).filter(is_sound).unwrap_or_else(|| one_conflict(mine, theirs))
}

/// Returns `None` if a text has too many units, or one conflict leads to too many others.
fn merge_units(sources: [&str; 3], dropped: &[Vec<Range<usize>>; 2]) -> Option<MergedText> {
    let padded = sources.map(|text| [PADDING, text].concat());
    let (base, mut mine, mut theirs) = (units::split(&padded[BASE])?, units::split(&padded[MINE])?, units::split(&padded[THEIRS])?);
    pictures::mark(&mut mine, &dropped[0]);
    pictures::mark(&mut theirs, &dropped[1]);
    let texts: Texts<'_> = [&base, &mine, &theirs];
    let [my_matching, their_matching] = matching::find(texts);
    let sides = [Side::new(&base, &mine, my_matching), Side::new(&base, &theirs, their_matching)];
    let mut rows = rows::build(texts, &sides);
    let labels = [BASE, MINE, THEIRS].map(|text| Labels::find(sources[text], texts[text]));
    keys::gather(texts, &mut rows);
    // Before the entries, which would cut an insertion in two, and after them, when only their values had differed.
    duplicates::join_equal(texts, &mut rows);
    entries::pair(texts, &labels, &mut rows);
    duplicates::join_equal(texts, &mut rows);
    duplicates::mark_rivals(texts, &mut rows);
    successors::bind(texts, &mut rows);
    keys::judge(texts, &mut rows);
    let passages = clashes::find(texts, &sides, &labels, &mut rows)?;
    Some(write::text(texts, &rows, &passages))
}

/// Keeps my text, with one conflict from the first line that differs to the last.
fn one_conflict(mine: &str, theirs: &str) -> MergedText {
    let same = |(mine, theirs): (&str, &str)| (mine == theirs).then_some(mine.len());
    let start: usize = mine.split_inclusive('\n').zip(theirs.split_inclusive('\n')).map_while(same).sum();
    let end: usize = mine[start..].split_inclusive('\n').rev().zip(theirs[start..].split_inclusive('\n').rev()).map_while(same).sum();
    let theirs = theirs[start..theirs.len() - end].to_owned();
    let conflict = TextConflict { kind: ConflictKind::Edit, range: start..mine.len() - end, theirs, group: None };
    MergedText { text: mine.to_owned(), conflicts: vec![conflict] }
}

/// Returns the side whose value stands: the one that changed it, or mine if both agree. `None` if they changed it differently.
fn winner<T: PartialEq>(base: T, mine: T, theirs: T) -> Option<usize> {
    if theirs == base || theirs == mine { Some(MINE) } else { (mine == base).then_some(THEIRS) }
}
