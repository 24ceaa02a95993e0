//! What a letter's script means for the edges of a word and for the direction of a text.
//!
//! `app/editor/src/base/text/script.ts` has the same rules.

/// Returns whether a character is a Latin letter or a digit. Only these make `D-12`, `@` or `https` part of a longer word, because other
/// scripts put no space before such a name, or join a particle to it.
pub fn is_latin(character: char) -> bool {
    matches!(character, '0'..='9' | 'A'..='Z' | 'a'..='z' | 'À'..='Ö' | 'Ø'..='ö' | 'ø'..='\u{2af}' | '\u{1e00}'..='\u{1eff}')
}

/// Counts the letters of a text by their direction.
#[derive(Default)]
pub struct LetterCount {
    pub rtl: usize,
    pub ltr: usize,
    starts_rtl: bool,
}

impl LetterCount {
    pub fn add(&mut self, text: &str) {
        // Most text is ASCII, which needs no look-up in Unicode's tables.
        if text.is_ascii() {
            self.ltr += text.bytes().filter(u8::is_ascii_alphabetic).count();
            return;
        }
        for letter in text.chars().filter(|character| character.is_alphabetic()) {
            if matches!(u32::from(letter), 0x590..=0x8ff | 0xfb1d..=0xfdff | 0xfe70..=0xfefc | 0x1_0800..=0x1_0fff | 0x1_e800..=0x1_efff) {
                self.starts_rtl |= self.ltr == 0;
                self.rtl += 1;
            } else {
                self.ltr += 1;
            }
        }
    }

    /// Returns whether most letters run from right to left, or `None` without letters. The first letter decides a tie.
    pub fn is_rtl(&self) -> Option<bool> {
        (self.rtl + self.ltr > 0).then_some(self.rtl + usize::from(self.starts_rtl) > self.ltr)
    }
}

/// Returns the `dir` attribute that an element needs to show a title among the page's English words.
pub fn dir_attribute(title: &str) -> Option<&'static str> {
    let mut letters = LetterCount::default();
    letters.add(title);
    letters.is_rtl()?.then_some("rtl")
}
