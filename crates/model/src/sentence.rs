//! Helpers for building the sentences shown on pages, in e-mails and in REST.

mod dates;
mod html;
mod sizes;

pub use dates::{parse_stored_date, say_date, say_day, say_stored_date};
pub use html::strip_tags;
pub use sizes::format_bytes;

use super::account::Person;

/// The number of people that a sentence lists before "and N others".
const MAX_LISTED: usize = 3;

/// Lists names in order, without duplicates: "Ada", "Ada and Bo", "Ada, Bo and Cy", "Ada, Bo, Cy and 2 others".
pub fn list_names<'a>(people: impl IntoIterator<Item = &'a Person>) -> String {
    let mut distinct: Vec<&Person> = Vec::new();
    for person in people {
        if !distinct.contains(&person) {
            distinct.push(person);
        }
    }
    let named = distinct
        .iter()
        .take(MAX_LISTED)
        .map(|person| person.via.as_ref().map_or_else(|| person.name.clone(), |via| format!("{} (via {via})", person.name)))
        .collect();
    join_with_others(named, distinct.len().saturating_sub(MAX_LISTED))
}

/// Joins a list and appends the number of items left out: "Ada, Bo and one other".
pub fn join_with_others(named: Vec<String>, others: usize) -> String {
    let mut parts = named;
    match others {
        0 => {}
        1 => parts.push("one other".into()),
        more => parts.push(format!("{more} others")),
    }
    let last = parts.pop().unwrap_or_default();
    if parts.is_empty() { last } else { format!("{} and {last}", parts.join(", ")) }
}

/// Describes the drafts published with a review: "with 2 comments and 1 suggestion". Empty if there are none.
pub fn describe_draft_counts(comments: usize, suggestions: usize) -> String {
    let counted = |(count, noun): (usize, &str)| format!("{count} {noun}{}", if count == 1 { "" } else { "s" });
    let parts = [(comments, "comment"), (suggestions, "suggestion")].into_iter().filter(|(count, _)| *count > 0).map(counted).collect();
    match join_with_others(parts, 0) {
        list if list.is_empty() => list,
        list => format!("with {list}"),
    }
}

/// Collapses whitespace and truncates to `limit` characters, adding an ellipsis.
pub fn truncate_quote(quote: &str, limit: usize) -> String {
    let line = quote.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(limit) {
        Some((end, _)) => format!("{}…", line[..end].trim_end()),
        None => line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn people(names: &[&str]) -> Vec<Person> {
        names.iter().map(|name| Person { id: None, name: (*name).into(), via: None }).collect()
    }

    #[test]
    fn names_are_listed_in_natural_english() {
        for (input, expected) in [
            (&[][..], ""),
            (&["Ada"], "Ada"),
            (&["Ada", "Bo"], "Ada and Bo"),
            (&["Ada", "Ada", "Bo"], "Ada and Bo"),
            (&["Ada", "Bo", "Cy"], "Ada, Bo and Cy"),
            (&["Ada", "Bo", "Cy", "Di"], "Ada, Bo, Cy and one other"),
            (&["Ada", "Bo", "Cy", "Di", "Eve"], "Ada, Bo, Cy and 2 others"),
        ] {
            assert_eq!(list_names(&people(input)), expected);
        }
    }

    #[test]
    fn drafts_published_with_a_review_are_counted() {
        for (comments, suggestions, expected) in
            [(0, 0, ""), (1, 0, "with 1 comment"), (0, 2, "with 2 suggestions"), (2, 1, "with 2 comments and 1 suggestion")]
        {
            assert_eq!(describe_draft_counts(comments, suggestions), expected);
        }
    }

    #[test]
    fn a_long_quote_is_cut_at_a_character() {
        assert_eq!(truncate_quote("a  b\nc", 10), "a b c");
        assert_eq!(truncate_quote("äöü 🙂🙂", 5), "äöü 🙂…");
        assert_eq!(truncate_quote("ab cd", 3), "ab…");
    }
}
