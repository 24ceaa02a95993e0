//! What ranking knows about English. Other languages do without it, because every word also matches as a prefix. Pure.

use std::collections::BTreeSet;

use rust_stemmers::{Algorithm, Stemmer};

/// The words of a question that say nothing about its subject, and what is left of a contraction such as “don’t”.
const QUESTION_WORDS: &str =
    "about after again all already also am an and any anybody anyone anything are aren as at be because been before
    being between both but by can cannot could couldn did didn do does doesn doing don each else ever for from had hadn has hasn have haven
    having he her here him his how if in instead into is isn it its just ll many may me might more most much must my no nor not of on or
    our ours rather re really shall she should shouldn so some somebody someone something still such than that the their them then there
    these they this those to too us ve versus very vs was wasn we were weren what when where whether which while who whom whose why will
    with won would wouldn yet you your";

/// Endings that the stemmer removes or changes.
const ENDINGS: [&str; 27] = [
    "ability", "able", "al", "ally", "ance", "ant", "ate", "ation", "ative", "ed", "ement", "ence", "ency", "ent", "er", "ful", "ible",
    "ical", "ies", "ing", "ion", "ity", "ive", "ization", "ment", "ness", "ous",
];

/// Further such endings. Ranking does without them, because “model” would find “mode” by way of “modely”.
const LOOSE_ENDINGS: [&str; 9] = ["ancy", "ational", "ator", "fully", "ibility", "ic", "ism", "ize", "ly"];

/// Takes a folded word.
pub(super) fn is_question_word(word: &str) -> bool {
    (word.len() == 1 && word.starts_with(char::is_alphabetic)) || QUESTION_WORDS.split_ascii_whitespace().any(|known| known == word)
}

/// Takes a folded word, and leaves it as it is unless it has only English letters.
pub(super) fn stem(word: &str) -> String {
    if word.bytes().all(|byte| byte.is_ascii_lowercase()) {
        Stemmer::create(Algorithm::English).stem(word).into_owned()
    } else {
        word.to_owned()
    }
}

/// Returns the stems of words that begin with `start` although their stems do not, as `retri` of “retrying” for “retryi”.
pub(super) fn stems_of_completions(start: &str) -> Vec<String> {
    let own = stem(start);
    let mut stems: Vec<String> = complete(start, &ENDINGS).filter(|stem| !stem.starts_with(start) && *stem != own).collect();
    stems.sort_unstable();
    stems.dedup();
    stems
}

/// The same for a search that must miss no word, and so with its own stem and with unlikely ones.
pub(super) fn stems_of_all_completions(start: &str) -> BTreeSet<String> {
    // Before “ing”, the stemmer drops a doubled letter, as in “running”.
    let whole = [stem(start), stem(&format!("{start}ing"))];
    complete(start, &ENDINGS).chain(complete(start, &LOOSE_ENDINGS)).chain(whole).filter(|stem| !stem.starts_with(start)).collect()
}

/// Returns the stem for each of the endings in which `start` may have stopped.
fn complete(start: &str, endings: &[&str]) -> impl Iterator<Item = String> {
    let rests = endings.iter().flat_map(|ending| (1..ending.len()).map(|cut| ending.split_at(cut)));
    rests.filter(move |(typed, _)| start.ends_with(typed)).map(move |(_, rest)| stem(&format!("{start}{rest}")))
}
