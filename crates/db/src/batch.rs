//! Helpers of the queries that serve one key as well as many.
//!
//! Those read their keys by `unnest((select $1))`, which hides how many there are. PostgreSQL would otherwise plan each call with few keys
//! anew, and that takes longer than running it. A lateral join with `offset 0` then looks each key up, instead of reading a whole table.

use std::collections::HashMap;
use std::hash::Hash;

/// Returns one field of each item, to bind as an array.
pub(crate) fn column<T, C>(items: &[T], field: impl Fn(&T) -> C) -> Vec<C> {
    items.iter().map(field).collect()
}

/// Gathers the values of each key in their order.
pub(crate) fn group<K: Eq + Hash, V>(rows: impl IntoIterator<Item = (K, V)>) -> HashMap<K, Vec<V>> {
    let mut groups: HashMap<K, Vec<V>> = HashMap::new();
    for (key, value) in rows {
        groups.entry(key).or_default().push(value);
    }
    groups
}
