//! The articles, prepositions and conjunctions that Arabic and Hebrew join to the start of a word.
//!
//! A word's own first letter can look like one of them, so a text's word is found both with and without it.

/// The article, alone and after a particle.
const ARTICLES: [&str; 11] = ["ال", "وال", "فال", "بال", "كال", "لل", "ولل", "فلل", "وبال", "ה", "וה"];
/// A query keeps these, because too many words begin with the same letters.
const PARTICLES: [&str; 24] = [
    "و", "ب", "ل", "وب", "ول", "ו", "ב", "כ", "ל", "מ", "ש", "וב", "וכ", "ול", "ומ", "וש", "מה", "שה", "שב", "של", "כש", "כשה", "ומה",
    "ושה",
];

/// So many letters must be left. A shorter rest is more likely the end of another word.
const MIN_AFTER_ARTICLE: usize = 2;
const MIN_AFTER_PARTICLE: usize = 3;

/// Returns whether a word begins with a Hebrew or Arabic letter.
pub fn may_have_prefix(word: &str) -> bool {
    word.starts_with(|first: char| ('\u{5d0}'..='\u{6ff}').contains(&first))
}

/// Takes a folded word.
pub fn without_article(word: &str) -> &str {
    strip(word, &ARTICLES, MIN_AFTER_ARTICLE).next().unwrap_or(word)
}

/// Returns a folded word, and what is left of it without each prefix that it may have.
pub fn forms(word: &str) -> impl Iterator<Item = &str> {
    std::iter::once(word).chain(strip(word, &ARTICLES, MIN_AFTER_ARTICLE)).chain(strip(word, &PARTICLES, MIN_AFTER_PARTICLE))
}

/// Returns whether a form of a word begins with a term, or is that term without its article. Both are folded.
pub fn matches(word: &str, term: &str) -> bool {
    forms(word).any(|form| form.starts_with(term) || form == without_article(term))
}

fn strip<'a>(word: &'a str, prefixes: &'static [&'static str], min_letters: usize) -> impl Iterator<Item = &'a str> {
    let prefixes = if may_have_prefix(word) { prefixes } else { &[] };
    prefixes.iter().filter_map(move |prefix| word.strip_prefix(*prefix)).filter(move |rest| rest.chars().count() >= min_letters)
}
