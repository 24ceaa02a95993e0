//! People's words as a block quote in which nothing is markup, so that they cannot pass for a part of the file around them.

use std::collections::BTreeSet;

use model::comment_pictures;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

use super::uploaded_pictures;

/// Quotes Markdown as it was typed. Its code blocks stay code blocks, a mention becomes the name, and its uploaded pictures follow.
pub fn words(markdown: &str) -> String {
    let text = printable(&render::strip_mentions(comment_pictures::split(markdown).0));
    let (mut blocks, mut at) = (Vec::new(), 0);
    let mut events = Parser::new(&text).into_offset_iter();
    while let Some((event, range)) = events.next() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event {
            let code: String = events.by_ref().map_while(|(event, _)| code_in(event)).collect();
            // What was typed on the fence's line, such as the language, stands above the code.
            blocks.extend([&text[at..range.start], &printable(&info)].into_iter().flat_map(paragraphs));
            blocks.push(fenced("", &code));
            at = range.end;
        }
    }
    blocks.extend(paragraphs(&text[at..]));
    quote(blocks, markdown)
}

/// Quotes a suggested edit as a diff.
pub fn edit(original: &str, replacement: &str) -> String {
    let mut diff = String::new();
    for (sign, text) in [("- ", original), ("+ ", replacement)] {
        diff.extend(printable(text).split('\n').filter(|_| !text.is_empty()).flat_map(|line| [sign, line, "\n"]));
    }
    quote(vec![fenced("diff", &diff)], &format!("{original}\n{replacement}"))
}

fn code_in(event: Event<'_>) -> Option<String> {
    if let Event::Text(code) = event { Some(code.into_string()) } else { None }
}

/// Adds the pictures of `source` to the blocks, and marks every line as quoted.
fn quote(mut blocks: Vec<String>, source: &str) -> String {
    let mut seen = BTreeSet::new();
    let pictures = uploaded_pictures(source).filter(|url| seen.insert(*url));
    blocks.extend(pictures.map(|url| format!("![{}]({url})", comment_pictures::DESCRIPTION)));
    blocks.join("\n\n").lines().flat_map(|line| [if line.is_empty() { ">" } else { "> " }, line, "\n"]).collect()
}

/// Turns whatever a program may take for a line break into one, and spells out the characters that control a terminal.
fn printable(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.replace("\r\n", "\n").chars() {
        match letter {
            '\n' | '\r' | '\u{2028}' | '\u{2029}' => out.push('\n'),
            _ if letter.is_control() && letter != '\t' => out.extend(letter.escape_unicode()),
            _ => out.push(letter),
        }
    }
    out
}

/// The fence is longer than any in the code. It names no language of the writer's, which could have it drawn as a diagram.
fn fenced(language: &str, code: &str) -> String {
    let longest = code.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    format!("{fence}{language}\n{}\n{fence}", code.strip_suffix('\n').unwrap_or(code))
}

fn paragraphs(text: &str) -> Vec<String> {
    let lines: Vec<String> = text.lines().map(escape_line).collect();
    // Two spaces keep a line's end.
    lines.split(String::is_empty).filter(|lines| !lines.is_empty()).map(|lines| lines.join("  \n")).collect()
}

fn escape_line(line: &str) -> String {
    let (line, words) = (line.trim_end(), line.trim());
    let mut out = "&nbsp;".repeat(line[..line.len() - words.len()].chars().count());
    let digits = words.bytes().take_while(u8::is_ascii_digit).count();
    for (at, letter) in words.char_indices() {
        let starts_block = at == digits && if digits == 0 { "-+=:".contains(letter) } else { ".)".contains(letter) };
        if starts_block || r"\`*_[]<>&|~$#".contains(letter) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}

#[cfg(test)]
mod tests {
    use pulldown_cmark::{Options, TagEnd};
    use rand::SeedableRng;
    use rand::rngs::StdRng;
    use rand::seq::IndexedRandom;

    use super::*;

    /// Returns the text of one block quote that holds only paragraphs and code, and fails for anything else.
    fn read(quoted: &str) -> String {
        assert!(quoted.split_terminator(['\n', '\r', '\u{2028}']).all(|line| line.starts_with('>')), "{quoted}");
        let (mut text, mut depth) = (String::new(), 0);
        for event in Parser::new_ext(quoted, Options::all() - Options::ENABLE_SMART_PUNCTUATION) {
            match event {
                Event::Text(words) => text.push_str(&words),
                Event::Start(Tag::BlockQuote(None)) => depth += 1,
                Event::HardBreak | Event::End(TagEnd::Paragraph) => text.push('\n'),
                Event::Start(Tag::Paragraph | Tag::CodeBlock(CodeBlockKind::Fenced(_))) | Event::End(_) => {}
                other => panic!("{other:?} in {quoted}"),
            }
        }
        assert!(depth <= 1, "{quoted}");
        text
    }

    #[test]
    fn no_mix_of_markup_leaves_its_quote_or_loses_a_word() {
        let signs = "\n|\n\n|\r|\u{2028}|\t|    | |# |===|---|- |1. |> |```|````|~~~|`|**|<b>|<!--|[a]: /b|![](../c.png)|[^a]|[!NOTE]|&lt;|\\|$$|: ";
        let pieces: Vec<&str> = signs.split('|').chain(["|", " word "]).collect();
        let mut random = StdRng::seed_from_u64(1);
        for _ in 0..2_000 {
            let typed: String = (0..12).map(|_| *pieces.choose(&mut random).unwrap()).collect();
            for quoted in [words(&typed), edit("", &typed)] {
                assert_eq!(read(&quoted).matches("word").count(), typed.matches("word").count(), "{typed:?} became {quoted}");
            }
        }
    }

    #[test]
    fn a_comment_keeps_its_lines_its_code_and_its_pictures() {
        let picture = format!("![Picture](/pictures/{}-8x8.png)", "a".repeat(64));
        let typed = format!("Use 9% of `a_b`:\n- one\n\n```mermaid\nif a {{\n    b\n}}\n```\nRight?\u{1b}\n\n{picture}");
        let lines = [
            r"> Use 9% of \`a\_b\`:  ",
            r"> \- one",
            ">",
            "> mermaid",
            ">",
            "> ```",
            "> if a {",
            ">     b",
            "> }",
            "> ```",
            ">",
            r"> Right?\\u{1b}",
            ">",
        ];
        assert_eq!(words(&typed), format!("{}\n> {picture}\n", lines.join("\n")));
        assert_eq!(edit("twice", "once\nonly"), "> ```diff\n> - twice\n> + once\n> + only\n> ```\n");
    }
}
