//! The graph that is laid out: boxes, the waypoints where arrows pass a row, and the ports where they meet a box.

use super::labels::Labels;
use super::{ARROW_GAP, BOX_GAP};

/// A box, a waypoint or a port.
#[derive(Default)]
pub struct Node {
    pub row: usize,
    pub lane: usize,
    /// The horizontal centre.
    pub x: i32,
    /// Includes the gap to its neighbours.
    pub width: i32,
    /// The connected boxes and waypoints in the row above.
    pub above: Vec<usize>,
    /// Those in the row below.
    pub below: Vec<usize>,
    /// The nodes to its left and right.
    pub neighbours: (Option<usize>, Option<usize>),
    /// The left and right edge of its column, or of its box if it is a port.
    pub bounds: (i32, i32),
}

pub struct Graph {
    /// The boxes come first.
    pub nodes: Vec<Node>,
    /// The number of boxes.
    pub boxes: usize,
    /// The boxes and waypoints of each row, from left to right.
    pub rows: Vec<Vec<usize>>,
    /// The nodes of each arrow, from top to bottom. Its ends are boxes until they are replaced by ports.
    pub paths: Vec<Vec<usize>>,
}

impl Graph {
    pub fn new(row_of: &[usize], lane_of: &[usize], labels: &Labels, ends: &[(usize, usize)]) -> Self {
        let rows = vec![Vec::new(); row_of.iter().max().map_or(0, |last| last + 1)];
        let mut graph = Self { nodes: Vec::new(), boxes: row_of.len(), rows, paths: Vec::new() };
        for (item, width) in labels.box_widths.iter().enumerate() {
            graph.add(row_of[item], lane_of[item], width + width % 2 + BOX_GAP);
        }
        // The waypoints that the merged arrows to each box share, from the bottom up.
        let mut trunks = vec![Vec::new(); graph.boxes];
        for (&(upper, lower), label) in ends.iter().zip(&labels.of_links) {
            let mut own = Vec::new();
            let waypoints = if label.is_merged { &mut trunks[lower] } else { &mut own };
            let mut path = vec![lower];
            for (step, row) in (row_of[upper] + 1..row_of[lower]).rev().enumerate() {
                if step == waypoints.len() {
                    waypoints.push(graph.add(row, lane_of[lower], ARROW_GAP));
                    graph.connect(waypoints[step], path[step]);
                }
                path.push(waypoints[step]);
            }
            graph.connect(upper, path[path.len() - 1]);
            path.push(upper);
            path.reverse();
            graph.paths.push(path);
        }
        graph
    }

    fn connect(&mut self, upper: usize, lower: usize) {
        self.nodes[upper].below.push(lower);
        self.nodes[lower].above.push(upper);
    }

    fn add(&mut self, row: usize, lane: usize, width: i32) -> usize {
        self.rows[row].push(self.nodes.len());
        self.nodes.push(Node { row, lane, width, ..Node::default() });
        self.nodes.len() - 1
    }
}
