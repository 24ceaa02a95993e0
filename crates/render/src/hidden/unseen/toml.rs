//! TOML front matter between `+++` lines. It renders as paragraphs, which drop the white space that its strings can hold.

use std::ops::Range;

use crate::changes::diff;

const FENCE: &str = "+++";

/// Returns the front matter of both texts if a change in it involves white space that is not rendered.
pub fn respaced(old: &str, new: &str) -> Option<[Range<usize>; 2]> {
    let (old, new) = (find(old)?, find(new)?);
    let is_respaced = |hunk: diff::Hunk| {
        let (old, new) = (&old[hunk.old], &new[hunk.new]);
        old.lines().chain(new.lines()).any(|line| line.trim() != line) || old.split_whitespace().eq(new.split_whitespace())
    };
    diff::lines(old, new).into_iter().any(is_respaced).then_some([0..old.len(), 0..new.len()])
}

fn find(text: &str) -> Option<&str> {
    let mut lines = text.split_inclusive('\n');
    let mut end = lines.next().filter(|first| first.trim_end() == FENCE)?.len();
    for line in lines {
        if line.trim_end() == FENCE {
            return Some(&text[..end + FENCE.len()]);
        }
        end += line.len();
    }
    None
}
