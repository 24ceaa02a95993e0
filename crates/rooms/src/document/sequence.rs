//! A linked list that tells in constant time which of two entries comes first.
//!
//! Each entry has a label, and labels grow along the list. Where there is no free label, a few are spread out, so that an insertion takes
//! logarithmic time on average. This is the first algorithm of Dietz and Sleator, "Two algorithms for maintaining order in a list" (1987).

/// A circular list. Entries are numbered in the order of their creation, and entry 0 is always the first.
pub struct Sequence(Vec<Entry>);

struct Entry {
    label: u64,
    next: usize,
}

impl Sequence {
    /// Creates a list that has only entry 0.
    pub fn new() -> Self {
        Self(vec![Entry { label: 0, next: 0 }])
    }

    pub fn next(&self, entry: usize) -> usize {
        self.0[entry].next
    }

    /// Returns a number that grows along the list. It is valid until the next insertion.
    pub fn rank(&self, entry: usize) -> u64 {
        self.0[entry].label.wrapping_sub(self.0[0].label)
    }

    /// Adds an entry after another, and returns it.
    pub fn insert_after(&mut self, entry: usize) -> usize {
        self.make_room_after(entry);
        let (new, next) = (self.0.len(), self.next(entry));
        self.0.push(Entry { label: self.0[entry].label.wrapping_add(self.distance(entry, next) / 2), next });
        self.0[entry].next = new;
        new
    }

    /// Spreads out the shortest stretch after `entry` that has more labels than the square of its length.
    fn make_room_after(&mut self, entry: usize) {
        let (mut end, mut length) = (self.next(entry), 1);
        while self.distance(entry, end) <= length * length {
            (end, length) = (self.next(end), length + 1);
        }
        let (step, mut moved) = (self.distance(entry, end) / length, entry);
        for n in 1..length {
            moved = self.next(moved);
            self.0[moved].label = self.0[entry].label.wrapping_add(n * step);
        }
    }

    /// Counts the labels from one entry to another. From an entry to itself is the whole circle.
    fn distance(&self, from: usize, to: usize) -> u64 {
        if from == to { u64::MAX } else { self.0[to].label.wrapping_sub(self.0[from].label) }
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::Index;

    use super::*;

    proptest! {
        /// More than 64 insertions at one place use up the labels there.
        #[test]
        fn ranks_grow_along_the_list(bursts in vec((any::<Index>(), 1..200_usize, any::<bool>()), 1..10)) {
            let (mut sequence, mut entries) = (Sequence::new(), vec![0]);
            for (place, count, is_forwards) in bursts {
                let start = place.index(entries.len());
                for n in 0..count {
                    let at = if is_forwards { start + n } else { start };
                    entries.insert(at + 1, sequence.insert_after(entries[at]));
                }
                prop_assert!(entries.is_sorted_by(|a, b| sequence.next(*a) == *b && sequence.rank(*a) < sequence.rank(*b)));
            }
        }
    }
}
