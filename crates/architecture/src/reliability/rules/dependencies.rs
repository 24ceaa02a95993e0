//! Rules for practice 4, "Minimise dependencies": cycles, long chains, fan-out, shared stores and ownership.

use super::{program_of, report_missing};
use crate::analysis::RuleInput;
use crate::calls::Chain;
use crate::faults::{Link, Role};
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::sentence::{format_chain, list_components, list_elements, list_quoted};
use crate::{ComponentKind, Element, Flow, Hop};

/// The longest chain of calls that is not reported.
const MAX_CHAIN_LENGTH: u64 = 4;
/// The largest number of hard dependencies that is not reported.
const MAX_HARD_DEPENDENCIES: usize = 7;

pub const RULES: &[Rule] = &[
    Rule {
        id: "F401",
        severity: Severity::Error,
        title: "Call cycle",
        why: "None of these components can be released, started or understood alone, and under load they block each other.",
        fix: "Turn one of the calls into a message (~>), or move what they share into a new component.",
        source: "R. Martin, Agile Software Development, 2002, “The Acyclic-Dependencies Principle”",
        find: call_cycles,
    },
    Rule {
        id: "F402",
        severity: Severity::Warning,
        title: "Long chain of calls",
        why: "Every call adds latency and another way to fail.",
        fix: "Fetch the data earlier, cache it closer to the caller, or send a message where no one needs the response.",
        source: "J. Dean and L. Barroso, “The Tail at Scale”, 2013",
        find: long_chains,
    },
    Rule {
        id: "F403",
        severity: Severity::Warning,
        title: "Too many dependencies",
        why: "It fails when any of them fails: ten dependencies at 99.9% availability give only 99%.",
        fix: "Add a fallback for each dependency that it can do without for a while.",
        source: "J. Dean and L. Barroso, “The Tail at Scale”, 2013",
        find: too_many_dependencies,
    },
    Rule {
        id: "F404",
        severity: Severity::Warning,
        title: "Store shared by several teams",
        why: "Its tables become an undocumented contract that no team can change alone.",
        fix: "Access it only through its owner's service, or give each team its own copy of the data it needs.",
        source: "S. Newman, Building Microservices, 2021",
        find: shared_stores,
    },
    Rule {
        id: "F405",
        severity: Severity::Note,
        title: "No owner",
        why: "Without an owner, an outage starts with a search for someone to fix it.",
        fix: "Name a group: owner @payments.",
        source: "M. Skelton and M. Pais, Team Topologies, 2019",
        find: unowned,
    },
    Rule {
        id: "F406",
        severity: Severity::Warning,
        title: "Deprecated dependency",
        why: "Every new user makes a deprecated component harder to remove.",
        fix: "Use its replacement, or record when this dependency will end.",
        source: "T. Winters and others, Software Engineering at Google, 2020, ch. 15",
        find: deprecated_dependencies,
    },
];

fn call_cycles(input: &RuleInput, findings: &mut Findings) {
    for cycle in &input.calls.cycles {
        // Sorted in text order, so that the finding stays on the same element when other lines change.
        let cycle = distinct(cycle.clone());
        let Some(&first) = cycle.iter().find(|member| input.model.is_ours(**member)) else { continue };
        let (element, names) = (Element::Component(first), list_components(input.model, &cycle));
        if input.calls.is_circled[input.calls.group_of[first]] {
            // A proxy or a message server that flows pass twice on purpose joins many harmless ways into one cycle.
            if input.model.flows.iter().any(|flow| returns_to(flow, &cycle)) {
                let message = format!("{names} call each other. Flows show some of the ways back, but not where the others end.");
                findings.add(element, message).severity = Severity::Warning;
            } else {
                findings.add(element, format!("{names} wait for each other in a cycle, within one request."));
            }
        } else if cycle.iter().any(|member| program_of(input, *member) != program_of(input, first)) {
            findings.add(element, format!("{names} call each other, though no request goes round without end.")).severity =
                Severity::Warning;
        }
    }
}

