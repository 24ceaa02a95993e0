//! Finds the units whose picture one side replaced while the other side removed it or gave it another address. Their text does not show that.

use std::collections::BTreeSet;
use std::ops::Range;

use model::picture::PictureMap;

use super::units::Unit;
use crate::structure::sections::{picture_keys, picture_places};

/// Returns where a text has the `replaced` pictures that `base` had and the `other` text lacks, in order.
pub fn find_dropped(text: &str, replaced: &PictureMap, base: &str, other: &str) -> Vec<Range<usize>> {
    if replaced.is_empty() {
        return Vec::new();
    }
    let removed = &picture_keys(base) - &picture_keys(other);
    let dropped = picture_places(text).into_iter().filter(|(key, _)| replaced.contains_key(key) && removed.contains(key));
    let places: BTreeSet<(usize, usize)> = dropped.map(|(_, place)| (place.start, place.end)).collect();
    places.into_iter().map(|(start, end)| start..end).collect()
}

/// Marks the units that overlap these places.
pub fn mark(units: &mut [Unit<'_>], places: &[Range<usize>]) {
    let mut places = places.iter().peekable();
    for unit in units {
        while places.next_if(|place| place.end <= unit.start).is_some() {}
        unit.has_dropped_picture = places.peek().is_some_and(|place| place.start < unit.start + unit.body.len());
    }
}
