//! The tree that a text's headings form.

use super::Heading;

/// A heading with its position in the tree.
#[derive(Clone)]
pub struct NestedHeading {
    pub heading: Heading,
    pub depth: u8,
    /// The anchors of its ancestors, outermost first.
    pub ancestors: Vec<String>,
    pub has_children: bool,
}

/// Computes each heading's ancestors and depth, relative to the highest level in the text.
pub fn nest_headings(headings: Vec<Heading>) -> Vec<NestedHeading> {
    let top = headings.iter().map(|heading| heading.level).min().unwrap_or(1);
    let levels: Vec<u8> = headings.iter().map(|heading| heading.level).chain([0]).collect();
    let mut above: Vec<(u8, String)> = Vec::new();
    headings
        .into_iter()
        .enumerate()
        .map(|(index, heading)| {
            above.retain(|(level, _)| *level < heading.level);
            let anchors = above.iter().map(|(_, anchor)| anchor.clone()).collect();
            above.push((heading.level, heading.anchor.clone()));
            let parent = levels[index + 1] > heading.level;
            NestedHeading { depth: (heading.level - top).min(3), heading, ancestors: anchors, has_children: parent }
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_record_their_ancestors_and_whether_they_have_children() {
        let heading = |level, anchor: &str| Heading { level, text: anchor.into(), anchor: anchor.into() };
        let entries = nest_headings(vec![heading(2, "a"), heading(4, "b"), heading(3, "c"), heading(2, "d"), heading(3, "e")]);
        let actual: Vec<(u8, Vec<&str>, bool)> =
            entries.iter().map(|entry| (entry.depth, entry.ancestors.iter().map(String::as_str).collect(), entry.has_children)).collect();
        assert_eq!(actual, [(0, vec![], true), (2, vec!["a"], false), (1, vec!["a"], false), (0, vec![], true), (1, vec!["d"], false)]);
    }
}
