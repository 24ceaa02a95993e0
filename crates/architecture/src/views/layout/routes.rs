//! The vertical positions, and from them the finished boxes, frames and arrows.

use super::labels::Labels;
use super::lanes::{FramedRows, Lanes};
use super::nodes::Graph;
use super::{Arrow, BOX_GAP, Frame, Layout, Link, MARGIN, Point, Rect, tracks};

/// The room between a box and a label, which an arrowhead needs.
const HEAD: i32 = 11;
/// The distance between two tracks.
const TRACK_GAP: i32 = 8;

/// The heights of a row's parts, from top to bottom.
#[derive(Clone, Default)]
struct Band {
    labels_above: i32,
    /// The upper edge of the boxes.
    y: i32,
    boxes: i32,
    labels_below: i32,
    /// The segments that turn below the row, and their tracks.
    turns: Vec<(i32, i32)>,
    tracks: Vec<i32>,
}

impl Band {
    fn top(&self) -> i32 {
        self.y - HEAD - self.labels_above
    }

    fn bottom(&self) -> i32 {
        self.y + self.boxes + HEAD + self.labels_below
    }
}

pub fn finish(graph: &Graph, sizes: &[Point], links: &[Link], labels: Labels, lanes: &Lanes, edges: &[i32]) -> Layout {
    let bands = bands(graph, sizes, &labels, lanes);
    let mut boxes = Vec::new();
    for node in &graph.nodes[..graph.boxes] {
        let (width, band) = (node.width - BOX_GAP, &bands[node.row]);
        boxes.push(Rect { x: node.x - width / 2, y: band.y, width, height: band.boxes });
    }
    let mut arrows = Vec::new();
    for ((path, link), label) in graph.paths.iter().zip(links).zip(labels.of_links) {
        let (first, last) = (&graph.nodes[path[0]], &graph.nodes[path[path.len() - 1]]);
        let (start, end) = ((first.x, bands[first.row].y + bands[first.row].boxes), (last.x, bands[last.row].y));
        let mut points = vec![start];
        for pair in path.windows(2) {
            let (from, to) = (&graph.nodes[pair[0]], &graph.nodes[pair[1]]);
            let band = &bands[from.row];
            if let Some(turn) = band.turns.iter().position(|turn| *turn == (from.x, to.x)) {
                let y = band.bottom() + (band.tracks[turn] + 1) * TRACK_GAP;
                points.extend([(from.x, y), (to.x, y)]);
            }
        }
        points.push(end);
        if graph.nodes[link.from].row != first.row {
            points.reverse();
        }
        let (width, height) = label.size;
        let (x, y) = if label.is_upper { (start.0, start.1 + HEAD) } else { (end.0, end.1 - HEAD - height) };
        arrows.push(Arrow { points, lines: label.lines, label: Rect { x: x - width / 2, y, width, height } });
    }
    let size = (edges[edges.len() - 1] + MARGIN, bands.last().map_or(0, Band::bottom) + MARGIN);
    Layout { size, boxes, frames: frames(lanes, edges, &bands), arrows }
}

fn bands(graph: &Graph, sizes: &[Point], labels: &Labels, lanes: &Lanes) -> Vec<Band> {
    let mut bands = vec![Band::default(); graph.rows.len()];
    for (node, size) in graph.nodes.iter().zip(sizes) {
        bands[node.row].boxes = bands[node.row].boxes.max(size.1);
    }
    for (path, label) in graph.paths.iter().zip(&labels.of_links) {
        let (first, last) = (graph.nodes[path[0]].row, graph.nodes[path[path.len() - 1]].row);
        let room = if label.is_upper { &mut bands[first].labels_below } else { &mut bands[last].labels_above };
        *room = label.size.1.max(*room);
        for pair in path.windows(2) {
            let (from, to) = (&graph.nodes[pair[0]], &graph.nodes[pair[1]]);
            if from.x != to.x && !bands[from.row].turns.contains(&(from.x, to.x)) {
                bands[from.row].turns.push((from.x, to.x));
            }
        }
    }
    let mut y = MARGIN;
    for (row, band) in bands.iter_mut().enumerate() {
        // Frames of one column would nearly touch.
        if lanes.count == 1 && row > 0 && lanes.frames.len() > 1 && lanes.frames.iter().any(|frame| frame.rows.0 == row) {
            y += TRACK_GAP;
        }
        band.y = y + band.labels_above + HEAD;
        band.tracks = tracks::assign(&band.turns);
        y = band.bottom() + band.tracks.iter().max().map_or(1, |last| last + 2) * TRACK_GAP;
    }
    bands
}

fn frames(lanes: &Lanes, edges: &[i32], bands: &[Band]) -> Vec<Frame> {
    let mut frames = Vec::new();
    for (group, FramedRows { lane, rows, lines, label }) in lanes.frames.iter().enumerate() {
        let (x, y) = (edges[*lane] + 3, bands[rows.0].top() - 3);
        let area = Rect { x, y, width: edges[lane + 1] - 3 - x, height: bands[rows.1].bottom() + 3 - y };
        frames.push(Frame { group, area, lines: lines.clone(), label: Rect { x: x + 8, y: y + 7, width: label.0, height: label.1 } });
    }
    frames
}
