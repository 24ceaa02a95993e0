//! Evidence for an answer: a URL, or a heading, component or flow in the text.

use architecture::{Element, parse};
use model::error::{AppError, Result};
use model::practice::QuestionStatus;
use url::Url;

/// Longer than any URL that someone would paste.
const MAX_BYTES: usize = 1_000;

/// The names in a text that can be evidence, each with its anchor.
pub struct EvidenceTargets(Vec<(String, String)>);

impl EvidenceTargets {
    /// Collects a text's headings, then its components and flows, which link to the section that describes them.
    pub fn new(text: &str) -> Self {
        // Sections have no gaps, so an offset is in the first section that ends after it.
        let mut end = 0;
        let sections: Vec<(usize, String, String)> = crate::sections_with_anchors(text)
            .into_iter()
            .map(|(section, anchor)| {
                end += section.text.len();
                (end, section.heading, format!("#{}", anchor.unwrap_or_default()))
            })
            .collect();
        let model = parse::parse_model(text).model;
        let elements = model.elements().filter(|element| matches!(element, Element::Component(_) | Element::Flow(_)));
        let elements = elements.filter_map(|element| {
            let at = model.notes(element).span.from;
            sections.iter().find(|(end, ..)| at < *end).map(|(_, _, anchor)| (model.name(element), anchor.clone()))
        });
        let headings =
            sections.iter().filter(|(_, heading, _)| !heading.is_empty()).map(|(_, heading, anchor)| (heading.clone(), anchor.clone()));
        Self(headings.chain(elements).collect())
    }

    /// Returns the distinct names, sorted.
    pub fn names(&self) -> Vec<String> {
        let mut names: Vec<String> = self.0.iter().map(|(name, _)| name.clone()).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the link for a piece of evidence, or `None` if its target does not exist.
    fn find(&self, evidence: &str) -> Option<String> {
        let address = Url::parse(evidence).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
        let named = || self.0.iter().find(|(name, _)| name == evidence).map(|(_, anchor)| anchor.clone());
        address.map(String::from).or_else(named)
    }

    /// Adds the link to each answer's evidence.
    pub fn add_links(&self, mut statuses: Vec<QuestionStatus>) -> Vec<QuestionStatus> {
        for answer in statuses.iter_mut().flat_map(|statuses| &mut statuses.answers) {
            answer.link = self.find(&answer.evidence);
        }
        statuses
    }
}

/// Trims and validates evidence: it must be empty or have a target.
pub fn validate<'a>(evidence: &'a str, text: &str) -> Result<&'a str> {
    let evidence = evidence.trim();
    if evidence.is_empty() || evidence.len() <= MAX_BYTES && EvidenceTargets::new(text).find(evidence).is_some() {
        return Ok(evidence);
    }
    let message = "The text has no heading, component or flow with this name. Enter the exact name, or a link that starts with https://.";
    Err(AppError::invalid("evidence", message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evidence_is_an_address_or_something_that_the_text_names() {
        let model = "```architecture\nservice web\ndatabase ledger-db\nweb -> ledger-db\nflow \"Pay\" web\n```\n";
        let text = format!("Before.\n\n# Ledger\n\n## Storage\n\n{model}\n## After\n");
        let targets = EvidenceTargets::new(&text);
        assert_eq!(targets.names(), ["After", "Ledger", "Pay", "Storage", "ledger-db", "web"]);
        for (evidence, leads) in [
            ("Storage", Some("#s-storage")),
            ("ledger-db", Some("#s-storage")),
            ("Pay", Some("#s-storage")),
            ("https://example.org/runbook", Some("https://example.org/runbook")),
            ("javascript:alert(1)", None),
            ("storage", None),
            ("", None),
        ] {
            assert_eq!(targets.find(evidence).as_deref(), leads, "{evidence}");
        }
        assert_eq!(validate(" Storage ", &text), Ok("Storage"));
        assert_eq!(validate(" ", ""), Ok(""));
        assert!(validate("Elsewhere", &text).is_err());
    }
}
