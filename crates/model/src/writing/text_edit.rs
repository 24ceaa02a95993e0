//! Finding a passage by its words, and edits that name their place that way.

use std::ops::Range;

use crate::anchor::{IndexedText, has_same_characters};
use crate::error::{AppError, Result};
use crate::suggestion::{Replacement, apply_suggestions};

/// Each edit searches the whole text. A larger change can replace the text instead.
pub const MAX_EDITS: usize = 100;

/// The places of an ambiguous passage that an error lists.
const MAX_PLACES: usize = 10;

/// Returns the bytes of a passage that occurs exactly once. An error names `field`, and the lines of a repeated passage.
pub fn find_once(text: &str, passage: &str, field: &str) -> Result<Range<usize>> {
    let Some(first) = passage.chars().next() else {
        return if text.is_empty() { Ok(0..0) } else { Err(AppError::invalid(field, "Quote some words of the text.")) };
    };
    // Overlapping matches are ambiguous too.
    let next = |at: &usize| text[at + first.len_utf8()..].find(passage).map(|found| at + first.len_utf8() + found);
    let starts = std::iter::successors(text.find(passage), next).take(MAX_PLACES + 1);
    only_place(text, &starts.map(|at| at..at + passage.len()).collect::<Vec<_>>(), field)
}

/// Like [`find_once`], but the quote may differ in white space and markers. An exact match comes first, unless its twin is only wrapped.
pub fn find_quoted_once(text: &str, quote: &str, field: &str) -> Result<Range<usize>> {
    let mut places = IndexedText::new(text).find_quoted(quote);
    if text.contains(quote) {
        let exact = find_once(text, quote, field)?;
        let is_wrapped = |found: &str| !quote.contains('\n') && found.contains('\n') && has_same_characters(found, quote);
        places.retain(|place| is_wrapped(&text[place.clone()]));
        places.insert(places.partition_point(|place| place.start < exact.start), exact);
    }
    only_place(text, &places, field)
}

fn only_place(text: &str, places: &[Range<usize>], field: &str) -> Result<Range<usize>> {
    match places {
        [place] => Ok(place.clone()),
        [] => Err(AppError::conflict(
            "quote-not-found",
            format!("`{field}` is not in the text. Read the text again, and quote its Markdown exactly."),
        )),
        _ => {
            let lines: Vec<String> = places.iter().take(MAX_PLACES).map(|place| line_at(text, place.start).to_string()).collect();
            let (lines, more) = (lines.join(", "), if places.len() > MAX_PLACES { " and more" } else { "" });
            Err(AppError::conflict("ambiguous-quote", format!("`{field}` occurs in lines {lines}{more}. Quote more words around it.")))
        }
    }
}

/// Returns the line of a byte, starting at 1.
pub fn line_at(text: &str, byte: usize) -> usize {
    memchr::memchr_iter(b'\n', &text.as_bytes()[..byte]).count() + 1
}

/// Replaces each old passage by its new one, or fails without replacing any. All are looked for in the unchanged text.
pub fn apply(text: &str, edits: &[(String, String)]) -> Result<String> {
    if !(1..=MAX_EDITS).contains(&edits.len()) {
        return Err(AppError::invalid("edits", format!("Give 1 to {MAX_EDITS} edits.")));
    }
    let mut replacements: Vec<Replacement> = Vec::new();
    for (index, (old, new)) in edits.iter().enumerate() {
        let field = format!("edits[{index}].old");
        let range = find_once(text, old, &field)?;
        if let Some(other) =
            replacements.iter().position(|(other, _)| *other == range || other.start < range.end && range.start < other.end)
        {
            return Err(AppError::invalid(&field, format!("This overlaps edits[{other}].old. Make them one edit.")));
        }
        replacements.push((range, new.clone()));
    }
    Ok(apply_suggestions(text, vec![replacements]))
}

/// Returns whether a text is as these edits would leave it: each new passage is there, and no old passage is, except inside a new one.
pub fn has_result(text: &str, edits: &[(String, String)]) -> bool {
    let is_brought_back = |old: &str| edits.iter().any(|(_, new)| new.contains(old));
    edits.iter().all(|(old, new)| text.contains(new) && (!text.contains(old) || is_brought_back(old)))
}

/// Gives a text the last line end that `like` has or lacks. Editors add and remove it unasked, so that alone is no change.
pub fn match_last_line_end(mut text: String, like: &str) -> String {
    match (text.ends_with('\n'), like.ends_with('\n')) {
        _ if text.is_empty() || like.is_empty() => {}
        (false, true) => text.push('\n'),
        (true, false) => drop(text.pop()),
        _ => {}
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_has_the_result_of_edits_only_after_them() {
        for (old, new) in [("twice", "once"), ("twice", "twice a day"), (" twice", ""), ("written twice", "written")] {
            let (text, edits) = ("It is written twice.", [(old.to_owned(), new.to_owned())]);
            assert_eq!((has_result(text, &edits), has_result(&apply(text, &edits).unwrap(), &edits)), (false, true), "{old} to {new}");
        }
    }

    fn edited(text: &str, edits: &[(&str, &str)]) -> Result<String> {
        apply(text, &edits.iter().map(|(old, new)| ((*old).into(), (*new).into())).collect::<Vec<_>>())
    }

    #[test]
    fn edits_apply_to_the_unchanged_text_in_any_order() {
        assert_eq!(edited("one 🦀 two", &[("two", "one"), ("one", "two")]).unwrap(), "two 🦀 one");
        assert_eq!(edited("", &[("", "First words")]).unwrap(), "First words");
    }

    #[test]
    fn a_refusal_names_the_edit_and_its_places() {
        let refusal = |edits: &[(&str, &str)]| edited("ééé\nb\nb c", edits).unwrap_err().to_string();
        assert!(refusal(&[("c", ""), ("b", "")]).starts_with("`edits[1].old` occurs in lines 2, 3."));
        assert!(refusal(&[("éé", "")]).starts_with("`edits[0].old` occurs in lines 1, 1."));
        assert!(refusal(&[("d", "")]).starts_with("`edits[0].old` is not in the text."));
        assert!(refusal(&[("b c", ""), ("c", "")]).starts_with("This overlaps edits[0].old."));
        assert_eq!(refusal(&[("", "x")]), "Quote some words of the text.");
    }

    #[test]
    fn wrapping_does_not_decide_which_words_a_quote_means() {
        let refusal = find_quoted_once("Reads get 5\nretries. Writes get 15 retries.", "5 retries", "old").unwrap_err();
        assert!(refusal.to_string().starts_with("`old` occurs in lines 1, 2."));
    }

    #[test]
    fn the_last_line_end_follows_the_other_text() {
        for (text, like, expected) in
            [("a", "b\n", "a\n"), ("a\n", "b", "a"), ("a\n", "", "a\n"), ("", "b\n", ""), ("a\n\n", "b\n", "a\n\n")]
        {
            assert_eq!(match_last_line_end(text.into(), like), expected);
        }
    }
}
