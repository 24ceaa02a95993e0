//! Reads a list of e-mail addresses as people paste it from a mail program or a spreadsheet. Pure.

use super::identifiers;
use crate::{Error, Result};

/// A team can have no more open invitations.
const MAX_ADDRESSES: usize = 100;
/// What comes along when an address is copied from a sentence, a file or a web page.
const CLUTTER: [char; 8] = ['"', '\'', '.', '\u{200b}', '\u{200e}', '\u{202a}', '\u{202c}', '\u{feff}'];

/// Returns each address once, or names the first entry that is none.
pub fn parse(list: &str) -> Result<Vec<String>> {
    let (entries, mut emails) = (split(list), Vec::<String>::new());
    for (index, entry) in entries.iter().enumerate() {
        let text = entry.trim_end_matches(is_separator).trim();
        if text.is_empty() || is_surname(entry, entries.get(index + 1).copied()) {
            continue;
        }
        let found = candidates(text);
        if found.is_empty() {
            return Err(not_an_address(text));
        }
        for candidate in found {
            let email = identifiers::email(candidate.trim().trim_matches(CLUTTER).trim_start_matches("mailto:"));
            let email = email.map_err(|_| not_an_address(text))?;
            if !emails.iter().any(|known| known.to_lowercase() == email.to_lowercase()) {
                emails.push(email.to_owned());
            }
            if emails.len() > MAX_ADDRESSES {
                return Err(Error::invalid("emails", "Enter at most 100 addresses at once."));
            }
        }
    }
    Ok(emails)
}

/// Splits a list of names and addresses. Each entry keeps the separator after it, and `Lovelace, Ada <ada@example.org>` is one entry.
pub fn entries(list: &str) -> Vec<String> {
    let (parts, mut entries, mut surname) = (split(list), Vec::new(), "");
    for (index, part) in parts.iter().enumerate() {
        // Several words are more likely a colleague's full name, which must not vanish.
        if is_surname(part, parts.get(index + 1).copied()) && !part.trim().contains(' ') {
            surname = part;
        } else {
            entries.push(format!("{}{part}", std::mem::take(&mut surname)));
        }
    }
    entries
}

fn not_an_address(entry: &str) -> Error {
    let entry: String = entry.chars().filter(|letter| !letter.is_control()).take(100).collect();
    Error::invalid("emails", format!("“{entry}” is not an e-mail address. Fix or remove it. Nobody was invited yet."))
}

pub fn is_separator(letter: char) -> bool {
    matches!(letter, ',' | ';' | '，' | '；' | '\n' | '\r')
}

/// Splits after each separator that is not inside a quoted name.
fn split(list: &str) -> Vec<&str> {
    let mut is_quoted = false;
    let ends_entry = move |letter: char| {
        is_quoted = letter != '\n' && is_quoted != (letter == '"');
        !is_quoted && is_separator(letter)
    };
    list.split_inclusive(ends_entry).collect()
}

/// Outlook writes `Lovelace, Ada <ada@example.org>` without quotes.
fn is_surname(entry: &str, next: Option<&str>) -> bool {
    let first_name = next.and_then(|next| next.split_once('<')).map(|(name, _)| name.trim());
    entry.ends_with(',')
        && !entry.contains(['@', '.', '<'])
        && first_name.is_some_and(|name| !name.is_empty() && !name.contains(['@', '"']))
}

/// Returns the parts of an entry that must be addresses.
fn candidates(entry: &str) -> Vec<&str> {
    let mut found = Vec::new();
    // Of a spreadsheet's row, only the cells with an address count.
    for part in entry.split('\t').filter(|cell| cell.contains('@')).flat_map(|cell| cell.split_inclusive('>')) {
        if let Some((name, address)) = part.rsplit_once('<') {
            let unquoted = name.split('"').next().unwrap_or_default();
            found.extend(unquoted.split_whitespace().filter(|word| word.contains('@')));
            found.push(address.trim_end_matches('>'));
        } else {
            // Every word counts, so that `ada lovelace@example.org` invites no stranger.
            found.extend(part.split_whitespace().filter(|word| !word.trim_matches(CLUTTER).is_empty()));
        }
    }
    found
}
