//! Notices that an editor has saved the text that it had before a pull. That leaves no trace in git.

use std::iter::successors;

use archive::descent::lacks_changes;

use super::Version;
use crate::cli::files::JoinedText;

/// Returns the version before the earliest pull of which `files` have nothing, among the pulls that led to `found`.
/// That version is older, so merging from it can only keep more.
pub fn find<'a>(versions: &'a [Version], found: &Version, files: &JoinedText) -> Option<&'a Version> {
    if found.files.text == files.text {
        return None;
    }
    let hashes: Vec<String> = versions.iter().map(Version::hash).collect();
    let parent = |child: &Version| {
        let parent = child.parent.as_ref()?;
        Some((&versions[hashes.iter().position(|hash| *hash == parent.hash)?], parent.is_pull))
    };
    // A text that came back can be its own ancestor.
    let ancestors: Vec<(&Version, bool)> = successors(parent(found), |(version, _)| parent(version)).take(versions.len()).collect();
    let is_undone = |index: &usize| {
        let (before, is_pull) = ancestors[*index];
        let after = index.checked_sub(1).map_or(found, |child| ancestors[child].0);
        is_pull && lacks_pull([&before.files, &after.files, &found.files, files])
    };
    (0..ancestors.len()).rfind(is_undone).map(|index| ancestors[index].0)
}

/// Takes the files before a pull, after it, at the last exchange and now. One of several files can miss a pull by itself.
fn lacks_pull(texts: [&JoinedText; 4]) -> bool {
    let lacks =
        |[before, after, last, now]: [&str; 4]| before != after && lacks_changes(before, after, now) && lacks_changes(before, last, now);
    let parts = texts.map(|files| files.parts().map(|(_, text)| text).collect::<Vec<_>>());
    let count = parts[0].len();
    if count > 1 && parts.iter().all(|own| own.len() == count) {
        (0..count).any(|part| lacks(parts.each_ref().map(|own| own[part])))
    } else {
        lacks(texts.map(|files| files.text.as_str()))
    }
}
