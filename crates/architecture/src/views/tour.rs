//! A flow, explained step by step: what happens at each arrow, what else it needs, and which arrows do not count for it.

use crate::analysis::Analysis;
use crate::delivery::describe_delay;
use crate::diagram::FlowHighlight;
use crate::faults::{Link, Role};
use crate::graph::distinct;
use crate::loss::{DependencyGraph, FlowHealth};
use crate::property::Property;
use crate::sentence::{format_duration, list_components, list_elements};
use crate::walk::later_hops;
use crate::{DependencyMode, Element, Model};

pub struct Tour {
    pub highlight: FlowHighlight,
    /// Two sentences for each arrow.
    pub steps: Vec<String>,
    /// Sentences about the whole flow.
    pub summary: Vec<String>,
}

impl Tour {
    /// Explains a flow. `current` is the index of the arrow to highlight.
    pub fn new(model: &Model, analysis: &Analysis, flow: usize, current: Option<usize>) -> Self {
        let graph = DependencyGraph::new(model);
        let (faults, declared, needs) = (&graph.faults, &model.flows[flow], graph.needs(flow, Role::Later));
        let needed = needs.required.iter().chain(&needs.alternatives).filter_map(|node| faults.nodes[*node].part.component());
        let needed = distinct(needed.chain(declared.steps.iter().copied()).collect());

        let unnamed: Vec<usize> = needed.iter().copied().filter(|component| !declared.steps.contains(component)).collect();
        let is_left_out = |call: &usize| graph.walks[flow].roles[*call] == Role::Unused && faults.links[*call] == Link::Call;
        let left_out = needed.iter().flat_map(|component| &faults.outgoing[*component]).copied().filter(is_left_out);
        let left_out: Vec<Element> = left_out.map(Element::Dependency).collect();
        let summary = [
            (!unnamed.is_empty()).then(|| format!("Besides its steps, it relies on {}.", list_components(model, &unnamed))),
            (!left_out.is_empty()).then(|| format!("Counted only for other flows: {}.", list_elements(model, &left_out))),
        ];

        let steps = declared.hops.iter().zip(later_hops(faults, declared)).map(|(hop, is_later)| {
            let dependency = &model.dependencies[hop.dependency];
            let (from, to) = (model.components[dependency.from].title(), model.components[hop.to].title());
            let action = match (dependency.mode, dependency.notes.time(Property::Timeout)) {
                (DependencyMode::Send, _) => format!("sends to “{to}” without waiting"),
                (DependencyMode::Call, Some(timeout)) => format!("calls “{to}” and waits up to {}", format_duration(timeout)),
                (DependencyMode::Call, None) => format!("calls “{to}” and waits"),
            };
            let fallback = dependency.notes.word(Property::Fallback).filter(|_| dependency.notes.is_set(Property::Fallback));
            let effect = match (analysis.components[hop.to].on_flow(flow), fallback) {
                (FlowHealth::Stopped, _) => "stops".into(),
                (FlowHealth::Delayed, _) => describe_delay(model, flow, &[Element::Component(hop.to)]).into(),
                (_, Some(fallback)) => format!("goes on: {fallback}"),
                _ => "goes on".into(),
            };
            format!("{}“{from}” {action}. If “{to}” is down, the flow {effect}.", if is_later { "Later, " } else { "" })
        });
        let arrows = declared.hops.iter().map(|hop| (hop.dependency, hop.to)).collect();
        Self {
            highlight: FlowHighlight { arrows, current, needed },
            steps: steps.collect(),
            summary: summary.into_iter().flatten().collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse_model;

    #[test]
    fn a_tour_explains_each_step_and_what_is_left_out() {
        let text = "```architecture\nservice web \"Shop\"\nqueue jobs\nservice mail\ndatabase db\nexternal psp\nweb -> db, psp timeout 2s\n\
                    web ~> jobs\njobs ~> mail\nflow \"Thank\" web ~> jobs ~> mail\nflow \"Pay\" web -> psp";
        let model = parse_model(text).model;
        let tour = Tour::new(&model, &Analysis::new(&model), 0, Some(1));
        let expected = [
            "“Shop” sends to “jobs” without waiting. If “jobs” is down, the flow stops.",
            "Later, “jobs” sends to “mail” without waiting. If “mail” is down, the flow is delayed.",
        ];
        assert_eq!(tour.steps, expected);
        assert_eq!(tour.summary, ["Besides its steps, it relies on “db”.", "Counted only for other flows: “Shop -> psp”."]);
        assert_eq!(tour.highlight.needed, [0, 1, 2, 3]);
    }
}
