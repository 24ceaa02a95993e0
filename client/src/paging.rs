//! Cuts a long answer into pages, because agents drop what exceeds about 10,000 tokens.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZeroUsize;
use std::ops::Range;

use clap::Args;
use serde::Deserialize;

use crate::{Error, Result};

/// In the units of [`weight`]: about 4,000 tokens of prose, and 7,000 of encoded data.
const MAX_WEIGHT: usize = 22_000;

/// The page that is asked for.
#[derive(Args, Debug, Default, Deserialize)]
pub struct Paging {
    /// Print this page of a long result
    #[arg(long, value_name = "N")]
    page: Option<NonZeroUsize>,
    /// The mark that was printed at the end of the previous page. With it, the command fails if the earlier pages have changed
    #[arg(long)]
    mark: Option<String>,
}

pub struct Page<'a> {
    all: &'a str,
    pub range: Range<usize>,
    number: usize,
    count: usize,
}

impl Paging {
    pub fn is_asked_for(&self) -> bool {
        self.page.is_some()
    }

    pub fn is_later(&self) -> bool {
        self.page.is_some_and(|page| page.get() > 1)
    }

    /// No state is kept between pages, so the mark shows that this one begins where the reader stopped.
    pub fn choose<'a>(&self, all: &'a str) -> Result<Page<'a>> {
        let (ranges, number) = (split(all), self.page.map_or(1, NonZeroUsize::get));
        let range = ranges.get(number - 1).cloned();
        if number > 1 && self.mark.is_some() && self.mark != range.as_ref().map(|range| mark(&all[..range.start])) {
            let advice = "The earlier pages have changed, or this `mark` is for another page. Start again at page 1 to miss nothing.";
            return Err(Error::new("pages-changed", advice));
        }
        let range = range.ok_or_else(|| Error::usage(format!("The last page is {}.", ranges.len())))?;
        Ok(Page { all, range, number, count: ranges.len() })
    }
}

impl Page<'_> {
    /// Returns the page byte for byte and, if there are others, a blank line and a line about them.
    pub fn to_document(&self) -> String {
        let (Self { all, range, number, count }, text) = (self, &self.all[self.range.clone()]);
        if number == count {
            return if *count == 1 { text.into() } else { format!("{text}\n\nPage {number} of {count}.") };
        }
        let cut = if text.ends_with('\n') { "" } else { " It ends within a line." };
        format!(
            "{text}\n\nPage {number} of {count}.{cut} To read on, ask again with `page` {} and `mark` {}.",
            number + 1,
            mark(&all[..range.end])
        )
    }

    /// The same, but somebody's quoted words stay quoted if the page begins among them.
    pub fn to_report(&self) -> String {
        let is_quoted = self.all[..self.range.start].rsplit('\n').next().is_some_and(|line| line.trim_start().starts_with('>'));
        format!("{}{}", if is_quoted { "> " } else { "" }, self.to_document())
    }
}

pub fn count_pages(text: &str) -> usize {
    split(text).len()
}

/// Returns no more than a page of an answer that must not be asked for again.
pub fn shorten(text: &str) -> String {
    let end = page_length(text);
    if end == text.len() { text.into() } else { format!("{}\n\nThe rest is left out.", &text[..end]) }
}

/// Never empty.
fn split(text: &str) -> Vec<Range<usize>> {
    let from = |start: usize| start..start + page_length(&text[start..]);
    std::iter::successors(Some(from(0)), |last| (last.end < text.len()).then(|| from(last.end))).collect()
}

/// A full page ends in its last third: before a heading, or else after a paragraph, a line or a word.
fn page_length(text: &str) -> usize {
    let mut room = MAX_WEIGHT;
    let overflows = |(_, character): &(usize, char)| room.checked_sub(weight(*character)).inspect(|left| room = *left).is_none();
    let Some((most, _)) = text.char_indices().find(overflows) else { return text.len() };
    let cut = |(border, kept): (&str, usize)| text[..most].rfind(border).map(|at| at + kept).filter(|end| *end > most / 3 * 2);
    [("\n\n#", 2), ("\n\n", 2), ("\n", 1), (" ", 1)].into_iter().find_map(cut).unwrap_or(most)
}

/// Returns a high guess at a character's cost, in thirds of a token. Only words in small Latin letters are cheap.
fn weight(character: char) -> usize {
    match (character, character.len_utf8()) {
        ('a'..='z', _) => 1,
        (' ', _) => 2,
        (_, 1 | 2) => 3,
        (_, 3) => 7,
        _ => 12,
    }
}

/// It begins with a letter, so that no client takes it for a number.
fn mark(read: &str) -> String {
    let mut hasher = DefaultHasher::new();
    read.hash(&mut hasher);
    format!("m{:06x}", hasher.finish() >> 40)
}
