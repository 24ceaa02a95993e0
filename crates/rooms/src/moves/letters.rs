//! The text of characters by their ids, read from past updates. The live document has forgotten the text of whatever is deleted.

use std::collections::BTreeMap;

use crate::scan::{ClientStructs, Id, scan};

pub struct Letters<'a> {
    /// Texts by the id of their first character, each with its length in UTF-16 units.
    texts: BTreeMap<Id, (u32, &'a str)>,
}

impl<'a> Letters<'a> {
    pub fn of(updates: impl IntoIterator<Item = &'a [u8]>) -> Self {
        let mut texts = BTreeMap::new();
        for update in updates.into_iter().filter_map(|update| scan(update, |_| 0).ok()) {
            for (id, length, text) in update.sections.iter().flat_map(ClientStructs::texts) {
                texts.entry(id).or_insert((length, text));
            }
        }
        Self { texts }
    }

    /// Returns the UTF-16 unit of each of these characters, or `None` where no update has it.
    pub fn read(&self, (client, first): Id, length: u32) -> Vec<Option<u16>> {
        let mut units = vec![None; length as usize];
        let start = self.texts.range((client, 0)..=(client, first)).next_back().map_or(first, |((_, clock), _)| *clock);
        for ((_, clock), (count, text)) in self.texts.range((client, start)..(client, first + length)) {
            let skipped = first.saturating_sub(*clock).min(*count);
            let places = units.iter_mut().skip(clock.saturating_sub(first) as usize);
            for (place, unit) in places.zip(text.encode_utf16().skip(skipped as usize)) {
                *place = Some(unit);
            }
        }
        units
    }
}
