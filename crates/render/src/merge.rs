//! A three-way merge of Markdown texts by sentence, item, cell and line of code.
//!
//! Each text is cut into [`units`]. Each side is matched with the base ([`matching`]), which gives its changes ([`side`]). The three texts
//! are then laid side by side in the merged order ([`order`], [`rows`]), searched for [`clashes`] and written ([`write`]).
//!
//! In a conflict the merged text keeps `mine` whole, and the conflict carries what `theirs` has there.

use std::ops::Range;

use model::conflict::ConflictKind;
use model::picture::PictureMap;

use self::side::Side;
use self::units::{PADDING, Unit};

mod anchors;
mod cells;
mod clashes;
mod duplicates;
mod leads;
mod markers;
mod matching;
mod order;
mod pictures;
mod rows;
mod side;
mod units;
mod write;

/// Nobody resolves more conflicts one by one, so more become a single conflict.
const MAX_CONFLICTS: usize = 200;

/// The indexes of the three texts.
const BASE: usize = 0;
const MINE: usize = 1;
const THEIRS: usize = 2;

/// The units of the three texts.
type Texts<'a> = [&'a [Unit<'a>]; 3];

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
}

/// Merges the changes from `base` to `theirs` into `mine`. `replaced` are the pictures that the two sides gave to paths.
pub fn merge([base, mine, theirs]: [&str; 3], replaced: [&PictureMap; 2]) -> MergedText {
    let dropped = [pictures::find_dropped(mine, replaced[0], base, theirs), pictures::find_dropped(theirs, replaced[1], base, mine)];
    if mine == base && dropped[0].is_empty() {
        return MergedText { text: theirs.to_owned(), conflicts: Vec::new() };
    }
    if (theirs == base && dropped[1].is_empty()) || theirs == mine {
        return MergedText { text: mine.to_owned(), conflicts: Vec::new() };
    }
    let merged = merge_units([base, mine, theirs], &dropped).filter(|merged| merged.conflicts.len() <= MAX_CONFLICTS);
    merged.unwrap_or_else(|| one_conflict(mine, theirs))
}

/// Returns `None` if a text has too many units.
fn merge_units(texts: [&str; 3], dropped: &[Vec<Range<usize>>; 2]) -> Option<MergedText> {
    let padded = texts.map(|text| [PADDING, text].concat());
    let (base, mut mine, mut theirs) = (units::split(&padded[BASE])?, units::split(&padded[MINE])?, units::split(&padded[THEIRS])?);
    pictures::mark(&mut mine, &dropped[0]);
    pictures::mark(&mut theirs, &dropped[1]);
    let texts: Texts<'_> = [&base, &mine, &theirs];
    let [my_matching, their_matching] = matching::find(texts);
    let sides = [Side::new(&base, &mine, my_matching), Side::new(&base, &theirs, their_matching)];
    let mut rows = rows::build(texts, &sides);
    duplicates::pair_definitions(texts, &mut rows);
    duplicates::pair_insertions(texts, &mut rows);
    let passages = clashes::find(texts, &sides, &mut rows);
    Some(write::text(texts, &rows, &passages))
}

/// Keeps my text, with one conflict from the first line that differs to the last.
fn one_conflict(mine: &str, theirs: &str) -> MergedText {
    let same = |(mine, theirs): (&str, &str)| (mine == theirs).then_some(mine.len());
    let start: usize = mine.split_inclusive('\n').zip(theirs.split_inclusive('\n')).map_while(same).sum();
    let end: usize = mine[start..].split_inclusive('\n').rev().zip(theirs[start..].split_inclusive('\n').rev()).map_while(same).sum();
    let conflict =
        TextConflict { kind: ConflictKind::Edit, range: start..mine.len() - end, theirs: theirs[start..theirs.len() - end].to_owned() };
    MergedText { text: mine.to_owned(), conflicts: vec![conflict] }
}

/// Returns the side whose value stands: the one that changed it, or mine if both agree. `None` if they changed it differently.
fn winner<T: PartialEq>(base: T, mine: T, theirs: T) -> Option<usize> {
    if theirs == base || theirs == mine { Some(MINE) } else { (mine == base).then_some(THEIRS) }
}
