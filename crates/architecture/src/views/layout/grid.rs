//! The layout of a very large model: boxes in a grid with callers first, and straight arrows without labels.

use super::direction::Direction;
use super::{Arrow, BADGE_SIZE, BOX_GAP, Layout, Link, MARGIN, Point, Rect, row_width};

/// The gap between two rows.
const ROW_GAP: i32 = 60;
/// The length of the vertical part at each end of an arrow.
const STUB: i32 = 14;

pub fn grid(sizes: &[Point], links: &[Link]) -> Layout {
    let widths: Vec<i32> = sizes.iter().map(|size| size.0).collect();
    let limit = row_width(&widths);
    let (mut boxes, mut x, mut y, mut bottom) = (vec![Rect::default(); sizes.len()], MARGIN, ROW_GAP, 0);
    for item in Direction::new(links, &vec![false; sizes.len()]).order {
        let (width, height) = sizes[item];
        if x + width > limit {
            (x, y) = (MARGIN, bottom + ROW_GAP);
        }
        boxes[item] = Rect { x, y, width, height };
        (x, bottom) = (x + width + BOX_GAP, bottom.max(y + height));
    }
    let arrow = |link: &Link| {
        let (from, to) = (boxes[link.from], boxes[link.to]);
        let (start, end) = ((from.x + from.width / 2, from.y + from.height), (to.x + to.width / 2, to.y));
        let height = (link.steps + link.badges.min(1)) * BADGE_SIZE;
        Arrow {
            points: vec![start, (start.0, start.1 + STUB), (end.0, end.1 - STUB), end],
            lines: Vec::new(),
            label: Rect { x: end.0 - BADGE_SIZE / 2, y: end.1 - STUB - height, width: BADGE_SIZE, height },
        }
    };
    Layout { size: (limit + MARGIN, bottom + ROW_GAP), arrows: links.iter().map(arrow).collect(), boxes, frames: Vec::new() }
}
