//! Components of different systems that have the same name. The map keeps them apart, and offers to show them as one.

use model::architecture::ArchitectureLink;
use model::map::{MapQuery, MapRow, MapView};
use model::name_list::NameList;

use super::{Map, list_of};

impl Map<'_> {
    /// Lists the namesakes of the components that the page shows.
    pub(super) fn add_namesakes(&self, view: &mut MapView, shown: &[usize]) {
        let mut namesakes = Vec::from_iter(self.joined.namesakes());
        namesakes.retain(|(_, components)| components.iter().any(|component| shown.binary_search(component).is_ok()));
        let joining =
            |component: &str, join: NameList| self.link(&MapQuery { component: component.into(), without: NameList::default(), join });
        let row = |(name, components): &(&str, Vec<usize>)| {
            let designs: Vec<usize> =
                components.iter().flat_map(|one| &self.joined.component_sources[*one]).map(|(design, _)| *design).collect();
            let (designs, count) = (self.numbers(&designs), components.len());
            let join = self.query.join.with(name);
            let says =
                format!("{count} components have this name. If they are the same, add “see D-{}” to the line in the others.", designs[0]);
            MapRow { name: format!("Show “{name}” as one"), link: joining(name, join), says, designs }
        };
        view.lists.extend(list_of("Same name, different systems", &namesakes, row));
        if !self.query.join.names().is_empty() {
            view.differences.push("Components of different systems are shown as one here, although no design says that they are.".into());
            view.switches.push(ArchitectureLink {
                words: "Keep systems apart".into(),
                href: joining(&self.query.component, NameList::default()),
                current: true,
            });
        } else if !namesakes.is_empty() {
            let name = components_name(self, shown);
            view.switches.push(ArchitectureLink { words: "Join all by name".into(), href: joining(name, "*".into()), current: false });
        }
    }
}

/// Returns the search that finds the same components once they are joined.
fn components_name<'a>(map: &'a Map, shown: &[usize]) -> &'a str {
    if let [only] = shown { map.joined.own_name(*only) } else { &map.query.component }
}
