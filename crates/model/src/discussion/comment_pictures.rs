//! The pictures that end a comment, which its field shows as thumbnails. `app/editor/src/features/comments/attached.ts` has the same rules.

/// The alternative text of such a picture, which also stands for the picture where only words are shown.
pub const DESCRIPTION: &str = "Picture";
const OPENING: &str = "![Picture](";

/// Returns a comment's words, and the addresses of the pictures after them.
pub fn split(comment: &str) -> (&str, Vec<&str>) {
    let (mut words, mut addresses) = (comment, Vec::new());
    loop {
        let (before, last) = words.rsplit_once("\n\n").unwrap_or(("", words));
        let Some(address) = address_in(last) else { return (words, addresses) };
        addresses.insert(0, address);
        words = before;
    }
}

/// Undoes [`split`].
pub fn join<'a>(words: String, addresses: impl Iterator<Item = &'a str>) -> String {
    addresses.fold(words, |comment, address| comment + "\n\n" + OPENING + address + ")")
}

/// Leaves out a last picture whose address was cut off with the comment's end.
pub fn without_cut_picture(start: &str) -> &str {
    match start.rsplit_once("\n\n") {
        Some((before, last)) if last.starts_with(OPENING) && !last.contains(')') => before,
        _ => start,
    }
}

fn address_in(paragraph: &str) -> Option<&str> {
    let address = paragraph.strip_prefix(OPENING)?.strip_suffix(')')?;
    crate::picture::PictureName::from_url(address).map(|_| address)
}

#[cfg(test)]
mod tests {
    use super::{join, split};

    fn address(digit: &str) -> String {
        format!("/pictures/{}-8x8.png", digit.repeat(64))
    }

    #[test]
    fn words_and_pictures_come_back_exactly() {
        let (first, second) = (address("a"), address("b"));
        let both = vec![first.as_str(), second.as_str()];
        for words in ["", "See ", "One\n", "One\n\n", "One\n\nTwo"] {
            assert_eq!(split(&join(words.to_owned(), both.iter().copied())), (words, both.clone()));
        }
        assert_eq!(split(&format!("![Picture]({first})")), ("", vec![first.as_str()]));
    }

    #[test]
    fn any_other_picture_stays_among_the_words() {
        let own = address("a");
        for comment in [format!("See ![Picture]({own})"), format!("![Flow]({own})"), "![Picture](https://example.org/a.png)".to_owned()] {
            assert_eq!(split(&comment).0, comment);
        }
    }
}
