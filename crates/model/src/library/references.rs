//! References in texts: designs by number, and people and groups by a link to the team's People page.
//!
//! A design is referenced as `D-12`, and a person as `[@Ada Lovelace](/teams/payments/people#person-<id>)`. Mentions are links because
//! accounts have no unique handles, and full names contain spaces, change and are not unique. A link is unambiguous, and any other Markdown
//! viewer shows it as a name that still works. A group is linked as `…/people#group-<id>`, which survives a rename.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

use crate::lifecycle::ForeignDesign;
use crate::request::Party;

/// The maximum number of digits in a design's number. The database's integers end at 2,147,483,647.
const MAX_DIGITS: usize = 9;

/// The most letters before the number in a design's other name.
const MAX_NAME_BYTES: usize = 40;

/// The part of a mention's URL that precedes the kind and the id.
const PEOPLE_PATH: &str = "/people#";

/// The names that came with a moved design, by [`number_key`] or [`name_key`], and the designs that they lead to, if any.
///
/// They keep their meaning everywhere in that design, so that a comment or an amendment means by `D-7` what the text means.
pub type CarriedNames = BTreeMap<String, Option<ForeignDesign>>;

/// Returns `d-7` for `D-7`, which no [`name_key`] equals.
pub fn number_key(number: i32) -> String {
    format!("d-{number}")
}

/// Returns the byte range and number of each design reference in a text. Runs in linear time.
///
/// Part of a longer word, path or host name is not a reference: `AD-12`, `D-12a`, `D-12-3`, `notes/D-12.md`.
pub fn design_references(text: &str) -> impl Iterator<Item = (Range<usize>, i32)> + '_ {
    let mut from = 0;
    std::iter::from_fn(move || {
        loop {
            let start = from + text[from..].find("D-")?;
            from = start + "D-".len();
            if text[..start].chars().next_back().is_some_and(continues_before) {
                continue;
            }
            let digits = text[from..].bytes().take_while(u8::is_ascii_digit).count();
            let end = from + digits;
            if !(1..=MAX_DIGITS).contains(&digits) || text.as_bytes()[from] == b'0' || continues_after(&text[end..]) {
                continue;
            }
            let Ok(number) = text[from..end].parse() else { continue };
            from = end;
            return Some((start..end, number));
        }
    })
}

/// Returns the byte range and [`name_key`] of each word that may be a design's other name, such as `KEP-3866` or `ADR-Core-0007`.
pub fn named_references(text: &str) -> impl Iterator<Item = (Range<usize>, String)> + '_ {
    let bytes = text.as_bytes();
    memchr::memchr_iter(b'-', bytes).filter_map(move |dash| {
        let end = dash + 1 + bytes[dash + 1..].iter().take(MAX_DIGITS).take_while(|byte| byte.is_ascii_digit()).count();
        if end == dash + 1 || continues_after(&text[end..]) {
            return None;
        }
        let before = bytes[..dash].iter().rev().take(MAX_NAME_BYTES);
        let start = dash - before.take_while(|byte| byte.is_ascii_alphabetic() || **byte == b'-').count();
        let is_word = bytes[start].is_ascii_uppercase() && !text[..start].chars().next_back().is_some_and(continues_before);
        Some((start..end, name_key(&text[start..end]).filter(|_| is_word)?))
    })
}

/// Returns the one spelling of a design's other name: `ADR-0007`, `adr 7` and `ADR7` are `adr-7`. `D-7` is no other name.
pub fn name_key(name: &str) -> Option<String> {
    let letters = name.trim().trim_end_matches(|letter: char| letter.is_ascii_digit());
    let number: i32 = name.trim()[letters.len()..].parse().ok()?;
    let words: Vec<&str> = letters.split(['-', '_', ' ']).filter(|word| !word.is_empty()).collect();
    let prefix = words.join("-").to_ascii_lowercase();
    let is_prefix = (1..=MAX_NAME_BYTES).contains(&prefix.len()) && prefix.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    (is_prefix && prefix != "d").then(|| format!("{prefix}-{number}"))
}

/// Returns whether a character before `D-` makes it part of a longer token.
fn continues_before(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '/' | '\\' | '.' | '@' | '#')
}

