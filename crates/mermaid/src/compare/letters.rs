//! Authors often letter their boxes anew after inserting one. A label that is unchanged and unique says better than an id which box is which.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Diagram, plain, split_keyword};

/// Statements that name boxes before their first colon.
const NAMING: [&str; 9] = ["style", "class", "click", "note", "activate", "deactivate", "destroy", "link", "links"];

/// Returns the old diagram with the ids that its boxes have in the new one. A box whose id has gone to another gets an unused id.
pub fn relettered(old: &Diagram, new: &Diagram) -> Diagram {
    let labelled = unique_labels(new);
    let mut ids: BTreeMap<&str, String> =
        unique_labels(old).into_iter().filter_map(|(label, id)| Some((id, (*labelled.get(&label)?).to_owned()))).collect();
    let mut taken: BTreeSet<String> = ids.values().cloned().collect();
    for part in &old.boxes {
        if !ids.contains_key(part.id.as_str()) && taken.contains(&part.id) {
            let mut id = part.id.clone();
            while taken.contains(&id) || old.index_of(&id).or(new.index_of(&id)).is_some() {
                id.push('0');
            }
            taken.insert(id.clone());
            ids.insert(&part.id, id);
        }
    }
    let rename = |id: &str| ids.get(id).map_or(id, String::as_str).to_owned();
    let mut diagram = old.clone();
    for part in diagram.boxes.iter_mut().chain(&mut diagram.arrows) {
        (part.id, part.target) = (rename(&part.id), part.target.as_deref().map(rename));
    }
    for other in diagram.others.iter_mut().filter(|other| NAMING.contains(&split_keyword(&other.text).0.to_ascii_lowercase().as_str())) {
        let (names, rest) = other.text.split_at(other.text.find([':', '"']).unwrap_or(other.text.len()));
        let words = names.split_inclusive([' ', '\t', ',']).map(|word| word.split_at(word.trim_end_matches([' ', '\t', ',']).len()));
        other.text = words.map(|(word, gap)| rename(word) + gap).collect::<String>() + rest;
    }
    diagram.indexes = diagram.boxes.iter().enumerate().map(|(index, part)| (part.id.clone(), index)).collect();
    diagram
}

/// Returns the id for each label that only one box has.
fn unique_labels(diagram: &Diagram) -> BTreeMap<String, &str> {
    let mut ids: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for part in &diagram.boxes {
        ids.entry(plain(&part.label)).or_default().push(&part.id);
    }
    ids.into_iter().filter(|(label, ids)| !label.is_empty() && ids.len() == 1).map(|(label, ids)| (label, ids[0])).collect()
}
