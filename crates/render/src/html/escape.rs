//! HTML escaping.

/// Appends text escaped for a double-quoted attribute or for element content.
pub fn attribute(out: &mut String, text: &str) {
    escape_chars(out, text, |byte| matches!(byte, b'&' | b'<' | b'>' | b'"'));
}

/// Appends text escaped for element content, leaving quotation marks as they are.
pub fn content(out: &mut String, text: &str) {
    escape_chars(out, text, |byte| matches!(byte, b'&' | b'<' | b'>'));
}

fn escape_chars(out: &mut String, text: &str, is_markup: impl Fn(u8) -> bool) {
    let mut rest = text;
    while let Some(at) = rest.bytes().position(&is_markup) {
        out.push_str(&rest[..at]);
        out.push_str(match rest.as_bytes()[at] {
            b'&' => "&amp;",
            b'<' => "&lt;",
            b'>' => "&gt;",
            _ => "&quot;",
        });
        rest = &rest[at + 1..];
    }
    out.push_str(rest);
}
