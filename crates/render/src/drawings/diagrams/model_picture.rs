//! Inserts the architecture diagram above the first `architecture` block and collapses the source below it.
//!
//! Runs after the sanitiser, which would strip SVG. That is safe because the diagram and its caption are generated here with all user input escaped.

use std::fmt::Write as _;

use architecture::analysis::Analysis;
use architecture::diagram::svg;
use architecture::parse::parse_model;
use architecture::{Model, overview};
use model::invisible::spell_out;

use super::model_parts;
use super::part::parts_attribute;
use crate::html::escape;
use crate::utf16::Utf16Offsets;

/// How the writer opens such a block's code. User input never becomes a tag, so this appears nowhere else.
pub const CODE: &str = "<code class=\"language-architecture\"";
/// The start and end of the enclosing element.
const BLOCK: (&str, &str) = ("<pre", "</pre>");

/// Adds the diagram to rendered HTML, unless the text describes no component.
pub fn insert_diagram(html: String, markdown: &str) -> String {
    if !html.contains(CODE) {
        return html;
    }
    let model = parse_model(markdown).model;
    if model.components.is_empty() {
        return html;
    }
    let mut picture = Some(spell_out(&(svg(&model) + &caption(&model))));
    let (mut out, mut rest) = (String::with_capacity(html.len()), html.as_str());
    while let Some(code) = rest.find(CODE) {
        let start = rest[..code].rfind(BLOCK.0).unwrap_or(code);
        let end = rest[code..].find(BLOCK.1).map_or(rest.len(), |end| code + end + BLOCK.1.len());
        out.push_str(&rest[..start]);
        let name = if let Some(picture) = picture.take() {
            let attributes =
                parts_attribute(&model_parts(markdown, &model), &Utf16Offsets::new(markdown)) + &range_attribute(&rest[start..code]);
            let _ = write!(out, "<div class=\"diagram\" tabindex=\"0\" role=\"group\" aria-label=\"Picture\"{attributes}>{picture}</div>");
            "Source of the picture"
        } else {
            "More of the picture above"
        };
        let _ = write!(out, "<details class=\"drawn-from\"><summary>{name}</summary>{}</details>", &rest[start..end]);
        rest = &rest[end..];
    }
    out + rest
}

/// Adds the diagram to a comparison in which no block of the architecture has changed or moved, so that folding the source hides no change.
pub fn draw_unchanged_model(html: &str, old: &str, new: &str) -> Option<String> {
    let count = Some(html.matches(CODE).count()).filter(|count| *count > 0)?;
    let [before, after] = [old, new].map(|text| architecture::block::blocks(text).iter().map(|block| block.text).collect::<Vec<_>>());
    let is_marked = |code: &str| code.split(BLOCK.1).take(1).any(|code| code.contains("<ins") || code.contains("<del"));
    (before == after && count == after.len() && !html.split(CODE).skip(1).any(is_marked)).then(|| insert_diagram(html.to_owned(), new))
}

/// Returns the first sentences about failure, or nothing. They go inside the diagram's element, which scripts know is not the author's text.
fn caption(model: &Model) -> String {
    let sentences = overview::lead(model, &Analysis::new(model));
    if sentences.is_empty() {
        return String::new();
    }
    let mut html = String::from("<p class=\"diagram-caption\">");
    escape::content(&mut html, &sentences.join(" "));
    html + "</p>"
}

/// Returns the block's `data-b` attribute, so that a selection in the diagram comments on the block.
fn range_attribute(tag: &str) -> String {
    let range = tag.split_once(" data-b=\"").and_then(|(_, rest)| rest.split_once('"'));
    range.map_or_else(String::new, |(range, _)| format!(" data-b=\"{range}\""))
}

#[cfg(test)]
mod tests {
    use super::insert_diagram;
    use crate::document;

    fn drawn(markdown: &str) -> String {
        insert_diagram(document(markdown).html, markdown)
    }

    #[test]
    fn one_diagram_of_all_blocks_precedes_the_first_block() {
        let html = drawn("# Shop\n\n```architecture\nservice web\n```\n\nText.\n\n```architecture\ndatabase db\nweb -> db\n```\n\nMore.");
        let order = [
            "</h1>",
            "data-b=\"8-39\"><svg",
            "web, service",
            "db, database",
            "</svg>",
            "Source",
            "Text.",
            "More of",
            "\nweb -&gt; db",
            "More.",
        ];
        let places: Vec<Option<usize>> = order.iter().map(|part| html.find(part)).collect();
        assert!(places.iter().all(Option::is_some) && places.is_sorted(), "{places:?} in {html}");
        assert_eq!((html.matches("<svg").count(), html.matches("<details ").count()), (1, 2));
    }

    #[test]
    fn the_diagram_has_a_caption_about_failure_and_no_badges() {
        let html =
            drawn("```architecture\nservice web replicas 1\ndatabase db \"<i>\" replicas 1\nweb -> db\nflow \"<b>Buy\" web -> db\n```");
        let caption = html.split_once("</svg>\n<p class=\"diagram-caption\">").and_then(|(_, rest)| rest.split_once("</p></div><details"));
        assert!(caption.is_some_and(|(words, _)| words.contains("&lt;") && !words.contains('<')), "{html}");
        assert!(!html.contains("<circle"), "{html}");
    }

    #[test]
    fn a_text_without_components_is_unchanged() {
        for markdown in ["```architecture\nsystem Shop\n```", "`<code class=\"language-architecture\"`\n\n```\nservice web\n```"] {
            assert_eq!(drawn(markdown), document(markdown).html);
        }
    }

    #[test]
    fn a_comparison_draws_only_an_unchanged_model() {
        let old = "One.\n\n```architecture\nservice web # one\n```\n";
        let is_drawn =
            |new: &str| super::draw_unchanged_model(&crate::compare(old, new, crate::DiffMode::Rendered).html, old, new).is_some();
        assert!(is_drawn(&old.replace("One", "Two")) && !is_drawn(&old.replace("one", "two")));
    }

    #[test]
    fn markup_in_a_block_is_escaped() {
        let html = drawn("```architecture\nservice web \"</svg><script>alert(1)</script>\"\n```");
        assert!(html.contains("<svg") && !html.contains("<script"), "{html}");
    }
}
