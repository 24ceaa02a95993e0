//! The small diff of one commented passage: the blocks that it touches ([`units`]), word by word ([`pieces`]), shortened ([`cut`]) and
//! written as inline HTML ([`html`]).

use model::thread::Blocks;

use self::drawn::{DrawnChanges, DrawnPassage};
use self::nearby::FreeChanges;
use self::pairs::Pairs;
use self::pieces::{Compared, Content, Piece, Role};
use self::units::{Selection, Units};
use crate::changes::diff::{Hunk, trimmed};
use crate::drawings::diagrams::Diagrams;
use crate::links::targets::Targets;
use crate::tree;
use crate::utf16::Utf16Offsets;

mod cut;
mod drawn;
mod html;
mod nearby;
mod pairs;
mod pieces;
mod units;

/// What became of a commented passage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// Sanitised inline HTML with `<del>` and `<ins>`. The passage is in `<mark>` if none of its own words changed.
    pub html: String,
    /// Whether the blocks that the passage touches differ, have moved or have a new neighbour.
    pub changed: bool,
    /// The heading above the passage.
    pub section: String,
    /// The section's nearest changed blocks that are no point's passage, each written like `html`.
    pub nearby: Vec<String>,
    /// The blocks whose changes `html` shows whole.
    pub shown: Blocks,
    /// The same for `nearby`.
    pub shown_nearby: Blocks,
}

/// Returns an excerpt for each pair of byte ranges. `points` are the passages of all points, which `nearby` leaves out.
pub fn of(old: &str, new: &str, passages: &[Hunk], points: &[Hunk], targets: &Targets) -> Vec<Excerpt> {
    match passages {
        [] => Vec::new(),
        [passage] if passage.old == (0..old.len()) && !new[passage.new.clone()].trim().is_empty() => {
            // A quote may be half a table row or half an emphasis, so it is parsed in the place of what it became.
            let (quote, place) = (old.trim(), trimmed(new, &passage.new));
            let restored = [&new[..place.start], quote, &new[place.end..]].concat();
            compare(&restored, new, &[Hunk { old: place.start..place.start + quote.len(), new: place }], &[], targets)
        }
        _ => compare(old, new, passages, points, targets),
    }
}

fn compare(old: &str, new: &str, passages: &[Hunk], points: &[Hunk], targets: &Targets) -> Vec<Excerpt> {
    let (before, after) = (tree::build_with_links(old, targets).blocks, tree::build_with_links(new, targets).blocks);
    let pairs = Pairs::new(&before, &after);
    let diagrams = (Diagrams::in_blocks(old, &before), Diagrams::in_blocks(new, &after));
    let drawn = DrawnChanges::new(&diagrams.0, &diagrams.1, &pairs.changed);
    let (before, after) = (Units::new(old, &before), Units::new(new, &after));
    let (free, offsets) = (FreeChanges::new(&before, &after, &pairs, &drawn, points), [old, new].map(Utf16Offsets::new));
    let to_blocks = |lines: Vec<&Hunk>| Blocks {
        old: lines.iter().map(|one| (offsets[0].at(one.old.start), offsets[0].at(one.old.end))).collect(),
        new: lines.iter().map(|one| (offsets[1].at(one.new.start), offsets[1].at(one.new.end))).collect(),
    };
    let (asked, mut passages) = (passages, passages.to_vec());
    let mut selections: Vec<(Selection, usize)> =
        passages.iter_mut().map(|passage| Selection::new(&before, &after, &pairs, passage)).zip(0..).collect();
    // Passages in the same blocks share one diff, because a block can be very long.
    selections.sort_by_key(|(selection, _)| (selection.old.start, selection.old.end, selection.new.start, selection.new.end));
    let mut excerpts = vec![Excerpt::default(); passages.len()];
    for group in selections.chunk_by(|(one, _), (other, _)| one == other && !one.old.is_empty() && !one.new.is_empty()) {
        let (selection, passage) = (&group[0].0, &passages[group[0].1]);
        let sources = (before.source(&selection.old, &passage.old), after.source(&selection.new, &passage.new));
        let old_blocks = sources.0.as_ref().map_or_else(|| before.blocks(&selection.old), |source| vec![source]);
        let new_blocks = sources.1.as_ref().map_or_else(|| after.blocks(&selection.new), |source| vec![source]);
        let compared = Compared::new(&old_blocks, &new_blocks);
        let is_renested = !compared.is_changed() && before.depths(&selection.old) != after.depths(&selection.new);
        let note = if selection.is_moved { Some("Moved here") } else { is_renested.then_some("Nested differently") };
        let is_same = !compared.is_changed() && note.is_none();
        // A point is often answered by a new paragraph beside its own.
        let extra = if is_same { after.extra_around(&selection.new, &pairs) } else { Default::default() };
        let lines = Hunk { old: before.lines(&old_blocks), new: after.lines(&[&extra[0][..], &new_blocks, &extra[1]].concat()) };
        let [above, below] = extra.map(|blocks| (!blocks.is_empty()).then(|| Compared::new(&[], &blocks)));
        for &(_, index) in group {
            let (all, start) = between(above.as_ref(), compared.pieces(&passages[index]), below.as_ref());
            let mut pieces = cut::shorten(&all, start, selection.is_cut);
            let is_whole = cut::is_whole(&all, &pieces);
            pieces.extend(note.map(|note| (Role::Note, Content::Text(note))));
            let changed = !is_same || above.is_some() || below.is_some();
            let DrawnPassage { own, blocks: lines, is_whole } = drawn.passage(&asked[index]).unwrap_or_else(|| {
                let html = if changed { drawn.lead(&asked[index]) } else { String::new() } + &html::write(&pieces);
                DrawnPassage { own: Excerpt { html, changed, ..Excerpt::default() }, blocks: lines.clone(), is_whole: changed && is_whole }
            });
            let at = passages[index].new.start;
            let (heading, section) = after.section_at(at);
            let nearby: Vec<_> = free.near(at, &section, &lines).collect();
            excerpts[index] = Excerpt {
                section: heading.to_owned(),
                nearby: own.nearby.into_iter().chain(nearby.iter().map(|(html, _)| html.clone())).collect(),
                shown: to_blocks(Vec::from_iter(is_whole.then_some(&lines))),
                shown_nearby: to_blocks(nearby.iter().filter_map(|(_, lines)| lines.as_ref()).collect()),
                ..own
            };
        }
    }
    excerpts
}

/// Puts a passage's pieces between the added blocks around them, and returns the passage's new index with them.
fn between<'t>(
    above: Option<&'t Compared<'t>>,
    (own, start): (Vec<Piece<'t>>, usize),
    below: Option<&'t Compared<'t>>,
) -> (Vec<Piece<'t>>, usize) {
    let all = |added: &'t Compared<'t>| added.pieces(&Hunk { old: 0..0, new: 0..0 }).0;
    let gap = [(Role::Gap, Content::Break)];
    let mut pieces: Vec<Piece<'t>> = above.into_iter().flat_map(|added| all(added).into_iter().chain(gap)).collect();
    let start = pieces.len() + start;
    pieces.extend(own);
    pieces.extend(below.into_iter().flat_map(|added| gap.into_iter().chain(all(added))));
    (pieces, start)
}
