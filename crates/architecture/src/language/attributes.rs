//! The attributes that a statement gives an element besides its names.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::property::{Property, Value};
use crate::span::Span;

/// An element's properties, acceptances and position in the text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Attributes {
    /// The statement, including its continuation lines.
    pub span: Span,
    pub values: BTreeMap<Property, Value>,
    pub accepted: Vec<Acceptance>,
    /// Whether it has no line of its own. The span is then its first mention.
    pub is_implied: bool,
}

/// `# accept F101: the shop is closed at night`
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acceptance {
    /// The id of the rule whose finding is accepted.
    pub rule: String,
    pub reason: String,
    /// The position of the comment.
    pub span: Span,
}

impl Acceptance {
    /// Returns the message for an acceptance that matches no finding.
    pub fn unused_message(&self) -> String {
        format!("{} is accepted here, but there is no such finding. Remove this comment.", self.rule)
    }
}

impl Attributes {
    /// Returns whether a property is set to anything other than `none`.
    pub fn is_set(&self, property: Property) -> bool {
        match self.values.get(&property) {
            Some(Value::Word(word)) => word != "none",
            Some(Value::Words(words)) => words != &["none"],
            other => other.is_some(),
        }
    }

    /// Returns whether the text states that there is none, which is different from saying nothing.
    pub fn is_none(&self, property: Property) -> bool {
        self.values.contains_key(&property) && !self.is_set(property)
    }

    /// Returns whether a comment accepts the findings of a rule here.
    pub fn accepts(&self, rule: &str) -> bool {
        self.accepted.iter().any(|acceptance| acceptance.rule == rule)
    }

    /// Returns the value of a numeric property.
    pub fn count(&self, property: Property) -> Option<u32> {
        if let Some(Value::Count(count)) = self.values.get(&property) { Some(*count) } else { None }
    }

    /// Returns the value of a percentage property as a fraction from 0 to 1.
    pub fn fraction(&self, property: Property) -> Option<f64> {
        if let Some(Value::Percent(percent)) = self.values.get(&property) { Some(percent / 100.0) } else { None }
    }

    /// Returns the value of a duration property.
    pub fn time(&self, property: Property) -> Option<Duration> {
        if let Some(Value::Time(time)) = self.values.get(&property) { Some(*time) } else { None }
    }

    /// Returns the value of a single-word property.
    pub fn word(&self, property: Property) -> Option<&str> {
        if let Some(Value::Word(word)) = self.values.get(&property) { Some(word) } else { None }
    }

    /// Returns the value of a multi-word property; empty if it is not set.
    pub fn words(&self, property: Property) -> &[String] {
        if let Some(Value::Words(words)) = self.values.get(&property) { words } else { &[] }
    }
}