/// Returns whether a flow comes back to one of these components, which are sorted, on one of its branches.
fn returns_to(flow: &Flow, components: &[usize]) -> bool {
    let is_return =
        |hop: &Hop| std::iter::successors(hop.previous, |hop| flow.hops[*hop].previous).any(|before| flow.hops[before].to == hop.to);
    flow.hops.iter().any(|hop| components.binary_search(&hop.to).is_ok() && is_return(hop))
}

fn long_chains(input: &RuleInput, findings: &mut Findings) {
    for Chain { weight, path, .. } in input.calls.longest.iter().flatten().filter(|chain| chain.weight > MAX_CHAIN_LENGTH) {
        // The way in from a client and the last call to a store are part of every design.
        let services = path.iter().filter(|one| input.model.components[**one].kind == ComponentKind::Service).count();
        let severity = if services as u64 > MAX_CHAIN_LENGTH + 1 { Severity::Warning } else { Severity::Note };
        findings
            .add(
                Element::Component(path[0]),
                format!("One request waits for {weight} calls in a row: {}.", format_chain(input.model, path)),
            )
            .severity = severity;
    }
    let chain_from = |start| if let Element::Component(start) = start { input.calls.longest[start].as_ref() } else { None };
    let entry = |start| chain_from(start).map(|chain| chain.path[1]).filter(|entry| input.model.is_ours(*entry)).map(Element::Component);
    findings.group(2, &entry, &|_, starts, _| {
        let longest = starts.iter().filter_map(|start| chain_from(*start)).max_by_key(|chain| chain.weight);
        let (weight, path) = longest.map_or((0, &[][..]), |chain| (chain.weight, &chain.path));
        format!(
            "Requests from {} wait for up to {weight} calls in a row: {}.",
            list_elements(input.model, starts),
            format_chain(input.model, path)
        )
    });
}

fn too_many_dependencies(input: &RuleInput, findings: &mut Findings) {
    let is_required = |one: &&usize| input.graph.general.roles[**one] == Role::Required && input.faults().links[**one] == Link::Call;
    for (one, component) in input.model.components.iter().enumerate() {
        let needs = input.faults().outgoing[one].iter().filter(is_required).count();
        if needs > MAX_HARD_DEPENDENCIES {
            findings.add(Element::Component(one), format!("“{}” goes down if any of its {needs} dependencies does.", component.title()));
        }
    }
}

fn shared_stores(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let mut owners: Vec<Vec<&str>> = vec![Vec::new(); model.components.len()];
    for dependency in &model.dependencies {
        for to in &dependency.to {
            let owner = model.owner(dependency.from).filter(|owner| !owners[*to].contains(owner));
            owners[*to].extend(owner);
        }
    }
    for (one, (store, owners)) in model.components.iter().zip(owners).enumerate() {
        if store.kind.is_source_of_truth() && owners.len() > 1 {
            findings
                .add(Element::Component(one), format!("Components owned by {} use “{}” directly.", list_quoted(&owners), store.title()));
        }
    }
}

fn unowned(input: &RuleInput, findings: &mut Findings) {
    report_missing(input, Property::Owner, (0..input.model.components.len()).collect(), ["who owns it", "who owns them"], findings);
}

fn deprecated_dependencies(input: &RuleInput, findings: &mut Findings) {
    let components = &input.model.components;
    for (number, dependency) in input.model.dependencies.iter().enumerate() {
        let (from, mut to) = (&components[dependency.from], dependency.to.iter().map(|to| &components[*to]));
        let old = to.find(|to| to.notes.is_set(Property::Deprecated)).filter(|_| !from.notes.is_set(Property::Deprecated));
        if let Some(old) = old {
            findings.add(Element::Dependency(number), format!("“{}” depends on “{}”, which is deprecated.", from.title(), old.title()));
        }
    }
}
