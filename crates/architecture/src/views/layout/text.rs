//! Estimates the width of text and wraps it. No font is available where diagrams are drawn.

/// A text is cut after this many characters. Its element's title has all of it.
const MAX_CHARS: usize = 200;
/// A word is broken only if it is wider than this.
const MAX_WORD_WIDTH: i32 = 190;

/// Returns the width of a text at a font size. It errs on the wide side for Inter, and padding absorbs wider fallback fonts.
pub fn width(text: &str, font: i32) -> i32 {
    (text.chars().map(advance).sum::<i32>() * font + 99) / 100
}

/// Returns the width of the widest line.
pub fn widest(lines: &[String], font: i32) -> i32 {
    lines.iter().map(|line| width(line, font)).max().unwrap_or(0)
}

/// Returns a character's width in hundredths of the font size.
fn advance(character: char) -> i32 {
    match character {
        // Combining accents, joiners and variation selectors.
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{fe00}'..='\u{fe0f}' => 0,
        ' ' | 'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' | '!' => 31,
        'f' | 'r' | 't' | '(' | ')' | '/' => 42,
        'm' | 'w' | 'æ' | 'œ' => 93,
        'M' | 'W' | '@' | '%' | 'Æ' | 'Œ' => 105,
        'a'..='z' | '-' | '_' | 'ß'..='ÿ' => 61,
        'A'..='Z' | 'À'..='Þ' => 75,
        '\0'..='¿' => 67,
        // Other alphabets, whose capitals and widest letters need more.
        'Ѐ'..='Я' | 'ж' | 'м' | 'ф' | 'ш' | 'щ' | 'ы' | 'ю' => 100,
        'Ā'..='\u{8ff}' => 74,
        // Chinese, Japanese and Korean.
        '\u{2e80}'..='\u{d7ff}' | '\u{ff00}'..='\u{ffef}' => 104,
        // Emoji, symbols and the remaining scripts.
        _ => 130,
    }
}

/// Returns whether a long word may be broken after this character.
fn allows_break(character: char) -> bool {
    matches!(character, '-' | '_' | '/' | '\u{2e80}'..='\u{9fff}')
}

/// Wraps a text into lines of at most `limit` pixels, or as wide as its longest word.
pub fn wrap(text: &str, font: i32, limit: i32) -> Vec<String> {
    let (text, ellipsis) = text.char_indices().nth(MAX_CHARS).map_or((text, false), |(end, _)| (&text[..end], true));
    let (mut lines, mut line) = (Vec::new(), String::new());
    let mut end_line = |line: &mut String| {
        if !line.trim_ascii().is_empty() {
            lines.push(line.trim_ascii().to_owned());
        }
        line.clear();
    };
    let mut words = Vec::new();
    for word in text.split_inclusive(' ') {
        // A name such as “eu-1” stays whole if it fits a line.
        let is_long = width(word.trim_ascii_end(), font) > limit;
        words.extend(word.split_inclusive(|character| is_long && allows_break(character)));
    }
    for word in words {
        if width(&line, font) + width(word.trim_ascii_end(), font) > limit {
            end_line(&mut line);
        }
        let mut used = width(&line, font) * 100;
        for character in word.chars() {
            used += advance(character) * font;
            if used > MAX_WORD_WIDTH * 100 {
                end_line(&mut line);
                used = advance(character) * font;
            }
            line.push(character);
        }
    }
    if ellipsis {
        line.push('…');
    }
    end_line(&mut line);
    lines
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn lines_end_between_words() {
        assert_eq!(wrap("Web shop", 13, 120), ["Web shop"]);
        assert_eq!(wrap("Payment reconciliation worker", 13, 120), ["Payment", "reconciliation", "worker"]);
        assert_eq!(wrap("kube-controller-manager", 13, 120), ["kube-controller-", "manager"]);
        assert_eq!(wrap("PaymentReconciliation", 13, 120), ["PaymentReconciliation"]);
        assert_eq!(wrap("注文管理サービスの読み取り", 13, 120), ["注文管理サービス", "の読み取り"]);
    }

    #[test]
    fn an_absurd_text_is_cut() {
        assert_eq!(wrap(&"x".repeat(5_000), 13, 120).concat(), "x".repeat(MAX_CHARS) + "…");
    }

    proptest! {
        #[test]
        fn wrapping_keeps_every_character(text in "[a-cW 語🦀-]{0,200}") {
            let lines = wrap(&text, 13, 120);
            prop_assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
            prop_assert!(widest(&lines, 13) <= MAX_WORD_WIDTH);
        }
    }
}
