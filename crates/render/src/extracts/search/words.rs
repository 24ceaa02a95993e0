//! Splits queries and texts into words, as the index does.

use std::ops::Range;

use super::fold::is_accent;

/// Returns whether a character is a letter of Thai, Lao, Burmese, Khmer, Korean, Japanese or Chinese, where a word can begin anywhere.
pub fn is_unspaced(char: char) -> bool {
    matches!(
        u32::from(char),
        0x0e01..=0x0e3a | 0x0e40..=0x0e4e | 0x0e81..=0x0ece | 0x0edc..=0x0edf | 0x1000..=0x103f | 0x1100..=0x11ff | 0x1780..=0x17d3
            | 0x3005..=0x3007 | 0x3041..=0x3096 | 0x309d..=0x309f | 0x30a1..=0x30fa | 0x30fc..=0x30ff | 0x3131..=0x318e
            | 0x31f0..=0x31ff | 0x3400..=0x4dbf | 0x4e00..=0x9fff | 0xac00..=0xd7a3 | 0xf900..=0xfaff | 0xff66..=0xff9f
            | 0x2_0000..=0x3_23af
    )
}

/// Returns the words of a text. A run of letters without spaces counts as one word, and ends where another script begins.
pub fn split(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut rest = text.char_indices().peekable();
    std::iter::from_fn(move || {
        let (start, first) = rest.by_ref().find(|&(_, char)| char.is_alphanumeric() || is_unspaced(char))?;
        let unspaced = is_unspaced(first);
        let continues = |char: char| is_unspaced(char) == unspaced && (unspaced || char.is_alphanumeric() || is_accent(char));
        while rest.next_if(|&(_, char)| continues(char)).is_some() {}
        Some(start..rest.peek().map_or(text.len(), |&(at, _)| at))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_ends_at_punctuation_and_where_the_script_changes() {
        let text = "保存数据。使用Redis集群, src/rooms.rs ข้อความ";
        let words: Vec<&str> = split(text).map(|word| &text[word]).collect();
        assert_eq!(words, ["保存数据", "使用", "Redis", "集群", "src", "rooms", "rs", "ข้อความ"]);
    }
}
