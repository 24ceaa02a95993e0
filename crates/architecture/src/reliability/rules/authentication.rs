//! Rules for practice 3, "Solid foundation": what clients can reach without authenticating.

use crate::analysis::RuleInput;
use crate::calls::is_call;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::{distinct, post_order};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::list_components;
use crate::{ComponentKind, Element, Model};

pub const RULES: &[Rule] = &[Rule {
    id: "F302",
    severity: Severity::Note,
    title: "Entry point without authentication",
    why: "If a browser or an app can call it, anyone can.",
    fix: "Say how callers authenticate: auth oidc. If it is meant to be public, say auth none.",
    source: "OWASP Top 10, 2021, A07",
    find: unauthenticated_entries,
}];

const AUTHENTICATION: Choices =
    &[("Single sign-on", "auth oidc"), ("Session", "auth session"), ("Token", "auth token"), ("Open to anyone", "auth none")];

const NEEDS_NO_LIMITS: &str = "Make sure that it needs no limits.";

/// An entry point may leave authentication to the services behind it, as a load balancer does.
fn unauthenticated_entries(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let notes = |component: usize| &model.components[component].notes;
    let is_silent = |component: usize| model.is_ours(component) && !notes(component).values.contains_key(&Property::Auth);
    let is_service = |component: usize| model.components[component].kind == ComponentKind::Service;
    let is_public = |component: usize| notes(component).words(Property::Data) == ["public"];
    // For each component that does not authenticate, the services that it passes requests on to, and the stores that it uses.
    let (mut passes_to, mut stores_of) = (vec![Vec::new(); model.components.len()], vec![Vec::new(); model.components.len()]);
    for (_, call) in model.dependencies.iter().enumerate().filter(|(number, call)| is_call(input.faults(), *number) && is_silent(call.from))
    {
        passes_to[call.from].extend(call.to.iter().filter(|to| is_service(**to) || model.components[**to].kind == ComponentKind::Cache));
        stores_of[call.from]
            .extend(call.to.iter().copied().filter(|to| model.components[*to].kind.is_source_of_truth() && !is_public(*to)));
    }
    let is_open = |one: &usize| {
        is_silent(*one) && (!stores_of[*one].is_empty() || is_service(*one)) && !passes_to[*one].iter().any(|to| is_service(*to))
    };
    let calls = model.dependencies.iter().filter(|dependency| model.components[dependency.from].kind == ComponentKind::Client);
    for entry in distinct(calls.flat_map(|call| &call.to).copied().collect()).into_iter().filter(|entry| model.is_ours(*entry)) {
        let (element, name) = (Element::Component(entry), model.components[entry].title());
        let mut ask = |about: usize, stakes: Severity, message: String| {
            let finding = findings.add(element, message).concerns(&input.components[about].stops);
            finding.severity = stakes;
            finding.ask(
                Topic::Authentication,
                Element::Component(about),
                format!("How do callers of “{}” authenticate?", model.components[about].title()),
                AUTHENTICATION,
            );
        };
        if notes(entry).is_none(Property::Auth) {
            findings.add(element, format!("“{name}” is open to anyone, as it says.")).fix = NEEDS_NO_LIMITS;
        } else if is_open(&entry) || is_silent(entry) && passes_to[entry].is_empty() && !is_public(entry) {
            let stakes = if is_reached_after_sign_in(model, entry) { Severity::Note } else { Severity::Warning };
            ask(entry, stakes, format!("Clients call “{name}”, which does not say how they authenticate."));
        } else if input.graph.budget.spend(model.components.len() + model.dependencies.len()).is_some() {
            let mut behind = Vec::new();
            post_order(entry, &passes_to, &mut vec![false; passes_to.len()], &mut behind);
            let open: Vec<usize> = behind.iter().copied().filter(is_open).collect();
            let stores = || behind.iter().flat_map(|proxy| stores_of[*proxy].iter().map(move |store| (*proxy, *store)));
            if let Some(first) = open.first() {
                // A service without a store, such as one for static pages, may have nothing to protect.
                let guarded = open.iter().find(|one| !stores_of[**one].is_empty());
                let (about, stakes) = guarded.map_or((first, Severity::Note), |one| (one, Severity::Warning));
                let open = list_components(model, &open);
                ask(
                    *about,
                    stakes,
                    format!("Clients can reach {open} through “{name}”, and nothing on the way says how they authenticate."),
                );
            } else if let Some((proxy, store)) = stores().find(|(_, store)| !notes(*store).is_none(Property::Auth)) {
                let (title, store) = (model.components[proxy].title(), model.components[store].title());
                ask(
                    proxy,
                    Severity::Note,
                    format!("“{title}” leaves authentication to the services behind it, but also uses “{store}” itself."),
                );
            } else if let Some((_, store)) = stores().next() {
                let message = format!("“{}” is open to anyone through “{name}”, as it says.", model.components[store].title());
                findings.add(element, message).fix = NEEDS_NO_LIMITS;
            }
        }
    }
}

/// Returns whether flows pass a component, and each has passed one that authenticates before. That one may hand out a ticket or a signed link.
fn is_reached_after_sign_in(model: &Model, component: usize) -> bool {
    let mut earlier_steps =
        model.flows.iter().filter_map(|flow| Some(&flow.steps[..flow.steps.iter().position(|step| *step == component)?])).peekable();
    earlier_steps.peek().is_some()
        && earlier_steps.all(|steps| steps.iter().any(|step| model.components[*step].notes.is_set(Property::Auth)))
}
