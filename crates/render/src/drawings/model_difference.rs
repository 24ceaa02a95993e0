//! The architecture diff of two texts: a diagram, and a line for each difference.
//!
//! It bypasses the sanitiser, which would strip SVG, so all user input is escaped here and where the diagram is drawn.

use architecture::compare::{FailureChange, ModelComparison, describe_failure_changes};
use architecture::diagram::difference::svg;
use architecture::parse::parse_model;
use model::invisible::spell_out;

use crate::drawings::diagrams::model_parts;
use crate::drawings::diagrams::part::parts_attribute;
use crate::html::escape;
use crate::utf16::Utf16Offsets;

/// More lines than this start collapsed, because they would push the content after them off the screen.
const MAX_OPEN_LINES: usize = 12;
/// The number of sentences about failures that are always shown. Any others are among the diff's lines.
const MAX_FAILURES: usize = 6;
/// The start of a collapsible diff. User input never becomes a tag, so this appears nowhere else.
const DETAILS: &str = "<details class=\"model-difference\"";

/// A rendered architecture diff.
pub struct ModelDifference {
    /// The size of the diff in a few words.
    summary: String,
    /// The number of its lines.
    count: usize,
    /// What the change does when something fails; may be empty.
    failures: String,
    picture: String,
    list: String,
}

impl ModelDifference {
    /// Compares the architectures of two texts; `None` if they are the same.
    pub fn between(from: &str, to: &str) -> Option<Self> {
        let (before, after) = (parse_model(from).model, parse_model(to).model);
        let (comparison, caused) = ModelComparison::with_caused_findings(&before, &after);
        if comparison.is_empty() {
            return None;
        }
        let (failures, mut lines) = (describe_failure_changes(&comparison.failures), comparison.lines());
        lines.extend(failures.iter().skip(MAX_FAILURES).map(|(_, sentence)| sentence.clone()));
        let picture = format!(
            "<div class=\"model-picture\" role=\"group\" aria-label=\"Picture\" tabindex=\"0\"{}>{}</div>",
            parts_attribute(&model_parts(to, &after), &Utf16Offsets::new(to)),
            svg(&before, &after, &comparison.changes, &caused.iter().collect::<Vec<_>>())
        );
        let mut html = String::from("<ul>");
        for line in &lines {
            html.push_str("<li>");
            escape::content(&mut html, line);
            html.push_str("</li>");
        }
        html.push_str("</ul>");
        let failures = failure_section("What this changes when something fails", &failures);
        Some(Self { summary: comparison.summary(), count: lines.len(), failures, picture: spell_out(&picture), list: spell_out(&html) })
    }

    /// Returns the whole diff, for a section of its own.
    pub fn open(self) -> String {
        self.failures + &self.picture + &self.list
    }

    /// Adds the effects on other systems to HTML that has a folded diff.
    pub fn add_effects_on_others(html: &str, effects: &[FailureChange]) -> String {
        let section = failure_section("What this changes for other systems", &describe_failure_changes(effects));
        html.replacen(DETAILS, &(section + DETAILS), 1)
    }

    /// Returns whether HTML has a folded diff.
    pub fn is_in(html: &str) -> bool {
        html.contains(DETAILS)
    }

    /// Wraps the diff in `<details>`, for a page that shows other content too.
    pub fn folded(&self) -> String {
        let Self { summary, count, failures, picture, list } = self;
        let list = if *count > MAX_OPEN_LINES {
            &format!("<details><summary>All changes and their effects</summary>{list}</details>")
        } else {
            list
        };
        format!("{failures}{DETAILS} open><summary>Architecture: {summary}</summary>{picture}{list}</details>")
    }
}

/// Lists the first sentences about failures, each with whether things get worse.
fn failure_section(title: &str, sentences: &[(bool, String)]) -> String {
    if sentences.is_empty() {
        return String::new();
    }
    let mut html = format!("<div class=\"model-failures\" role=\"group\" aria-label=\"{title}\"><p><strong>{title}</strong></p><ul>");
    for (is_worse, sentence) in sentences.iter().take(MAX_FAILURES) {
        html.push_str(if *is_worse { "<li class=\"worse\">" } else { "<li>" });
        escape::content(&mut html, &spell_out(sentence));
        html.push_str("</li>");
    }
    let more = sentences.len().saturating_sub(MAX_FAILURES);
    html + &if more > 0 { format!("<li>and {more} more</li></ul></div>") } else { "</ul></div>".into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_change_does_under_failure_comes_first_and_stays_text() {
        let text = "```architecture\nzone a b\nservice web in a b\nflow \"<b>Pay\" web\n```\n";
        let html = ModelDifference::between(text, &text.replace("in a b", "in b")).unwrap().folded();
        let sentence =
            "<li class=\"worse\">With this change, “&lt;b&gt;Pay” stops when zone “b” fails; before, it did not.</li></ul></div><details";
        assert!(html.starts_with("<div class=\"model-failures\"") && html.contains(sentence), "{html}");
    }

    #[test]
    fn only_the_findings_that_a_change_causes_have_badges() {
        let text = "```architecture\nservice a\nservice b\nservice c\na -> b\n```\n";
        let with_cycle = text.replace("a -> b", "a -> b\nb -> a");
        let has_badge = |from: &str, to: &str| ModelDifference::between(from, to).unwrap().open().contains("<title>Call cycle");
        assert!(has_badge(text, &with_cycle));
        assert!(!has_badge(&with_cycle, &with_cycle.replace("service c", "service c axum")));
    }

    #[test]
    fn only_model_changes_are_shown_with_their_effects() {
        let text = "# Shop\n\n```architecture\nservice web \"<b>\"\n```\n";
        assert!(ModelDifference::between(text, &text.replace("Shop", "Store")).is_none());
        let html = ModelDifference::between(text, &text.replace("\"<b>\"", "\"<i>\"")).unwrap().folded();
        assert!(html.starts_with("<details class=\"model-difference\" open><summary>Architecture: 1 change</summary>"), "{html}");
        assert!(html.contains("<li>~ component web: label &lt;b&gt; → &lt;i&gt;</li>") && !html.contains("<i>"), "{html}");
        let many = (0..20).map(|number| format!("service s{number}\n")).collect::<Vec<_>>().concat();
        let html = ModelDifference::between(text, &text.replace("service web", &format!("{many}service web"))).unwrap().folded();
        assert!(html.starts_with("<details class=\"model-difference\" open><summary>"), "{html}");
        assert!(html.contains("</svg>\n</div><details><summary>All changes"), "only a long list is collapsed: {html}");
    }
}
