//! The hash that identifies the content of a revision or a version.

use sha2::{Digest, Sha256};

/// SHA-256 over title and text. Neither can contain the separator U+0000, so the encoding is unambiguous.
pub fn content_hash(title: &str, text: &str) -> Vec<u8> {
    Sha256::new().chain_update(title).chain_update([0]).chain_update(text).finalize().to_vec()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn the_hash_separates_title_from_text(a in "[ab]{0,4}", b in "[ab]{0,4}", c in "[ab]{0,4}", d in "[ab]{0,4}") {
            prop_assert_eq!(content_hash(&a, &b) == content_hash(&c, &d), a == c && b == d);
        }
    }
}
