//! A block's text direction, taken from its first letter (UAX #9, P2) so that Arabic and Hebrew start at the right.

use model::invisible;
use unicode_bidi::{Direction, get_base_direction_full};

use crate::tree::{Block, BlockKind, Inline};

/// Returns whether a block runs from right to left, or `None` if it has no letters and inherits its direction.
pub fn is_rtl(block: &Block<'_>) -> Option<bool> {
    if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. }) {
        return Some(false);
    }
    let own = block.runs.iter().find_map(|run| match &run.content {
        // Most text is ASCII, which needs no look-up in Unicode's tables.
        Inline::Text(text) if starts_with_ascii_letter(&text.displayed) => Some(false),
        Inline::Text(text) => match get_base_direction_full(after_hidden(&text.displayed)) {
            Direction::Mixed => None,
            direction => Some(direction == Direction::Rtl),
        },
        _ => None,
    });
    own.or_else(|| block.blocks.iter().find_map(is_rtl))
}

/// A hidden mark is drawn instead of obeyed, so the direction is that of the first stretch of text with a letter.
fn after_hidden(text: &str) -> &str {
    let mut at = 0;
    for run in invisible::find(text) {
        if text[at..run.start].contains(char::is_alphabetic) {
            break;
        }
        at = run.end;
    }
    &text[at..]
}

fn starts_with_ascii_letter(text: &str) -> bool {
    text.bytes().find(|byte| byte.is_ascii_alphabetic() || !byte.is_ascii()).is_some_and(|byte| byte.is_ascii())
}
