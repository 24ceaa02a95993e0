//! Splits changes into passages, one for each suggestion.

use model::error::{AppError, Result};

use crate::{Hunk, changed_lines};

/// Someone has to decide on each suggestion, so more than this should be a proposal.
const MAX_PASSAGES: usize = 50;

/// A passage that will become a suggestion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangedPassage {
    /// Its range in the live text, in UTF-16 units.
    pub at: (u32, u32),
    pub original: String,
    pub replacement: String,
}

/// Returns the passages of whole lines that differ between two texts.
pub fn split(text: &str, changed: &str) -> Result<Vec<ChangedPassage>> {
    let hunks = changed_lines(text, changed);
    match hunks.len() {
        0 => return Err(AppError::conflict("nothing-new", "The text already has all of these changes. You can discard them.")),
        1..=MAX_PASSAGES => {}
        many => {
            let message =
                format!("You changed {many} passages, and at most {MAX_PASSAGES} can become suggestions. Download your text instead.");
            return Err(AppError::conflict("too-many-passages", message));
        }
    }
    Ok(hunks.into_iter().map(|hunk| passage(text, changed, hunk)).collect())
}

/// A passage cannot be empty, so a pure insertion includes the character before it, or the one after it at the start of the text.
fn passage(text: &str, changed: &str, Hunk { old, new }: Hunk) -> ChangedPassage {
    let before = text[..old.start].chars().next_back().filter(|_| old.is_empty()).map_or(0, char::len_utf8);
    let alone = old.is_empty() && before == 0;
    let after = text[old.end..].chars().next().filter(|_| alone).map_or(0, char::len_utf8);
    let (from, to) = (old.start - before, old.end + after);
    let replacement = [&text[from..old.start], &changed[new], &text[old.end..to]].concat();
    let start = units(&text[..from]);
    ChangedPassage { at: (start, start + units(&text[from..to])), original: text[from..to].to_owned(), replacement }
}

fn units(text: &str) -> u32 {
    u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[track_caller]
    fn suggested(text: &str, changed: &str) -> Vec<(String, String)> {
        let passages = split(text, changed).expect("passages");
        passages.into_iter().map(|passage| (passage.original, passage.replacement)).collect()
    }

    fn pair(original: &str, replacement: &str) -> (String, String) {
        (original.into(), replacement.into())
    }

    #[test]
    fn every_changed_passage_is_one_suggestion() {
        let text = "# 🙂\n\nRetry 5 times.\n\nKeep.\n\nDrop.\n";
        let changed = "# 🙂\n\nRetry 6 times.\n\nKeep.\n";
        assert_eq!(suggested(text, changed), [pair("Retry 5 times.\n", "Retry 6 times.\n"), pair("\nDrop.\n", "")]);
    }

    #[test]
    fn an_insertion_includes_a_neighbouring_character() {
        assert_eq!(suggested("a\n", "a\nb\n"), [pair("\n", "\nb\n")]);
        assert_eq!(suggested("a\n", "b\na\n"), [pair("a", "b\na")]);
        assert_eq!(suggested("", "b\n"), [pair("", "b\n")]);
    }

    #[test]
    fn too_many_passages_or_none_are_refused() {
        let lines = |word: &str| (0..=MAX_PASSAGES).flat_map(|n| ["same\n".to_owned(), format!("{word} {n}\n")]).collect::<String>();
        assert!(matches!(split(&lines("old"), &lines("new")), Err(AppError::Conflict { code, .. }) if code == "too-many-passages"));
        assert!(matches!(split("a", "a"), Err(AppError::Conflict { code, .. }) if code == "nothing-new"));
    }

    proptest! {
        #[test]
        fn applying_all_passages_gives_the_changed_text(text in "[ab🙂\n]{0,20}", changed in "[ab🙂\n]{0,20}") {
            let Ok(passages) = split(&text, &changed) else { return Ok(()) };
            let mut applied: Vec<u16> = text.encode_utf16().collect();
            for ChangedPassage { at: (from, to), original, replacement } in passages.into_iter().rev() {
                let range = from as usize..to as usize;
                prop_assert_eq!(String::from_utf16_lossy(&applied[range.clone()]), original);
                applied.splice(range, replacement.encode_utf16());
            }
            prop_assert_eq!(String::from_utf16_lossy(&applied), changed);
        }
    }
}
