//! The headings of a tree, whether they are written in Markdown or in HTML.

use model::section::{Heading, is_legible};

use super::{Block, BlockAnchor, BlockKind, Inline, InlineMark, Run, aliases};
use crate::parse::markdown::heading_name;
use crate::structure::slugs::Slugs;

/// What a block that starts a section says about the section.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SectionStart {
    /// 1 to 6.
    pub level: u8,
    /// The heading without markup.
    pub name: String,
    /// See [`model::section::Section::aliases`].
    pub aliases: Vec<String>,
    /// The `id` that the author chose.
    pub id: Option<String>,
    /// The `id` in the rendered text.
    pub anchor: String,
    /// A hash of the HTML before the heading that is still open there.
    pub open_tags: Option<[u8; 32]>,
}

/// Names the HTML headings, gives every heading its anchor, and returns the outline.
pub fn finish(blocks: &mut [Block<'_>]) -> Vec<Heading> {
    let mut outline = Vec::new();
    collect(blocks, &mut Slugs::default(), &mut outline);
    outline
}

fn collect(blocks: &mut [Block<'_>], slugs: &mut Slugs, outline: &mut Vec<Heading>) {
    for block in blocks {
        let is_html = block.section().is_some() && !matches!(block.kind, BlockKind::Heading(_));
        let words = block.section().and_then(|_| first_words(block)).map(|(name, block)| (name, aliases::of(&wording(block))));
        if let BlockAnchor::Section(section) = &mut block.anchor {
            if let Some((name, aliases)) = words {
                if is_html {
                    section.name = name;
                }
                section.aliases = aliases.into_iter().filter(|alias| *alias != section.name).collect();
            }
            section.anchor = slugs.next(&section.name, section.id.as_deref());
            outline.push(Heading {
                level: section.level,
                text: crate::tree::emoji::in_words(&section.name),
                anchor: section.anchor.clone(),
            });
        }
        collect(&mut block.blocks, slugs, outline);
    }
}

/// Returns the first words in a block and the block that has them, because a heading without an end tag holds everything after it.
fn first_words<'b, 'a>(block: &'b Block<'a>) -> Option<(String, &'b Block<'a>)> {
    if block.kind == (BlockKind::Raw { comment: true }) {
        return None;
    }
    let own = heading_name(&wording(block).into_iter().map(Run::plain_text).collect::<String>());
    // Words are preferred, so that a blank block cannot hide the name.
    let texts = std::iter::once((own, block)).chain(block.blocks.iter().filter_map(first_words));
    texts.filter(|(text, _)| !text.is_empty()).min_by_key(|(text, _)| !text.contains(is_legible))
}

fn wording<'b, 'a>(block: &'b Block<'a>) -> Vec<&'b Run<'a>> {
    block.runs.iter().filter(|run| is_wording(run)).collect()
}

/// Comments, anchors and the address that stands for a missing picture are no part of a name.
fn is_wording(run: &Run<'_>) -> bool {
    match (run.marks.last(), &run.content) {
        (Some(InlineMark::Comment | InlineMark::Anchor(_) | InlineMark::Raw), _) => false,
        (Some(InlineMark::Image(address) | InlineMark::Link { href: address, image: true, .. }), Inline::Text(text)) => {
            **address != *text.displayed
        }
        _ => true,
    }
}

impl Block<'_> {
    /// Returns the section that starts with this block, if the block is a heading.
    pub fn section(&self) -> Option<&SectionStart> {
        if let BlockAnchor::Section(section) = &self.anchor { Some(section) } else { None }
    }
}
