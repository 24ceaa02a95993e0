//! The note with which an exported file says that its design has ended. It is no part of the text, so reading a file removes it.
//!
//! The note is a block quote between two HTML comments. It stands first, or after the front matter, which other programs need at the top.
//! The second comment has a checksum, so that a note in which somebody has written counts as text, and their words are not lost.

use std::borrow::Cow;
use std::ops::Range;

/// The state and [`COMMENT_END`] follow.
const START: &str = "<!-- This note is from Quorum, and no part of the text. Status: ";
const COMMENT_END: &str = " -->";
/// The checksum and [`COMMENT_END`] follow.
const END: &str = "<!-- End of the note ";

/// Returns the file with a note. `lines` are Markdown, each without a line break.
pub fn add(file: &str, status: &str, lines: &[String]) -> String {
    let ending = if file.contains("\r\n") { "\r\n" } else { "\n" };
    let quoted = lines.iter().map(|line| format!("> {line}").trim_end().to_owned());
    let note: Vec<String> = [format!("{START}{status}{COMMENT_END}")].into_iter().chain(quoted).collect();
    let note = note.join(ending);
    let (before, after) = file.split_at(place(file));
    [before, &note, ending, &last_line(&note), ending, ending, after].concat()
}

/// Returns the comment that ends a note. Its checksum (FNV-1a) leaves out spaces and punctuation, which formatters change.
fn last_line(note: &str) -> String {
    let letters = note.bytes().filter(|byte| !byte.is_ascii_whitespace() && !byte.is_ascii_punctuation());
    let checksum = letters.fold(0x811c_9dc5_u32, |sum, byte| (sum ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("{END}{checksum:08x}{COMMENT_END}")
}

/// Returns the state that a file's note names.
pub fn status(file: &str) -> Option<&str> {
    find(file).map(|(_, status)| status)
}

/// Undoes [`add`].
pub(super) fn remove(file: &str) -> Cow<'_, str> {
    find(file).map_or(file.into(), |(note, _)| [&file[..note.start], &file[note.end..]].concat().into())
}

/// A formatter may have wrapped the quote or added empty lines. Any other word is somebody's own, so the whole then counts as text.
fn find(file: &str) -> Option<(Range<usize>, &str)> {
    let start = place(file);
    let mut lines = file[start..].split_inclusive('\n');
    let first = lines.next()?;
    let status = first.trim_end().strip_prefix(START)?.strip_suffix(COMMENT_END)?;
    let mut end = start + first.len();
    loop {
        let line = lines.next()?;
        if !line.trim_end().is_empty() && !line.starts_with('>') {
            let gap = lines.next().filter(|line| is_empty(line)).map_or(0, str::len);
            return (line.trim_end() == last_line(&file[start..end])).then_some((start..end + line.len() + gap, status));
        }
        end += line.len();
    }
}

/// Returns where a note stands: after the byte order mark, and after the front matter with the empty lines below it.
fn place(file: &str) -> usize {
    let body = file.strip_prefix('\u{feff}').unwrap_or(file);
    file.len() - body.len() + front_matter_length(body).unwrap_or(0)
}

fn front_matter_length(body: &str) -> Option<usize> {
    let mut lines = body.split_inclusive('\n').peekable();
    let first = lines.next().filter(|line| matches!(line.trim_end(), "---" | "+++"))?;
    // Above an empty line, `---` is a rule.
    lines.peek().filter(|line| !is_empty(line))?;
    let mut length = first.len();
    loop {
        let line = lines.next().filter(|line| line.ends_with('\n'))?;
        length += line.len();
        if line.trim_end() == first.trim_end() {
            return Some(length + lines.take_while(|line| is_empty(line)).map(str::len).sum::<usize>());
        }
    }
}

fn is_empty(line: &str) -> bool {
    matches!(line, "\n" | "\r\n")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::source::{parse, parse_passage};

    fn noted(file: &str) -> String {
        add(file, "Withdrawn", &["**Withdrawn.** Too late.".into(), String::new(), "- Measure it.".into()])
    }

    #[test]
    fn a_note_stands_first_or_after_the_front_matter() {
        let note = format!("{START}Withdrawn -->\n> **Withdrawn.** Too late.\n>\n> - Measure it.\n{END}6a45c8bf -->\n\n");
        assert_eq!(noted("# Ledger\n"), format!("{note}# Ledger\n"));
        assert_eq!(noted("---\nid: 1\n---\n\n# Ledger\n"), format!("---\nid: 1\n---\n\n{note}# Ledger\n"));
        assert_eq!(noted("---\n\nOne.\n\n---\n"), format!("{note}---\n\nOne.\n\n---\n"));
        assert_eq!(noted("\u{feff}# Ledger\r\n"), format!("\u{feff}{}# Ledger\r\n", note.replace('\n', "\r\n")));
    }

    #[test]
    fn a_formatted_note_is_removed_but_nobodys_own_words_are() {
        let file = noted("# Ledger\n");
        let formatted = file.replace("-->\n>", "-->\n\n>").replace(" Too", "\n> Too").replace("it.\n", "it.\n\n");
        assert_eq!(remove(&formatted), "# Ledger\n");
        let written = ["it.\nMine.\n", "it.\n> Mine.\n", "it twice.\n", "it. 👍\n"].map(|words| file.replace("it.\n", words));
        for own in written.into_iter().chain([file.replace(END, ""), format!("```\n{file}```\n")]) {
            assert_eq!((remove(&own), status(&own)), (own.as_str().into(), None));
        }
    }

    #[test]
    fn a_passage_keeps_a_note_that_was_pasted_into_the_text() {
        let pasted = noted("# Ledger\n");
        assert_eq!(parse_passage(&pasted), Ok(pasted.clone()));
    }

    proptest! {
        #[test]
        fn a_file_reads_the_same_with_a_note(file in "\u{feff}?(---|\\+\\+\\+|a: é|> a|\n|\n|\r\n|\r| ){0,12}") {
            let with_note = noted(&file);
            prop_assert_eq!(status(&with_note), Some("Withdrawn"));
            prop_assert_eq!(parse(with_note.as_bytes()), parse(file.as_bytes()));
        }
    }
}
