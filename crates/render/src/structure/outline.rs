//! The outline beside a text under review: its sections, how long they are and how they changed.

use model::diff::SectionChange;

use crate::changes::diff;
use crate::compare::sections::{changes, hash};
use crate::links::targets::Targets;
use crate::structure::sections::{Scanner, Wording};
use crate::structure::{sections, words};
use crate::tree;
use crate::utf16::Utf16Offsets;

/// A section in the outline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutlineSection {
    /// The heading without markup; empty for the text before the first heading.
    pub heading: String,
    /// 1 to 6, or 0 for the text before the first heading.
    pub level: u8,
    /// The heading's `id` in the rendered text.
    pub anchor: Option<String>,
    /// The headings above it and its own, outermost first.
    pub path: Vec<String>,
    /// The UTF-16 offset of its start.
    pub from: u32,
    /// The words of its heading and its own text, without those of its subsections.
    pub words: u32,
    /// Those of the words that stand in a new or edited block.
    pub changed_words: u32,
    /// Identifies this version of the section, as [`model::diff::ChangedSection::wording`] does.
    pub wording: String,
    /// Whether it is a heading with no subsections, and with nothing under it but white space and HTML comments.
    pub is_empty: bool,
    /// `None` if it is unchanged, or if there is no earlier text.
    pub change: Option<SectionChange>,
}

pub fn of(old: Option<&str>, new: &str, targets: &Targets) -> Vec<OutlineSection> {
    let mut scanner = Scanner::default();
    let tree = tree::build_observed(new, targets, |events, event, span| scanner.observe(events, event, span));
    let (sections, units) = (sections::wordings(new, &scanner.finish(new, &tree.blocks, &targets.pictures)), Utf16Offsets::new(new));
    let describe = |(index, section): (usize, &Wording<'_>)| OutlineSection {
        heading: section.heading.clone(),
        level: section.level,
        anchor: section.anchor.clone(),
        path: section.path.clone(),
        from: units.at(section.start),
        words: 0,
        changed_words: 0,
        wording: hash(section, false),
        is_empty: index > 0 && sections.get(index + 1).is_none_or(|next| next.level <= section.level) && has_only_comments(section.body),
        change: None,
    };
    let mut outline: Vec<OutlineSection> = sections.iter().enumerate().map(describe).collect();
    let changed = old.map_or_default(|old| changes(&sections::wordings(old, &sections::scan(old, &targets.old_pictures)), &sections));
    for (index, change) in changed.into_iter().filter(|&(_, change)| change != SectionChange::Gone) {
        outline[index].change = Some(change);
    }
    let hunks = old.map_or_default(|old| diff::lines(old, new));
    words::count_each(&tree.blocks, &mut |span, words| {
        let section = &mut outline[sections.partition_point(|section| section.start <= span.start) - 1];
        section.words = section.words.saturating_add(words);
        let next = hunks.get(hunks.partition_point(|hunk| hunk.new.end <= span.start));
        if matches!(section.change, Some(SectionChange::Changed | SectionChange::New)) && next.is_some_and(|hunk| hunk.new.start < span.end)
        {
            section.changed_words = section.changed_words.saturating_add(words);
        }
    });
    if sections[0].text.trim().is_empty() {
        outline.remove(0);
    }
    outline
}

fn has_only_comments(body: &str) -> bool {
    let mut rest = body.trim_start();
    while rest.starts_with("<!--") {
        // The dashes that open a comment can close it too, as in `<!-->`.
        rest = rest["<!".len()..].split_once("-->").map_or("", |(_, after)| after.trim_start());
    }
    rest.is_empty()
}
