//! Recognises a file that was emptied, or that holds another document.

use std::collections::HashSet;
use std::path::Path;

use archive::descent::phrases;

use crate::Error;
use crate::cli::files::JoinedText;

/// Compares files with the version that they seem to descend from. Many files are headed “Plan”, so a title alone proves nothing.
pub fn find(old: &JoinedText, new: &JoinedText) -> Option<Error> {
    let check = |path: &Path, before: &str, now: &str| {
        let is_shortened = || is_excerpt(now, before) && render::proposed_title(now) == render::proposed_title(before);
        if before.trim().is_empty() || (!new.text.trim().is_empty() && (is_related(before, &new.text) || is_shortened())) {
            return None;
        }
        let file = path.display();
        let advice =
            format!("If that is a mistake, restore the right file. To replace the design's text, run “quorum push {file} --force”.");
        if now.trim().is_empty() {
            return Some(Error::new("emptied", format!("{file} is empty. Nothing was changed. {advice}")));
        }
        let finding = format!("{file} looks like another document: nearly all of the design's text is missing.");
        Some(Error::new("unrelated", format!("{finding} Nothing was changed. {advice} For a new design, run “quorum push {file} --new”.")))
    };
    let each = new.parts().find_map(|(path, now)| check(path, old.parts().find(|(other, _)| *other == path)?.1, now));
    each.or_else(|| check(new.parts().next()?.0, &old.text, &new.text))
}

/// Returns whether `new` keeps more than scraps of `old`.
fn is_related(old: &str, new: &str) -> bool {
    let (kept, all) = count_shared(old, new);
    kept * 5 >= all
}

/// Returns whether most of `part` is taken from `whole`.
fn is_excerpt(part: &str, whole: &str) -> bool {
    let (taken, all) = count_shared(part, whole);
    taken * 3 > all * 2
}

/// Returns how many of a text's phrases another has, and how many there are.
fn count_shared(text: &str, other: &str) -> (usize, usize) {
    let (own, others) = (phrases(text), phrases(other).into_iter().collect::<HashSet<_>>());
    (own.iter().filter(|phrase| others.contains(phrase)).count(), own.len())
}
