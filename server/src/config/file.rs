//! The syntax of the settings file: `NAME=value` on each line. No message repeats a line, because it may hold a secret.

use std::fs::File;
use std::io;
use std::io::Read;
use std::path::Path;

use encoding_rs::UTF_8;

/// Anything larger was named by mistake.
const MAX_BYTES: u64 = 1 << 20;

/// A line that sets a name.
#[derive(Clone, PartialEq, Eq)]
pub struct Entry {
    pub line: usize,
    pub name: String,
    pub value: String,
}

/// Reads UTF-8, or UTF-16 with a byte order mark. Bytes that are neither become U+FFFD.
pub fn read_text(path: &Path) -> io::Result<String> {
    let mut bytes = Vec::new();
    File::open(path)?.take(MAX_BYTES + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > MAX_BYTES {
        return Err(io::Error::other("it is larger than 1 MB"));
    }
    Ok(UTF_8.decode(&bytes).0.into_owned())
}

/// Returns whether text from [`read_text`] was in another encoding.
pub fn is_garbled(text: &str) -> bool {
    text.contains(['\0', char::REPLACEMENT_CHARACTER])
}

/// Returns the entries, and the number of each line that is not one with what to change.
pub fn parse(text: &str) -> (Vec<Entry>, Vec<(usize, &'static str)>) {
    let (mut entries, mut faults) = (Vec::new(), Vec::new());
    for (line, content) in (1..).zip(text.replace("\r\n", "\n").split(['\n', '\r'])) {
        // Files that were joined have a byte order mark in the middle.
        let content = content.trim_start_matches('\u{feff}').trim();
        if content.is_empty() || content.starts_with(['#', ';']) {
            continue;
        }
        match parse_line(content) {
            Ok((name, value)) => entries.push(Entry { line, name: name.into(), value }),
            Err(advice) => faults.push((line, advice)),
        }
        // The rest of a binary file would only repeat the fault.
        if content.contains('\0') {
            break;
        }
    }
    (entries, faults)
}

/// Returns a line's name and value, or what to change.
pub fn parse_line(line: &str) -> Result<(&str, String), &'static str> {
    let line = line.strip_prefix("export").filter(|rest| rest.starts_with(char::is_whitespace)).unwrap_or(line);
    let is_name = |name: &str| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let entry = match line.split_once('=') {
        Some((name, value)) if is_name(name.trim()) => parse_value(value).map(|value| (name.trim(), value)),
        _ => Err("Use the form NAME=value, or begin a comment with #."),
    };
    if entry.as_ref().map_or(is_garbled(line), |(_, value)| is_garbled(value)) { Err("Save the file as UTF-8.") } else { entry }
}

fn parse_value(text: &str) -> Result<String, &'static str> {
    let mut rest = text.trim_start().chars();
    let quote = match rest.next() {
        Some(quote @ ('"' | '\'')) => quote,
        Some('“' | '”' | '„' | '‘' | '’') => return Err("Use straight quotes."),
        _ => return Ok(without_comment(text).trim().into()),
    };
    let mut value = String::new();
    loop {
        match rest.next().ok_or("Close the quote on the same line.")? {
            end if end == quote => break,
            '\\' if quote == '"' && rest.as_str().starts_with(['"', '\\', '$', '`']) => value.extend(rest.next()),
            other => value.push(other),
        }
    }
    if without_comment(rest.as_str()).trim().is_empty() { Ok(value) } else { Err("Put the whole value inside one pair of quotes.") }
}

/// As in a shell, `#` begins a comment only after a space, so a password may contain it.
fn without_comment(text: &str) -> &str {
    let start = text.match_indices('#').find(|(at, _)| text[..*at].ends_with(char::is_whitespace));
    start.map_or(text, |(at, _)| &text[..at])
}
