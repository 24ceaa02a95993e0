//! Case and accent folding for search, so that `lodz` finds “Łódź” and `strasse` finds “Straße”.
//!
//! PostgreSQL's `fold` (`migrations/0109_arabic_hebrew.sql`) and the palette's `fold.ts` do the same, and all are tested with the same cases.

use unicode_normalization::UnicodeNormalization;

/// Returns the text in lower case and without accents, with one spelling for the Hebrew and Arabic letters that have several.
pub fn fold(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let mut folded = String::with_capacity(text.len());
    for character in text.nfd().filter(|character| !is_accent(*character)).flat_map(char::to_lowercase) {
        match character {
            'ł' => folded.push('l'),
            'ø' => folded.push('o'),
            'đ' | 'ð' => folded.push('d'),
            'ħ' => folded.push('h'),
            'ı' => folded.push('i'),
            'ς' => folded.push('σ'),
            'ß' => folded.push_str("ss"),
            'æ' => folded.push_str("ae"),
            'œ' => folded.push_str("oe"),
            'þ' => folded.push_str("th"),
            // Hebrew's final letters each come just before their usual form.
            '\u{5da}' | '\u{5dd}' | '\u{5df}' | '\u{5e3}' | '\u{5e5}' => folded.extend(char::from_u32(u32::from(character) + 1)),
            // Arabic's and Persian's variants of alef, heh, yeh and kaf, and their digits.
            '\u{671}' => folded.push('\u{627}'),
            '\u{629}' | '\u{6d5}' => folded.push('\u{647}'),
            '\u{649}' | '\u{6cc}' => folded.push('\u{64a}'),
            '\u{6a9}' => folded.push('\u{643}'),
            '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => folded.extend(char::from_digit(u32::from(character) % 16, 10)),
            character => folded.push(character),
        }
    }
    folded.nfc().collect()
}

/// Returns whether people omit this mark when searching: accents, Hebrew and Arabic vowels, the hamza on a letter, and the stroke that
/// stretches an Arabic word. Others, as in Japanese, change the letter.
pub fn is_accent(character: char) -> bool {
    matches!(u32::from(character), 0x300..=0x36f | 0x591..=0x5bd | 0x5bf | 0x5c1 | 0x5c2 | 0x5c4 | 0x5c5 | 0x5c7 | 0x640 | 0x64b..=0x65f | 0x670)
}
