//! A reader's share of a text: which rows its outline shows, which sections they have to view, and how long that takes.

use std::collections::BTreeSet;

use super::{OutlineEntry, reading_minutes};

/// Deeper headings start folded.
const SHOWN_LEVELS: usize = 2;

/// A shorter text is read in one go, so ticking its sections would only be work.
const LONG_MINUTES: u32 = 10;

/// Returns whether a text takes so long to read that a reviewer may want to tick its sections.
pub fn is_long(outline: &[OutlineEntry]) -> bool {
    reading_minutes(outline.iter().map(|entry| entry.words).sum()) > LONG_MINUTES
}

/// Returns the sections that get a row. A title with no text of its own needs none.
pub fn listed_sections(outline: &[OutlineEntry]) -> &[OutlineEntry] {
    let headed = &outline[outline.iter().take_while(|entry| entry.level == 0).count()..];
    match headed {
        [title, rest @ ..] if has_title(headed) && has_no_text(title) => rest,
        _ => headed,
    }
}

fn has_no_text(entry: &OutlineEntry) -> bool {
    entry.words as usize <= entry.heading.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty()).count()
}

fn has_title(sections: &[OutlineEntry]) -> bool {
    matches!(sections, [title, rest @ ..] if !rest.is_empty() && rest.iter().all(|entry| entry.level > title.level))
}

/// Returns the longest heading path that is shown at first. A title is no level.
fn shown_depth(sections: &[OutlineEntry]) -> usize {
    SHOWN_LEVELS + usize::from(has_title(sections)) + sections.first().map_or(0, |first| first.path.len().saturating_sub(1))
}

/// Returns the section at `index` with its subsections.
pub fn with_subsections(sections: &[OutlineEntry], index: usize) -> &[OutlineEntry] {
    let Some((own, rest)) = sections.get(index..).and_then(<[_]>::split_first) else { return &[] };
    &sections[index..=index + rest.iter().take_while(|entry| entry.level > own.level).count()]
}

/// `asked` holds the anchors of the sections that the user was asked to read.
pub fn is_asked(entry: &OutlineEntry, asked: &[String]) -> bool {
    entry.anchor.as_ref().is_some_and(|anchor| asked.contains(anchor))
}

/// Returns the anchors of the headings that start folded. None of them hides a section that changed or was asked for.
pub fn folded_at_first(outline: &[OutlineEntry], asked: &[String]) -> BTreeSet<String> {
    let sections = listed_sections(outline);
    let depth = shown_depth(sections);
    let is_folded = |&(index, entry): &(usize, &OutlineEntry)| {
        entry.path.len() >= depth && with_subsections(sections, index)[1..].iter().all(|one| one.change.is_none() && !is_asked(one, asked))
    };
    sections.iter().enumerate().filter(is_folded).filter_map(|(_, entry)| entry.anchor.clone()).collect()
}

/// What the user has to read.
pub struct Share<'a> {
    /// The sections to tick as viewed.
    sections: Vec<&'a OutlineEntry>,
    pub minutes: u32,
    /// Whether it is narrowed to the sections that the user was asked to read.
    pub is_asked: bool,
    /// Whether it is narrowed to the changes.
    is_changed: bool,
}

impl<'a> Share<'a> {
    pub fn of(outline: &'a [OutlineEntry], asked: &[String]) -> Self {
        let listed = listed_sections(outline);
        let is_changed = listed.iter().any(|entry| entry.change.is_some());
        let named: Vec<&OutlineEntry> = listed.iter().filter(|entry| is_asked(entry, asked)).collect();
        let is_due = |entry: &&OutlineEntry| entry.change.is_some() || !is_changed;
        let is_theirs = |entry: &&OutlineEntry| named.iter().any(|one| entry.path.starts_with(&one.path));
        let is_asked = listed.iter().filter(is_due).any(|entry| is_theirs(&entry));
        let is_read = |entry: &&OutlineEntry| is_due(entry) && (!is_asked || is_theirs(entry));
        let words = outline.iter().filter(is_read).map(|entry| if is_changed { entry.changed_words } else { entry.words }).sum();
        let depth = shown_depth(listed);
        let sections = match (is_changed, is_asked) {
            (true, _) => listed.iter().filter(is_read).collect(),
            (false, true) => named.clone(),
            (false, false) => listed.iter().filter(|entry| entry.path.len() <= depth).collect(),
        };
        Self { sections, minutes: reading_minutes(words).max(u32::from(is_changed)), is_asked, is_changed }
    }

    /// Returns "2 of 10 viewed · 14 min to read", "1 of 2 for you viewed · 6 min", "2 of 5 changes viewed · 3 min" or "3 sections changed".
    pub fn describe(&self, has_ticks: bool) -> String {
        let (count, minutes, viewed) = (self.sections.len(), self.minutes, self.sections.iter().filter(|entry| entry.viewed).count());
        let ending = if count == 1 { "" } else { "s" };
        match (has_ticks && count > 0, self.is_asked, self.is_changed) {
            _ if minutes == 0 => String::new(),
            (true, true, _) => format!("{viewed} of {count} for you viewed · {minutes} min"),
            (true, false, true) => format!("{viewed} of {count} change{ending} viewed · {minutes} min"),
            (true, false, false) => format!("{viewed} of {count} viewed · {minutes} min to read"),
            (false, _, true) => format!("{count} section{ending} changed"),
            (false, _, false) => format!("{minutes} min to read"),
        }
    }
}

#[cfg(test)]
mod tests;
