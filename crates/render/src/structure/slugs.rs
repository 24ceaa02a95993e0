//! Heading anchors, using the same slugs as GitHub so that hand-written tables of contents work here too.

use std::collections::HashMap;
use std::sync::LazyLock;

use regex::Regex;

/// Keeps a document's ids from colliding with the page's own.
const PREFIX: &str = "s-";

/// The anchors used so far in a document, each with the suffix that its next duplicate tries first.
#[derive(Default)]
pub struct Slugs(HashMap<String, u32>);

impl Slugs {
    /// Returns a unique anchor for the next heading, from its explicit `id` or its text. It is stable while the earlier headings stay the
    /// same.
    pub fn next(&mut self, heading: &str, id: Option<&str>) -> String {
        let plain = format!("{PREFIX}{}", id.map_or_else(|| slug(heading), str::to_owned));
        let mut number = self.0.get(&plain).copied().unwrap_or(0);
        let mut anchor = plain.clone();
        while number > 0 && {
            anchor = format!("{plain}-{number}");
            self.0.contains_key(&anchor)
        } {
            number += 1;
        }
        self.0.insert(plain, number + 1);
        self.0.entry(anchor.clone()).or_insert(1);
        anchor
    }
}

/// Returns the target of a link to `#fragment`.
pub fn target(fragment: &str) -> String {
    format!("#{PREFIX}{fragment}")
}

/// Returns the `id` of a hand-made anchor. Like a link's address, it has no white space.
pub fn id(name: &str) -> String {
    PREFIX.chars().chain(name.chars().filter(|c| !c.is_whitespace())).collect()
}

/// Returns the name from which [`id`] made an `id`.
pub fn name(id: &str) -> &str {
    id.strip_prefix(PREFIX).unwrap_or(id)
}

/// Follows github-slugger: lowercases the text, keeps letters, combining marks, digits, `-` and connectors such as `_`, and turns spaces
/// into `-`. `app/editor/src/markdown/anchors/link-targets.ts` follows links to the anchors of earlier releases.
pub fn slug(text: &str) -> String {
    static DROPPED: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"[^\p{Alphabetic}\p{M}\p{Nd}\p{Pc} -]").expect("a valid pattern"));
    DROPPED.replace_all(&text.trim().to_lowercase(), "").replace(' ', "-")
}

#[cfg(test)]
mod tests {
    use super::Slugs;

    #[test]
    fn anchors_keep_what_github_keeps() {
        let headings = ["⚠\u{fe0f} Risks", "Cafe\u{301}", "हिन्दी", "O(n²)", "ΟΔΟΣ", "a‿b_c", "\u{feff}No\u{a0}break\r\n"];
        assert_eq!(headings.map(super::slug), ["\u{fe0f}-risks", "cafe\u{301}", "हिन्दी", "on", "οδος", "a‿b_c", "nobreak"]);
    }

    #[test]
    fn duplicate_headings_get_unique_numbered_anchors() {
        let mut slugs = Slugs::default();
        let anchors = ["Goals", "Goals", "Goals 1", "Non-goals & risks!", "Überblick", ""].map(|heading| slugs.next(heading, None));
        assert_eq!(anchors, ["s-goals", "s-goals-1", "s-goals-1-1", "s-non-goals--risks", "s-überblick", "s-"]);
    }
}
