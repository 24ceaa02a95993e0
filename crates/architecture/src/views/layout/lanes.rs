//! The diagram's columns and the frames in them: a column for each group, and one for the boxes without a group.

use super::nodes::Graph;
use super::{Groups, LABEL_FONT, LABEL_LINE, MARGIN, Point, int, text};

/// More columns than this never fit side by side.
const MAX_LANES: usize = 8;
/// The width at which a frame's label wraps.
const LABEL_WIDTH: i32 = 90;
/// A longer label would not fit beside the lowest box.
pub const MAX_LABEL_LINES: usize = 3;
/// The room between a framed column's edge and its nodes.
const PADDING: i32 = 6;

/// The part of a column that a group's frame takes.
pub struct FramedRows {
    pub lane: usize,
    /// The first and the last row.
    pub rows: (usize, usize),
    /// The group's name, wrapped.
    pub lines: Vec<String>,
    /// The size of the lines.
    pub label: Point,
}

/// The assignment of boxes to columns.
pub struct Lanes {
    pub count: usize,
    /// The column of each box.
    pub lane_of: Vec<usize>,
    /// One for each group.
    pub frames: Vec<FramedRows>,
}

impl Lanes {
    /// Assigns the columns in the order of the groups, or returns `None` if they cannot all have a frame.
    pub fn new(groups: &Groups, ends: &[(usize, usize)], rows: &[usize]) -> Option<Self> {
        let unframed = groups.names.len();
        let own_lane = |item: usize| groups.of_boxes.get(item).copied().flatten().unwrap_or(unframed);
        let mut lane_of: Vec<usize> = (0..rows.len()).map(own_lane).collect();
        let count = unframed + usize::from(lane_of.contains(&unframed));
        let mut frames = Vec::new();
        for (lane, name) in groups.names.iter().enumerate() {
            let lines = text::wrap(name, LABEL_FONT, LABEL_WIDTH);
            if count > MAX_LANES || lines.len() > MAX_LABEL_LINES {
                return None;
            }
            let label = (text::widest(&lines, LABEL_FONT), int(lines.len()) * LABEL_LINE);
            frames.push(FramedRows { lane, rows: rows_of(groups, lane, rows), lines, label });
        }
        // A box without a group may go above or below a neighbour's frame.
        for &(upper, lower) in ends {
            for (item, neighbour) in [(upper, lower), (lower, upper)] {
                let Some(&FramedRows { lane, rows: (first, last), .. }) = frames.get(own_lane(neighbour)) else { continue };
                if lane_of[item] == unframed && !(first..=last).contains(&rows[item]) {
                    lane_of[item] = lane;
                }
            }
        }
        Some(Self { count, lane_of, frames })
    }

    /// Returns the left edge of each column, and the right edge of the last. A column is as wide as its widest row.
    pub fn edges(&self, graph: &Graph) -> Vec<i32> {
        let mut edges = vec![MARGIN];
        for lane in 0..self.count {
            let mut width = 0;
            for (row, members) in graph.rows.iter().enumerate() {
                let nodes = members.iter().map(|node| &graph.nodes[*node]).filter(|node| node.lane == lane);
                let (left, right) = self.padding(lane, row);
                width = width.max(left + right + nodes.map(|node| node.width).sum::<i32>());
            }
            edges.push(edges[lane] + width);
        }
        edges
    }

    /// Returns the room that stays free on the left and the right of a column's row. A frame's label is on the left of its first row.
    pub fn padding(&self, lane: usize, row: usize) -> (i32, i32) {
        let left = |frame: &FramedRows| if frame.rows.0 == row { 2 * PADDING + frame.label.0 } else { PADDING };
        self.frames.iter().filter(|frame| frame.lane == lane).map(left).max().map_or((0, 0), |left| (left, PADDING))
    }
}

/// Returns the first and the last row of a group's boxes.
pub fn rows_of(groups: &Groups, group: usize, rows: &[usize]) -> (usize, usize) {
    let members = groups.of_boxes.iter().zip(rows).filter(|(other, _)| **other == Some(group));
    members.fold((usize::MAX, 0), |(first, last), (_, row)| (first.min(*row), last.max(*row)))
}
