//! Authors as people list them.

use crate::status::is_among;
use crate::{Author, markup};

/// The fields that name authors, with the likeliest first.
pub const KEYS: [&str; 10] = [
    "authors",
    "author",
    "original authors",
    "original author",
    "written by",
    "created by",
    "owners",
    "owner",
    "deciders",
    "decision makers",
];
/// More are a list of reviewers, or no list.
const MAX_AUTHORS: usize = 30;
/// The server takes no longer name.
const MAX_NAME_CHARS: usize = 200;
/// No phrase between "with" and a name is longer.
const MAX_PHRASE_WORDS: usize = 8;

/// Reads such as `[Ada](@ada), Bo Li <bo@example.org> and @cy`.
///
/// A person has an entry for each address, all with one name, because any of them may be the one that keeps a member from approving.
pub fn parse(list: &str) -> Vec<Author> {
    let list = without_prose(list).replace(" and ", ",").replace(" & ", ",").replace("<br>", ",").replace("<br/>", ",");
    let mut is_in_brackets = false;
    let people = list.split(|sign: char| {
        is_in_brackets = matches!(sign, '(' | '<') || (is_in_brackets && !matches!(sign, ')' | '>' | '\n'));
        !is_in_brackets && matches!(sign, ',' | ';' | '|' | '\n')
    });
    people.flat_map(one).take(MAX_AUTHORS).collect()
}

/// Returns whether a list that is wrapped between these lines has a name on each, and not one name on both.
pub fn breaks_between_names(line: &str, next: &str) -> bool {
    let last = line.rsplit([',', ';']).next().unwrap_or(line).rsplit(" and ").next().unwrap_or(line);
    let first = next.split([',', ';', '<', '(']).next().unwrap_or(next).split(" and ").next().unwrap_or(next);
    let is_whole = |name: &str| name.trim().contains([' ', '@']) || name.trim().starts_with(char::is_lowercase);
    // Such as "and", "from" and "van". A user name in lower case stands alone.
    let joins = |word: Option<&str>, words: &str| {
        let is_inner = |word: &str| word.chars().all(char::is_lowercase) && words.trim().contains(' ');
        word.is_some_and(|word| is_among(word, "and & with") || is_inner(word))
    };
    let goes_on = last.ends_with('.') || joins(last.split(' ').next_back(), last) || joins(next.split(' ').next(), first);
    is_whole(last) && is_whole(first) && !goes_on
}

/// Puts a comma for such as "with much input from", and drops a sentence after the names.
fn without_prose(list: &str) -> String {
    let is_lower = |word: &&str| word.starts_with(char::is_lowercase);
    let is_sentence = |rest: &str| rest.ends_with('.') && rest.split(' ').filter(is_lower).count() * 2 > rest.split(' ').count();
    let names =
        list.rsplit_once(". ").filter(|(_, rest)| !rest.contains(['@', '\n']) && is_sentence(rest)).map_or(list, |(names, _)| names);
    let words: Vec<&str> = names.split(' ').collect();
    let (mut kept, mut index, mut is_in_brackets) = (Vec::new(), 0, false);
    while let Some(&word) = words.get(index) {
        index += 1;
        if word == "with" && !is_in_brackets {
            let mut phrase = words[index..].iter().copied().take(MAX_PHRASE_WORDS).take_while(is_lower);
            index += phrase.position(|word| is_among(word, "from by of to")).map_or(0, |last| last + 1);
            kept.push(",");
        } else {
            is_in_brackets = (is_in_brackets || word.contains('(')) && !word.contains(')');
            kept.push(word);
        }
    }
    kept.join(" ")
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
