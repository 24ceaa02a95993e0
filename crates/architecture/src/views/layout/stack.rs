//! A layout in which each group has rows of its own, so that any number of frames fit the width of a page.

use super::direction::Direction;
use super::labels::Labels;
use super::lanes::{FramedRows, Lanes, MAX_LABEL_LINES, rows_of};
use super::nodes::Graph;
use super::{Groups, Layout, Link, MAX_ARROWS, MAX_BOXES, Point, arrange, has_too_many_segments, int, routes, row_width, rows, text};
use crate::graph::strongly_connected;

/// The font size of a stacked frame's label.
pub const HEADING_FONT: i32 = 14;
/// Its line height.
pub const HEADING_LINE: i32 = 16;
/// The width at which it wraps.
const HEADING_WIDTH: i32 = 130;
/// The extra room beside it, for a fallback font that is wider.
const HEADING_GAP: i32 = 10;

impl Layout {
    /// Lays out boxes with the groups' frames one below another, callers first. Returns `None` if there is too much for that.
    pub fn stacked(sizes: &[Point], links: &[Link], groups: &Groups) -> Option<Self> {
        if sizes.len() > MAX_BOXES || links.len() > MAX_ARROWS {
            return None;
        }
        let level_of = levels(links, groups);
        let downwards = |link: &Link| if level_of[link.from] < level_of[link.to] { (link.from, link.to) } else { (link.to, link.from) };
        let mut ends: Vec<(usize, usize)> = links.iter().map(downwards).collect();
        let mut levels = Vec::new();
        for level in 0..=groups.names.len() {
            let members: Vec<usize> = (0..sizes.len()).filter(|item| level_of[*item] == level).collect();
            levels.push((direct_within(&members, links, &mut ends), members));
        }
        let labels = Labels::new(sizes, links, &ends);
        let (mut rows, mut first_row) = (vec![0; sizes.len()], 0);
        for (direction, members) in &levels {
            let widths: Vec<i32> = members.iter().map(|item| labels.box_widths[*item]).collect();
            let own = rows::assign(direction, &widths, row_width(&widths));
            members.iter().zip(&own).for_each(|(item, row)| rows[*item] = first_row + row);
            first_row += own.iter().max().map_or(0, |last| last + 1);
        }
        if has_too_many_segments(&ends, &rows) {
            return None;
        }
        let frames = (0..groups.names.len()).map(|group| frame(groups, group, &rows)).collect();
        let lanes = Lanes { count: 1, lane_of: vec![0; sizes.len()], frames };
        let mut graph = Graph::new(&rows, &lanes.lane_of, &labels, &ends);
        let edges = lanes.edges(&graph);
        arrange(&mut graph, &labels, &lanes, &edges);
        Some(routes::finish(&graph, sizes, links, labels, &lanes, &edges))
    }
}

/// Returns the place of each box's group, counted from the top. The boxes without a group share a place.
fn levels(links: &[Link], groups: &Groups) -> Vec<usize> {
    let group_of = |item: usize| groups.of_boxes[item].unwrap_or(groups.names.len());
    let mut leads_to = vec![Vec::new(); groups.names.len() + 1];
    for link in links {
        leads_to[group_of(link.from)].push(group_of(link.to));
    }
    let mut places = vec![0; leads_to.len()];
    for (place, group) in strongly_connected(&leads_to).into_iter().flatten().enumerate() {
        places[group] = place;
    }
    (0..groups.of_boxes.len()).map(|item| places[group_of(item)]).collect()
}

/// Returns the vertical order of some boxes among themselves, and sets the `ends` of the links between them.
fn direct_within(members: &[usize], links: &[Link], ends: &mut [(usize, usize)]) -> Direction {
    let (mut numbers, mut inner) = (Vec::new(), Vec::new());
    for (number, link) in links.iter().enumerate() {
        if let (Ok(from), Ok(to)) = (members.binary_search(&link.from), members.binary_search(&link.to)) {
            numbers.push(number);
            inner.push(Link { from, to, is_message: link.is_message, ..Link::default() });
        }
    }
    let direction = Direction::folded(members.len(), &inner);
    for (number, (upper, lower)) in numbers.into_iter().zip(&direction.ends) {
        ends[number] = (members[*upper], members[*lower]);
    }
    direction
}

fn frame(groups: &Groups, group: usize, rows: &[usize]) -> FramedRows {
    let mut lines = text::wrap(&groups.names[group], HEADING_FONT, HEADING_WIDTH);
    if lines.len() > MAX_LABEL_LINES {
        lines.truncate(MAX_LABEL_LINES);
        lines[MAX_LABEL_LINES - 1].push('…');
    }
    let label = (text::widest(&lines, HEADING_FONT) + HEADING_GAP, int(lines.len()) * HEADING_LINE);
    FramedRows { lane: 0, rows: rows_of(groups, group, rows), lines, label }
}
