//! Findings, and the rules that produce them.

use serde::Serialize;

use crate::analysis::RuleInput;
use crate::attributes::Acceptance;
use crate::question::{Choices, Question, Topic};
use crate::{Element, Model};

mod list;

pub use list::Findings;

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

/// What is missing where a question was answered with `out-of-scope`.
pub(crate) const OUT_OF_SCOPE: &str = "the lines marked out-of-scope";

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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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

    /// Returns whether it is about what flows share.
    pub fn is_about_sharing(&self) -> bool {
        matches!(self.id, "F114" | "F115")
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

    /// Makes it a question. The severity so far is what is at stake.
    pub(crate) fn ask(&mut self, topic: Topic, about: Element, asks: String, choices: Choices) {
        self.basis = Basis::Question(Question { topic, asks, about, stakes: self.severity, choices });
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

    /// Returns whether it states what flows share, which leads every report.
    pub fn is_leading(&self) -> bool {
        self.rule.is_about_sharing() && matches!(self.basis, Basis::Stated)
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
