//! Switching components and zones off on the map, and the availability of flows across designs.

use std::cell::LazyCell;
use std::cmp::Reverse;

use architecture::Element;
use architecture::availability::Availability;
use architecture::loss::{DependencyGraph, FlowHealth};
use architecture::overview::describe_needs;
use architecture::sentence::{format_objective, format_range};
use model::architecture::ArchitectureLink;
use model::map::{MapList, MapQuery, MapRow, MapView};

use super::{Map, list_of};
use crate::drawings::architectures::simulation::{describe_health, summarise};

impl Map<'_> {
    /// Adds the switches for the selected component, the zones and whatever is off, and what happens to the flows.
    pub(super) fn add_rehearsal(&self, view: &mut MapView, selected: Option<usize>) {
        let (model, off) = (&self.joined.model, &self.simulation.off);
        let mut elements: Vec<Element> =
            selected.map(Element::Component).into_iter().chain((0..model.zones.len()).map(Element::Zone)).collect();
        elements.extend(off.iter().filter(|element| !elements.contains(element)).collect::<Vec<_>>());
        view.switches.extend(elements.into_iter().map(|element| self.switch(element)));

        let mut flows: Vec<usize> = (0..model.flows.len()).collect();
        let list = if !off.is_empty() {
            view.says.push(summarise(model, &self.simulation));
            let health = &self.simulation.outcome.flows;
            flows.retain(|flow| health[*flow] != FlowHealth::Works);
            flows.sort_by_key(|flow| Reverse(health[*flow]));
            view.says.extend(flows.is_empty().then(|| "No flow is affected.".into()));
            let effect = |flow: usize| {
                format!("It {}. {}", describe_health(model, &self.simulation, flow).1, self.simulation.explanations[flow].join(" "))
            };
            list_of("Affected flows", &flows, |flow| self.flow_row(*flow, effect(*flow)))
        } else if self.query.component.trim().is_empty() {
            self.list_flows(&flows)
        } else {
            None
        };
        view.lists.splice(..0, list);
    }

    /// Lists flows with their availability or, if the designs give no figures, with what they need.
    fn list_flows(&self, flows: &[usize]) -> Option<MapList> {
        let model = &self.joined.model;
        let graph = DependencyGraph::new(model);
        // On a graph of its own, because each graph has a limit on its work and the figures need theirs.
        let impacts = LazyCell::new(|| DependencyGraph::new(model).impacts().0);
        list_of("Flows", flows, |&flow| {
            let Availability { at_least, at_most, has_figures, .. } = Availability::compute(&graph, flow);
            let says = if has_figures {
                let objective = model.objective(flow).map_or_default(|share| format!(" (objective: {})", format_objective(share)));
                format!("Available {} of the time{objective}.", format_range((at_least, at_most)))
            } else {
                describe_needs(model, &impacts, flow).unwrap_or_else(|| "No single component's failure stops it.".into())
            };
            self.flow_row(flow, says)
        })
    }

    fn switch(&self, element: Element) -> ArchitectureLink {
        let (model, off) = (&self.joined.model, &self.simulation.off);
        let is_off = off.contains(&element);
        // A zone and a component of one name are switched together.
        let others = off.iter().copied().filter(|other| model.name(*other) != model.name(element)).chain((!is_off).then_some(element));
        let without = others.map(|other| model.name(other)).collect::<Vec<_>>().join(",");
        let title = if let Element::Component(component) = element { self.title(component) } else { model.title(element) };
        let words = format!("Switch {} {title}", if is_off { "on" } else { "off" });
        ArchitectureLink { words, href: self.link(&MapQuery { without: without.into(), ..self.query.clone() }), current: is_off }
    }

    fn flow_row(&self, flow: usize, says: String) -> MapRow {
        let flow = &self.joined.model.flows[flow];
        let number = self.team.accepted[flow.system].number;
        MapRow { name: flow.name.clone(), link: format!("/teams/{}/designs/{number}", self.team.team), says, designs: vec![number] }
    }
}
