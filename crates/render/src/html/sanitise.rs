//! The HTML sanitiser and its allow list. It runs last, as a second line of defence in case the writer is tricked into emitting markup.
//!
//! The fast path and ammonia both follow [`TAGS`] and [`is_allowed`].

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use ammonia::{Builder, UrlRelative};
use model::picture::PictureName;

use crate::hidden::invisible::{self, Lines};
use crate::links::{allowed, help};
use crate::parse::embedded;

mod fast_path;

/// The allowed elements: those that the writer emits.
const TAGS: [&str; 43] = [
    "a",
    "blockquote",
    "br",
    "caption",
    "code",
    "dd",
    "del",
    "details",
    "div",
    "dl",
    "dt",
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
    "mark",
    "ol",
    "p",
    "pre",
    "s",
    "small",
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
    "u",
    "ul",
];

/// Inert attributes, allowed on any element. The content security policy forbids `style`.
const ATTRIBUTES: [&str; 13] =
    ["aria-label", "class", "data-b", "data-e", "data-label", "data-picture", "data-s", "dir", "id", "role", "scope", "tabindex", "title"];

/// Attributes allowed on one element only.
const TAG_ATTRIBUTES: [(&str, &[&str]); 9] = [
    ("a", &["href", "rel"]),
    ("details", &["open"]),
    ("div", &["data-change"]),
    ("img", &["src", "width", "height", "alt", "loading", "decoding"]),
    ("input", &["type", "checked", "disabled"]),
    ("ol", &["start"]),
    ("pre", &["data-parts"]),
    ("td", &["colspan", "rowspan"]),
    ("th", &["colspan", "rowspan"]),
];

static AMMONIA: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut builder = Builder::empty();
    builder
        .tags(HashSet::from(TAGS))
        .generic_attributes(HashSet::from(ATTRIBUTES))
        .tag_attributes(HashMap::from(TAG_ATTRIBUTES.map(|(tag, names)| (tag, names.iter().copied().collect::<HashSet<_>>()))))
        // `is_allowed` accepts `data:` for pictures only.
        .url_schemes(allowed::SCHEMES.into_iter().chain(["data"]).collect())
        .url_relative(UrlRelative::PassThrough)
        .attribute_filter(|tag, attribute, value| is_allowed(tag, attribute, value).then(|| value.into()))
        // The writer sets `rel` itself and omits it on links within the page.
        .link_rel(None)
        .strip_comments(true);
    builder
});

/// Returns whether an element may have this attribute with this value.
fn is_allowed(tag: &str, attribute: &str, value: &str) -> bool {
    if ATTRIBUTES.contains(&attribute) {
        return true;
    }
    if !TAG_ATTRIBUTES.into_iter().any(|(name, attributes)| name == tag && attributes.contains(&attribute)) {
        return false;
    }
    match attribute {
        "href" => allowed::href(value).is_some(),
        // Only uploaded, embedded and built-in pictures: nothing is loaded from other hosts.
        "src" => PictureName::from_url(value).is_some() || embedded::parse(value).is_some() || help::is_picture(value),
        "type" => value == "checkbox",
        _ => true,
    }
}

/// Removes everything that is not on the allow list. Hidden characters are drawn in this module, because all HTML is sanitised.
pub fn clean(html: String) -> String {
    keep_allowed(invisible::draw(html, Lines::Interleaved))
}

/// Like [`clean`], for a diff whose old and new lines are apart.
pub fn clean_source_diff(html: String) -> String {
    keep_allowed(invisible::draw(html, Lines::Whole))
}

fn keep_allowed(html: String) -> String {
    if fast_path::is_clean(&html) { html } else { AMMONIA.clean(&html).to_string() }
}
