//! Derives a design's title from its text.

use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use crate::parse::front_matter;
use crate::parse::markdown::{Events, plain_text};

/// The longest title that the database accepts.
const MAX_TITLE_CHARS: usize = 200;

/// Headings of a table of contents, which are not titles.
const CONTENTS: [&str; 3] = ["contents", "table of contents", "toc"];

/// Returns the front matter's `title`, or else the first heading that can serve as a title.
pub fn proposed(text: &str) -> Option<String> {
    // A heading of one word may be a section's, such as "Summary".
    let gives_way = |field: &String| is_slug(field) && heading(text).is_some_and(|heading| heading.contains(' '));
    let field = front_matter::value(text, "title");
    let title = field.clone().filter(|field| !gives_way(field)).or_else(|| first_heading(text)).or(field)?;
    Some(title.chars().take(MAX_TITLE_CHARS).collect())
}

/// Returns whether a title is written like a file's name, such as `one-ledger`.
pub fn is_slug(title: &str) -> bool {
    title.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
        && (title.starts_with(|first: char| !first.is_uppercase()) || title.matches(['-', '_']).count() > 1)
}

/// Returns the words of the text's first heading, or `None` if that heading is not of level 1.
pub fn heading(text: &str) -> Option<String> {
    let mut events = Events::new(text).map(|(event, _)| event).skip_while(|event| !matches!(event, Event::Start(Tag::Heading { .. })));
    let Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }) = events.next()? else { return None };
    let inside: Vec<Event<'_>> = events.take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_)))).collect();
    Some(inside.iter().filter_map(|event| plain_text(event)).collect())
}

fn first_heading(text: &str) -> Option<String> {
    let (mut heading, mut fallback) = (None, None);
    for (event, span) in Events::new(text) {
        match (&event, &mut heading) {
            (Event::Start(Tag::Heading { .. }), _) => heading = Some(String::new()),
            (Event::End(TagEnd::Heading(level)), Some(title)) => {
                let (title, source) = (title.trim().to_owned(), &text[span]);
                heading = None;
                if title.is_empty() || CONTENTS.contains(&title.trim_end_matches(':').to_lowercase().as_str()) {
                    continue;
                }
                if !is_metadata(source) {
                    return if *level == HeadingLevel::H1 { Some(title) } else { fallback.or(Some(title)) };
                }
                if let Some(named) = front_matter::value(&format!("---\n{}\n---\n", without_underline(source)), "title") {
                    return Some(named);
                }
                // An underlined "RFC: Ledger" also looks like a key.
                fallback = fallback.or(Some(title).filter(|title| !title.starts_with(char::is_lowercase)));
            }
            (event, Some(title)) => title.push_str(plain_text(event).unwrap_or_default()),
            _ => {}
        }
    }
    fallback
}

/// Returns whether a heading is really front matter without its opening fence: keys above a rule.
fn is_metadata(heading: &str) -> bool {
    heading.trim_end().ends_with("---") && front_matter::key_len(heading.lines().next().unwrap_or_default()).is_some()
}

/// Returns a heading's source without its underline.
fn without_underline(heading: &str) -> &str {
    heading.trim_end().rsplit_once('\n').map_or(heading, |(lines, _)| lines)
}
