//! The headings, blocks and code of a compact text. They are only landmarks, so reading lines will do where no parser is at hand.

use std::ops::Range;

#[derive(Default)]
pub(super) struct Outline {
    pub sections: Vec<Section>,
    /// Where a block, an item, a row or a line of code starts or ends.
    breaks: Vec<usize>,
    /// The lines of code, formulas and front matter.
    verbatim: Vec<Range<usize>>,
    /// What ends the open fence.
    fence: Option<String>,
    /// Where the previous line starts, if a paragraph may continue it.
    previous: Option<usize>,
}

pub(super) struct Section {
    pub heading: Range<usize>,
    /// The level and the hash of each heading that it is under, ending with its own.
    pub path: Vec<(usize, u32)>,
}

impl Outline {
    /// Reads a line, whose `content` is without its margin and is what `compact` has from `start` on.
    pub fn add_line(&mut self, line: &str, content: &str, compact: &str, start: usize) {
        let (range, previous) = (start..compact.len(), self.previous.take());
        let is_indented_code = previous.is_none() && (line.starts_with("    ") || line.starts_with('\t')) && !starts_block(content);
        if let Some(fence) = &self.fence {
            if content.starts_with(fence.as_str()) && content.chars().all(|letter| fence.starts_with(letter)) {
                self.fence = None;
            }
            self.verbatim.push(range.clone());
        } else if let Some(fence) = opening_fence(content, start) {
            self.fence = Some(fence.to_owned());
        } else if let Some((level, name)) = heading(content) {
            self.add_section(level, name, range.clone());
        } else if let Some((level, above)) = underline(content).zip(previous) {
            self.add_section(level, &compact[above..start], above..range.end);
        } else if is_indented_code {
            self.verbatim.push(range.clone());
        } else if !content.is_empty() {
            self.breaks.extend(starts_block(content).then_some(start));
            self.previous = Some(start);
            return;
        }
        self.breaks.extend([range.start, range.end]);
    }

    /// A heading's number is left out, because it changes when sections move.
    fn add_section(&mut self, level: usize, name: &str, heading: Range<usize>) {
        let name = &name[name.find(char::is_alphabetic).unwrap_or(0)..];
        let mut path = self.sections.last().map_or_default(|section| section.path.clone());
        path.retain(|(above, _)| *above < level);
        path.push((level, hash(name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).map(u32::from))));
        self.sections.push(Section { heading, path });
    }

    /// Returns whether the text has a single top heading.
    pub fn has_title(&self) -> bool {
        self.sections.iter().filter(|section| matches!(section.path[..], [(1, _)])).count() == 1
    }

    /// Returns the section that an offset is in, and where the next starts.
    pub fn section_at(&self, at: usize) -> (Option<&Section>, Option<usize>) {
        let next = self.sections.partition_point(|section| section.heading.start <= at);
        (self.sections[..next].last(), self.sections.get(next).map(|section| section.heading.start))
    }

    /// Returns the last break at or before an offset.
    pub fn break_before(&self, at: usize) -> usize {
        self.breaks[..self.breaks.partition_point(|other| *other <= at)].last().copied().unwrap_or(0)
    }

    /// Returns the first break at or after an offset.
    pub fn break_after(&self, at: usize) -> Option<usize> {
        self.breaks.get(self.breaks.partition_point(|other| *other < at)).copied()
    }

    pub fn is_verbatim(&self, at: usize) -> bool {
        self.verbatim.get(self.verbatim.partition_point(|line| line.end <= at)).is_some_and(|line| line.start <= at)
    }
}

/// FNV-1a. The values are stored, so the function must never change.
pub(super) fn hash(units: impl IntoIterator<Item = u32>) -> u32 {
    units.into_iter().fold(0x811c_9dc5, |hash, unit| (hash ^ unit).wrapping_mul(0x0100_0193))
}

fn opening_fence(content: &str, start: usize) -> Option<&str> {
    let rest = content.trim_start_matches(['`', '~']);
    let fence = &content[..content.len() - rest.len()];
    if content == "$$" || content == "---" && start == 0 {
        Some(content)
    } else {
        (fence.len() >= 3 && !rest.contains('`')).then_some(fence)
    }
}

fn heading(content: &str) -> Option<(usize, &str)> {
    if let [b'<', b'h' | b'H', level @ b'1'..=b'6', ..] = content.as_bytes() {
        return Some((usize::from(level - b'0'), content.split_once('>')?.1));
    }
    let name = content.trim_start_matches('#');
    let level = content.len() - name.len();
    ((1..=6).contains(&level) && name.starts_with([' ', '\t'])).then_some((level, name))
}

/// Returns the level of the heading that a line underlines.
fn underline(content: &str) -> Option<usize> {
    let level = ['=', '-'].into_iter().position(|mark| content.len() > 1 && content.chars().all(|letter| letter == mark))?;
    Some(level + 1)
}

/// Returns whether a line is a list item, a row or HTML.
fn starts_block(content: &str) -> bool {
    let after_number = content.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let markers: &[&str] = if after_number.len() < content.len() { &[". ", ") "] } else { &["- ", "* ", "+ ", "|", "<"] };
    markers.iter().any(|marker| after_number.starts_with(marker))
}
