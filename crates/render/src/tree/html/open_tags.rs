//! HTML that is left open. Quorum ends it with its block, but a code host's page lets it restyle or hide the sections that follow.
//!
//! The lists follow the HTML standard's tree construction. In doubt a tag stays open.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use sha2::{Digest, Sha256};

use crate::parse::raw::Tag;

/// A browser keeps these open beyond the end of a paragraph.
const OUTLAST_PARAGRAPH: &str = "a b big blockquote code details em font i listing nobr pre s small strike strong tt u";
/// So are these, and an end tag inside them closes nothing outside.
const SEALED: &str = "applet iframe marquee noembed noframes noscript object plaintext script select style template textarea title xmp";
/// These reach further only from a block of HTML.
const OUTLAST_BLOCK: &str = "audio bdi bdo canvas cite del dfn dialog ins kbd mark q rp rt samp span sub sup var video";
/// In a block of HTML these are enclosures in the tree, but not in a line of text.
const CONTAINERS: &str = "center div dl figure ol section table ul";
const COMMENT: &str = "<!--";
const QUOTE: &str = "\"";

/// A tag that ends inside an attribute's value, which then swallows the text up to the next quotation mark.
static OPEN_QUOTE: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"<[a-zA-Z](?:[^>"']|"[^"]*"|'[^']*')*=\s*(?:"[^"]*|'[^']*)$"#).expect("the pattern is valid"));

#[derive(Default)]
pub struct OpenTags(BTreeMap<&'static str, Vec<OpenTag>>);

struct OpenTag {
    start: usize,
    /// Of itself and of the open tags of its name before it. `None` if none of them has an effect.
    hash: Option<[u8; 32]>,
}

/// Where a tag stands.
#[derive(Clone, Copy)]
pub struct Place {
    pub start: usize,
    pub is_inline: bool,
    /// The start of the cell, footnote or picture around it, or 0. An end tag does not reach out of these.
    pub scope: usize,
}

impl OpenTags {
    pub fn tag(&mut self, tag: &Tag<'_>, source: &str, Place { start, is_inline, scope }: Place) {
        let lists = [OUTLAST_PARAGRAPH, SEALED, CONTAINERS, if is_inline { "" } else { OUTLAST_BLOCK }];
        let Some(name) = lists.into_iter().flat_map(str::split_ascii_whitespace).find(|name| *name == tag.name) else { return };
        if tag.is_end {
            let scope = SEALED.split(' ').filter_map(|name| self.0.get(name)?.last()).map(|sealed| sealed.start).fold(scope, usize::max);
            // A table's end tag also ends its cell.
            self.0.entry(name).or_default().pop_if(|open| open.start >= scope || (name == "table" && open.hash.is_none()));
            return;
        }
        let is_anchor = name == "a" && tag.attributes.iter().all(|(key, _)| key == "name" || key == "id");
        let has_effect = !is_anchor && (is_inline || CONTAINERS.split(' ').all(|container| container != name));
        self.open(name, start, has_effect.then_some(source));
    }

    fn open(&mut self, name: &'static str, start: usize, source: Option<&str>) {
        let open = self.0.entry(name).or_default();
        let before = open.last().and_then(|open| open.hash);
        let hash = source.map(|source| Sha256::new_with_prefix(before.unwrap_or_default()).chain_update(source).finalize().into());
        open.push(OpenTag { start, hash: hash.or(before) });
    }

    /// Notes a comment, whose end also ends any comment before it.
    pub fn comment(&mut self, source: &str) {
        self.0.insert(COMMENT, if source.ends_with("-->") { Vec::new() } else { vec![OpenTag { start: 0, hash: Some([0; 32]) }] });
    }

    /// Notes a block of HTML that has a `<` outside its tags.
    pub fn broken_block(&mut self, html: &str) {
        if let Some(tag) = OPEN_QUOTE.find(html) {
            self.open(QUOTE, 0, Some(tag.as_str()));
        }
    }

    /// Returns `None` if nothing is open.
    pub fn hash(&self) -> Option<[u8; 32]> {
        let mut open = self.0.values().filter_map(|open| open.last()?.hash).peekable();
        open.peek()?;
        Some(open.fold(Sha256::new(), Sha256::chain_update).finalize().into())
    }
}
