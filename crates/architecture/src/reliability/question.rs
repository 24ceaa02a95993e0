//! The questions that silence raises, their answers, and which of them are asked first.

use serde::Serialize;

use crate::finding::{Finding, Severity};
use crate::graph::largest_first;
use crate::{Element, Model};

/// The most questions that are shown at first.
const MAX_QUESTIONS: usize = 3;

/// The answers that bring about what is at stake.
const WORST: [&str; 6] = ["replicas 1", "backup none", "idempotent none", "needs 2", "consistency strong", "delivery at-least-once"];

/// The label and the words of each answer.
pub(crate) type Choices = &'static [(&'static str, &'static str)];

/// What a question is about. What is peculiar to a design comes first, and what could be asked of any design last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    SharedProcess,
    Crowd,
    PromotedCopy,
    RepeatedEffect,
    FailingMessage,
    OutsideCall,
    EmptyCache,
    Takeover,
    RepeatedMessage,
    SharedStore,
    SharedLoad,
    StaleRead,
    DualWrite,
    HangingCall,
    Fallback,
    Spares,
    Authentication,
}

/// A question whose answers are words of the language.
#[derive(Clone)]
pub struct Question {
    pub topic: Topic,
    pub asks: String,
    /// The component, dependency or flow whose line takes the answer.
    pub about: Element,
    /// The finding's severity after the worst answer.
    pub stakes: Severity,
    pub(crate) choices: Choices,
}

#[derive(Serialize)]
pub struct Answer {
    pub label: String,
    /// What it adds to the line.
    pub words: &'static str,
}

impl Topic {
    /// Returns whether the topic needs a declared queue, cache, outside call or shared store. Other questions are mostly noise.
    fn is_asked_unprompted(self) -> bool {
        let is_about_queue = matches!(self, Self::RepeatedEffect | Self::RepeatedMessage | Self::FailingMessage | Self::DualWrite);
        is_about_queue || matches!(self, Self::EmptyCache | Self::OutsideCall | Self::Fallback | Self::SharedStore)
    }

    /// Returns the topic that stands for all that a reader would take for the same question.
    fn family(self) -> Self {
        match self {
            Self::PromotedCopy | Self::Takeover => Self::Spares,
            Self::RepeatedEffect => Self::RepeatedMessage,
            Self::HangingCall => Self::OutsideCall,
            Self::SharedLoad => Self::Crowd,
            other => other,
        }
    }
}

impl Question {
    /// Returns its answers. One that would be an error says so.
    pub fn answers(&self) -> Vec<Answer> {
        let answer = |&(label, words): &(&str, &'static str)| {
            let blocks = self.stakes == Severity::Error && WORST.contains(&words);
            Answer { label: [label, if blocks { " (blocks the merge until accepted)" } else { "" }].concat(), words }
        };
        self.choices.iter().chain(&[("Not part of this change", "out-of-scope")]).map(answer).collect()
    }

    /// Returns the component that it is about, or at which its arrow or flow starts.
    pub fn component(&self, model: &Model) -> usize {
        match self.about {
            Element::Component(component) => component,
            Element::Dependency(dependency) => model.dependencies[dependency].from,
            Element::Flow(flow) => model.flows[flow].steps[0],
            Element::System | Element::Zone(_) => 0,
        }
    }
}

/// Chooses the questions that are shown at first: a few or none, and no two alike.
#[derive(Default)]
pub struct FirstQuestions(Vec<Topic>);

impl FirstQuestions {
    /// Returns whether the next question, in the order of the analysis, is one of them.
    pub fn admit(&mut self, topic: Topic) -> bool {
        let family = topic.family();
        let is_admitted = topic.is_asked_unprompted() && self.0.len() < MAX_QUESTIONS && !self.0.contains(&family);
        self.0.extend(is_admitted.then_some(family));
        is_admitted
    }
}

/// Reorders the questions among sorted findings, so that every topic has its turn before one has a second.
pub(crate) fn take_turns(findings: &mut Vec<Finding>) {
    let Some(start) = findings.iter().position(|finding| finding.question().is_some()) else { return };
    let mut turns = [usize::MAX; Topic::Authentication as usize + 1];
    let order = largest_first(findings[start..].iter().map_while(|finding| {
        let turn = &mut turns[finding.question()?.topic.family() as usize];
        *turn -= usize::from(finding.accepted.is_none());
        Some(if finding.accepted.is_none() { *turn } else { 0 })
    }));
    let mut rest: Vec<Option<Finding>> = findings.drain(start..).map(Some).collect();
    let others = order.len()..rest.len();
    findings.extend(order.into_iter().chain(others).filter_map(|place| rest[place].take()));
}
