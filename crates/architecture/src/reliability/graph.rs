//! Algorithms on directed graphs stored as adjacency lists.

/// Appends every unseen node reachable from `start` to `found`, in depth-first post-order.
pub fn post_order(start: usize, leads_to: &[Vec<usize>], seen: &mut [bool], found: &mut Vec<usize>) {
    if std::mem::replace(&mut seen[start], true) {
        return;
    }
    // Uses an explicit stack, because a chain of thousands of nodes would overflow the call stack.
    let mut path = vec![(start, 0)];
    while let Some((node, next)) = path.last_mut() {
        let to = leads_to[*node].get(*next).copied();
        *next += 1;
        match to {
            Some(to) if !std::mem::replace(&mut seen[to], true) => path.push((to, 0)),
            Some(_) => {}
            None => found.extend(path.pop().map(|(node, _)| node)),
        }
    }
}

/// Returns the strongly connected components in topological order (S. Kosaraju, 1978).
pub fn strongly_connected(leads_to: &[Vec<usize>]) -> Vec<Vec<usize>> {
    let (mut seen, mut finished) = (vec![false; leads_to.len()], Vec::new());
    (0..leads_to.len()).for_each(|start| post_order(start, leads_to, &mut seen, &mut finished));
    let mut comes_from = vec![Vec::new(); leads_to.len()];
    for (from, to) in leads_to.iter().enumerate() {
        for to in to {
            comes_from[*to].push(from);
        }
    }
    seen.fill(false);
    let mut ring_of = |start: &usize| {
        let mut ring = Vec::new();
        post_order(*start, &comes_from, &mut seen, &mut ring);
        ring
    };
    finished.iter().rev().map(&mut ring_of).filter(|ring| !ring.is_empty()).collect()
}

/// Sorts and deduplicates. A `BTreeSet` would make the browser's wasm module larger.
pub fn distinct(mut numbers: Vec<usize>) -> Vec<usize> {
    numbers.sort_unstable();
    numbers.dedup();
    numbers
}

/// Returns the places of some numbers, from the largest number down. Equal ones keep their order.
pub fn largest_first(numbers: impl Iterator<Item = usize>) -> Vec<usize> {
    // Triples are what the parser sorts too, and each further type to sort makes the browser's wasm module larger.
    let mut keys: Vec<(usize, usize, usize)> = numbers.enumerate().map(|(place, number)| (usize::MAX - number, place, 0)).collect();
    keys.sort_unstable();
    keys.into_iter().map(|(_, place, _)| place).collect()
}
