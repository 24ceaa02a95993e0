//! Finds the paragraphs and code blocks that one side rewrote. A sentence or line of the other side does not fit into those.

use model::conflict::ConflictKind;

use super::rows::{self, Row};
use super::units::{Kind, Unit};
use super::words::Words;
use super::{BASE, Leaves, MINE, THEIRS, Texts};

/// The share of common words below which a sentence, line or footnote is rewritten, and not merely edited.
pub const SIMILAR: f32 = 0.5;

/// Fewer words are all new after any edit.
const MIN_WORDS: usize = 4;

/// Returns what conflicts as a whole if at all. Marks what one side rewrote throughout, while the other added to it or reordered it.
pub fn judge(texts: Texts<'_>, rows: &mut [Row]) -> Leaves {
    let row_of = rows::index(texts, rows, BASE);
    let insertions = rows.iter().flat_map(|row| [MINE, THEIRS].map(|side| Some((side, row.inserted_by(texts, side)?.leaf))));
    let extended: Leaves = insertions.flatten().collect();
    let mut rewritten = Leaves::new();
    for leaf in texts[BASE].chunk_by(|one, next| one.leaf == next.leaf).filter(|leaf| is_prose_or_code(leaf)) {
        let content = leaf.iter().zip(&row_of[leaf[0].leaf..]).filter(|(unit, _)| !unit.kind.is_frame());
        let (units, places): (Vec<&Unit<'_>>, Vec<usize>) = content.map(|(unit, row)| (unit, *row)).unzip();
        let version = |text: usize| -> Vec<Option<&Unit<'_>>> { places.iter().map(|row| rows[*row].unit(texts, text)).collect() };
        let versions = [BASE, MINE, THEIRS].map(version);
        let leaves = |text: usize| versions[text].iter().flatten().map(move |unit| (text, unit.leaf));
        for (side, other) in [(MINE, THEIRS), (THEIRS, MINE)] {
            let (changed, lost) = count_changes(&units, &versions[side]);
            let is_rewritten = match (leaf[0].kind, units.len()) {
                (Kind::Fence, count) => lost > 1 && 2 * lost > count,
                (_, 1) => lost == 1,
                (_, count) => changed == count || (changed > 1 && lost > 0),
            };
            if !is_rewritten {
                continue;
            }
            rewritten.extend([BASE, MINE, THEIRS].into_iter().flat_map(leaves));
            let keys = |text: usize| versions[text].iter().map(|unit| unit.map(|unit| &unit.key));
            let is_rearranged =
                leaves(other).any(|leaf| extended.contains(&leaf)) || !versions[other].iter().flatten().is_sorted_by_key(|unit| unit.start);
            let is_new = lost == units.len() && leaves(side).next().is_some() && Words::of(units.iter().copied()).count() >= MIN_WORDS;
            if is_new && is_rearranged && !keys(side).eq(keys(other)) {
                rows[places[0]].clash.get_or_insert(ConflictKind::Edit);
            }
        }
    }
    rewritten
}

fn is_prose_or_code(leaf: &[Unit<'_>]) -> bool {
    matches!(leaf[0].kind, Kind::Sentence | Kind::Fence) && !leaf.iter().any(|unit| unit.kind.has_cells())
}

/// Returns how many units a side changed at all, and how many of those it rewrote or deleted.
fn count_changes(base: &[&Unit<'_>], side: &[Option<&Unit<'_>>]) -> (usize, usize) {
    let changed = base.iter().zip(side.iter().copied()).filter(|(base, unit)| unit.is_none_or(|unit| unit.key != base.key));
    let is_lost = |(base, unit): &(&&Unit<'_>, Option<&Unit<'_>>)| {
        unit.is_none_or(|unit| Words::of([**base]).similarity(&Words::of([unit])) < SIMILAR)
    };
    (changed.clone().count(), changed.filter(is_lost).count())
}
