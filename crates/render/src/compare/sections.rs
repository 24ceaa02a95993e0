//! The sections that differ between two texts. A section with the same text at another position counts as moved.

use std::collections::HashMap;

use model::diff::{ChangedSection, SectionChange};
use sha2::{Digest, Sha256};

use crate::changes::diff;
use crate::structure::sections::Wording;

/// Returns the changed sections in the order of the new text, with removed sections at their old position.
pub fn changed(old: &[Wording<'_>], new: &[Wording<'_>]) -> Vec<ChangedSection> {
    let describe = |(index, change): (usize, SectionChange)| {
        let section = if change == SectionChange::Gone { &old[index] } else { &new[index] };
        ChangedSection {
            heading: section.heading.clone(),
            depth: u8::try_from(section.path.len().saturating_sub(1)).unwrap_or(u8::MAX),
            change,
            anchor: section.anchor.clone().filter(|_| change != SectionChange::Gone),
            wording: hash(section, change == SectionChange::Gone),
            viewed: false,
        }
    };
    changes(old, new).into_iter().map(describe).collect()
}

/// Returns each change with its section's index, which is in `old` for a removed section and otherwise in `new`.
pub fn changes(old: &[Wording<'_>], new: &[Wording<'_>]) -> Vec<(usize, SectionChange)> {
    let (old, new) = (named(old), named(new));
    let hunks = diff::lists(&old.iter().map(|one| one.content).collect::<Vec<_>>(), &new.iter().map(|one| one.content).collect::<Vec<_>>());
    let mut unmatched = Unmatched::new(hunks.iter().flat_map(|hunk| old[hunk.old.clone()].iter()));
    let outcomes: Vec<Vec<Option<SectionChange>>> =
        hunks.iter().map(|hunk| new[hunk.new.clone()].iter().map(|section| unmatched.classify(section)).collect()).collect();
    let mut changes = Vec::new();
    for (hunk, outcomes) in hunks.into_iter().zip(outcomes) {
        changes.extend(hunk.old.filter(|&index| unmatched.take_if_removed(&old[index])).map(|index| (index, SectionChange::Gone)));
        changes.extend(hunk.new.zip(outcomes).filter_map(|(index, change)| Some((index, change?))));
    }
    changes
}

/// Identifies a version of a section. A removal hashes differently, so that having viewed the text is not having viewed its removal.
pub fn hash(section: &Wording<'_>, is_removed: bool) -> String {
    let seen = Sha256::new_with_prefix([u8::from(is_removed)]).chain_update(section.text.trim_end());
    data_encoding::HEXLOWER.encode(&seen.chain_update(section.definitions.as_flattened()).finalize())
}

/// A section's text and the definitions that it uses, because changing one of those changes where its links lead.
type Content<'t> = (&'t str, &'t [[u8; 32]]);

/// A section's path, and how many sections before it have the same.
type Name<'t> = (&'t [String], u32);

struct Named<'t> {
    name: Name<'t>,
    content: Content<'t>,
}

fn named<'t>(sections: &'t [Wording<'t>]) -> Vec<Named<'t>> {
    let mut occurrences: HashMap<&[String], u32> = HashMap::with_capacity(sections.len());
    let name = |section: &'t Wording<'t>| {
        let occurrence = *occurrences.entry(&section.path).and_modify(|count| *count += 1).or_default();
        Named { name: (&section.path, occurrence), content: (section.text.trim_end(), &section.definitions) }
    };
    sections.iter().map(name).collect()
}

/// The old sections that are not at the same position in the new text.
struct Unmatched<'t> {
    /// How many sections have each text.
    texts: HashMap<Content<'t>, usize>,
    /// For each path and occurrence, whether a new section has the same.
    names: HashMap<Name<'t>, bool>,
}

impl<'t> Unmatched<'t> {
    fn new(sections: impl Iterator<Item = &'t Named<'t>>) -> Self {
        let mut unmatched = Self { texts: HashMap::new(), names: HashMap::new() };
        for section in sections.filter(|section| !section.content.0.is_empty()) {
            *unmatched.texts.entry(section.content).or_default() += 1;
            unmatched.names.insert(section.name, false);
        }
        unmatched
    }

    /// Classifies a new section. Returns `None` for an empty preamble, which readers do not see as a section.
    fn classify(&mut self, new: &Named<'t>) -> Option<SectionChange> {
        if new.content.0.is_empty() {
            return None;
        }
        if self.take(new) {
            return Some(SectionChange::Moved);
        }
        match self.names.get_mut(&new.name) {
            Some(found) => {
                *found = true;
                Some(SectionChange::Changed)
            }
            None => Some(SectionChange::New),
        }
    }

    /// Returns whether an old section matches no new section by text or name.
    fn take_if_removed(&mut self, old: &Named<'t>) -> bool {
        self.take(old) && self.names.get(&old.name) != Some(&true)
    }

    /// Consumes a section with the same text, if any is left.
    fn take(&mut self, section: &Named<'t>) -> bool {
        let Some(count) = self.texts.get_mut(&section.content).filter(|count| **count > 0) else { return false };
        *count -= 1;
        true
    }
}
