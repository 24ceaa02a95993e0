//! Rules for practice 1, "Design for failure": what fails together because it shares a machine, a zone, a region or an account.

use super::failure::is_stated_single;
use super::report_missing;
use crate::Element;
use crate::analysis::RuleInput;
use crate::faults::Role;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::sentence::{agree, describe_effect, list_components};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F102",
        severity: Severity::Error,
        title: "Shared fate",
        why: "Replicas and alternatives help only if they do not fail together.",
        fix: "Move a replica or an alternative out of that zone, so that enough are left without it.",
        source: "AWS Well-Architected Framework, Reliability Pillar, REL 10",
        find: shared_fate,
    },
    Rule {
        id: "F109",
        severity: Severity::Note,
        title: "No zone given",
        why: "A component without a zone appears to survive every zone failure.",
        fix: "Name its zones: in eu-1 eu-2.",
        source: "AWS Well-Architected Framework, Reliability Pillar, REL 10",
        find: missing_zones,
    },
];

/// Returns for each zone whether it is like one machine: nothing in it has a replica in another zone.
pub(super) fn machines(input: &RuleInput) -> Vec<bool> {
    let mut is_machine = vec![true; input.model.zones.len()];
    for replicas in input.faults().replicas.iter().filter(|replicas| replicas.only_zone().is_none()) {
        replicas.zones.iter().flat_map(|zone| &input.faults().enclosing[*zone]).for_each(|zone| is_machine[*zone] = false);
    }
    is_machine
}

/// It is an error if the zone stops a flow that was spread beyond it, because the other zones are then paid for in vain.
fn shared_fate(input: &RuleInput, findings: &mut Findings) {
    let (model, faults, is_machine) = (input.model, input.faults(), machines(input));
    for (zone, impact) in input.zones.iter().enumerate().filter(|(_, impact)| !impact.stops.is_empty()) {
        let (element, name) = (Element::Zone(zone), model.zones[zone].title());
        let is_inside = |other: &usize| faults.enclosing[*other].contains(&zone);
        let struck = faults.struck[model.components.len() + zone].iter().copied().filter(|node| *node < model.components.len());
        let struck: Vec<usize> = struck.filter(|one| input.components[*one].affects_flows()).collect();
        let stops = |one: usize, flow: &usize| input.components[one].stops.binary_search(flow).is_ok();
        let is_covered = |flow: &usize| is_machine[zone] && struck.iter().any(|one| is_stated_single(input, *one) && stops(*one, flow));
        let new: Vec<usize> = struck.iter().copied().filter(|one| !is_reported_elsewhere(input, *one, zone)).collect();
        let flows: Vec<usize> =
            impact.stops.iter().copied().filter(|flow| new.iter().any(|one| stops(*one, flow)) && !is_covered(flow)).collect();
        if !flows.is_empty() {
            let causes: Vec<usize> = new.into_iter().filter(|one| flows.iter().any(|flow| stops(*one, flow))).collect();
            let is_placed_here = |one: &usize| faults.replicas[*one].zones.iter().any(is_inside);
            let reaches_beyond =
                |one: usize| !faults.replicas[one].zones.iter().all(is_inside) && flows.iter().any(|flow| stops(one, flow));
            let is_spread = causes.iter().any(is_placed_here) && (0..model.components.len()).any(reaches_beyond);
            let reason = if !causes.iter().all(is_placed_here) {
                agree(causes.len(), "fails with it", "fail with it")
            } else if causes.iter().all(|one| faults.replicas[*one].zones.iter().all(is_inside)) {
                agree(causes.len(), "has all its replicas there", "have all their replicas there")
            } else {
                agree(causes.len(), "has too few replicas left", "have too few replicas left")
            };
            let message = format!(
                "If “{name}” fails, {}, because {} {reason}.",
                describe_effect(model, &flows, &[]),
                list_components(model, &causes)
            );
            findings.add(element, message).concerns(&flows).severity = if is_spread { Severity::Error } else { Severity::Warning };
            continue;
        }
        // No required component is lost, so the zone takes all alternatives of some need. A zone inside it may do that already.
        let is_inner =
            |other: usize, flow: &usize| other != zone && is_inside(&other) && input.zones[other].stops.binary_search(flow).is_ok();
        let is_new =
            |flow: &usize| !struck.iter().any(|one| stops(*one, flow)) && !(0..model.zones.len()).any(|other| is_inner(other, flow));
        let flows: Vec<usize> = impact.stops.iter().copied().filter(is_new).collect();
        if let Some(flow) = flows.first() {
            let causes = list_components(model, &input.graph.causes(*flow, Role::Required, &faults.lost(&[element])).components(faults));
            let message = format!("If “{name}” fails, {}, because {causes} fail together with it.", describe_effect(model, &flows, &[]));
            findings.add(element, message).concerns(&flows);
        }
    }
}

/// Returns whether another finding, or another design, already answers for the loss of a component with a zone.
fn is_reported_elsewhere(input: &RuleInput, component: usize, zone: usize) -> bool {
    let (model, faults) = (input.model, input.faults());
    let zones = distinct(faults.replicas[component].zones.clone());
    let is_inner = |failure: &usize| matches!(faults.element(*failure), Element::Zone(other) if other != zone && faults.enclosing[other].contains(&zone));
    let loses_majority =
        model.needs_majority(component) && zones.contains(&zone) && (zones.len() > 1 || faults.replicas[component].count == 2);
    model.components[component].notes.is_set(Property::See)
        || is_stated_single(input, component)
        || loses_majority
        || faults.nodes[component].struck_by.iter().any(is_inner)
}

fn missing_zones(input: &RuleInput, findings: &mut Findings) {
    let has_place =
        |one: usize| input.faults().hosts[one].is_some() || !input.faults().replicas[one].shared.is_empty() || input.model.is_hosted(one);
    let is_needed = |one: &usize| !input.components[*one].stops.is_empty() && !has_place(*one);
    if !input.model.zones.is_empty() {
        report_missing(
            input,
            Property::In,
            (0..input.components.len()).filter(is_needed).collect(),
            ["which zones it runs in", "which zones they run in"],
            findings,
        );
    }
}
