//! Gives a template's text the title of a new design. Pure.

use render::SectionText;

/// What marks a heading as a stand-in for the title, in lower case.
const PLACEHOLDERS: [&str; 7] = ["title", "template", "nnn", "xxx", "{", "<", "["];

/// Returns the text with the title as its first heading: in place of the template's own title, or else above its first section.
pub(crate) fn with_title(text: &str, title: &str) -> String {
    let (front, body) = text.split_at(render::front_matter::scan(text).end);
    let (front, heading) = (front_matter_with_title(front, title), heading(title));
    let sections = render::sections(text);
    match sections.get(1).filter(|first| is_title(first, &sections[2..])) {
        Some(first) => {
            let (start, length) = (sections[0].text.len(), heading_source(first.text).len());
            let before = body.get(..start.saturating_sub(text.len() - body.len())).unwrap_or_default();
            format!("{front}{before}{heading}{}", &text[start + length..])
        }
        None => format!("{front}{heading}\n{}", body.trim_start_matches('\n')),
    }
}

/// Some templates make every section a top heading, and then the first one is no title.
pub(super) fn is_title(first: &SectionText<'_>, others: &[SectionText<'_>]) -> bool {
    let source = heading_source(first.text);
    let is_stand_in = first.heading.is_empty() || PLACEHOLDERS.iter().any(|word| source.to_lowercase().contains(word));
    let is_bare = |section: &SectionText<'_>| section.text.trim() == heading_source(section.text).trim();
    let stands_alone = is_bare(first) && !others.first().is_some_and(is_bare);
    is_top(source) && (is_stand_in || stands_alone || !others.iter().any(|other| is_top(heading_source(other.text))))
}

/// Returns a section's heading as it is written, with any underline and its line end.
pub(super) fn heading_source(section: &str) -> &str {
    let is_underline = |line: &str| ['=', '-'].iter().any(|sign| !line.is_empty() && line.chars().all(|other| other == *sign));
    let mut length = 0;
    for line in section.split_inclusive('\n') {
        length += line.len();
        if section.trim_start().starts_with('#') || is_underline(line.trim()) {
            return &section[..length];
        }
    }
    section.split_inclusive('\n').next().unwrap_or_default()
}

fn is_top(heading: &str) -> bool {
    let heading = heading.trim();
    if heading.starts_with('#') { !heading.starts_with("##") } else { heading.ends_with('=') }
}

/// Escapes the title only if Markdown would read it as something else.
fn heading(title: &str) -> String {
    let plain = format!("# {title}\n");
    if render::proposed_title(&plain).is_none_or(|read| read == title) {
        return plain;
    }
    let escaped = title.chars().flat_map(|sign| "\\`*_[]<>&#~$:{".contains(sign).then_some('\\').into_iter().chain([sign]));
    format!("# {}\n", escaped.collect::<String>())
}

/// A `title` in the front matter comes before any heading, so it is replaced too.
fn front_matter_with_title(front: &str, title: &str) -> String {
    let entries = render::front_matter::scan(front).entries;
    let Some(entry) = entries.iter().find(|entry| front[entry.key.clone()].eq_ignore_ascii_case("title")) else { return front.to_owned() };
    let line_end = front[entry.key.end..].find('\n').map_or(front.len(), |at| entry.key.end + at);
    let end = entry.value.last().map_or(line_end, |line| line.end);
    format!("{}: {}{}", &front[..entry.key.end], serde_json::Value::from(title), &front[end..])
}
