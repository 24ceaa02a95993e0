//! HTML that is left open. Quorum ends it with its block, but a code host's page lets it strike out or hide the sections that follow.

use std::collections::BTreeMap;

use sha2::{Digest, Sha256};

use crate::raw::Tag;

/// A browser keeps these open beyond the end of a paragraph.
const OUTLAST_PARAGRAPH: [&str; 7] = ["blockquote", "details", "font", "pre", "s", "small", "strike"];
/// These reach further only from a block of HTML.
const OUTLAST_BLOCK: [&str; 4] = ["del", "span", "sub", "sup"];
const COMMENT: &str = "<!--";

/// For each name the open tags, each as a hash of itself and of those before it.
#[derive(Default)]
pub struct OpenTags(BTreeMap<&'static str, Vec<[u8; 32]>>);

impl OpenTags {
    pub fn tag(&mut self, tag: &Tag<'_>, source: &str, is_inline: bool) {
        let Some(name) = OUTLAST_PARAGRAPH.into_iter().chain(OUTLAST_BLOCK).find(|name| *name == tag.name) else { return };
        let open = self.0.entry(name).or_default();
        if tag.is_end {
            open.pop();
        } else if !is_inline || OUTLAST_PARAGRAPH.contains(&name) {
            open.push(Sha256::new_with_prefix(open.last().unwrap_or(&[0; 32])).chain_update(source).finalize().into());
        }
    }

    /// Notes a comment, whose end also ends any comment before it.
    pub fn comment(&mut self, source: &str) {
        self.0.insert(COMMENT, if source.ends_with("-->") { Vec::new() } else { vec![[0; 32]] });
    }

    /// Returns `None` if nothing is open.
    pub fn hash(&self) -> Option<[u8; 32]> {
        let mut open = self.0.values().filter_map(|open| open.last()).peekable();
        open.peek()?;
        Some(open.fold(Sha256::new(), Sha256::chain_update).finalize().into())
    }
}
