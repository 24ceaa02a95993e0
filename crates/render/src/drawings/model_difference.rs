//! The architecture diff of two texts: a diagram, and a line for each difference.
//!
//! It bypasses the sanitiser, which would strip SVG, so all user input is escaped here and where the diagram is drawn.

use std::ops::Range;
use std::sync::LazyLock;

use architecture::compare::{FailureChange, ModelComparison, describe_failure_changes};
use architecture::diagram::difference::svg;
use architecture::parse::parse_model;
use model::invisible::spell_out;
use regex::Regex;

use crate::drawings::diagrams::model_parts;
use crate::drawings::diagrams::model_picture::CODE;
use crate::drawings::diagrams::part::parts_attribute;
use crate::html::escape;
use crate::utf16::Utf16Offsets;

/// More lines than this start collapsed, because they would push the content after them off the screen.
const MAX_OPEN_LINES: usize = 12;
/// The number of sentences about failures that are always shown. Any others are among the diff's lines.
const MAX_FAILURES: usize = 6;
/// The start of a collapsible diff. User input never becomes a tag, so this appears nowhere else.
const DETAILS: &str = "<details class=\"model-difference\"";

const FAILURES: &str = "<div class=\"model-failures\"";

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
        let own = html.strip_prefix(FAILURES).and_then(|_| html.split_inclusive("</ul></div>").next()).unwrap_or_default();
        [own, &section, &html[own.len()..]].concat()
    }

    /// Returns whether HTML has a folded diff.
    pub fn is_in(html: &str) -> bool {
        html.contains(DETAILS)
    }

    /// Adds the diff to the comparison of the texts. The failures come first, and the rest stands above the first changed `architecture` block.
    pub fn add_to(&self, comparison: &str) -> String {
        let is_changed_model = |block: &str| block.contains(CODE) && (block.contains("<ins") || block.contains("<del"));
        let place = top_level(comparison).find(|block| is_changed_model(&comparison[block.clone()])).map_or(0, |block| block.start);
        let (before, after) = comparison.split_at(place);
        let Self { summary, count, failures, picture, list } = self;
        let list = if *count > MAX_OPEN_LINES {
            &format!("<details><summary>All changes and their effects</summary>{list}</details>")
        } else {
            list
        };
        format!("{failures}{before}{DETAILS} open><summary>Architecture: {summary}</summary>{picture}{list}</details>{after}")
    }
}

/// Returns the bytes of each outermost element of sanitised HTML.
fn top_level(html: &str) -> impl Iterator<Item = Range<usize>> {
    static TAG: LazyLock<Regex> = LazyLock::new(|| Regex::new(r#"<(/?)([a-z0-9]+)(?:"[^"]*"|[^>"])*>"#).expect("a valid pattern"));
    let (mut depth, mut start) = (0_usize, 0);
    TAG.captures_iter(html).filter(|tag| !["br", "hr", "img", "input", "source", "col", "wbr"].contains(&&tag[2])).filter_map(move |tag| {
        let bytes = tag.get(0)?.range();
        start = if depth == 0 { bytes.start } else { start };
        depth = if tag[1].is_empty() { depth + 1 } else { depth.saturating_sub(1) };
        (depth == 0).then_some(start..bytes.end)
    })
}

/// Lists the first sentences about failures, each with whether things get worse.
fn failure_section(title: &str, sentences: &[(bool, String)]) -> String {
    if sentences.is_empty() {
        return String::new();
    }
    let mut html = format!("{FAILURES} role=\"group\" aria-label=\"{title}\"><p><strong>{title}</strong></p><ul>");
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
        let html = ModelDifference::between(text, &text.replace("in a b", "in b")).unwrap().add_to("");
        let sentence =
            "<li class=\"worse\">With this change, “&lt;b&gt;Pay” stops when zone “b” fails; before, it did not.</li></ul></div><details";
        assert!(html.starts_with("<div class=\"model-failures\"") && html.contains(sentence), "{html}");
    }

    #[test]
    fn the_diagram_stands_above_the_changed_block() {
        let old = "Old words.\n\n![a](b.png)\n\n```architecture\nservice a\n```\n\nBetween.\n\n```architecture\nservice b\n```\n";
        let new = old.replace("Old", "New").replace("service b", "service b replicas 2");
        let html = ModelDifference::between(old, &new).unwrap().add_to(&crate::compare(old, &new, crate::DiffMode::Rendered).html);
        let places = ["words.", "Between.", DETAILS, "</details>", "replicas"].map(|part| html.rfind(part));
        assert!(places.iter().all(Option::is_some) && places.is_sorted(), "{html}");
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
        let html = ModelDifference::between(text, &text.replace("\"<b>\"", "\"<i>\"")).unwrap().add_to("");
        assert!(html.starts_with("<details class=\"model-difference\" open><summary>Architecture: 1 change</summary>"), "{html}");
        assert!(html.contains("<li>~ component web: label &lt;b&gt; → &lt;i&gt;</li>") && !html.contains("<i>"), "{html}");
        let many = (0..20).map(|number| format!("service s{number}\n")).collect::<Vec<_>>().concat();
        let html = ModelDifference::between(text, &text.replace("service web", &format!("{many}service web"))).unwrap().add_to("");
        assert!(html.starts_with("<details class=\"model-difference\" open><summary>"), "{html}");
        assert!(html.contains("</svg>\n</div><details><summary>All changes"), "only a long list is collapsed: {html}");
    }
}
