//! Case and accent folding for search, so that `lodz` finds “Łódź” and `strasse` finds “Straße”.
//!
//! PostgreSQL's `fold` (`migrations/0033_accents.sql`) and the palette's `fold.ts` do the same, and all are tested with the same cases.

use unicode_normalization::UnicodeNormalization;

/// Returns the text in lower case and without accents.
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
            character => folded.push(character),
        }
    }
    folded.nfc().collect()
}

/// Returns whether people omit this mark when searching: accents, and Hebrew and Arabic vowels. Others, as in Japanese, change the letter.
pub fn is_accent(character: char) -> bool {
    matches!(character, '\u{300}'..='\u{36f}' | '\u{5b0}'..='\u{5bd}' | '\u{64b}'..='\u{652}')
}
