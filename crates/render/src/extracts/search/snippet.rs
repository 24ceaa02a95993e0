//! The snippet that is shown with a search result.

use std::ops::Range;

use model::invisible;

use super::{SearchTerms, words};

/// Characters shown before the first match. Letters of scripts without spaces count more, because most are wider.
const CHARS_BEFORE: usize = 60;
/// The same in a row of ranked results, which has one line.
const CHARS_BEFORE_IN_ROW: usize = 36;
/// Characters shown in total.
const MAX_CHARS: usize = 220;

/// The first match in a text, with its context.
pub struct Excerpt<'a> {
    body: &'a str,
    shown: Range<usize>,
    /// In order, apart from each other, and within `shown`.
    marks: Vec<Range<usize>>,
}

impl<'a> Excerpt<'a> {
    pub fn find(body: &'a str, terms: &SearchTerms) -> Self {
        let mut marks = words::split(body)
            .flat_map(|word| terms.find_in(&body[word.clone()]).into_iter().map(move |mark| word.start + mark.start..word.start + mark.end))
            .peekable();
        let shown = window(body, marks.peek().map_or(0, |mark| mark.start), CHARS_BEFORE);
        let marks = marks.take_while(|mark| mark.end <= shown.end).collect();
        Self { body, shown, marks }
    }

    /// Shows what is around an offset. The marks must be in order and apart from each other.
    pub fn near(body: &'a str, marks: Vec<Range<usize>>, offset: usize) -> Self {
        // Cutting off the first few words would save nothing.
        let shown = window(body, offset, if offset <= CHARS_BEFORE { CHARS_BEFORE } else { CHARS_BEFORE_IN_ROW });
        let marks =
            marks.into_iter().map(|mark| mark.start.max(shown.start)..mark.end.min(shown.end)).filter(|mark| !mark.is_empty()).collect();
        Self { body, shown, marks }
    }

    pub fn whole(body: &'a str, marks: Vec<Range<usize>>) -> Self {
        Self { body, shown: 0..body.len(), marks }
    }

    pub fn marked(&self) -> impl Iterator<Item = &'a str> {
        self.marks.iter().map(|mark| &self.body[mark.clone()])
    }

    /// Returns what is shown of the line that has the first match.
    pub fn first_line(&self) -> &'a str {
        let first = self.marks.first().map_or(self.shown.start, |mark| mark.start);
        let start = self.body[self.shown.start..first].rfind('\n').map_or(self.shown.start, |at| self.shown.start + at + 1);
        self.body[start..self.shown.end].lines().next().unwrap_or_default()
    }

    /// Returns it on one line, as escaped HTML whose only element is `<mark>`. Hidden characters are spelled out.
    pub fn to_html(&self) -> String {
        // A script's joiners are ordinary only between their letters, so the search must not stop at a mark.
        let hidden = invisible::find(&self.body[self.shown.clone()]);
        let append = |part: Range<usize>, html: &mut String| {
            let mut at = part.start;
            let runs = hidden.iter().map(|run| (self.shown.start + run.start).max(part.start)..(self.shown.start + run.end).min(part.end));
            for run in runs.filter(|run| !run.is_empty()) {
                escape(&self.body[at..run.start], html);
                at = run.end;
                escape(&format!("[{}]", invisible::code_points(&self.body[run])), html);
            }
            escape(&self.body[at..part.end], html);
        };
        let mut html = String::new();
        if self.shown.start > 0 {
            html.push('…');
        }
        let mut at = self.shown.start;
        for mark in &self.marks {
            append(at..mark.start, &mut html);
            html.push_str("<mark>");
            append(mark.clone(), &mut html);
            html.push_str("</mark>");
            at = mark.end;
        }
        append(at..self.shown.end, &mut html);
        if self.shown.end < self.body.len() {
            html.push('…');
        }
        html
    }
}

