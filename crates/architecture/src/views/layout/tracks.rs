//! Gives the horizontal parts of the arrows between two rows their own heights, called tracks.

use super::sort;
use crate::graph::post_order;

/// Lines that are closer than this look like one.
const CLEARANCE: i32 = 8;

/// Returns the track of each segment, counted from the top. A segment is its x in the upper row and its x in the lower row.
pub fn assign(segments: &[(i32, i32)]) -> Vec<i32> {
    // Of two segments in the same direction, the one that starts further ahead turns first, or they would cross twice.
    let mut preferred: Vec<usize> = (0..segments.len()).collect();
    sort(&mut preferred, &|segment| match segments[segment] {
        (from, to) if from < to => -from,
        (from, _) => from,
    });
    // A segment that comes down where another one continues has to turn before it, or they would share a line.
    let mut higher = vec![Vec::new(); segments.len()];
    for (segment, (_, to)) in segments.iter().enumerate() {
        higher[segment].extend((0..segments.len()).filter(|other| (segments[*other].0 - to).abs() < CLEARANCE));
    }
    let (mut seen, mut order) = (vec![false; segments.len()], Vec::new());
    for segment in preferred {
        post_order(segment, &higher, &mut seen, &mut order);
    }
    let spans: Vec<(i32, i32)> = segments.iter().map(|&(from, to)| (from.min(to), from.max(to) + CLEARANCE)).collect();
    let mut tracks = vec![0; segments.len()];
    for (place, &segment) in order.iter().enumerate() {
        let overlapping = order[..place].iter().filter(|other| spans[**other].0 < spans[segment].1 && spans[segment].0 < spans[**other].1);
        // Segments that merge may share a track.
        let below = |other: &usize| tracks[*other] + i32::from(segments[*other].1 != segments[segment].1);
        tracks[segment] = overlapping.map(below).max().unwrap_or(0);
    }
    tracks
}
