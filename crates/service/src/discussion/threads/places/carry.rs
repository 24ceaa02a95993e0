//! Places the threads whose quote is no longer in a text, and those on a part of a diagram.

use std::collections::HashMap;
use std::sync::Arc;

use db::threads::ThreadRow;
use model::anchor::{IndexedText, Passage, utf16_len};
use model::ids::ThreadId;
use model::revision::ComparisonSide;
use model::thread::Kind;

use super::Ranges;
use super::texts::{AnchoredText, ThreadTexts};
use crate::Result;
use crate::blocking::run_cpu;

/// Threads that were started on the same text: each one's index, and its quote's range there.
pub(super) struct Group {
    pub origin: Arc<AnchoredText>,
    pub threads: Vec<(usize, (u32, u32))>,
}

/// Adds a thread to the group of its origin.
pub(super) fn add_to_group(groups: &mut Vec<Group>, origin: Arc<AnchoredText>, thread: (usize, (u32, u32))) {
    match groups.iter_mut().find(|group| group.origin.side == origin.side) {
        Some(group) => group.threads.push(thread),
        None => groups.push(Group { origin, threads: vec![thread] }),
    }
}

impl ThreadTexts<'_> {
    /// Returns the ranges of the threads that have a place in a text.
    pub async fn place_in(&mut self, side: ComparisonSide) -> Result<HashMap<ThreadId, (u32, u32)>> {
        let shown = self.load(side).await?;
        let places = self.place(&shown).await?;
        Ok(self.rows.iter().zip(places).filter_map(|(row, place)| Some((row.id, place?))).collect())
    }

    /// Like [`Self::place`], but a suggestion that the text has taken up also covers the words that it adds before or after its passage.
    pub async fn place_with_replacements(&mut self, target: &Arc<AnchoredText>) -> Result<Ranges> {
        let mut places = self.place(target).await?;
        let suggestions: Vec<ThreadId> = self.rows.iter().filter(|row| row.kind == Kind::Suggestion).map(|row| row.id).collect();
        if suggestions.is_empty() {
            return Ok(places);
        }
        let (edits, rows, target) = (db::suggestions::list_edits(&self.service.db, &suggestions).await?, self.rows.clone(), target.clone());
        run_cpu(target.text.markdown.len(), move || {
            let text = IndexedText::new(&target.text.markdown);
            for (row, place) in rows.iter().zip(&mut places) {
                if let Some(((_, first), (from, to))) = edits.iter().find(|(thread, _)| *thread == row.id).zip(*place) {
                    let before = text.slice(from, to).and_then(|words| first.replacement.find(words));
                    let start = before.and_then(|before| from.checked_sub(utf16_len(&first.replacement[..before])));
                    let wider = start.map(|start| (start, start + utf16_len(&first.replacement)));
                    *place = wider.filter(|&(start, end)| text.slice(start, end) == Some(&first.replacement)).or(*place);
                }
            }
            places
        })
        .await
    }

    /// Returns each thread's range in a text, or `None` if it is detached there.
    pub async fn place(&mut self, target: &Arc<AnchoredText>) -> Result<Ranges> {
        let mut places: Ranges = target.placements.iter().map(|placement| placement.unchanged()).collect();
        let lost: Vec<usize> = (0..places.len()).filter(|index| places[*index].is_none() || follows_part(&self.rows[*index])).collect();
        if lost.is_empty() || target.text.markdown.is_empty() {
            return Ok(places);
        }
        let mut groups = Vec::new();
        for index in lost {
            if let Some((origin, range)) = self.find_origin(index).await? {
                add_to_group(&mut groups, origin, (index, range));
            }
        }
        let mut carriers = Vec::with_capacity(groups.len());
        for Group { origin, .. } in &groups {
            carriers.push(self.service.texts.carrier((origin.side, &origin.text), (target.side, &target.text)).await?);
        }
        let (rows, target) = (self.rows.clone(), target.clone());
        let length = target.text.markdown.len() + groups.iter().map(|group| group.origin.text.markdown.len()).sum::<usize>();
        run_cpu(length, move || {
            let text = IndexedText::new(&target.text.markdown);
            for (Group { origin, threads }, carrier) in groups.iter().zip(carriers) {
                let origin = IndexedText::new(&origin.text.markdown);
                for &(index, range) in threads {
                    let passage = &rows[index].passage;
                    let by_words =
                        || Some(follow(&origin, &text, passage, carrier.carry(range))).filter(|place| !text.is_twin(*place, passage));
                    let by_part = carrier.carry_part(range);
                    places[index] = by_part.filter(|(from, to)| from < to).or(places[index]).or(by_part).or_else(by_words);
                }
            }
            for (index, place) in places.iter_mut().enumerate().filter(|(_, place)| place.is_none()) {
                *place = text.find_replacement(target.resolved[index], &rows[index].passage);
            }
            places.into_iter().zip(rows.iter()).map(|(place, row)| Some(without_remains(&text, place?, &row.passage))).collect()
        })
        .await
    }
}

/// A box's quote can be a bare id, which stays in the text when the box is declared on another line.
pub(super) fn follows_part(row: &ThreadRow) -> bool {
    row.revision.is_some() && row.passage.part().is_some()
}

/// Empties a range that has only spaces and signs left of a passage's words, which were then deleted and not rewritten.
fn without_remains(text: &IndexedText<'_>, (from, to): (u32, u32), passage: &Passage) -> (u32, u32) {
    let is_word = |sign: char| !sign.is_whitespace() && !sign.is_ascii_punctuation();
    let is_deleted = passage.quote.contains(is_word) && text.slice(from, to).is_some_and(|left| !left.contains(is_word));
    (from, if is_deleted { from } else { to })
}

/// Prefers the quote itself to the `carried` range if it stood once and stands once. A short quote that was replaced stays with its
/// replacement, because its other occurrence is then a new mention of the same term.
fn follow(origin: &IndexedText<'_>, target: &IndexedText<'_>, passage: &Passage, carried: (u32, u32)) -> (u32, u32) {
    let may_have_moved = passage.is_distinctive() || carried.0 == carried.1;
    let moved = if may_have_moved { target.find_once(&passage.quote) } else { None };
    moved.filter(|_| origin.find_once(&passage.quote).is_some()).unwrap_or(carried)
}
