//! The numbers in the names of files and folders, and at the start of titles.

use model::references::name_key;

use crate::dates;
use crate::status::is_among;

/// Lower-case words that name a series. Others do only in capitals or before a padded or long number, since `oauth-2-login` has no number.
const SERIES: [&str; 9] = ["adr", "rfc", "rfd", "kep", "dd", "design", "decision", "proposal", "spec"];
/// The digits after these words are part of a subject, as in `ISO-27001-audit`.
const SUBJECTS: &str = "iso iec ieee cve fips nist sha aes utf http tls port";

/// A name such as `ADR-Core-0007-caching`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Numbered<'a> {
    /// 0 stands for "not given yet".
    pub number: i32,
    /// `ADR-Core-0007`, if it has letters before the number.
    pub name: Option<String>,
    pub rest: &'a str,
    /// `ADR-Core`, as it is written.
    pub prefix: &'a str,
    /// Whether the name alone shows that its digits are a number.
    pub is_evident: bool,
}

/// Returns a file's name without its extension.
pub fn stem(name: &str) -> &str {
    name.rsplit_once('.').filter(|(_, extension)| extension.chars().all(char::is_alphabetic)).map_or(name, |(stem, _)| stem)
}

/// Splits a name such as `Ledger 0a1b…` into the page's title and the 32 digits that Notion gives the page.
pub fn split_notion_id(stem: &str) -> Option<(&str, &str)> {
    stem.rsplit_once(' ').filter(|(_, id)| id.len() == 32 && id.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Returns a name without the id that Notion or Confluence has added, as in `Ledger_65601`. Such an id is no design's number.
pub fn without_page_id(stem: &str) -> &str {
    let is_id = |(title, id): &(&str, &str)| {
        id.len() > 4 && !id.starts_with('0') && id.bytes().all(|byte| byte.is_ascii_digit()) && !SERIES.contains(&&*title.to_lowercase())
    };
    split_notion_id(stem).or_else(|| stem.rsplit_once('_').filter(is_id)).map_or(stem, |(title, _)| title)
}

/// Splits a name such as `2021-05-11-proxy`, `2021-05-proxy` or `20210511-proxy` into its date and the rest.
pub fn dated(name: &str) -> Option<(String, &str)> {
    let dashed = name.get(..10).filter(|date| date.matches('-').count() == 2).map(|date| (date.to_owned(), &name[10..]));
    let packed = || Some((format!("{}-{}-{}", name.get(..4)?, name.get(4..6)?, name.get(6..8)?), &name[8..]));
    let month = name.get(..7).filter(|date| date.find('-') == Some(4)).map(|date| (date.to_owned(), &name[7..]));
    [dashed, packed(), month]
        .into_iter()
        .flatten()
        .find(|(date, rest)| dates::first_day(date).is_some() && !rest.starts_with(char::is_alphanumeric))
}

pub fn numbered(name: &str) -> Option<Numbered<'_>> {
    split(name).filter(|found| found.is_evident)
}

/// Returns whether a name such as `RFC-2027` starts with the word of a well-known series.
pub fn is_series(name: &str) -> bool {
    SERIES.iter().any(|series| name.to_lowercase().starts_with(series))
}

/// Splits a name at digits that could be its number.
pub fn split(name: &str) -> Option<Numbered<'_>> {
    let start = name.find(|letter: char| letter.is_ascii_digit()).filter(|_| dated(name).is_none())?;
    let (letters, digits) = (name[..start].trim_end_matches(['-', '_', ' ', '#']), &name[start..]);
    let (digits, rest) = digits.split_at(digits.bytes().take_while(u8::is_ascii_digit).count());
    let is_padded = digits.len() > 1 && digits.starts_with('0');
    let first = letters.split(['-', '_', ' ']).next().unwrap_or_default();
    let is_capitals = first.len() > 1 && !first.contains(char::is_lowercase) && letters.len() < start;
    let (prefix, lower) = (letters, letters.to_lowercase());
    let is_long = digits.len() > 4 && first == letters && letters.len() < start;
    let is_evident =
        letters.is_empty() || SERIES.contains(&lower.as_str()) || (!letters.contains(' ') && (is_capitals || is_padded || is_long));
    let goes_on =
        rest.strip_prefix('.').unwrap_or(rest).starts_with(|next: char| next.is_ascii_digit()) || rest.starts_with(char::is_alphabetic);
    if (is_among(&lower, SUBJECTS) && !is_padded) || goes_on || digits.len() > if is_padded { 6 } else { 5 } {
        return None;
    }
    let letters = if letters.contains(char::is_uppercase) { letters.replace('_', "-") } else { letters.to_uppercase() };
    let name = Some(format!("{letters}-{digits}")).filter(|name| name_key(name).is_some());
    let rest = rest.trim_start_matches(['-', '_', '.', ':', ')', ']', '–', '—', ' ']);
    Some(Numbered { number: digits.parse().ok()?, name, rest, prefix, is_evident })
}

/// Splits a title after a name or number that is a word of its own, unlike those in "64-bit" and "1:1".
///
/// Also returns whether punctuation or a leading zero marks it as a label, which "3 ways to cache" and "RFC 7807 errors" lack.
pub fn in_title(title: &str) -> Option<(Numbered<'_>, bool)> {
    let inner = title.strip_prefix('[').unwrap_or(title);
    let is_capitals = |prefix: &str| prefix.len() > 1 && prefix.bytes().all(|byte| byte.is_ascii_uppercase());
    let found = split(inner).filter(|found| found.is_evident || is_capitals(found.prefix))?;
    let digits = inner.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    let after = digits.trim_start_matches(|letter: char| letter.is_ascii_digit());
    if inner.starts_with(['-', '_']) || (inner != title && !after.starts_with(']')) {
        return None;
    }
    let is_padded = digits.starts_with('0') && digits.len() - after.len() > 1;
    let joined = || after.strip_prefix(['-', '_', '.']).filter(|rest| is_padded && rest.starts_with(char::is_alphabetic));
    let rest = without_separator(after).or_else(joined)?;
    let is_marked = is_padded || rest != after.trim_start() || (rest.is_empty() && is_series(inner));
    Some((Numbered { rest, ..found }, is_marked))
}

/// Takes what follows a label, and returns `None` if the label's word goes on. The signs of ".NET" and "--force" stay.
pub fn without_separator(after: &str) -> Option<&str> {
    let rest = after.trim_start_matches(['-', '.', ':', ')', ']', '–', '—', ' ']);
    match &after[..after.len() - rest.len()] {
        _ if rest.is_empty() => Some(rest),
        ":" | "]" | "—" if rest.starts_with(char::is_alphabetic) => Some(rest),
        signs => Some(&after[signs.rfind(' ')? + 1..]),
    }
}
