//! Finds what stands under what, from the depth of each line.

/// Returns the position of each line's parent, which is the nearest one before it that is less deep and can have children.
pub fn find_parents(lines: impl Iterator<Item = (usize, bool)>) -> Vec<Option<usize>> {
    let (mut open, mut parents): (Vec<(usize, usize)>, _) = (Vec::new(), Vec::new());
    for (position, (depth, can_have_children)) in lines.enumerate() {
        open.truncate(open.partition_point(|(outer, _)| *outer < depth));
        parents.push(open.last().map(|(_, parent)| *parent));
        if can_have_children {
            open.push((depth, position));
        }
    }
    parents
}
