//! Outline's toggles become `<details>`. A toggle stands between two equal lines of plus signs, and its first line shows when it is folded.

use pulldown_cmark::{Event, Tag, TagEnd};

use super::{Verbatim, highlights, parse};

#[derive(Clone, Copy)]
enum Part {
    Start,
    Summary,
    End,
}

pub fn convert(text: &str) -> String {
    let source: Vec<&str> = text.split('\n').collect();
    let mut lines: Vec<String> = Vec::new();
    for (index, (line, part)) in source.iter().zip(find_parts(text, &source)).enumerate() {
        let Some(part) = part else {
            lines.push((*line).to_owned());
            continue;
        };
        let (margin, words) = split_margin(line);
        let summary = format!("<summary>{}</summary>", to_html(words));
        let new = match part {
            Part::Start => vec!["", "<details>"],
            Part::Summary => vec![summary.as_str(), ""],
            Part::End => vec!["", "</details>", ""],
        };
        let skipped = usize::from(new[0].is_empty() && lines.last().is_some_and(|last| is_blank(last)));
        lines.extend(new[skipped..].iter().map(|words| format!("{margin}{words}").trim_end().to_owned()));
        if source.get(index + 1).is_none_or(|next| is_blank(next)) {
            lines.pop_if(|last| is_blank(last));
        }
    }
    lines.join("\n")
}

/// Writes a toggle's first line as HTML, because Markdown is not read inside a summary.
fn to_html(line: &str) -> String {
    let escape = |words: &str| words.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
    let line = highlights::convert(line);
    let pieces = parse(&line).map(|(event, bytes)| match event {
        Event::Text(words) => escape(&words),
        Event::Code(code) => format!("<code>{}</code>", escape(&code)),
        Event::Start(Tag::Heading { level, .. }) => format!("<{level}>"),
        Event::End(TagEnd::Heading(level)) => format!("</{level}>"),
        Event::Start(Tag::Strong) => "<strong>".to_owned(),
        Event::End(TagEnd::Strong) => "</strong>".to_owned(),
        Event::Start(Tag::Emphasis) => "<em>".to_owned(),
        Event::End(TagEnd::Emphasis) => "</em>".to_owned(),
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => format!("<a href=\"{}\">", escape(&dest_url)),
        Event::End(TagEnd::Link | TagEnd::Image) => "</a>".to_owned(),
        Event::Start(_) | Event::End(_) => String::new(),
        Event::InlineHtml(tag) => tag.into_string(),
        _ => escape(&line[bytes]),
    });
    pieces.collect()
}

/// Returns for each line which part of a toggle it is.
fn find_parts(text: &str, lines: &[&str]) -> Vec<Option<Part>> {
    let verbatim = Verbatim::of(text);
    let mut parts = vec![None; lines.len()];
    let (mut open, mut at) = (Vec::<usize>::new(), 0);
    for (index, line) in lines.iter().enumerate() {
        let (margin, words) = split_margin(line);
        if is_fence(words) && !verbatim.contains(at + margin.len()) {
            let has_summary = lines.get(index + 1).map(|next| split_margin(next)).is_some_and(|(indent, summary)| {
                indent == margin
                    && !summary.is_empty()
                    && !is_fence(summary)
                    && !["```", "~~~", "|"].iter().any(|block| summary.starts_with(block))
            });
            match open.pop_if(|start| lines[*start] == *line) {
                Some(start) if start > 0 => {
                    parts[start] = Some(Part::Start);
                    parts[start + 1] = Some(Part::Summary);
                    parts[index] = Some(Part::End);
                }
                // At the start of a file, the signs enclose front matter in TOML.
                None if index == 0 || has_summary => open.push(index),
                _ => {}
            }
        }
        at += line.len() + 1;
    }
    parts
}

/// Splits a line after its indentation and the marks of its quotations.
fn split_margin(line: &str) -> (&str, &str) {
    line.split_at(line.len() - line.trim_start_matches(['>', ' ']).len())
}

fn is_fence(words: &str) -> bool {
    words.len() >= 3 && words.bytes().all(|byte| byte == b'+')
}

fn is_blank(line: &str) -> bool {
    split_margin(line).1.is_empty()
}
