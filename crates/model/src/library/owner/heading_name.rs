//! Whether a heading reads as the one that somebody owns, however it is spelled.
//!
//! A needless review costs little and a missed one breaks a promise, so in doubt two headings are the same.

use std::collections::HashMap;

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::canonical_combining_class;
use unicode_security::skeleton;

use crate::section::is_legible;

/// With this control, a browser shows letters in another order than they are stored in.
const RIGHT_TO_LEFT_OVERRIDE: char = '\u{202e}';

/// The signs that point to the right, and those that point to the left.
const DIRECTIONS: [[&str; 9]; 2] = [[">", "->", "-->", "=>", ">=", "→", "⟶", "⇒", "≥"], ["<", "<-", "<--", "=<", "<=", "←", "⟵", "⇐", "≤"]];

/// A heading, reduced to what a reader tells headings apart by.
pub struct HeadingName {
    whole: Spellings,
    /// Without a number such as "3." or "2.1" before it.
    unnumbered: Option<Spellings>,
    is_reordered: bool,
}

/// Look-alikes depend on case, as Cyrillic "Т" and "т" show, so there is one spelling for each order of the two steps.
type Spellings = [Spelling; 2];

#[derive(Default)]
struct Spelling {
    /// The skeleton of Unicode's UTS #39 without punctuation and symbols, unless there is nothing else.
    letters: Vec<char>,
    /// The signs with a meaning, by their kind and the number of letters before them.
    signs: HashMap<(SignKind, usize), &'static str>,
}

/// "1.1" is not "11", "C++" is not "C#", and "A → B" is not "A ← B".
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum SignKind {
    BetweenDigits,
    AfterInitial,
    Direction,
}

impl HeadingName {
    pub fn new(heading: &str) -> Self {
        let without_anchor = heading.strip_suffix('}').and_then(|rest| rest.rsplit_once(" {#")).map_or(heading, |(words, _)| words);
        let plain: String = without_anchor.nfkc().collect();
        let is_emoji_code = |word: &str| word.starts_with(':') && word.ends_with(':');
        let is_word = |word: &&str| word.contains(is_legible) && !is_emoji_code(word);
        let all: Vec<&str> = plain.split_whitespace().collect();
        // Symbols before and after the words are decoration, unless they are all there is.
        let (words, has_trailing_symbols): (Vec<&str>, _) = match (all.iter().position(is_word), all.iter().rposition(is_word)) {
            (Some(first), Some(last)) => {
                (all[first..=last].iter().copied().filter(|word| !is_emoji_code(word)).collect(), last + 1 < all.len())
            }
            _ => (all, false),
        };
        let is_number = |word: &str| word.contains(['.', ')']) && word.chars().all(|sign| sign.is_ascii_digit() || ".()".contains(sign));
        let unnumbered = words.split_first().filter(|(first, _)| is_number(first)).map(|(_, rest)| spell(rest, has_trailing_symbols));
        Self { whole: spell(&words, has_trailing_symbols), unnumbered, is_reordered: heading.contains(RIGHT_TO_LEFT_OVERRIDE) }
    }

    /// Returns whether a reader could take this heading for the owned one.
    pub fn reads_as(&self, owned: &Self) -> bool {
        let mut pairs = std::iter::once(&self.whole).chain(&self.unnumbered).flat_map(|spellings| spellings.iter().zip(&owned.whole));
        pairs.any(|(own, other)| if self.is_reordered { is_anagram(&own.letters, &other.letters) } else { own.agrees_with(other) })
    }
}

fn spell(words: &[&str], has_trailing_symbols: bool) -> Spellings {
    let words = words.join(" ");
    // Digits stay digits for now, so that a point between them keeps its meaning.
    let unify = |sign: char| if sign.is_ascii_digit() { sign.to_string() } else { skeleton(&sign.to_string()).collect() };
    [words.clone(), words.chars().map(unify).collect()].map(|form| {
        let mut spelling = Spelling::new(&form.to_lowercase());
        // What was cut off as decoration can be the "++" of "C ++".
        if has_trailing_symbols {
            spelling.signs.remove(&(SignKind::AfterInitial, spelling.letters.len()));
        }
        spelling
    })
}

impl Spelling {
    fn new(words: &str) -> Self {
        if !words.contains(is_legible) {
            return Self { letters: words.chars().filter(|sign| *sign != ' ').collect(), ..Self::default() };
        }
        let mut spelling = Self::default();
        for (at, letter) in words.char_indices().filter(|(_, sign)| is_legible(*sign) || is_mark(*sign)) {
            spelling.add_letter(letter);
            if is_legible(letter) {
                spelling.add_signs(&words[..at], letter, &words[at + letter.len_utf8()..]);
            }
        }
        spelling
    }

    fn add_letter(&mut self, letter: char) {
        for sign in skeleton(&letter.to_string()) {
            // "Securíty" still reads as "Security", but in Thai or Russian a mark makes another word.
            if !is_mark(sign) || self.letters.last().is_some_and(|base| !base.is_ascii()) {
                // Capital "I" looks like "l", so its small form must count as that too.
                self.letters.push(if sign == 'i' { 'l' } else { sign.to_ascii_lowercase() });
            }
        }
    }

    /// Notes what stands between a letter and the next, if its meaning is beyond doubt.
    fn add_signs(&mut self, before: &str, letter: char, after: &str) {
        let (gap, next) = after.split_at(after.find(is_legible).unwrap_or(after.len()));
        let one_of = |known: &[&'static str], signs: &str| known.iter().copied().find(|known| *known == signs);
        let is_number = letter.is_numeric() && next.starts_with(char::is_numeric);
        let is_initial = letter.is_alphabetic() && (before.is_empty() || before.ends_with(' ')) && (next.is_empty() || gap.ends_with(' '));
        let direction = DIRECTIONS.into_iter().find(|arrows| arrows.contains(&gap.trim())).map(|arrows| arrows[0]);
        let signs = [
            (SignKind::BetweenDigits, one_of(&["", "."], gap).filter(|_| is_number)),
            (SignKind::AfterInitial, one_of(&["", "+", "++", "#"], gap.trim_end()).filter(|_| is_initial)),
            (SignKind::Direction, direction),
        ];
        let at = self.letters.len();
        self.signs.extend(signs.into_iter().filter_map(|(kind, sign)| Some(((kind, at), sign?))));
    }

    /// A sign counts only against another of its kind in the same place, so that adding or disguising one gets past no owner.
    fn agrees_with(&self, other: &Self) -> bool {
        self.letters == other.letters && self.signs.iter().all(|(place, sign)| other.signs.get(place).is_none_or(|other| other == sign))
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
