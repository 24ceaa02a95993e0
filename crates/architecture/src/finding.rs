//! Findings, and the rules that produce them.

use serde::Serialize;

use super::analysis::RuleInput;
use super::attributes::Acceptance;
use super::graph::distinct;
use super::property::Property;
use super::{Element, Model};

/// The rules that only report a missing property, in the order in which one line lists them.
pub(crate) const UNFILLED: [(&str, &str); 12] = [
    ("F105", "timeouts"),
    ("F201", "guarantees"),
    ("F405", "owners"),
    ("F501", "metrics"),
    ("F502", "alerts"),
    ("F503", "objectives"),
    ("F207", "availabilities"),
    ("F109", "zones"),
    ("F111", "restore tests"),
    ("F303", "secret stores"),
    ("F304", "classes of data"),
    ("F305", "platforms"),
];

/// A check on a model, with its explanation.
pub struct Rule {
    /// Never changes, because `# accept` comments refer to it. The first digit is the practice.
    pub id: &'static str,
    /// That of most of its findings that rest on a stated fact.
    pub severity: Severity,
    pub title: &'static str,
    /// Why it matters.
    pub why: &'static str,
    /// How to fix it.
    pub fix: &'static str,
    /// The publication that it is based on.
    pub source: &'static str,
    pub find: fn(&RuleInput, &mut Findings),
}

/// The severity of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Must be fixed, or accepted with a reason, before anything is built.
    Error,
    /// Should be discussed.
    Warning,
    /// The model needs more detail.
    Note,
}

/// What a finding rests on. What the text does not say is unknown, so silence gives only notes.
#[derive(Clone)]
pub enum Basis {
    Stated,
    /// Silence about something that decides whether there is a problem.
    Question(Question),
    /// Silence about something that few designs state. It holds the plural of what is missing: “timeouts”.
    Unfilled(&'static str),
}

/// A question whose answers are words of the language.
#[derive(Clone)]
pub struct Question {
    pub asks: String,
    pub answers: &'static [Answer],
    /// The component whose line takes the answer.
    pub about: usize,
    /// The finding's severity after the worst answer.
    pub stakes: Severity,
}

#[derive(Serialize)]
pub struct Answer {
    pub label: &'static str,
    /// What it adds to the component's line.
    pub words: &'static str,
}

/// A problem that a rule found in one element.
#[derive(Clone)]
pub struct Finding {
    pub rule: &'static Rule,
    /// Together with the rule, identifies the finding across versions of a text.
    pub element: Element,
    /// A sentence or two about this occurrence.
    pub message: String,
    pub severity: Severity,
    pub basis: Basis,
    /// How to fix this occurrence.
    pub fix: &'static str,
    /// The flows that it concerns.
    pub flows: Vec<usize>,
    /// If it names the common cause of several findings, the element and message of each.
    pub includes: Vec<(Element, String)>,
    /// The comment that accepts it, if any.
    pub accepted: Option<Acceptance>,
}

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

    /// Replaces open findings that have the same cause by one on that cause, if there are at least `least`. Accepted ones stay as they are.
    pub fn group(&mut self, least: usize, cause_of: &dyn Fn(Element) -> Option<Element>, describe: DescribeGroup) {
        let all = std::mem::take(&mut self.list);
        let is_open = |finding: &Finding| finding.accepted.is_none() && finding.includes.is_empty();
        let mut causes: Vec<(Option<Element>, usize)> =
            all.iter().map(|one| cause_of(one.element).filter(|_| is_open(one))).zip(0..).collect();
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
            group.includes = members().map(|member| (member.element, member.message.clone())).collect();
            group.flows = flows;
        }
    }
}

impl Rule {
    /// Returns the title of the practice that the rule belongs to.
    pub fn practice(&self) -> &'static str {
        match self.id.as_bytes()[1] {
            b'0' => "The description itself",
            b'1' => "Design for failure",
            b'2' => "Choose consistency and availability",
            b'3' => "Solid foundation",
            b'4' => "Minimise dependencies",
            _ => "Monitor and measure",
        }
    }

    /// Returns what is missing, if the rule only reports that a property is not filled in.
    pub fn unfilled(&self) -> Option<&'static str> {
        UNFILLED.iter().find(|(id, _)| *id == self.id).map(|(_, what)| *what)
    }

    /// Returns whether it is about what flows share, which leads every report.
    pub fn is_about_sharing(&self) -> bool {
        matches!(self.id, "F114" | "F115")
    }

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
        findings.list
    }
}

impl Severity {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warning => "warning",
            Self::Note => "note",
        }
    }
}

impl Finding {
    /// Sets the flows that it concerns.
    pub(crate) fn concerns(&mut self, flows: &[usize]) -> &mut Self {
        self.flows = flows.to_vec();
        self
    }

    /// Sets a severity and a fix that differ from the rule's.
    pub(crate) fn advise(&mut self, severity: Severity, fix: &'static str) {
        (self.severity, self.fix) = (severity, fix);
    }

    /// Makes it a question about a component. The severity so far is what is at stake.
    pub(crate) fn ask(&mut self, about: usize, asks: String, answers: &'static [Answer]) {
        self.basis = Basis::Question(Question { asks, answers, about, stakes: self.severity });
        self.severity = Severity::Note;
    }

    pub fn question(&self) -> Option<&Question> {
        if let Basis::Question(question) = &self.basis { Some(question) } else { None }
    }

    /// Returns a number that is lower for a weightier finding. Among notes, questions come first and what is unfilled last.
    pub(crate) fn rank(&self) -> u8 {
        match (&self.basis, self.severity) {
            (Basis::Question(question), _) => 2 + question.stakes as u8,
            (Basis::Unfilled(_), _) => 6,
            (Basis::Stated, Severity::Note) => 5,
            (Basis::Stated, severity) => severity as u8,
        }
    }

    /// Returns whether it is an error that has not been accepted.
    pub fn is_open_error(&self) -> bool {
        self.severity == Severity::Error && self.accepted.is_none()
    }

    /// Returns its label for use in a sentence: Single point of failure (F101, ledger).
    pub fn name(&self, model: &Model) -> String {
        let Rule { id, title, .. } = self.rule;
        match model.title(self.element) {
            // The system may have no name.
            none if none.is_empty() => format!("{title} ({id})"),
            element => format!("{title} ({id}, {element})"),
        }
    }
}
