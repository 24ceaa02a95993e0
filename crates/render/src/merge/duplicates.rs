//! Finds what both sides added: the same passage, which must appear once, or rival versions of a passage.

use std::collections::HashSet;

use model::conflict::ConflictKind;

use super::rows::{Row, join};
use super::units::{Kind, Unit};
use super::words::Words;
use super::{MINE, THEIRS, Texts};

/// The share of common words from which two insertions in one place are versions of one passage.
const SIMILAR: f32 = 0.75;

/// Fewer words can be the same by chance.
const DISTINCTIVE_WORDS: usize = 4;

/// The rows that one side inserted, and their units.
type Inserted<'a> = (Vec<usize>, Vec<&'a Unit<'a>>);

/// Joins the two sides' insertions if one includes the other, wherever no common unit lies between them.
pub fn join_equal(texts: Texts<'_>, rows: &mut Vec<Row>) {
    for stretch in rows.split_mut(Row::is_in_both) {
        let Some([(my_rows, mine), (their_rows, theirs)]) = find_insertions(texts, stretch) else { continue };
        if let Some(places) = find_within(&mine, &theirs) {
            places.into_iter().zip(their_rows).for_each(|(place, their_row)| join(stretch, my_rows[place], their_row));
        } else if let Some(places) = find_within(&theirs, &mine) {
            places.into_iter().zip(my_rows).for_each(|(place, my_row)| join(stretch, their_rows[place], my_row));
        }
    }
    rows.retain(|row| row.units != [None; 3]);
}

/// Marks the insertions in one place that are versions of one passage.
pub fn mark_rivals(texts: Texts<'_>, rows: &mut [Row]) {
    for stretch in rows.split_mut(Row::is_in_both) {
        let Some([(my_rows, mine), (their_rows, theirs)]) = find_insertions(texts, stretch) else { continue };
        if are_rivals(&mine, &theirs) {
            let (first, last) = (my_rows[0].min(their_rows[0]), my_rows[mine.len() - 1].max(their_rows[theirs.len() - 1]));
            stretch[first..=last].iter_mut().for_each(|row| row.clash = row.clash.or(Some(ConflictKind::Edit)));
        }
    }
}

/// Returns what each side inserted, if both did.
fn find_insertions<'a>(texts: Texts<'a>, stretch: &[Row]) -> Option<[Inserted<'a>; 2]> {
    let free = || stretch.iter().enumerate().filter(|(_, row)| !row.is_named);
    let inserted: [Inserted<'a>; 2] =
        [MINE, THEIRS].map(|side| free().filter_map(|(index, row)| Some((index, row.inserted_by(texts, side)?))).unzip());
    inserted.iter().all(|(rows, _)| !rows.is_empty()).then_some(inserted)
}

/// Returns the position of each unit of `part` in `whole`, if it has them all in this order.
fn find_within(whole: &[&Unit<'_>], part: &[&Unit<'_>]) -> Option<Vec<usize>> {
    // A lone `}` is no sign that the other side's code includes it.
    if part.len() < whole.len() && !part.iter().any(|unit| unit.key.contains(char::is_alphanumeric)) {
        return None;
    }
    let mut candidates = whole.iter().enumerate();
    part.iter().map(|unit| candidates.find(|(_, other)| other.key == unit.key).map(|(place, _)| place)).collect()
}

fn are_rivals(mine: &[&Unit<'_>], theirs: &[&Unit<'_>]) -> bool {
    let my_keys: HashSet<&str> = mine.iter().map(|unit| unit.key.as_ref()).collect();
    let is_shared = |unit: &&Unit<'_>| {
        unit.kind == Kind::Sentence && my_keys.contains(unit.key.as_ref()) && Words::of([*unit]).count() >= DISTINCTIVE_WORDS
    };
    (matches!(mine[0].kind, Kind::Heading(_)) && mine[0].key == theirs[0].key)
        || theirs.iter().any(is_shared)
        || Words::of(mine.iter().copied()).similarity(&Words::of(theirs.iter().copied())) >= SIMILAR
}
