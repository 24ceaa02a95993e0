//! Assigns each box a row below its callers, and wraps rows that are too wide.

use super::direction::Direction;
use super::{ARROW_GAP, BOX_GAP, int, sort};

/// Returns the row of each box. Rows are filled from the top, and a box that does not fit waits for the next.
pub fn assign(Direction { order, above, below, rows, .. }: &Direction, widths: &[i32], row_width: i32) -> Vec<usize> {
    let (count, mut rows) = (order.len(), rows.clone());
    let mut depths = vec![0; count];
    for &item in order.iter().rev() {
        depths[item] = below[item].iter().map(|lower| depths[*lower] + 1).max().unwrap_or(0);
    }
    // The room that a box takes beyond the arrows that end at it, which would otherwise pass the row.
    let room = |item: usize, arrows: &[Vec<usize>]| widths[item] + BOX_GAP - ARROW_GAP * int(arrows[item].len());
    let mut missing: Vec<usize> = above.iter().map(Vec::len).collect();
    let (mut waiting, mut filled, mut passing): (Vec<usize>, Vec<i32>, i32) = ((0..count).collect(), Vec::new(), 0);
    while !waiting.is_empty() {
        let row = filled.len();
        let mut ready: Vec<usize> = waiting.iter().copied().filter(|item| missing[*item] == 0 && rows[*item] <= row).collect();
        // Waiting makes the diagram taller if much hangs below a box, and makes its arrows longer.
        sort(&mut ready, &|item| -(2 * depths[item] + above[item].iter().map(|upper| int(row - rows[*upper])).sum::<i32>()));
        let (mut used, mut boxes) = (passing * ARROW_GAP, 0);
        for item in ready {
            // Boxes get half a row however many arrows pass.
            if used + room(item, above) <= row_width || boxes < row_width / 2 {
                (rows[item], used, boxes) = (row, used + room(item, above), boxes + widths[item] + BOX_GAP);
                passing += int(below[item].len()) - int(above[item].len());
                below[item].iter().for_each(|lower| missing[*lower] -= 1);
                waiting.retain(|other| *other != item);
            }
        }
        filled.push(used);
    }
    // Moving a box down shortens more arrows than it lengthens if most of them lead down.
    for &item in order.iter().rev().filter(|item| below[**item].len() > above[**item].len()) {
        let limit = below[item].iter().map(|lower| rows[*lower]).min().unwrap_or(0);
        if let Some(row) = (rows[item] + 1..limit).rfind(|row| filled[*row] + room(item, below) <= row_width) {
            filled[rows[item]] -= room(item, above);
            filled[row] += room(item, below);
            rows[item] = row;
        }
    }
    rows
}
