//! From which side a block is laid out: by its first letter, as Unicode has it (UAX #9, P2), so that Arabic and Hebrew begin at the right.

use unicode_bidi::{Direction, get_base_direction_full};

use crate::render::tree::{Block, Kind, What};

/// Whether it runs from right to left; none: it has no letter, and runs as what it stands in.
pub fn is_rtl(block: &Block<'_>) -> Option<bool> {
    if matches!(block.kind, Kind::Code(_) | Kind::Raw { .. }) {
        return Some(false);
    }
    let own = block.runs.iter().find_map(|run| match &run.what {
        What::Text(text) => match get_base_direction_full(text.shown.as_ref()) {
            Direction::Mixed => None,
            direction => Some(direction == Direction::Rtl),
        },
        _ => None,
    });
    own.or_else(|| block.blocks.iter().find_map(is_rtl))
}
