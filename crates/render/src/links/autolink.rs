//! Turns bare http and https URLs into links, as GitHub does (GFM, "Autolinks (extension)").

use std::ops::Range;
use std::sync::Arc;

use crate::Targets;
use crate::tree::{Block, BlockKind, Inline, InlineMark, Run, TextSpan};

/// Links the bare URLs in a block.
pub fn link<'a>(source: &'a str, targets: &Targets, block: &mut Block<'a>) {
    link_with(source, block, "://", |text| {
        let found = find_url(text)?;
        let href = targets.href(&text[found.clone()])?;
        Some((found, href))
    });
}

/// Links every match in the runs that contain `needle`. `first` returns the range of the first match and its target.
pub fn link_with<'a>(source: &'a str, block: &mut Block<'a>, needle: &str, mut first: impl FnMut(&str) -> Option<(Range<usize>, String)>) {
    let plain =
        |run: &Run<'_>| matches!(&run.content, Inline::Text(text) if text.exact && text.displayed.contains(needle)) && is_linkable(run);
    if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. } | BlockKind::Unseen(_)) || !block.runs.iter().any(plain) {
        return;
    }
    for run in std::mem::take(&mut block.runs) {
        match &run.content {
            Inline::Text(text) if plain(&run) => split(source, text, &run, &mut first, &mut block.runs),
            _ => block.runs.push(run),
        }
    }
}

/// Returns whether a run may become a link.
pub fn is_linkable(run: &Run<'_>) -> bool {
    !run.marks.iter().any(|mark| {
        matches!(
            mark,
            InlineMark::Link { .. }
                | InlineMark::Code
                | InlineMark::Raw
                | InlineMark::Comment
                | InlineMark::Image(_)
                | InlineMark::Anchor(_)
        )
    })
}

/// Splits a run into links and the text between them.
fn split<'a>(
    source: &'a str,
    text: &TextSpan<'a>,
    run: &Run<'a>,
    mut first: impl FnMut(&str) -> Option<(Range<usize>, String)>,
    out: &mut Vec<Run<'a>>,
) {
    let mut rest = text.span.clone();
    while let Some((found, href)) = first(&source[rest.clone()]) {
        let linked = rest.start + found.start..rest.start + found.end;
        if rest.start < linked.start {
            out.push(Block::exact(source, rest.start..linked.start, Arc::clone(&run.marks)));
        }
        let link = InlineMark::Link { href: href.into(), title: "".into(), image: false };
        let marks = run.marks.iter().cloned().chain([link]).collect();
        out.push(Block::exact(source, linked.clone(), marks));
        rest.start = linked.end;
    }
    if !rest.is_empty() {
        out.push(Block::exact(source, rest, Arc::clone(&run.marks)));
    }
}

/// Finds the first URL in a text. Reads nothing twice, however many partial URLs there are.
fn find_url(text: &str) -> Option<Range<usize>> {
    let mut from = 0;
    loop {
        let colon = from + text[from..].find("://")?;
        from = colon + "://".len();
        let scheme = ["https", "http"].into_iter().find(|scheme| text[..colon].ends_with(scheme));
        let Some(start) = scheme.map(|scheme| colon - scheme.len()) else { continue };
        if text[..start].ends_with(char::is_alphanumeric) || !text[from..].starts_with(char::is_alphanumeric) {
            continue;
        }
        let length = text[start..].find(|c: char| c.is_whitespace() || matches!(c, '<' | '>' | '"' | '`')).unwrap_or(text.len() - start);
        return Some(start..start + trimmed_len(&text[start..start + length]));
    }
}

/// Returns a URL's length without trailing punctuation and unmatched closing brackets.
fn trimmed_len(address: &str) -> usize {
    let mut end = address.len();
    let mut surplus = address.matches(')').count().saturating_sub(address.matches('(').count());
    while let Some(last) = address[..end].chars().next_back() {
        match last {
            '?' | '!' | '.' | ',' | ':' | ';' | '*' | '_' | '~' | '\'' | ']' | '|' => {}
            ')' if surplus > 0 => surplus -= 1,
            _ => break,
        }
        end -= last.len_utf8();
    }
    end
}

#[cfg(test)]
mod tests {
    use super::find_url;

    #[test]
    fn an_address_ends_before_the_punctuation_of_its_sentence() {
        let cases = [
            ("see https://a.example/b.", Some("https://a.example/b")),
            ("(http://a.example/(x)).", Some("http://a.example/(x)")),
            ("https://a.example/?q=1&r=2, then", Some("https://a.example/?q=1&r=2")),
            ("xhttps://a.example", None),
            ("https://", None),
            ("https:// http://b.example", Some("http://b.example")),
        ];
        for (text, address) in cases {
            assert_eq!(find_url(text).map(|found| &text[found]), address, "{text}");
        }
    }
}
