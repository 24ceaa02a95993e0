//! An earlier text with the ids of its characters, so that later deletions can be found in it.

use std::ops::Range;

use yrs::{Any, Doc, Out, ReadTxn, Snapshot, Text, Transact};

use crate::document::{Damaged, catch_panic};
use crate::scan::{Id, ROOT};

pub struct PastText {
    pub text: String,
    /// The id of each piece's first character, and the piece's bytes in the text.
    pieces: Vec<(Id, Range<usize>)>,
}

impl PastText {
    pub fn of(doc: &Doc) -> Result<Self, Damaged> {
        let content = doc.get_or_insert_text(ROOT);
        let chunks = catch_panic(|| {
            let mut edit = doc.transact_mut();
            let now = edit.snapshot();
            // Against the empty snapshot every piece is an addition, and so comes with its id.
            content.diff_range(&mut edit, Some(&now), Some(&Snapshot::default()), |change| (change.id.client.get(), change.id.clock))
        })?;
        let mut past = Self { text: String::new(), pieces: Vec::new() };
        for chunk in chunks {
            let (Out::Any(Any::String(piece)), Some(id)) = (chunk.insert, chunk.ychange) else { return Err(Damaged) };
            past.pieces.push((id, past.text.len()..past.text.len() + piece.len()));
            past.text.push_str(&piece);
        }
        Ok(past)
    }

    /// Returns the bytes of the characters with these clocks, in order. Passages that only white space separates are joined.
    pub fn find(&self, clocks: &[(u64, Range<u32>)]) -> Vec<Range<usize>> {
        let mut wanted: Vec<(Id, Id)> = clocks.iter().map(|(client, range)| ((*client, range.start), (*client, range.end))).collect();
        wanted.sort_unstable();
        let is_wanted = |id: Id| wanted.get(wanted.partition_point(|(_, end)| *end <= id)).is_some_and(|(start, _)| *start <= id);
        let mut passages: Vec<Range<usize>> = Vec::new();
        for ((client, first), bytes) in &self.pieces {
            let mut clock = *first;
            for (offset, letter) in self.text[bytes.clone()].char_indices() {
                if is_wanted((*client, clock)) {
                    let start = bytes.start + offset;
                    let end = start + letter.len_utf8();
                    match passages.last_mut() {
                        Some(last) if self.text[last.end..start].trim_start().is_empty() => last.end = end,
                        _ => passages.push(start..end),
                    }
                }
                clock += if letter.len_utf16() == 1 { 1 } else { 2 };
            }
        }
        passages
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::new_doc;

    #[test]
    fn characters_are_found_by_their_ids_after_other_edits() {
        let doc = new_doc(7);
        let content = doc.get_or_insert_text(ROOT);
        content.insert(&mut doc.transact_mut(), 0, "🙂 one two three");
        content.remove_range(&mut doc.transact_mut(), 3, 4);
        content.insert(&mut doc.transact_mut(), 0, "zéro ");
        let past = PastText::of(&doc).unwrap();
        assert_eq!(past.text, "zéro 🙂 two three");
        let found = past.find(&[(7, 11..16), (7, 16..20), (7, 7..10), (8, 0..5)]);
        assert_eq!(found.into_iter().map(|bytes| &past.text[bytes]).collect::<Vec<_>>(), ["zéro", "two three"]);
    }
}
