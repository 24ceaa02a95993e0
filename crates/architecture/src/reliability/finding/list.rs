//! Running a rule: collecting its findings, and joining those that say the same.

use super::{Basis, Finding, OUT_OF_SCOPE, Rule, Severity};
use crate::analysis::RuleInput;
use crate::graph::distinct;
use crate::property::Property;
use crate::question::{Choices, Question, Topic};
use crate::sentence::list_elements;
use crate::{Element, Model};

/// The rules whose warnings differ in little but a name, so that one says it for all.
const REPETITIVE: [&str; 11] = ["F103", "F104", "F112", "F116", "F117", "F118", "F204", "F209", "F301", "F402", "F404"];

/// The findings of one rule so far.
pub struct Findings<'a> {
    model: &'a Model,
    rule: &'static Rule,
    list: Vec<Finding>,
}

/// Returns a group's message, given its cause and its findings' elements and flows.
type DescribeGroup<'a> = &'a dyn Fn(Element, &[Element], &[usize]) -> String;

impl Findings<'_> {
    /// Adds a finding with the rule's severity and fix, which the caller may change.
    pub fn add(&mut self, element: Element, message: String) -> &mut Finding {
        let Rule { id, severity, fix, .. } = *self.rule;
        let accepted = self.model.notes(element).accepted.iter().find(|acceptance| acceptance.rule == id).cloned();
        let basis = self.rule.unfilled().map_or(Basis::Stated, Basis::Unfilled);
        self.list.push(Finding {
            rule: self.rule,
            element,
            message,
            severity,
            basis,
            fix,
            flows: Vec::new(),
            includes: Vec::new(),
            accepted,
        });
        let last = self.list.len() - 1;
        &mut self.list[last]
    }

    /// Asks about a risk until a property answers. The last choice admits the risk and gives the finding, and the others rule it out.
    pub(crate) fn probe(
        &mut self,
        element: Element,
        message: String,
        flows: &[usize],
        (topic, about, asks): (Topic, Element, String),
        (property, choices): (Property, Choices),
    ) {
        let admits = |word| choices.last().is_some_and(|(_, words)| words.split(' ').nth(1) == Some(word));
        match self.model.notes(about).word(property) {
            None => self.add(element, message).concerns(flows).ask(topic, about, asks, choices),
            Some(word) if admits(word) => _ = self.add(element, message).concerns(flows),
            Some(_) => {}
        }
    }

    /// Stops asking about what is out of scope. It stays unknown, so the checklist does not take it for safe.
    fn fold_out_of_scope(&mut self) {
        let model = self.model;
        let is_out = |element| model.notes(element).is_set(Property::OutOfScope);
        for finding in &mut self.list {
            let starts_outside = |question: &Question| is_out(Element::Component(question.component(model)));
            if finding.question().is_some_and(|one| is_out(one.about) || matches!(one.about, Element::Dependency(_)) && starts_outside(one))
            {
                finding.basis = Basis::Unfilled(OUT_OF_SCOPE);
            }
        }
    }

    /// Replaces several open warnings by the weightiest, which names the others.
    pub(crate) fn say_once(&mut self, is_alike: &dyn Fn(&Finding) -> bool) {
        let is_warning = |one: &&Finding| one.severity == Severity::Warning && one.accepted.is_none() && is_alike(one);
        let Some(first) = self.list.iter().rev().filter(is_warning).max_by_key(|one| one.flows.len()).cloned() else { return };
        let model = self.model;
        self.group_by(2, &|one| is_warning(&one).then_some(first.element), &|_, elements, _| {
            let others: Vec<Element> = elements.iter().copied().filter(|other| *other != first.element).collect();
            format!("{} This warning also applies to {}.", first.message, list_elements(model, &others))
        });
    }

    /// Replaces open findings that have the same cause by one on that cause, if there are at least `least`. Accepted ones stay as they are.
    pub fn group(&mut self, least: usize, cause_of: &dyn Fn(Element) -> Option<Element>, describe: DescribeGroup) {
        self.group_by(least, &|finding| cause_of(finding.element).filter(|_| finding.includes.is_empty()), describe);
    }

    pub(crate) fn group_by(&mut self, least: usize, cause_of: &dyn Fn(&Finding) -> Option<Element>, describe: DescribeGroup) {
        self.fold_out_of_scope();
        let all = std::mem::take(&mut self.list);
        let is_open = |finding: &Finding| finding.accepted.is_none();
        let mut causes: Vec<(Option<Element>, usize)> = all.iter().map(|one| cause_of(one).filter(|_| is_open(one))).zip(0..).collect();
        causes.sort_unstable();
        for same in causes.chunk_by(|one, other| one.0 == other.0) {
            let members = || same.iter().map(|(_, number)| &all[*number]);
            let Some(cause) = same[0].0.filter(|_| same.len() >= least) else {
                self.list.extend(members().cloned());
                continue;
            };
            let elements: Vec<Element> = members().map(|member| member.element).collect();
            let flows = distinct(members().flat_map(|member| &member.flows).copied().collect());
            let group = self.add(cause, describe(cause, &elements, &flows));
            if let Some(worst) = members().min_by_key(|member| member.rank()) {
                group.advise(worst.severity, worst.fix);
                group.basis = worst.basis.clone();
            }
            for member in members() {
                group.includes.extend(member.includes.is_empty().then(|| (member.element, member.message.clone())));
                group.includes.extend_from_slice(&member.includes);
            }
            group.flows = flows;
        }
    }
}

impl Rule {
    /// Runs the rule. What another design describes is for that design to fix, but relying on it is not.
    pub fn findings(&'static self, input: &RuleInput) -> Vec<Finding> {
        let mut findings = Findings { model: input.model, rule: self, list: Vec::new() };
        (self.find)(input, &mut findings);
        let is_elsewhere = |component: usize| input.model.components[component].notes.is_set(Property::See) && !self.is_about_sharing();
        findings.list.retain(|finding| match finding.element {
            Element::Component(component) => !is_elsewhere(component),
            Element::Dependency(dependency) => !is_elsewhere(input.model.dependencies[dependency].from),
            Element::System | Element::Zone(_) | Element::Flow(_) => true,
        });
        findings.fold_out_of_scope();
        if REPETITIVE.contains(&self.id) {
            findings.say_once(&|_| true);
        }
        findings.list
    }
}
