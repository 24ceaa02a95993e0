//! The sections that differ between two texts. A section with the same text at another position counts as moved.

use std::collections::HashMap;

use model::diff::{ChangedSection, SectionChange};
use sha2::{Digest, Sha256};

use crate::{SectionText, diff, sections};

/// Returns the changed sections in the order of the new text, with removed sections at their old position.
pub fn changed(from: &str, to: &str) -> Vec<ChangedSection> {
    let old = sections::split(from);
    let (new, anchors): (Vec<SectionText<'_>>, Vec<Option<String>>) = sections::with_anchors(to).into_iter().unzip();
    let hunks = diff::lists(&old.iter().map(content).collect::<Vec<_>>(), &new.iter().map(content).collect::<Vec<_>>());
    let mut unmatched = Unmatched::new(hunks.iter().flat_map(|hunk| old[hunk.old.clone()].iter()));
    let outcomes: Vec<Vec<Option<SectionChange>>> =
        hunks.iter().map(|hunk| new[hunk.new.clone()].iter().map(|section| unmatched.classify(section)).collect()).collect();
    let mut changed = Vec::new();
    for (hunk, outcomes) in hunks.iter().zip(outcomes) {
        let removed = old[hunk.old.clone()].iter().filter(|section| unmatched.take_if_removed(section));
        changed.extend(removed.map(|section| changed_section(section, SectionChange::Gone, None)));
        for (index, change) in hunk.new.clone().zip(outcomes) {
            changed.extend(change.map(|change| changed_section(&new[index], change, anchors[index].clone())));
        }
    }
    changed
}

/// The old sections that are not at the same position in the new text.
struct Unmatched<'t> {
    /// How many sections have each text.
    texts: HashMap<Content<'t>, usize>,
    /// For each path and occurrence, whether a new section has the same.
    names: HashMap<(&'t [String], u32), bool>,
}

impl<'t> Unmatched<'t> {
    fn new(sections: impl Iterator<Item = &'t SectionText<'t>>) -> Self {
        let mut unmatched = Self { texts: HashMap::new(), names: HashMap::new() };
        for section in sections.filter(|section| !is_empty(section)) {
            *unmatched.texts.entry(content(section)).or_default() += 1;
            unmatched.names.insert(name(section), false);
        }
        unmatched
    }

    /// Classifies a new section. Returns `None` for an empty preamble, which readers do not see as a section.
    fn classify(&mut self, new: &'t SectionText<'t>) -> Option<SectionChange> {
        if is_empty(new) {
            return None;
        }
        if self.take(new) {
            return Some(SectionChange::Moved);
        }
        match self.names.get_mut(&name(new)) {
            Some(found) => {
                *found = true;
                Some(SectionChange::Changed)
            }
            None => Some(SectionChange::New),
        }
    }

    /// Returns whether an old section matches no new section by text or name.
    fn take_if_removed(&mut self, old: &'t SectionText<'t>) -> bool {
        self.take(old) && self.names.get(&name(old)) != Some(&true)
    }

    /// Consumes a section with the same text, if any is left.
    fn take(&mut self, section: &'t SectionText<'t>) -> bool {
        let Some(count) = self.texts.get_mut(&content(section)).filter(|count| **count > 0) else { return false };
        *count -= 1;
        true
    }
}

/// A section's text and the definitions that it uses, because changing one of those changes where its links lead.
type Content<'t> = (&'t str, &'t [[u8; 32]]);

fn content<'t>(section: &'t SectionText<'t>) -> Content<'t> {
    (section.text.trim_end(), &section.definitions)
}

fn name<'t>(section: &'t SectionText<'t>) -> (&'t [String], u32) {
    (&section.section.path, section.section.occurrence)
}

fn is_empty(section: &SectionText<'_>) -> bool {
    section.text.trim().is_empty()
}

fn changed_section(section: &SectionText<'_>, change: SectionChange, anchor: Option<String>) -> ChangedSection {
    // A removal hashes differently, so that having viewed the text does not count as having viewed its removal.
    let seen = Sha256::new_with_prefix([u8::from(change == SectionChange::Gone)]).chain_update(section.text.trim_end());
    let seen = seen.chain_update(section.definitions.as_flattened());
    ChangedSection {
        heading: section.heading.clone(),
        depth: u8::try_from(section.section.path.len().saturating_sub(1)).unwrap_or(u8::MAX),
        change,
        anchor,
        wording: data_encoding::HEXLOWER.encode(&seen.finalize()),
        viewed: false,
    }
}
