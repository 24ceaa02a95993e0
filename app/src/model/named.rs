//! What texts name: designs by their number, people and groups by a link to where the team's page of people shows them. Pure.
//!
//! A design is named `D-12`. A person is named `[@Ada Lovelace](/teams/payments/people#person-<id>)`: accounts have no short names that are theirs
//! alone, full names have spaces, change and are shared by several, and a link says exactly who is meant, reads as the name in every other Markdown
//! reader, and still leads somewhere there. A group is named by a link to `…/people#group-<id>` in the same way, and keeps it with another name.

use std::ops::Range;

use super::request::Party;

/// A design's number has at most so many digits: the database's numbers end at 2,147,483,647.
const DIGITS: usize = 9;

/// What stands before the kind and the id in the address of a person or a group.
const PLACE: &str = "/people#";

/// The designs that a text names, each where it does. Nothing is read twice, however many beginnings of names there are.
///
/// What is part of a longer word, path or host is no name: `AD-12`, `D-12a`, `D-12-3`, `notes/D-12.md`.
pub fn designs(text: &str) -> impl Iterator<Item = (Range<usize>, i32)> + '_ {
    let mut from = 0;
    std::iter::from_fn(move || {
        loop {
            let start = from + text[from..].find("D-")?;
            from = start + "D-".len();
            if text[..start].chars().next_back().is_some_and(belongs_before) {
                continue;
            }
            let digits = text[from..].bytes().take_while(u8::is_ascii_digit).count();
            let end = from + digits;
            if !(1..=DIGITS).contains(&digits) || text.as_bytes()[from] == b'0' || goes_on(&text[end..]) {
                continue;
            }
            let Ok(number) = text[from..end].parse() else { continue };
            from = end;
            return Some((start..end, number));
        }
    })
}

/// Whether a character makes what follows it the rest of something longer.
fn belongs_before(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '/' | '\\' | '.' | '@' | '#')
}

/// Whether a number is only the beginning of something longer.
fn goes_on(behind: &str) -> bool {
    let mut behind = behind.chars();
    match (behind.next(), behind.next()) {
        (Some('-' | '/' | '@'), Some(next)) => next.is_alphanumeric(),
        (Some('.'), Some(next)) => next.is_ascii_digit(),
        (Some(c), _) => c.is_alphanumeric(),
        (None, _) => false,
    }
}

/// Whose place on the page of people an address is.
pub fn mentioned(address: &str) -> Option<Party> {
    let (team, place) = address.strip_prefix("/teams/")?.split_once(PLACE)?;
    if team.is_empty() || team.contains('/') {
        return None;
    }
    match place.split_once('-')? {
        ("person", id) => id.parse().ok().map(Party::Person),
        ("group", id) => id.parse().ok().map(Party::Group),
        _ => None,
    }
}

/// Somebody who can be called by a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Called {
    /// Who.
    pub party: Party,
    /// Their name, or the group's without its `@`.
    pub name: String,
    /// The team's name in links.
    pub team: String,
}

impl Called {
    /// The link that mentions them, as the editor writes it: `app/editor/src/naming/names.ts`.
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
        format!("[@{name}](/teams/{}{PLACE}{kind}-{id})", self.team)
    }
}

/// Whether a text can mention anybody: cheaper than to read it.
pub fn may_mention(text: &str) -> bool {
    text.contains(PLACE)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The same cases as the editor's parser has: `app/editor/test/named.test.ts`.
    #[derive(serde::Deserialize)]
    struct Case {
        text: String,
        named: Vec<String>,
    }

    #[test]
    fn designs_are_named_by_numbers_that_stand_alone() {
        let cases: Vec<Case> = serde_json::from_str(include_str!("../../editor/test/named.json")).unwrap();
        assert!(cases.len() > 20);
        for Case { text, named } in cases {
            let found: Vec<&str> = designs(&text).map(|(at, _)| &text[at]).collect();
            assert_eq!(found, named, "{text}");
        }
    }

    #[test]
    fn a_number_is_read_with_its_place() {
        let found: Vec<_> = designs("é D-12, D-7").collect();
        assert_eq!(found, [(3..7, 12), (9..12, 7)]);
    }

    #[test]
    fn many_beginnings_of_names_are_read_once() {
        // Read again from each beginning, these would outlast the limit that `make test` sets.
        assert_eq!(designs(&"D-".repeat(500_000)).count(), 0);
        assert_eq!(designs(&"D-0123456789".repeat(100_000)).count(), 0);
    }

    #[test]
    fn people_and_groups_are_mentioned_by_their_place_on_a_teams_page() {
        let id = "018f2b6e-0000-7000-8000-000000000001";
        let at = |place: &str| mentioned(&format!("/teams/payments/people#{place}-{id}"));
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
            assert_eq!(mentioned(&other), None, "{other}");
        }
    }
}
