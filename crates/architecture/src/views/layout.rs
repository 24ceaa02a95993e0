//! The diagram's layout: callers above their dependencies, in rows of limited width, joined by arrows with right angles.
//!
//! A layered layout after K. Sugiyama and others, “Methods for Visual Understanding of Hierarchical System Structures”, 1981. An arrow runs
//! vertically past the boxes and labels of a row, and horizontally only between rows, so it never touches either. All lengths are in pixels.

use direction::Direction;
use grid::grid;
use labels::Labels;
use lanes::Lanes;
use nodes::Graph;

mod direction;
mod grid;
mod labels;
mod lanes;
mod nodes;
mod order;
mod position;
mod routes;
mod rows;
mod stack;
pub mod text;
mod tracks;

pub use labels::{BADGE_SIZE, LABEL_FONT, LABEL_LINE};
pub use stack::{HEADING_FONT, HEADING_LINE};

/// The margin around the diagram.
pub const MARGIN: i32 = 12;
/// The gap between two boxes in a row.
const BOX_GAP: i32 = 20;
/// The width that an arrow takes in a row that it passes.
const ARROW_GAP: i32 = 12;
/// Rows up to this width never wrap. It is the width of an A4 page, and a little more than that of the text column.
const PAGE_WIDTH: i32 = 680;

/// With more boxes than this, keeping each in its frame makes the arrows too long to follow.
const MAX_FRAMED_BOXES: usize = 16;

/// Beyond any of these limits the boxes form a grid and the arrows are straight and unlabelled, which bounds time and memory.
const MAX_BOXES: usize = 400;
const MAX_ARROWS: usize = 600;
/// An arrow has a segment for each row that it advances.
const MAX_SEGMENTS: usize = 5_000;

/// `(x, y)`, with y pointing down.
pub type Point = (i32, i32);

/// A rectangle, by its upper left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

/// An arrow to lay out.
#[derive(Clone, Debug, Default)]
pub struct Link {
    pub from: usize,
    pub to: usize,
    pub label: String,
    /// Whether it is asynchronous, and so may point up.
    pub is_message: bool,
    /// How many badges it needs room for beside its label.
    pub badges: i32,
    /// How many step numbers it needs room for above its label. They never change a horizontal position.
    pub steps: i32,
}

/// The positions of a diagram's elements.
#[derive(Default)]
pub struct Layout {
    /// Width and height.
    pub size: Point,
    pub boxes: Vec<Rect>,
    pub frames: Vec<Frame>,
    /// One for each link.
    pub arrows: Vec<Arrow>,
}

/// Sets of boxes that belong in one frame. Each has at least one box.
#[derive(Debug, Default)]
pub struct Groups {
    pub names: Vec<String>,
    /// The group of each box, if it has one. May be empty if there are no groups.
    pub of_boxes: Vec<Option<usize>>,
}

/// A frame around the boxes of a group.
pub struct Frame {
    pub group: usize,
    pub area: Rect,
    /// The name, wrapped.
    pub lines: Vec<String>,
    /// The room for the lines.
    pub label: Rect,
}

/// An arrow from one box to another.
pub struct Arrow {
    /// The start, the corners and the end. It starts and ends vertically.
    pub points: Vec<Point>,
    /// The label, wrapped.
    pub lines: Vec<String>,
    /// The room for the step numbers at the top, and below them for the lines with the badges on their right.
    pub label: Rect,
}

impl Layout {
    /// Lays out boxes of at least these sizes, without frames.
    pub fn new(sizes: &[Point], links: &[Link]) -> Self {
        layered(sizes, links, &Groups::default()).unwrap_or_else(|| grid(sizes, links))
    }

    /// Lays out boxes with the groups' frames side by side, or returns `None` if the frames would take too much room.
    pub fn with_frames(sizes: &[Point], links: &[Link], groups: &Groups) -> Option<Self> {
        let is_one_frame = groups.of_boxes.iter().all(|group| *group == groups.of_boxes[0]);
        if sizes.len() > MAX_FRAMED_BOXES && !is_one_frame { None } else { layered(sizes, links, groups) }
    }
}

fn layered(sizes: &[Point], links: &[Link], groups: &Groups) -> Option<Layout> {
    if sizes.len() > MAX_BOXES || links.len() > MAX_ARROWS {
        return None;
    }
    let direction = Direction::folded(sizes.len(), links);
    let ends = &direction.ends;
    let labels = Labels::new(sizes, links, ends);
    let row_width = row_width(&labels.box_widths);
    let rows = rows::assign(&direction, &labels.box_widths, row_width);
    if has_too_many_segments(ends, &rows) {
        return None;
    }
    let lanes = Lanes::new(groups, ends, &rows)?;
    let mut graph = Graph::new(&rows, &lanes.lane_of, &labels, ends);
    let mut edges = lanes.edges(&graph);
    let last = edges.len() - 1;
    if lanes.frames.is_empty() {
        // Spare room lets long arrows run straight, and what stays unused is trimmed.
        edges[last] = edges[last].max(row_width.min(edges[last] + edges[last] / 4));
    } else if edges[last] > row_width + row_width / 8 {
        return None;
    }
    arrange(&mut graph, &labels, &lanes, &edges);
    if lanes.frames.is_empty() {
        edges[last] = position::trim(&mut graph);
    }
    Some(routes::finish(&graph, sizes, links, labels, &lanes, &edges))
}

fn has_too_many_segments(ends: &[(usize, usize)], rows: &[usize]) -> bool {
    ends.iter().map(|(upper, lower)| rows[*lower] - rows[*upper]).sum::<usize>() > MAX_SEGMENTS
}

/// Gives every node its horizontal position.
fn arrange(graph: &mut Graph, labels: &Labels, lanes: &Lanes, edges: &[i32]) {
    order::reduce_crossings(graph);
    position::place_rows(graph, lanes, edges);
    position::place_ports(graph, labels);
    position::straighten(graph);
}

/// Returns the width at which rows wrap. It grows with the square root of the boxes' widths, which keeps the proportions of a page.
fn row_width(box_widths: &[i32]) -> i32 {
    let total = box_widths.iter().fold(0_i32, |total, width| total.saturating_add(width + BOX_GAP));
    (total.isqrt() * 14).max(PAGE_WIDTH)
}

/// Converts a count for use in a length.
pub fn int(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

/// Sorts indices, keeping the order of equal ones. The key is dynamic so that the WebAssembly contains only one copy of the sort.
fn sort(items: &mut [usize], key: &dyn Fn(usize) -> i32) {
    let mut keyed: Vec<(i32, usize, usize)> = items.iter().enumerate().map(|(place, item)| (key(*item), place, *item)).collect();
    keyed.sort_unstable();
    for (item, (.., sorted)) in items.iter_mut().zip(keyed) {
        *item = sorted;
    }
}

#[cfg(test)]
mod tests;
