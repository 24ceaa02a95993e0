//! The second fence, always the last step: whatever the writer was tricked into, only these elements and attributes leave.

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use ammonia::{Builder, UrlRelative};
use app::model::picture::PictureName;

use super::{embedded, links};

mod plain;

/// Every element that the writer writes, sorted.
const TAGS: [&str; 36] = [
    "a",
    "blockquote",
    "br",
    "code",
    "del",
    "details",
    "div",
    "em",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "hr",
    "img",
    "input",
    "ins",
    "kbd",
    "li",
    "ol",
    "p",
    "pre",
    "s",
    "span",
    "strong",
    "sub",
    "summary",
    "sup",
    "table",
    "tbody",
    "td",
    "th",
    "thead",
    "tr",
    "ul",
];

/// Attributes that do nothing by themselves, sorted. No `style`: the content policy forbids it.
const ATTRIBUTES: [&str; 11] = ["aria-label", "class", "data-b", "data-e", "data-s", "dir", "id", "role", "scope", "tabindex", "title"];

static FENCE: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut fence = Builder::empty();
    fence
        .tags(HashSet::from(TAGS))
        .generic_attributes(HashSet::from(ATTRIBUTES))
        .tag_attributes(HashMap::from([
            ("a", HashSet::from(["href", "rel"])),
            ("img", HashSet::from(["src", "width", "height", "alt", "loading", "decoding"])),
            ("input", HashSet::from(["type", "checked", "disabled"])),
            ("ol", HashSet::from(["start"])),
            ("td", HashSet::from(["colspan"])),
            ("details", HashSet::from(["open"])),
        ]))
        .tag_attribute_values(HashMap::from([("input", HashMap::from([("type", HashSet::from(["checkbox"]))]))]))
        .url_schemes(HashSet::from(["http", "https", "mailto", "data"]))
        .url_relative(UrlRelative::PassThrough)
        // Nothing is loaded from elsewhere, and `data:` is for pictures alone.
        .attribute_filter(|element, attribute, value| {
            let harmless = match (element, attribute) {
                ("img", "src") => is_picture(value),
                (_, "href") => links::href(value).is_some(),
                _ => true,
            };
            harmless.then(|| value.into())
        })
        // The writer says it where it belongs: not on links inside the page.
        .link_rel(None)
        .strip_comments(true);
    fence
});

/// Whether an address is that of a picture of ours, or holds a picture itself.
fn is_picture(address: &str) -> bool {
    PictureName::of_address(address).is_some() || embedded::parts(address).is_some()
}

/// The HTML without anything that is not allowed.
pub fn clean(html: String) -> String {
    if plain::passes(&html) { html } else { FENCE.clean(&html).to_string() }
}

/// What a table of two sources consists of, beside [`NUMBERED`]; anything else in it is text.
const TABLE: [&str; 16] = [
    "<table class=\"source-diff\">",
    "<tbody>",
    "<tr>",
    "<tr class=\"del\">",
    "<tr class=\"ins\">",
    "<tr class=\"fold\">",
    "<td>",
    "<td colspan=\"4\">",
    "<del>",
    "<ins>",
    "</del>",
    "</ins>",
    "</td>",
    "</tr>",
    "</tbody>",
    "</table>",
];

/// Those of its tags that end with a number in quotes, up to there.
const NUMBERED: [&str; 3] = ["<td data-s=\"", "<tr class=\"del\" id=\"change-", "<tr class=\"ins\" id=\"change-"];

/// The same fence for the one table that holds no markup of anybody's: every `<` must begin one of a few fixed tags. A table of some MB passes
/// in a hundredth of the time; one that does not pass is cleaned like everything else.
pub fn clean_table(html: String) -> String {
    let numbered = |rest: &str| rest.trim_start_matches(|digit: char| digit.is_ascii_digit()).starts_with("\">");
    let known = |rest: &str| {
        TABLE.iter().any(|tag| rest.starts_with(tag)) || NUMBERED.iter().any(|tag| rest.strip_prefix(tag).is_some_and(numbered))
    };
    if html.match_indices('<').all(|(at, _)| known(&html[at..])) { html } else { clean(html) }
}
