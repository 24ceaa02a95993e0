//! A comparison as text, shared by the command line, the review, e-mails and decisions.

use std::fmt;

use super::{Difference, FindingSummary, ModelChange, ModelComparison};
use crate::overview::list_unfilled;
use crate::question::FirstQuestions;
use crate::sentence::{NEARLY_ALWAYS, format_percent, format_range};

impl ModelComparison {
    /// Returns one line per difference, apart from the failures: first the changes, then their effects.
    pub fn lines(&self) -> Vec<String> {
        let Self { changes, appeared, vanished, accepted, availability, blast_radius, .. } = self;
        let finding = |what: &str, FindingSummary { id, element, says, .. }: &FindingSummary| format!("{what}: {id} {element}: {says}");
        let share = |(least, most): (f64, f64)| {
            if least == 0.0 {
                return if most > NEARLY_ALWAYS { "unknown".into() } else { format_range((least, most)) };
            }
            let (least, most) = (format_percent(least), format_percent(most));
            if least == most { most } else { format!("{least} to {most}") }
        };
        let mut lines: Vec<String> = changes.iter().map(ToString::to_string).collect();
        lines.extend(stated(appeared).map(|summary| finding("new finding", summary)));
        let mut first = FirstQuestions::default();
        let asked = appeared.iter().filter(|summary| summary.topic.is_some_and(|topic| first.admit(topic)));
        let questions = asked.filter_map(|summary| summary.question.as_ref());
        lines.extend(questions.map(|question| format!("new question: {question}")));
        let unfilled = list_unfilled(&|what| appeared.iter().any(|summary| summary.unfilled == Some(what)));
        lines.extend(unfilled.map(|list| format!("not filled in: {list}")));
        lines.extend(stated(vanished).map(|summary| finding("no longer", summary)));
        lines.extend(accepted.iter().map(|summary| finding("accepted", summary)));
        for Difference { element, before, after } in availability {
            let (before, after) = (share(*before), share(*after));
            lines.extend((before != after).then(|| format!("availability of {element}: {before} → {after}")));
        }
        for Difference { element, before, after } in blast_radius {
            lines.push(format!("blast radius of {element}: {before} → {after} other components"));
        }
        lines
    }

    /// Summarises the comparison: “3 changes, 1 new finding”.
    pub fn summary(&self) -> String {
        let counts = [
            (self.changes.len(), "change", "changes"),
            (stated(&self.appeared).count(), "new finding", "new findings"),
            (stated(&self.vanished).count(), "finding fixed", "findings fixed"),
            (self.accepted.len(), "finding accepted", "findings accepted"),
        ];
        let counts = counts.into_iter().filter(|(count, ..)| *count > 0);
        counts.map(|(count, one, several)| format!("{count} {}", if count == 1 { one } else { several })).collect::<Vec<_>>().join(", ")
    }
}

/// Leaves out the findings that rest on silence.
fn stated(findings: &[FindingSummary]) -> impl Iterator<Item = &FindingSummary> {
    findings.iter().filter(|summary| summary.question.is_none() && summary.unfilled.is_none())
}

impl ModelChange {
    /// Returns + for added, − for removed or ~ for changed.
    pub fn sign(&self) -> char {
        match (self.property, &self.before) {
            (Some(_), _) => '~',
            (None, None) => '+',
            (None, Some(_)) => '−',
        }
    }
}

impl fmt::Display for ModelChange {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { noun, element, property, before, after } = self;
        // The system's `element` is empty, because its name may be what changed.
        let what = format!("{} {noun} {element}", self.sign());
        out.write_str(what.trim_end())?;
        let value = |value: &Option<String>| value.clone().unwrap_or_else(|| "not set".into());
        property.map_or(Ok(()), |property| write!(out, ": {property} {} → {}", value(before), value(after)))
    }
}
