//! Which of a text's sections speak of the text itself, and which heading is its title.

use super::lines::has_columns;
use super::outline::Section;
use super::{Fields, is_field, is_status};
use crate::markup::{plain, without_marker};
use crate::{notices, status};

/// Fields stand in this many lines before the title, and as many after it.
const HEAD_LINES: usize = 60;
/// A later line of a section is about its subject.
const OPENING_LINES: usize = 4;
/// No design has its status under a later heading.
const MAX_SECTIONS: usize = 200;
/// Headings that do not end the head.
const PRELIMINARIES: &str = "contents|table of contents|table of content|toc|metadata|meta|preamble|document information";

enum Kind<'a> {
    /// A key, and the value if the heading has it too.
    Field(&'a str, &'a str),
    Notice,
    Preliminary,
    Other,
}

impl Fields {
    pub(super) fn read_sections(&mut self, sections: &[Section<'_>]) {
        let kinds: Vec<Kind<'_>> = sections.iter().take(MAX_SECTIONS).map(kind).collect();
        let first = kinds.iter().position(|kind| matches!(kind, Kind::Other));
        let title = first.filter(|index| is_title(&sections[*index], &sections[..*index], &kinds));
        // Beside a field that has the title, a lower heading is a section's.
        self.heading =
            title.filter(|index| sections[*index].level == 1 || self.get(&["title"]).is_none()).map(|index| plain(sections[index].heading));
        // `outer` is the level of the highest section since the title.
        let (mut room, mut outer) = (HEAD_LINES, None::<usize>);
        for (index, (section, kind)) in sections.iter().zip(kinds).enumerate() {
            match kind {
                Kind::Other if title == Some(index) => room = HEAD_LINES,
                Kind::Other => {
                    self.read_body(section, outer.is_none());
                    outer = Some(outer.map_or(section.level, |level| level.min(section.level)));
                }
                Kind::Notice if outer.is_none() => self.add_notice(section.heading),
                Kind::Field(key, value) => {
                    let lines: Vec<&str> = section.lines.iter().take(HEAD_LINES).map(|line| without_marker(line)).collect();
                    let value = if value.is_empty() { lines.join("\n") } else { value.into() };
                    let is_nested = outer.is_some_and(|level| level < section.level);
                    if is_status(key) && (is_nested || room == 0) {
                        self.add_aside(&value);
                    } else if room > 0 && (is_status(key) || outer.is_none()) {
                        self.add(key, &value);
                    }
                }
                _ => {}
            }
            // After the title and the next heading, a "Status:" belongs to something that the text describes.
            if outer.is_none() {
                self.read_lines(section, room);
            }
            room = room.saturating_sub(section.lines.len() + 1);
        }
    }

    /// Looks for a state under a subtitle or "Decision", and for a later remark that the text no longer holds.
    fn read_body(&mut self, section: &Section<'_>, is_first: bool) {
        let heading = status::phrase(section.heading);
        if is_first || status::is_among(&heading, "decision outcome resolution update note") {
            let mut start = Self::default();
            let opening = section.lines.iter().take(OPENING_LINES).take_while(|line| !has_columns(line)).count();
            start.read_lines(section, opening);
            self.asides.extend(start.statuses().chain(start.notices.iter().map(|(words, _)| words.as_str())).map(str::to_owned));
        }
    }

    fn read_lines(&mut self, section: &Section<'_>, count: usize) {
        let lines = &section.lines[..section.lines.len().min(count)];
        let is_item = |index: usize| lines[index].starts_with(['-', '*', '+']) && without_marker(lines[index]).len() < lines[index].len();
        for (index, line) in lines.iter().enumerate() {
            // An item's value ends where its nesting ends.
            let is_beside = |next: &usize| is_item(index) && is_item(*next) && section.indents[*next] <= section.indents[index];
            self.read_line(line, &lines[index + 1..(index + 1..lines.len()).find(is_beside).unwrap_or(lines.len())]);
            let unquoted = line.trim_start_matches(['>', ' ']);
            // An item or a row that says "Rejected" is one of several things.
            if unquoted == without_marker(line) && !line.starts_with('|') {
                self.add_notice(unquoted);
            }
        }
    }
}

fn kind<'a>(section: &Section<'a>) -> Kind<'a> {
    let (key, value) = section.heading.split_once(':').unwrap_or((section.heading, ""));
    let (key, value) = (key.trim_start_matches(|sign: char| !sign.is_alphabetic()), value.trim_matches(['*', '_', ' ']));
    let words = plain(section.heading);
    let phrase = status::phrase(&words);
    // "# State: where we keep it" is a title, and "## Current state" describes the system.
    let is_key = if value.is_empty() { !phrase.starts_with("current") } else { section.level > 1 || status::is_label(value) };
    if is_key && is_field(key) {
        Kind::Field(key, value)
    } else if words.is_empty() || PRELIMINARIES.split('|').any(|known| known == phrase) {
        Kind::Preliminary
    } else if notices::is_heading(&words) {
        Kind::Notice
    } else {
        Kind::Other
    }
}

/// A field, a notice, a badge or a quotation may stand above a title, and a sentence about the subject may not.
fn is_prose(line: &str) -> bool {
    line.starts_with(char::is_alphabetic) && line.ends_with(['.', '。']) && !line.contains(": ") && notices::in_line(line).is_none()
}

/// A heading that other sections or prose come before is only a title if it stands above them.
fn is_title(section: &Section<'_>, before: &[Section<'_>], kinds: &[Kind<'_>]) -> bool {
    let is_above = |(earlier, kind): (&Section<'_>, &Kind<'_>)| match kind {
        _ if earlier.level == 0 => earlier.lines.len() < HEAD_LINES && !earlier.lines.iter().any(|line| is_prose(line)),
        Kind::Notice => section.level <= earlier.level,
        _ => section.level < earlier.level,
    };
    section.level == 1 || before.iter().zip(kinds).all(is_above)
}
