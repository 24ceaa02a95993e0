//! Tells whether a full stop may belong to the word before it, and not to the sentence.

use unicode_segmentation::UnicodeSegmentation;

use super::EMPHASIS;

/// The common abbreviations that look like words, so that no rule finds them.
const ABBREVIATIONS: &str = "aka al approx avg ca co corp dept eg eq esp etc ex excl fig figs ie inc incl max min prof ref resp sec \
    viz vol abb abs allg evtl inkl kap mio sog usw напр см";

/// After a number these are whole words, although they look like abbreviations.
const UNITS: &str = "ns µs ms s sec min h d m b k x kb mb gb tb px rps qps tps";

/// After these German words, a number with a full stop is an ordinal: "am 3. Oktober".
const BEFORE_ORDINALS: &str = "am im vom zum zur beim ab der die das dem den des jeden";

/// Before a number, a word of up to this many letters may be a label such as "No." or "Sept.".
const MAX_LABEL_LETTERS: usize = 6;

/// A longer word without a vowel is a name, such as "https".
const MAX_CONSONANTS: usize = 4;

/// Returns whether a text may end in an abbreviation, an initial or an ordinal, when a full stop and the letter or digit `next` follow.
pub fn may_end(text: &str, next: char) -> bool {
    let mut words = text.rsplit(char::is_whitespace).filter(|word| word.contains(|sign| sign != '>')).map(without_marks);
    let (word, previous) = (words.next().unwrap_or_default(), words.next());
    if !word.is_empty() && word.chars().all(|sign| sign.is_ascii_digit()) {
        // A number that comes first counts a list's items.
        return previous.is_none_or(|previous| previous.ends_with(':') || (word.len() <= 2 && is_among(previous, BEFORE_ORDINALS)));
    }
    let previous = previous.unwrap_or_default();
    if previous.ends_with(|sign: char| sign.is_ascii_digit()) && is_among(word, UNITS) {
        return false;
    }
    let is_label = next.is_numeric() && has_letters(word, MAX_LABEL_LETTERS);
    // "U.S.", "Ph.D." and "p. ex."
    let is_dotted = word.contains('.') && word.split('.').all(|part| has_letters(part, 2));
    let is_second_half = has_letters(word, 2) && previous.strip_suffix('.').is_some_and(|first| has_letters(first, 1));
    let is_listed = word.rsplit('/').next().is_some_and(|last| is_among(last, ABBREVIATIONS));
    has_letters(word, 1) || is_label || is_dotted || is_second_half || lacks_vowel(word) || is_listed
}

/// Leaves out emphasis, and all up to an opening bracket or a dash.
fn without_marks(word: &str) -> &str {
    let word = word.rsplit(['(', '[', '—', '–']).next().unwrap_or(word);
    word.trim_start_matches(|sign: char| !sign.is_alphanumeric()).trim_end_matches(EMPHASIS)
}

/// Returns whether a word is only letters, and no more than `most`. A letter includes its accents and vowel signs.
fn has_letters(word: &str, most: usize) -> bool {
    let mut letters = word.graphemes(true);
    !word.is_empty() && letters.by_ref().take(most).all(|letter| letter.starts_with(char::is_alphabetic)) && letters.next().is_none()
}

/// Finds "vs", "Dr", "Mrs" and "bzw", but no acronym such as "TLS".
fn lacks_vowel(word: &str) -> bool {
    let is_consonant = |sign: char| sign.is_ascii_alphabetic() && !"aeiouy".contains(sign.to_ascii_lowercase());
    (2..=MAX_CONSONANTS).contains(&word.len()) && word.chars().all(is_consonant) && !word[1..].contains(char::is_uppercase)
}

fn is_among(word: &str, list: &str) -> bool {
    let word = word.to_lowercase();
    list.split(' ').any(|listed| listed == word)
}
