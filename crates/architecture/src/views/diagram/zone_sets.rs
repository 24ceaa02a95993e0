//! Groups the components that are in the same zones, and names each group.

use crate::Model;
use crate::layout::Groups;

/// A label is cut after this many characters, because every group that has the zone repeats it.
const MAX_LABEL: usize = 60;

pub struct ZoneSets {
    /// The label or name of each zone.
    pub titles: Vec<String>,
    /// The zones of each group.
    pub sets: Vec<Vec<usize>>,
    pub groups: Groups,
}

impl ZoneSets {
    pub fn new(model: &Model) -> Self {
        let cut =
            |label: &String| label.char_indices().nth(MAX_LABEL).map_or_else(|| label.clone(), |(end, _)| format!("{}…", &label[..end]));
        let titles = model.zones.iter().map(|zone| zone.label.as_ref().map_or_else(|| zone.name.clone(), cut)).collect();
        let mut all = Self { titles, sets: Vec::new(), groups: Groups::default() };
        for component in 0..model.components.len() {
            let zones: Vec<usize> = model.replicas_by_zone(component).into_iter().map(|(zone, _)| zone).collect();
            let group = (!zones.is_empty()).then(|| all.sets.iter().position(|set| *set == zones).unwrap_or(all.sets.len()));
            all.groups.of_boxes.push(group);
            if group == Some(all.sets.len()) {
                let titles: Vec<&str> = zones.iter().map(|zone| all.titles[*zone].as_str()).collect();
                all.groups.names.push(titles.join(all.separator(&zones)));
                all.sets.push(zones);
            }
        }
        all
    }

    /// Returns what stands between these zones in a list: a comma, unless a label has one.
    pub fn separator(&self, zones: &[usize]) -> &'static str {
        if zones.iter().any(|zone| self.titles[*zone].contains(',')) { "; " } else { ", " }
    }
}
