//! The title that a text proposes for its design; the text itself is never touched.

use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use super::front_matter;
use super::markdown::{Events, plain};

/// Characters that a title may have; the database holds no longer one.
const LONGEST: usize = 200;

/// Headings that name a list of the others, not the text.
const CONTENTS: [&str; 3] = ["contents", "table of contents", "toc"];

/// Front matter's `title`, else the first heading that names the text.
pub fn proposed(text: &str) -> Option<String> {
    let title = front_matter::value(text, "title").or_else(|| first_heading(text))?;
    Some(title.chars().take(LONGEST).collect())
}

fn first_heading(text: &str) -> Option<String> {
    let (mut heading, mut doubtful) = (None, None);
    for (event, span) in Events::of(text) {
        match (&event, &mut heading) {
            (Event::Start(Tag::Heading { .. }), _) => heading = Some(String::new()),
            (Event::End(TagEnd::Heading(level)), Some(title)) => {
                let (title, source) = (title.trim().to_owned(), &text[span]);
                heading = None;
                if title.is_empty() || CONTENTS.contains(&title.trim_end_matches(':').to_lowercase().as_str()) {
                    continue;
                }
                if !is_metadata(source) {
                    return if *level == HeadingLevel::H1 { Some(title) } else { doubtful.or(Some(title)) };
                }
                if let Some(named) = front_matter::value(&format!("---\n{}\n---\n", lines_of(source)), "title") {
                    return Some(named);
                }
                // "RFC: Ledger" over a line reads like a key, too.
                doubtful = doubtful.or(Some(title).filter(|title| !title.starts_with(char::is_lowercase)));
            }
            (event, Some(title)) => title.push_str(plain(event).unwrap_or_default()),
            _ => {}
        }
    }
    doubtful
}

/// Whether a heading is front matter without its first fence: keys above a rule.
fn is_metadata(heading: &str) -> bool {
    heading.trim_end().ends_with("---") && front_matter::key(heading.lines().next().unwrap_or_default()).is_some()
}

/// A heading's source without the line under it.
fn lines_of(heading: &str) -> &str {
    heading.trim_end().rsplit_once('\n').map_or(heading, |(lines, _)| lines)
}
