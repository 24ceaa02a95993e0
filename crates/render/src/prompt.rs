//! A template's prompts, which are HTML comments that the editor removes at the first key (`app/editor/src/markdown/comments.ts`).

use std::ops::Range;

const OPEN: &str = "<!-- Prompt:";
const CLOSE: &str = "-->";

/// Returns the bytes of the words, if a comment is a prompt that has any.
pub fn words(comment: &str) -> Option<Range<usize>> {
    let inner = comment.trim_end().strip_prefix(OPEN)?.strip_suffix(CLOSE)?;
    let range = OPEN.len() + inner.len() - inner.trim_start().len()..OPEN.len() + inner.trim_end().len();
    (!range.is_empty()).then_some(range)
}

/// Returns a text without the prompts that nobody has answered, which are no part of what it says.
pub fn without_prompts(markdown: &str) -> String {
    let (mut kept, mut rest) = (String::with_capacity(markdown.len()), markdown);
    while let Some((before, after)) = rest.split_once(OPEN) {
        let Some((words, after)) = after.split_once(CLOSE) else { break };
        kept.push_str(before);
        if !kept.is_empty() && !kept.ends_with('\n') {
            kept.extend([OPEN, words, CLOSE]);
        }
        rest = after;
    }
    kept + rest
}