/// Returns the range to show around an offset. It starts at a word boundary if there are spaces.
fn window(text: &str, offset: usize, chars_before: usize) -> Range<usize> {
    let mut width = 0;
    let before = text[..offset].char_indices().rev().take_while(|&(_, char)| {
        width += if words::is_unspaced(char) { 3 } else { 1 };
        width <= chars_before
    });
    let back = before.last().map_or(0, |(at, _)| at);
    let start = if back == 0 { 0 } else { text[back..offset].find(char::is_whitespace).map_or(back, |space| back + space + 1).min(offset) };
    let start = (start..=offset).find(|&at| text.is_char_boundary(at)).unwrap_or(offset);
    let end = text[start..].char_indices().nth(MAX_CHARS).map_or(text.len(), |(at, _)| start + at);
    start..end
}

/// Appends escaped text, and collapses each run of white space into one space.
fn escape(text: &str, html: &mut String) {
    for char in text.chars() {
        match char {
            '&' => html.push_str("&amp;"),
            '<' => html.push_str("&lt;"),
            '>' => html.push_str("&gt;"),
            '"' => html.push_str("&quot;"),
            '\'' => html.push_str("&#39;"),
            char if char.is_whitespace() || char.is_control() => {
                if !html.ends_with(' ') {
                    html.push(' ');
                }
            }
            char => html.push(char),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn parse_terms(typed: &str) -> SearchTerms {
        SearchTerms::parse(typed).unwrap()
    }

    fn render(body: &str, terms: &SearchTerms) -> String {
        Excerpt::find(body, terms).to_html()
    }

    #[test]
    fn words_without_spaces_are_marked_inside_their_run() {
        let html = render("订单服务使用消息队列保存数据。使用Redis集群", &parse_terms("消息队 队列 redis"));
        assert_eq!(html, "订单服务使用<mark>消息队列</mark>保存数据。使用<mark>Redis</mark>集群");
    }

    #[test]
    fn prefix_matches_are_marked_even_in_paths() {
        assert_eq!(
            render("See src/rooms.rs\nfor ROOM tasks.", &parse_terms("room")),
            "See src/<mark>rooms</mark>.rs for <mark>ROOM</mark> tasks."
        );
    }

    #[test]
    fn words_are_marked_without_their_accents() {
        let html = render("Łódź, Straße, nai\u{308}ve", &parse_terms("lodz strasse naive"));
        assert_eq!(html, "<mark>Łódź</mark>, <mark>Straße</mark>, <mark>nai\u{308}ve</mark>");
    }

    #[test]
    fn markup_in_the_text_is_escaped() {
        let html = render("<script>alert('x')</script> & <mark>", &parse_terms("alert"));
        assert_eq!(html, "&lt;script&gt;<mark>alert</mark>(&#39;x&#39;)&lt;/script&gt; &amp; &lt;mark&gt;");
    }

    #[test]
    fn hidden_characters_are_spelled_out() {
        assert_eq!(render("Pay \u{202e}001 now", &parse_terms("pay now")), "<mark>Pay</mark> [U+202E]001 <mark>now</mark>");
    }

    #[test]
    fn a_long_section_is_cut_around_the_first_word_found() {
        let html = render(&format!("{} needle {}", "hay ".repeat(500), "straw ".repeat(500)), &parse_terms("needle"));
        assert!(html.starts_with("…hay") && html.ends_with('…') && html.contains("<mark>needle</mark>"), "{html}");
    }

    proptest! {
        #[test]
        fn any_text_and_any_words_give_balanced_escaped_html(body in ".{0,600}", typed in "\\PC{0,20}") {
            if let Some(terms) = SearchTerms::parse(&typed) {
                let html = render(&body, &terms);
                let bare = html.replace("<mark>", "").replace("</mark>", "");
                prop_assert_eq!(html.matches("<mark>").count(), html.matches("</mark>").count());
                prop_assert!(!bare.contains(['<', '>', '"']));
            }
        }
    }
}
