//! The small diff of one commented passage: the blocks that it touches ([`units`]), word by word ([`pieces`]), shortened ([`cut`]) and
//! written as inline HTML ([`html`]). It marks only the passage's own [`words`], and an answer can choose other changes from a [`list`].

use model::thread::Blocks;

use self::drawn::{DrawnChanges, DrawnPassage};
pub use self::list::ListedChange;
use self::pairs::Pairs;
use self::pieces::{Compared, Content, Piece, Role};
use self::units::{Selection, Units};
use self::words::EditedSentence;
use crate::changes::diff::{Hunk, trimmed};
use crate::drawings::diagrams::Diagrams;
use crate::links::targets::Targets;
use crate::utf16::Utf16Offsets;
use crate::{RangePair, tree};

mod cut;
mod drawn;
mod html;
mod list;
mod pairs;
mod pieces;
mod sentences;
mod units;
mod words;

const MOVED: &str = "Moved here";

/// What became of a commented passage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// Sanitised inline HTML with `<del>` and `<ins>`. The passage is in `<mark>` if none of its own words changed.
    pub html: String,
    /// Whether the passage differs or has moved.
    pub changed: bool,
    /// The blocks whose changes `html` shows whole.
    pub shown: Blocks,
}

/// Returns an excerpt for each pair of byte ranges.
pub fn of(old: &str, new: &str, passages: &[Hunk], targets: &Targets) -> Vec<Excerpt> {
    match passages {
        [] => Vec::new(),
        [passage] if passage.old == (0..old.len()) && !new[passage.new.clone()].trim().is_empty() => {
            // A quote may be half a table row or half an emphasis, so it is parsed in the place of what it became.
            let (quote, place) = (old.trim(), trimmed(new, &passage.new));
            let restored = [&new[..place.start], quote, &new[place.end..]].concat();
            let passage = Hunk { old: place.start..place.start + quote.len(), new: place };
            compare(&restored, new, targets, |texts| texts.excerpts(std::slice::from_ref(&passage)))
        }
        _ => compare(old, new, targets, |texts| texts.excerpts(passages)),
    }
}

/// Returns all changes in the order of the new text, each with those of the `passages` that it is in.
pub fn list(old: &str, new: &str, passages: &[Hunk], apart: &[Vec<RangePair>], targets: &Targets) -> Vec<ListedChange> {
    compare(old, new, targets, |texts| texts.list(passages, apart))
}

/// Two texts, with their blocks paired as on the page.
struct Texts<'t> {
    before: Units<'t>,
    after: Units<'t>,
    pairs: Pairs,
    drawn: DrawnChanges<'t>,
    offsets: [Utf16Offsets<'t>; 2],
}

