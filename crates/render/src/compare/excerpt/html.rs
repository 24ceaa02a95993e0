//! Writes an excerpt as inline HTML, without ids or source offsets.

use std::fmt::Write as _;
use std::slice::from_ref;

use super::pieces::{Content, Piece, Role};
use crate::compare::addresses::AddressChange;
use crate::compare::tokens;
use crate::compare::tokens::{Key, Token};
use crate::html::write::{HeadingStyle, Writer};
use crate::html::{escape, sanitise};
use crate::tree::{Inline, InlineMark};

/// A longer address or description of a picture is cut, because it would fill the card.
const MAX_DETAIL_BYTES: usize = 200;

pub fn write(pieces: &[Piece<'_>]) -> String {
    let mut writer = Writer::new(None, HeadingStyle::Bold);
    for run in pieces.chunk_by(|one, other| one.0 == other.0 && one.0 != Role::Note) {
        let (start, end) = match run[0].0 {
            Role::Context | Role::Passage => ("", ""),
            Role::Marked => ("<mark>", "</mark>"),
            Role::Deleted => ("<del>", "</del>"),
            Role::Inserted => ("<ins>", "</ins>"),
            Role::Restyled => ("<span class=\"restyled\">", "</span>"),
            Role::Note => ("<span class=\"diff-note\">", "</span>"),
        };
        writer.out.push_str(start);
        let mut open: &[InlineMark] = &[];
        for &(_, content) in run {
            let marks = if let Content::Token(token) = content { token.marks() } else { &[] };
            writer.switch_marks(open, marks);
            open = marks;
            match content {
                Content::Token(token) => write_token(&mut writer, token),
                Content::Text(text) => escape::content(&mut writer.out, text),
                Content::Addresses(change) => write_addresses(&mut writer.out, change),
            }
        }
        writer.switch_marks(open, &[]);
        writer.out.push_str(end);
    }
    sanitise::clean(writer.out)
}

fn write_token(writer: &mut Writer<'_, '_>, token: &Token<'_>) {
    match (token.key, token.run.map(|run| &run.content)) {
        (Key::Text("\n"), _) => writer.out.push_str("<br>"),
        (Key::Text(text), _) => escape::content(&mut writer.out, text),
        (_, Some(Inline::Picture(picture))) => {
            writer.out.push_str("<span class=\"image\">");
            write_detail(&mut writer.out, if picture.alt.is_empty() { "Picture" } else { &picture.alt });
            writer.out.push_str("</span>");
        }
        _ => {
            if let Some(run) = tokens::join(from_ref(token)) {
                writer.run(&run);
            }
        }
    }
}

fn write_addresses(out: &mut String, change: &AddressChange) {
    out.push_str(change.noun);
    for (tag, addresses) in [("del", &change.old), ("ins", &change.new)] {
        for address in addresses {
            let _ = write!(out, " <{tag}>");
            write_detail(out, address);
            let _ = write!(out, "</{tag}>");
        }
    }
}

fn write_detail(out: &mut String, text: &str) {
    escape::content(out, &text[..text.floor_char_boundary(MAX_DETAIL_BYTES)]);
    out.push_str(if text.len() > MAX_DETAIL_BYTES { "…" } else { "" });
}
