//! Recognises what design documents say about themselves, and not about their subject.

use super::Section;

const DECISIONS: [&str; 5] = ["decision", "the decision", "decision outcome", "decision summary", "decision and justification"];
const SUMMARIES: [&str; 5] = ["summary", "abstract", "tl;dr", "tldr", "executive summary"];

/// The names of fields and notes.
const FIELDS: &str = "status|state|date|start date|created|updated|last updated|author|authors|author(s)|owner|owners|deciders|reviewers|\
    approvers|stakeholders|consulted|informed|tags|version|feature name|issue|tracking issue|ticket|tickets|technical story|discussion|\
    supersedes|superseded by|metadata|contents|table of contents|toc|changelog|revision history|license|note|nb|important|warning|todo|\
    update|instructions|definitions|terminology|glossary";

/// How a status line or a template's instruction begins.
const OPENINGS: &str = "superseded by|superceded by|supersedes |replaced by|amended by|moved to|accepted on|approved by|approved on|\
    last updated|discussion at|describe |explain |briefly |fill in|replace this|delete this|remove this|this template|use this template|\
    one paragraph |a couple sentences|brief explanation|optional section";

pub(super) fn section(heading: &str) -> Section {
    let name = heading.trim_matches(|sign: char| !sign.is_alphabetic()).to_lowercase();
    if SUMMARIES.contains(&name.as_str()) {
        Section::Summary
    } else if DECISIONS.contains(&name.as_str()) {
        Section::Decision
    } else {
        Section::Other
    }
}

fn is_field(name: &str) -> bool {
    FIELDS.split('|').any(|field| name.trim().eq_ignore_ascii_case(field))
}

/// Returns a paragraph from its first line that is no field such as `Status: Accepted`; `None` if all of it belongs to fields.
pub(super) fn without_fields(paragraph: &str) -> Option<&str> {
    let mut rest = paragraph.trim();
    loop {
        let (line, next) = rest.split_once('\n').unwrap_or((rest, ""));
        let Some((name, value)) = line.split_once(':').filter(|(name, _)| name.split_whitespace().count() <= 4) else { return Some(rest) };
        let is_short = value.split_whitespace().count() <= 5;
        match (is_field(name), is_short) {
            // A note goes on in the next lines.
            (true, false) => return None,
            (false, false) => return Some(rest),
            (_, true) => rest = next,
        }
    }
}

/// A question, or words in brackets, are what a template leaves for its user.
pub(super) fn is_prose(sentence: &str) -> bool {
    let lower = sentence.to_lowercase();
    let words = sentence.split(' ').filter(|word| word.contains(char::is_alphabetic) && !word.contains("://")).count();
    let is_long_enough = sentence.ends_with('。') || words >= if sentence.ends_with(['.', '!']) { 3 } else { 5 };
    let is_shouted = sentence.is_ascii() && !sentence.contains(char::is_lowercase);
    let is_blank = sentence.starts_with(['[', '{', '<', '(']) || sentence.ends_with('?');
    let is_formula = lower.contains("rfc2119") || lower.contains("rfc 2119") || (words < 8 && lower.contains(" supersede"));
    is_long_enough && !is_shouted && !is_blank && !is_formula && !OPENINGS.split('|').any(|opening| lower.starts_with(opening))
}
