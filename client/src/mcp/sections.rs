//! A text's outline, and its sections by their headings. A section always includes its subsections.

use render::SectionText;

use crate::paging::count_pages;
use crate::{Error, Result};

pub fn outline(text: &str) -> String {
    let sections = render::sections(text);
    let row = |(index, section): (usize, &SectionText<'_>)| {
        let indent = "  ".repeat(section.section.path.len().checked_sub(1)?);
        let whole: String = with_subsections(&sections[index..]).iter().map(|part| part.text).collect();
        Some(format!("{indent}- {} ({})", section.heading, size(&whole)))
    };
    let rows: Vec<String> = sections.iter().enumerate().filter_map(row).collect();
    let opening = sections.first().map(|first| first.text).filter(|opening| !opening.trim().is_empty());
    let opening = opening
        .map_or_default(|opening| format!("Before the first heading: {}. To read that part, ask for the section *.\n", size(opening)));
    if rows.is_empty() { "It has no headings.".into() } else { opening + &rows.join("\n") }
}

/// Returns such as `74 words`, or `9120 words, 4 pages`.
pub fn size(text: &str) -> String {
    // Chinese and Japanese have no spaces, so each character counts, as on the design's page.
    let is_word = |character: &char| matches!(character, '\u{3040}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}');
    let words: usize = text.split_whitespace().map(|run| run.chars().filter(is_word).count().max(1)).sum();
    match count_pages(text) {
        1 => format!("{words} words"),
        pages => format!("{words} words, {pages} pages"),
    }
}

/// Returns each section with that heading. `Parent > Heading` tells equal headings apart.
pub fn find(text: &str, heading: &str) -> Result<String> {
    let bare = heading.trim_start_matches(['\u{feff}', ' ', '#']);
    // A heading that was copied from the source is read as the text's own headings are.
    let shown = render::sections(&format!("# {bare}")).into_iter().nth(1).map_or_default(|section| section.heading);
    let wanted = [heading, bare, &shown, &render::strip_markup(heading)].map(|words| format!(" > {}", fold(words)));
    let sections = render::sections(text.trim_start_matches('\u{feff}'));
    let found = wanted.iter().map(|wanted| collect(&sections, wanted)).find(|found| !found.is_empty());
    found.ok_or_else(|| Error::new("not-found", format!("There is no section “{heading}”. The `outline` is:\n\n{}", outline(text))))
}

/// Joins the sections whose path of headings ends with `wanted`.
fn collect(mut sections: &[SectionText<'_>], wanted: &str) -> String {
    let (mut found, mut path) = (String::new(), Vec::new());
    while let Some(first) = sections.first() {
        path.truncate(first.section.path.len());
        path.push(fold(&first.heading));
        let taken = if path.join(" > ").ends_with(wanted) { with_subsections(sections) } else { &[] };
        found.extend(taken.iter().map(|part| part.text));
        sections = &sections[taken.len().max(1)..];
    }
    found
}

/// Returns the first section and those below it.
fn with_subsections<'s, 'a>(sections: &'s [SectionText<'a>]) -> &'s [SectionText<'a>] {
    &sections[..=sections[1..].iter().take_while(|next| next.section.path.len() > sections[0].section.path.len()).count()]
}

fn fold(words: &str) -> String {
    words.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn a_heading_with_html_is_found_as_it_is_written() {
        for heading in ["<a name=\"cost\"></a>Cost", "1. Cost <sup>new</sup>", "Cost <!-- omit in toc -->", "The <code>any</code> type"] {
            for (mark, end) in [("", "\n"), ("\u{feff}", "\r\n")] {
                let section = format!("## {heading}{end}Low.{end}");
                let text = format!("{mark}# Ledger{end}{section}## Risks{end}");
                for asked in [heading.to_owned(), format!("{mark}## {heading}{end}"), format!("Ledger > {heading}")] {
                    assert_eq!(find(&text, &asked).ok().as_ref(), Some(&section), "{asked}");
                }
            }
        }
    }
}
