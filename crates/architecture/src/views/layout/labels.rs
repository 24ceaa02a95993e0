//! Puts each arrow's label at one of its ends, and widens the boxes until their labels fit side by side.

use super::{ARROW_GAP, Link, Point, int, text};

/// The font size of the labels of arrows and frames.
pub const LABEL_FONT: i32 = 11;
/// Their line height.
pub const LABEL_LINE: i32 = 13;
/// The room for a badge or a step number.
pub const BADGE_SIZE: i32 = 20;
/// The part of a box's side next to each corner that no arrow uses.
pub const CORNER: i32 = 8;
/// The widths at which a label wraps: the more crowded a side is, the narrower.
const WRAP_WIDTHS: [i32; 3] = [110, 72, 50];

/// From this many calls to one box they merge into one line, which crosses others less often.
const MIN_MERGED: usize = 4;

/// An arrow's label.
#[derive(Clone, Default)]
pub struct Label {
    /// Whether it is below the upper box, and not above the lower box.
    pub is_upper: bool,
    /// Whether the arrow merges with the other calls of its lower box, which leaves only the upper end for the label.
    pub is_merged: bool,
    pub lines: Vec<String>,
    pub size: Point,
}

/// The labels of all arrows, and the room that they take.
pub struct Labels {
    pub of_links: Vec<Label>,
    pub box_widths: Vec<i32>,
}

impl Labels {
    pub fn new(boxes: &[Point], links: &[Link], ends: &[(usize, usize)]) -> Self {
        // The links at the top and then at the bottom of each box.
        let mut sides = vec![Vec::new(); 2 * boxes.len()];
        for (link, (upper, lower)) in ends.iter().enumerate() {
            sides[2 * lower].push(link);
            sides[2 * upper + 1].push(link);
        }
        let is_call_down = |link: usize| !links[link].is_message && links[link].to == ends[link].1;
        let mut merged = vec![false; links.len()];
        for side in sides.iter_mut().step_by(2) {
            if side.iter().filter(|link| is_call_down(**link)).count() >= MIN_MERGED {
                // The merged arrows take the room of one.
                let mut is_first = true;
                side.retain(|link| {
                    merged[*link] = is_call_down(*link);
                    !merged[*link] || std::mem::take(&mut is_first)
                });
            }
        }
        // Labels prefer the lower end, so that most rows need room for them on one side only.
        let is_upper = |link: usize| merged[link] || sides[2 * ends[link].1].len() > sides[2 * ends[link].0 + 1].len().max(2);
        let mut labels = Self { of_links: vec![Label::default(); links.len()], box_widths: boxes.iter().map(|size| size.0).collect() };
        for (number, side) in sides.iter().enumerate() {
            let (is_bottom, mut needed) = (number % 2 == 1, 0);
            for limit in WRAP_WIDTHS {
                needed = 2 * CORNER;
                for &link in side {
                    if is_upper(link) == is_bottom {
                        labels.of_links[link] = Label::new(&links[link], is_bottom, merged[link], limit);
                        needed += labels.of_links[link].port_width(is_bottom);
                    } else {
                        needed += ARROW_GAP;
                    }
                }
                if needed <= labels.box_widths[number / 2] {
                    break;
                }
            }
            labels.box_widths[number / 2] = labels.box_widths[number / 2].max(needed);
        }
        labels
    }
}

impl Label {
    fn new(link: &Link, is_upper: bool, is_merged: bool, limit: i32) -> Self {
        let lines = text::wrap(&link.label, LABEL_FONT, limit);
        let badges = link.badges * BADGE_SIZE;
        let width = (text::widest(&lines, LABEL_FONT) + badges).max(BADGE_SIZE);
        let height = (int(lines.len()) * LABEL_LINE).max(badges.min(BADGE_SIZE)) + link.steps * BADGE_SIZE;
        Self { is_upper, is_merged, lines, size: (width + width % 2, height) }
    }

    /// Returns the width that the arrow takes on the side of its upper or its lower box.
    pub fn port_width(&self, is_upper: bool) -> i32 {
        if is_upper == self.is_upper { self.size.0 + 6 } else { ARROW_GAP }
    }
}