fn compare<T>(old: &str, new: &str, targets: &Targets, read: impl FnOnce(&Texts<'_>) -> T) -> T {
    let old_targets = targets.of_old_text();
    let (before, after) = (tree::build_with_links(old, &old_targets).blocks, tree::build_with_links(new, targets).blocks);
    let (pairs, diagrams) = (Pairs::new(&before, &after), (Diagrams::in_blocks(old, &before), Diagrams::in_blocks(new, &after)));
    let (drawn, offsets) = (DrawnChanges::new(&diagrams.0, &diagrams.1, &pairs.changed), [old, new].map(Utf16Offsets::new));
    read(&Texts { before: Units::new(old, &before), after: Units::new(new, &after), pairs, drawn, offsets })
}

impl Texts<'_> {
    fn excerpts(&self, asked: &[Hunk]) -> Vec<Excerpt> {
        let (Self { before, after, pairs, drawn, .. }, mut passages) = (self, asked.to_vec());
        let mut selections: Vec<(Selection, usize)> =
            passages.iter_mut().map(|passage| Selection::new(before, after, pairs, passage)).zip(0..).collect();
        // Passages in the same blocks share one diff, because a block can be very long.
        selections.sort_by_key(|(selection, _)| (selection.old.start, selection.old.end, selection.new.start, selection.new.end));
        let mut excerpts = vec![Excerpt::default(); passages.len()];
        for group in selections.chunk_by(|(one, _), (other, _)| one == other && !one.old.is_empty() && !one.new.is_empty()) {
            let (selection, passage) = (&group[0].0, &passages[group[0].1]);
            let sources = (before.source(&selection.old, &passage.old), after.source(&selection.new, &passage.new));
            let old = sources.0.as_ref().map_or_else(|| before.blocks(&selection.old), |source| vec![source]);
            let new = sources.1.as_ref().map_or_else(|| after.blocks(&selection.new), |source| vec![source]);
            let compared = Compared::new(&old, &new);
            let is_renested = !compared.is_changed() && before.depths(&selection.old) != after.depths(&selection.new);
            let note = if selection.is_moved { Some(MOVED) } else { is_renested.then_some("Nested differently") };
            // A line that only the source has, such as a link's definition, is one change.
            let has_sentences = compared.is_changed() && sources.0.is_none() && sources.1.is_none();
            let sentences = if has_sentences { words::edited((before.text, &old), (after.text, &new)) } else { Vec::new() };
            let lines = Hunk { old: before.lines(&old), new: after.lines(&new) };
            for &(_, index) in group {
                let passage = &passages[index];
                let DrawnPassage { own, blocks, is_whole } = drawn.passage(&asked[index]).unwrap_or_else(|| {
                    let own = words::in_passage(&sentences, passage);
                    let is_all = own.len() == sentences.len() && own.iter().all(|(at, edits)| edits.len() == sentences[*at].edits.len());
                    let (written, changed) = if is_all {
                        (write(&compared, passage, selection.is_cut, note), compared.is_changed() || note.is_some())
                    } else if own.is_empty() {
                        (write(&Compared::new(&new, &new), passage, selection.is_cut, note), note.is_some())
                    } else {
                        (write_sentences(&sentences, &own, passage, note), true)
                    };
                    let html = if changed { drawn.lead(&asked[index]) } else { String::new() } + &written.html;
                    let is_whole = changed && written.is_whole && is_all;
                    DrawnPassage { own: Excerpt { html, changed, ..Excerpt::default() }, blocks: lines.clone(), is_whole }
                });
                excerpts[index] = Excerpt { shown: if is_whole { self.to_blocks(&blocks) } else { Blocks::default() }, ..own };
            }
        }
        excerpts
    }

    fn to_units(&self, Hunk { old, new }: &Hunk) -> RangePair {
        let [before, after] = &self.offsets;
        ((before.at(old.start), before.at(old.end)), (after.at(new.start), after.at(new.end)))
    }

    fn to_blocks(&self, lines: &Hunk) -> Blocks {
        let (old, new) = self.to_units(lines);
        Blocks { old: vec![old], new: vec![new] }
    }
}

/// A diff as HTML.
pub struct Written {
    html: String,
    /// Whether no change was cut out.
    is_whole: bool,
}

fn write(compared: &Compared<'_>, passage: &Hunk, is_cut: (bool, bool), note: Option<&'static str>) -> Written {
    write_pieces(&compared.pieces(passage, &|_| true), is_cut, note)
}

/// Writes a sentence in which only these edits are marked.
fn write_edits(sentence: &EditedSentence<'_>, edits: &[usize], passage: &Hunk, note: Option<&'static str>) -> Written {
    write_pieces(&sentence.change.compared.pieces(passage, &|token| sentence.follows_one_of(edits, token)), (false, false), note)
}

fn write_pieces((all, start): &(Vec<Piece<'_>>, usize), is_cut: (bool, bool), note: Option<&'static str>) -> Written {
    let mut pieces = cut::shorten(all, *start, is_cut);
    let is_whole = cut::is_whole(all, &pieces);
    pieces.extend(note.map(|note| (Role::Note, Content::Text(note))));
    Written { html: html::write(&pieces), is_whole }
}

/// Writes each sentence that has some of a passage's `own` edits on a line of its own, with the note after the last.
fn write_sentences(sentences: &[EditedSentence<'_>], own: &[(usize, Vec<usize>)], passage: &Hunk, note: Option<&'static str>) -> Written {
    let shown = &own[..own.len().min(drawn::MAX_LINES)];
    let note_at = |line: usize| note.filter(|_| line + 1 == shown.len());
    let lines = shown.iter().enumerate().map(|(line, (at, edits))| write_edits(&sentences[*at], edits, passage, note_at(line)).html);
    Written { html: drawn::join(lines.collect(), own.len() - shown.len()), is_whole: false }
}
