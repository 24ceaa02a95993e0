//! The formatter: one space between words, and two before a continuation line or a comment.
//!
//! It does not align columns, so that editing one line changes only that line for reviewers and co-authors.

use crate::block::{Line, blocks};
use crate::token::Token;

/// Formats the `architecture` blocks, valid or not, and leaves the rest of the text unchanged.
pub fn format(markdown: &str) -> String {
    let mut out = String::with_capacity(markdown.len());
    let mut copied = 0;
    for block in blocks(markdown) {
        out.push_str(&markdown[copied..block.start.from]);
        copied = block.start.from + block.text.len();
        let (indent, mut begun, mut gap) = (block.indent(), false, false);
        for line in block.lines() {
            if line.tokens.is_empty() {
                // Collapses runs of empty lines, and drops them at either end.
                gap = begun;
                continue;
            }
            out.push_str(if gap { "\n" } else { "" });
            out.push_str(indent);
            push(&mut out, &line);
            (begun, gap) = (true, false);
        }
    }
    out.push_str(&markdown[copied..]);
    out
}

fn push(out: &mut String, line: &Line) {
    let mut before = None;
    for (token, _) in &line.tokens {
        out.push_str(match (before, token) {
            (None, _) if line.continues => "  ",
            (None | Some(Token::Open), _) | (_, Token::Close | Token::Comma) => "",
            (_, Token::Comment(_)) => "  ",
            _ => " ",
        });
        out.push_str(&token.to_string());
        before = Some(*token);
    }
    out.push('\n');
}