/// Returns whether the text after a number makes it part of a longer token.
fn continues_after(behind: &str) -> bool {
    let mut behind = behind.chars();
    match (behind.next(), behind.next()) {
        (Some('-' | '/' | '@'), Some(next)) => next.is_alphanumeric(),
        (Some('.'), Some(next)) => next.is_ascii_digit(),
        (Some(c), _) => c.is_alphanumeric(),
        (None, _) => false,
    }
}

/// Returns the person or group that a mention's URL points to.
pub fn parse_mention(address: &str) -> Option<Party> {
    let (team, place) = address.strip_prefix("/teams/")?.split_once(PEOPLE_PATH)?;
    if team.is_empty() || team.contains('/') {
        return None;
    }
    match place.split_once('-')? {
        ("person", id) => id.parse().ok().map(Party::Person),
        ("group", id) => id.parse().ok().map(Party::Group),
        _ => None,
    }
}

/// A person or group that can be mentioned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mentionable {
    pub party: Party,
    /// The person's name, or the group's name without its `@`.
    pub name: String,
    /// The team's slug.
    pub team: String,
}

impl Mentionable {
    /// Returns the Markdown link that mentions them, in the same format as the editor's autocompletion.
    pub fn mention(&self) -> String {
        let (kind, id) = match self.party {
            Party::Person(account) => ("person", account.0),
            Party::Group(group) => ("group", group.0),
        };
        let mut name = String::with_capacity(self.name.len());
        for char in self.name.chars() {
            if r"\`*_[]<>&~$".contains(char) {
                name.push('\\');
            }
            name.push(char);
        }
        format!("[@{name}](/teams/{}{PEOPLE_PATH}{kind}-{id})", self.team)
    }
}

/// Replaces each mention with the bare name, for places that do not render Markdown.
pub fn strip_mentions(text: &str) -> String {
    static MENTION: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\[(@(?:\\.|[^\]\\])*)\]\(/teams/[^/)]+/people#(?:person|group)-[0-9a-f-]{36}\)").expect("a pattern"));
    MENTION.replace_all(text, |mention: &regex::Captures<'_>| mention[1].replace('\\', "")).into_owned()
}

/// Returns whether a text could contain a mention. This is cheaper than parsing it.
pub fn may_mention(text: &str) -> bool {
    text.contains(PEOPLE_PATH)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A test case shared with the editor's parser.
    #[derive(serde::Deserialize)]
    struct TestCase {
        text: String,
        named: Vec<String>,
    }

    #[test]
    fn only_standalone_numbers_are_design_references() {
        let cases: Vec<TestCase> = serde_json::from_str(include_str!("../../../../app/editor/test/named.json")).unwrap();
        assert!(cases.len() > 20);
        for TestCase { text, named } in cases {
            let found: Vec<&str> = design_references(&text).map(|(at, _)| &text[at]).collect();
            assert_eq!(found, named, "{text}");
        }
    }

    #[test]
    fn a_reference_has_its_byte_range() {
        let found: Vec<_> = design_references("é D-12, D-7").collect();
        assert_eq!(found, [(3..7, 12), (9..12, 7)]);
    }

    #[test]
    fn many_partial_references_are_scanned_in_linear_time() {
        // A scan that restarted at each prefix would exceed the time limit of `make test`.
        assert_eq!(design_references(&"D-".repeat(500_000)).count(), 0);
        assert_eq!(design_references(&"D-0123456789".repeat(100_000)).count(), 0);
    }

    #[test]
    fn people_and_groups_are_mentioned_by_a_link_to_the_people_page() {
        let id = "018f2b6e-0000-7000-8000-000000000001";
        let at = |place: &str| parse_mention(&format!("/teams/payments/people#{place}-{id}"));
        assert_eq!(at("person"), Some(Party::Person(id.parse().unwrap())));
        assert_eq!(at("group"), Some(Party::Group(id.parse().unwrap())));
        assert_eq!(at("label"), None);
        for other in [
            format!("/teams//people#person-{id}"),
            format!("/teams/a/b/people#person-{id}"),
            format!("https://elsewhere.example/teams/payments/people#person-{id}"),
            format!("/teams/payments/people#person-{id}x"),
            "/teams/payments/people#person-ada".into(),
            "/teams/payments/people".into(),
        ] {
            assert_eq!(parse_mention(&other), None, "{other}");
        }
    }
}
