//! Divides a whole text into the rows in which the search for every word looks.

/// A full-text row must stay below PostgreSQL's 1 MB.
const MAX_ROW_BYTES: usize = 100_000;

/// Later sections count as one, so that a text of only headings cannot fill the index.
const MAX_SECTIONS: usize = 2_000;

/// Returns the heading and the source of each section. A long section takes several rows.
pub fn split(text: &str) -> Vec<(String, String)> {
    let sections = crate::sections(text);
    let rest: String = sections.iter().skip(MAX_SECTIONS).map(|section| section.text).collect();
    let own = sections.iter().take(MAX_SECTIONS).map(|section| (section.heading.as_str(), section.text));
    let mut rows = Vec::new();
    for (heading, source) in own.chain([("", rest.as_str())]) {
        let source = crate::without_prompts(source);
        let mut left = source.as_str();
        while !left.trim_start().is_empty() {
            let body = first_row(left);
            rows.push((first_row(heading).to_owned(), body.to_owned()));
            left = &left[body.len()..];
        }
    }
    rows
}

/// Returns as much as fits into a row. It ends between words, unless one word fills the row.
fn first_row(text: &str) -> &str {
    let fitting = &text[..text.floor_char_boundary(MAX_ROW_BYTES)];
    let whole_words = fitting.trim_end_matches(char::is_alphanumeric);
    if fitting.len() == text.len() || whole_words.is_empty() { fitting } else { whole_words }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bodies(text: &str) -> Vec<String> {
        split(text).into_iter().map(|(_, body)| body).collect()
    }

    #[test]
    fn a_long_section_loses_nothing_and_is_cut_between_words() {
        for (mark, end) in [("", "\n"), ("\u{feff}", "\r\n")] {
            let text = format!("{mark}# One{end}{end}{}last{end}", "Straße ".repeat(30_000));
            let rows = bodies(&text);
            assert_eq!(rows.concat(), text);
            assert!(rows.iter().all(|row| row.len() <= MAX_ROW_BYTES));
            assert_eq!(rows.iter().map(|row| row.matches("Straße").count()).sum::<usize>(), 30_000);
        }
    }

    #[test]
    fn a_text_without_spaces_is_cut_between_characters() {
        let text = "订单".repeat(20_000);
        assert_eq!(bodies(&text), [&text[..99_999], &text[99_999..]]);
    }

    #[test]
    fn the_last_of_very_many_sections_share_a_row() {
        let text = "# Part\n".repeat(3_000);
        let rows = bodies(&text);
        assert_eq!((rows.len(), rows.concat()), (MAX_SECTIONS, text));
    }
}
