//! Keeps Markdown that a reader never sees out of a suggestion's field: escapes, character references, and the margins of wrapped lines.

const REFERENCES: [(&str, &str); 4] = [("&amp;", "&"), ("&lt;", "<"), ("&gt;", ">"), ("&nbsp;", "\u{a0}")];

/// How a passage's source spells some characters, as pairs of the source and what is shown.
#[derive(Default)]
pub struct Spelling(Vec<(String, String)>);

impl Spelling {
    /// Compares a passage's source with its `quote`. What the quote has too, as in code, is text and stays.
    pub fn of(source: &str, quote: &str) -> Self {
        let references = REFERENCES.iter().map(|(written, shown)| ((*written).to_owned(), (*shown).to_owned()));
        let escapes = ('!'..='~').filter(char::is_ascii_punctuation).map(|sign| (format!("\\{sign}"), sign.to_string()));
        let mut pairs: Vec<_> =
            references.chain(escapes).filter(|(written, _)| source.contains(written) && !quote.contains(written)).collect();
        let margin: String = source.chars().skip_while(|sign| *sign != '\n').take_while(|sign| matches!(sign, '\n' | ' ' | '>')).collect();
        // The editor quotes the source, in which it hides a quotation's marks.
        if margin.rfind('\n') == Some(0) && (margin.contains('>') || !quote.contains(&margin)) {
            pairs.push((margin, "\n".to_owned()));
        }
        let spelling = Self(pairs);
        // A passage that spells a character in two ways is shown as it is, or an untouched word would change.
        if spelling.write(&spelling.show(source)) == source { spelling } else { Self::default() }
    }

    pub fn show(&self, source: &str) -> String {
        self.0.iter().rev().fold(source.to_owned(), |text, (written, shown)| text.replace(written, shown))
    }

    pub fn write(&self, typed: &str) -> String {
        self.0.iter().fold(typed.to_owned(), |text, (written, shown)| text.replace(shown, written))
    }
}

#[cfg(test)]
mod tests {
    use super::Spelling;

    #[test]
    fn a_plain_sentence_is_shown_without_markdown_and_written_as_it_was_spelt() {
        for (source, quote, shown) in [
            ("It is plain.", "It is plain.", "It is plain."),
            ("one\n  two", "one\ntwo", "one\ntwo"),
            ("one\n> two", "one\n> two", "one\ntwo"),
            ("a \\| b\\_c, R&amp;D", "a | b_c, R&D", "a | b_c, R&D"),
            ("if a {\n    b(\"\\*\")", "if a {\n    b(\"\\*\")", "if a {\n    b(\"\\*\")"),
            ("2 \\* 3 is **six**", "2 * 3 is six", "2 \\* 3 is **six**"),
        ] {
            let spelling = Spelling::of(source, quote);
            assert_eq!(spelling.show(source), shown);
            assert_eq!(spelling.write(&format!("{shown} too")), format!("{source} too"));
        }
    }
}
