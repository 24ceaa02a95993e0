//! Whether a heading reads as the one that somebody owns, however it is spelled.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::canonical_combining_class;
use unicode_security::skeleton;

use crate::section::is_legible;

/// With this control, a browser shows letters in another order than they are stored in.
const RIGHT_TO_LEFT_OVERRIDE: char = '\u{202e}';

/// A heading, reduced to what a reader tells headings apart by.
pub struct HeadingName {
    whole: Letters,
    /// Without a number such as "3." or "2.1" before it.
    unnumbered: Option<Letters>,
    is_reordered: bool,
}

/// Look-alikes depend on case, as Cyrillic "Т" and "т" show, so there is one form for each order of the two steps.
struct Letters([Vec<char>; 2]);

impl HeadingName {
    pub fn new(heading: &str) -> Self {
        let without_anchor = heading.strip_suffix('}').and_then(|rest| rest.rsplit_once(" {#")).map_or(heading, |(words, _)| words);
        let plain: String = without_anchor.nfkc().collect();
        let is_emoji_code = |word: &str| word.starts_with(':') && word.ends_with(':');
        let is_word = |word: &&str| word.contains(is_legible) && !is_emoji_code(word);
        let all: Vec<&str> = plain.split_whitespace().collect();
        // Symbols before and after the words are decoration, unless they are all there is.
        let words: Vec<&str> = match (all.iter().position(is_word), all.iter().rposition(is_word)) {
            (Some(first), Some(last)) => all[first..=last].iter().copied().filter(|word| !is_emoji_code(word)).collect(),
            _ => all,
        };
        let is_number = |word: &str| word.contains(['.', ')']) && word.chars().all(|sign| sign.is_ascii_digit() || ".()".contains(sign));
        let unnumbered = words.split_first().filter(|(first, _)| is_number(first)).map(|(_, rest)| Letters::new(&rest.concat()));
        Self { whole: Letters::new(&words.concat()), unnumbered, is_reordered: heading.contains(RIGHT_TO_LEFT_OVERRIDE) }
    }

    /// Returns whether a reader could take this heading for the owned one.
    pub fn reads_as(&self, owned: &Self) -> bool {
        let mut forms = std::iter::once(&self.whole).chain(&self.unnumbered).flat_map(|letters| letters.0.iter().zip(&owned.whole.0));
        forms.any(|(own, other)| own == other || (self.is_reordered && is_anagram(own, other)))
    }
}

impl Letters {
    fn new(words: &str) -> Self {
        // Digits stay digits for now, so that a point between them keeps its meaning.
        let unify = |sign: char| if sign.is_ascii_digit() { sign.to_string() } else { skeleton(&sign.to_string()).collect() };
        Self([words.to_owned(), words.chars().map(unify).collect()].map(|form| look_alikes(&form.to_lowercase())))
    }
}

/// Returns the skeleton of Unicode's UTS #39 without punctuation and symbols, unless there is nothing else.
fn look_alikes(words: &str) -> Vec<char> {
    let signs: Vec<char> = words.chars().collect();
    if !words.contains(|sign| is_legible(sign) || matches!(sign, '+' | '#')) {
        return signs;
    }
    // The skeleton of a symbol can be a letter, so symbols go first.
    let kept: String = (0..signs.len()).filter(|&at| has_meaning(&signs, at)).map(|at| signs[at]).collect();
    let mut letters: Vec<char> = Vec::new();
    for sign in skeleton(&kept) {
        // "Securíty" still reads as "Security", but in Thai or Russian a mark makes another word.
        if !is_mark(sign) || letters.last().is_some_and(|base| !base.is_ascii()) {
            // Capital "I" looks like "l", so its small form must count as that too.
            letters.push(if sign == 'i' { 'l' } else { sign.to_ascii_lowercase() });
        }
    }
    letters
}

/// "C++" is not "C#", "1.1" is not "11", and "A → B" is not "A ← B".
fn has_meaning(signs: &[char], at: usize) -> bool {
    let is_between = |is_kind: fn(char) -> bool| at > 0 && is_kind(signs[at - 1]) && signs.get(at + 1).copied().is_some_and(is_kind);
    match signs[at] {
        '+' | '#' => true,
        '.' => is_between(char::is_numeric),
        '<' | '>' | '←' | '→' => is_between(is_legible),
        sign => is_legible(sign) || is_mark(sign),
    }
}

fn is_mark(sign: char) -> bool {
    canonical_combining_class(sign) != 0
}

fn is_anagram(one: &[char], other: &[char]) -> bool {
    let sorted = |letters: &[char]| {
        let mut letters = letters.to_vec();
        letters.sort_unstable();
        letters
    };
    one.len() == other.len() && sorted(one) == sorted(other)
}

#[cfg(test)]
mod tests {
    use super::HeadingName;

    #[test]
    fn decoration_makes_no_other_heading_but_a_sign_with_a_meaning_does() {
        let reads_as = |(owned, heading): (&str, &str)| HeadingName::new(heading).reads_as(&HeadingName::new(owned));
        for heading in ["Security +", "→ Security", "🔒 3. Security", "Securi\u{301}ty"] {
            assert!(reads_as(("Security", heading)), "{heading}");
        }
        let signs = [("C", "C++"), ("1. Setup", "2. Setup"), ("Step 1.1", "Step 11"), ("Client → Server", "Client ← Server"), ("🔒", "🚀")];
        for pair in signs.into_iter().chain([("バス", "パス"), ("ข้าว", "ข่าว"), ("мой", "мои")]) {
            assert!(!reads_as(pair) && reads_as((pair.1, pair.1)), "{pair:?}");
        }
    }
}
