//! What a list shows of a template's text. Pure.

use model::sentence::truncate_quote;
use render::SectionText;

use super::title::{heading_source, is_title};

/// About two lines of the preview.
const MAX_CHARS: usize = 80;

/// Returns the outermost headings below the title, each with the first sentence of its prompt or its text.
pub(super) fn main_sections(text: &str) -> Vec<(String, String)> {
    let all = render::sections(text);
    let has_title = all.get(1).is_some_and(|first| is_title(first, &all[2..]));
    let sections = &all[1 + usize::from(has_title)..];
    let depth = sections.iter().map(|one| one.section.path.len()).min();
    let describe =
        |one: &SectionText<'_>| (truncate_quote(&one.heading, MAX_CHARS), first_sentence(&one.text[heading_source(one.text).len()..]));
    sections.iter().filter(|one| Some(one.section.path.len()) == depth).map(describe).collect()
}

fn first_sentence(body: &str) -> String {
    let is_definition = |line: &&str| line.starts_with('[') && line.contains("]: ");
    let lines = body.lines().skip_while(|line| line.trim().is_empty() || is_definition(line));
    let block = lines.take_while(|line| !line.trim().is_empty()).collect::<Vec<_>>().join("\n");
    let words = match block.trim_start().strip_prefix("<!--") {
        Some(comment) => comment.split("-->").next().unwrap_or_default().trim().trim_start_matches("Prompt:").trim_start(),
        None if block.starts_with(['`', '~', '|', '<', '!']) => "",
        None => block.as_str(),
    };
    let plain = truncate_quote(&render::strip_markup(words), MAX_CHARS);
    render::split_sentences(&plain).next().map_or_default(|first| plain[first].to_owned())
}
