//! The horizontal positions of boxes, waypoints and ports.

use super::labels::{CORNER, Labels};
use super::lanes::Lanes;
use super::nodes::{Graph, Node};
use super::{BOX_GAP, MARGIN, int, sort};

/// The passes that move nodes towards their neighbours.
const SWEEPS: usize = 40;
/// How much more two waypoints attract each other than other nodes, which keeps long arrows straight.
const WAYPOINT_WEIGHT: i64 = 8;
/// How much closer than usual an arrow may come to its neighbour to avoid a bend.
const SQUEEZE: i32 = 3;

/// Moves boxes and waypoints towards the nodes that they are connected to, keeping their order.
pub fn place_rows(graph: &mut Graph, lanes: &Lanes, edges: &[i32]) {
    let Graph { nodes, rows, boxes, .. } = graph;
    let sweeps = if nodes.len() > 1_000 { SWEEPS / 8 } else { SWEEPS };
    for sweep in 0..sweeps {
        for step in 0..rows.len() {
            let row = if sweep % 2 == 0 { step } else { rows.len() - 1 - step };
            let mut rest = &rows[row][..];
            for number in 0..lanes.count {
                let members;
                (members, rest) = rest.split_at(rest.iter().take_while(|node| nodes[**node].lane == number).count());
                let (left, right) = lanes.padding(number, row);
                let bounds = (edges[number] + left, edges[number + 1] - right);
                let target = |nodes: &[Node], node: usize| {
                    let others = nodes[node].above.iter().chain(&nodes[node].below);
                    if sweep == 0 || others.clone().next().is_none() {
                        return (i64::from(i32::midpoint(bounds.0, bounds.1)), 1);
                    }
                    others.fold((0, 0), |(sum, total), &other| {
                        let weight = if node.min(other) >= *boxes { WAYPOINT_WEIGHT } else { 1 };
                        // In later passes near nodes attract more, which turns many small bends into one large one.
                        let distance = if 2 * sweep < sweeps { 0 } else { (nodes[other].x - nodes[node].x).abs() };
                        let weight = weight * i64::from(1 + 512 / (distance + 8));
                        (sum + weight * i64::from(nodes[other].x), total + weight)
                    })
                };
                place(nodes, members, bounds, &target);
            }
        }
    }
}

/// Gives each arrow a port on both of its boxes, ordered so that the arrows of a box do not cross.
pub fn place_ports(graph: &mut Graph, labels: &Labels) {
    let Graph { nodes, paths, boxes, .. } = graph;
    // The ports at the top and then at the bottom of each box.
    let mut sides = vec![Vec::new(); 2 * *boxes];
    // The port that the merged arrows to each box share.
    let mut shared = vec![None; *boxes];
    for (path, label) in paths.iter_mut().zip(&labels.of_links) {
        let last = path.len() - 1;
        for (end, next, is_upper) in [(0, path[1], true), (last, path[last - 1], false)] {
            if label.is_merged && !is_upper {
                let port = *shared[path[end]].get_or_insert(nodes.len());
                if port < nodes.len() {
                    path[end] = port;
                    continue;
                }
            }
            sides[2 * path[end] + usize::from(is_upper)].push(nodes.len());
            nodes.push(Node { row: nodes[path[end]].row, x: nodes[next].x, width: label.port_width(is_upper), ..Node::default() });
            path[end] = nodes.len() - 1;
        }
    }
    for (number, side) in sides.iter_mut().enumerate() {
        let (centre, half) = (nodes[number / 2].x, (nodes[number / 2].width - BOX_GAP) / 2 - CORNER);
        sort(side, &|port| nodes[port].x);
        place(nodes, side, (centre - half, centre + half), &|_, _| (i64::from(centre), 1));
    }
}

/// Returns the weighted sum of the positions that attract a node, and the sum of the weights.
type Target<'a> = &'a dyn Fn(&[Node], usize) -> (i64, i64);

/// Places nodes as near their targets as their order and the bounds allow, by pooling neighbours that would overlap.
fn place(nodes: &mut [Node], members: &[usize], bounds: (i32, i32), target: Target) {
    // Positions exclude the widths of the nodes to the left, so they only have to ascend. A pool is its sum, its weight and its end.
    let (mut pools, mut used): (Vec<(i64, i64, usize)>, i32) = (Vec::new(), 0);
    for (place, &node) in members.iter().enumerate() {
        let (mut sum, mut weight) = target(nodes, node);
        sum -= weight * i64::from(used + nodes[node].width / 2);
        while let Some(before) = pools.pop_if(|before| before.0 * weight > sum * before.1) {
            (sum, weight) = (sum + before.0, weight + before.1);
        }
        pools.push((sum, weight, place + 1));
        used += nodes[node].width;
    }
    let (mut start, mut offset) = (0, 0);
    for (sum, weight, end) in pools {
        let shift = i32::try_from((sum + weight / 2) / weight).unwrap_or(0).min(bounds.1 - used).max(bounds.0);
        for place in start..end {
            let node = &mut nodes[members[place]];
            (node.x, node.bounds) = (shift + offset + node.width / 2, bounds);
            node.neighbours = (place.checked_sub(1).map(|left| members[left]), members.get(place + 1).copied());
            offset += node.width;
        }
        start = end;
    }
}

/// Removes bends by moving runs of an arrow's ports and waypoints onto one vertical line.
pub fn straighten(graph: &mut Graph) {
    let Graph { nodes, paths, .. } = graph;
    let mut longest_first: Vec<usize> = (0..paths.len()).collect();
    sort(&mut longest_first, &|path| -int(paths[path].len()));
    // An arrow that has moved may have made room for its neighbour.
    for _ in 0..4 {
        // A node of merged arrows moves only with the first of them.
        let mut is_fixed = vec![false; nodes.len()];
        for &path in &longest_first {
            let mut rest = &paths[path][..];
            while !rest.is_empty() {
                let (mut left, mut right, mut length) = (i32::MIN, i32::MAX, 0);
                for &node in rest {
                    let (from, to) = if is_fixed[node] { (nodes[node].x, nodes[node].x) } else { free_range(nodes, node) };
                    if from > right || to < left {
                        break;
                    }
                    (left, right, length) = (left.max(from), right.min(to), length + 1);
                }
                let run;
                (run, rest) = rest.split_at(length);
                let x = (run.iter().map(|node| nodes[*node].x).sum::<i32>() / int(length)).max(left).min(right);
                for node in run {
                    (nodes[*node].x, is_fixed[*node]) = (x, true);
                }
            }
        }
    }
}

/// Moves the diagram to the left margin, and returns its right edge.
pub fn trim(graph: &mut Graph) -> i32 {
    let left = graph.nodes.iter().map(|node| node.x - node.width / 2).min().unwrap_or(0);
    let mut right = MARGIN;
    for node in &mut graph.nodes {
        node.x += MARGIN - left;
        right = right.max(node.x + node.width / 2);
    }
    right
}

/// Returns the leftmost and rightmost position that a node can move to.
fn free_range(nodes: &[Node], node: usize) -> (i32, i32) {
    let Node { x, width, neighbours, bounds, .. } = nodes[node];
    let left = neighbours.0.map_or(bounds.0, |left| nodes[left].x + nodes[left].width / 2 - SQUEEZE);
    let right = neighbours.1.map_or(bounds.1, |right| nodes[right].x - nodes[right].width / 2 + SQUEEZE);
    (x.min(left + width / 2), x.max(right - width / 2))
}
