//! Whether a heading reads as the one that somebody owns, however it is spelled.

use unicode_normalization::UnicodeNormalization;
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
        let words: Vec<&str> = plain.split_whitespace().collect();
        // A code stands for an emoji, which is left out as a symbol, unless it is all there is.
        let words: Vec<&str> = words.iter().copied().filter(|word| words.len() == 1 || !is_emoji_code(word)).collect();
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
        Self([look_alikes(&words.to_lowercase()), look_alikes(&skeleton(words).collect::<String>().to_lowercase())])
    }
}

/// Returns the skeleton of Unicode's UTS #39 without punctuation and symbols, unless there is nothing else.
fn look_alikes(words: &str) -> Vec<char> {
    // The skeleton of a symbol can be a letter, and "C++" is not "C#".
    let letters: String = words.chars().filter(|&sign| is_legible(sign) || matches!(sign, '+' | '#')).collect();
    // Capital "I" looks like "l", so its small form must count as that too.
    let fold = |sign: char| if sign == 'i' { 'l' } else { sign };
    if letters.is_empty() {
        words.chars().collect()
    } else {
        skeleton(&letters).filter(|&sign| is_legible(sign) || sign.is_ascii()).map(fold).collect()
    }
}

fn is_anagram(one: &[char], other: &[char]) -> bool {
    let sorted = |letters: &[char]| {
        let mut letters = letters.to_vec();
        letters.sort_unstable();
        letters
    };
    one.len() == other.len() && sorted(one) == sorted(other)
}
