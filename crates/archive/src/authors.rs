//! Authors as people list them.

use crate::{Author, markup};

/// More are a list of reviewers, or no list.
const MAX_AUTHORS: usize = 30;
/// The server takes no longer name.
const MAX_NAME_CHARS: usize = 200;

/// Reads such as `[Ada](@ada), Bo Li <bo@example.org> and @cy`.
///
/// A person has an entry for each address, all with one name, because any of them may be the one that keeps a member from approving.
pub fn parse(list: &str) -> Vec<Author> {
    let list = list.replace(" and ", ",").replace(" & ", ",").replace("<br>", ",").replace("<br/>", ",");
    let mut is_in_brackets = false;
    let people = list.split(|sign: char| {
        is_in_brackets = matches!(sign, '(' | '<') || (is_in_brackets && !matches!(sign, ')' | '>' | '\n'));
        !is_in_brackets && matches!(sign, ',' | ';' | '|' | '\n')
    });
    people.flat_map(one).take(MAX_AUTHORS).collect()
}

fn one(words: &str) -> Vec<Author> {
    let is_address = |word: &&str| word.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'));
    let parts = words.split(|letter: char| letter.is_whitespace() || "<>()[]:/\"',;|".contains(letter));
    let mut emails: Vec<&str> = parts.filter(is_address).take(MAX_AUTHORS).collect();
    emails.dedup();
    let rest = emails.iter().fold(markup::plain(words), |rest, email| rest.replace(email, ""));
    let rest = rest.replace("()", "").replace("<>", "");
    let rest = rest
        .split(' ')
        .filter(|word| emails.is_empty() || !word.chars().all(|sign| "<>(),;/|".contains(sign)))
        .collect::<Vec<_>>()
        .join(" ");
    let name = rest.trim_matches(|letter: char| letter.is_whitespace() || "-–[]\"'".contains(letter));
    let name = emails.first().copied().filter(|_| name.is_empty()).unwrap_or(name);
    let author = |email: Option<&str>| Author { name: name.chars().take(MAX_NAME_CHARS).collect(), email: email.map(str::to_owned) };
    match emails[..] {
        _ if markup::is_blank(name) || ["name", "tbd", "todo"].contains(&name.to_lowercase().as_str()) => Vec::new(),
        [] => vec![author(None)],
        _ => emails.into_iter().map(Some).map(author).collect(),
    }
}
