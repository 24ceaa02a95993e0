//! Decides whether a block runs from the left or from the right. `app/editor/src/editor/preview/scan/scan-direction.ts` does the same.
//!
//! A `dir` attribute comes first, then a direction mark at the block's start, then the `dir` or the list around it, and then most of its letters.

use model::script::LetterCount;

use crate::tree::{Block, BlockKind, Element, Inline, InlineMark, Run};

/// Only so much of a block is read, because each block around it reads it again.
const MAX_BYTES: usize = 20_000;

#[derive(Clone, Copy, Default)]
pub struct Direction {
    pub is_rtl: bool,
    /// Whether the blocks inside take it, whatever their letters are.
    is_inherited: bool,
}

impl Direction {
    /// Returns the direction of a block that stands directly in the one with this direction.
    pub fn of_child(self, block: &Block<'_>) -> Self {
        match block.kind {
            BlockKind::Element(Element { is_rtl: Some(is_rtl), .. }) => Self { is_rtl, is_inherited: true },
            BlockKind::Code(_) | BlockKind::Raw { .. } | BlockKind::FrontMatter => Self::default(),
            // Rows have no direction of their own, so that the columns keep one order.
            BlockKind::Root | BlockKind::Row(_) | BlockKind::Element(Element { name: "tr", .. }) => self,
            // The header decides, because the rows below it are often full of names.
            BlockKind::Table(_) => Self { is_rtl: block.blocks.first().map_or(self.is_rtl, |header| self.is_rtl_inside(header)), ..self },
            // The markers of a list stay on one side.
            BlockKind::List(_) | BlockKind::Element(Element { name: "ul" | "ol", .. }) => {
                Self { is_rtl: self.is_rtl_inside(block), is_inherited: true }
            }
            _ => Self { is_rtl: self.is_rtl_inside(block), ..self },
        }
    }

    fn is_rtl_inside(self, block: &Block<'_>) -> bool {
        let letters = || {
            let (mut letters, mut room) = (LetterCount::default(), MAX_BYTES);
            count(block, &mut letters, &mut room);
            letters
        };
        match leading_mark(block) {
            // Without a right-to-left letter, the mark is a hidden character, which is drawn instead of obeyed.
            Some(is_rtl) if letters().rtl > 0 => is_rtl,
            _ if self.is_inherited => self.is_rtl,
            _ => letters().is_rtl().unwrap_or(self.is_rtl),
        }
    }
}

/// Returns whether the direction mark that begins a block, if one does, says right to left.
fn leading_mark(block: &Block<'_>) -> Option<bool> {
    match block.runs.iter().map(|run| &run.content).find(|content| !matches!(content, Inline::Task(_))) {
        Some(Inline::Text(text)) => match text.displayed.chars().next()? {
            '\u{200f}' | '\u{61c}' => Some(true),
            '\u{200e}' => Some(false),
            _ => None,
        },
        Some(_) => None,
        None => leading_mark(block.blocks.first()?),
    }
}

fn count(block: &Block<'_>, letters: &mut LetterCount, room: &mut usize) {
    if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. } | BlockKind::Unseen(_)) {
        return;
    }
    for run in block.runs.iter().filter(|run| is_prose(run)) {
        if let Inline::Text(text) = &run.content {
            let part = &text.displayed[..text.displayed.floor_char_boundary(*room)];
            letters.add(part);
            *room = room.saturating_sub(text.displayed.len());
        }
    }
    for inner in &block.blocks {
        if *room > 0 {
            count(inner, letters, room);
        }
    }
}

/// Code, formulas and addresses have Latin letters in every language.
fn is_prose(run: &Run<'_>) -> bool {
    use InlineMark::{Anchor, Code, Comment, Image, Maths, Raw};
    !is_address(run) && !run.marks.iter().any(|mark| matches!(mark, Code | Maths { .. } | Raw | Comment | Anchor(_) | Image(_)))
}

/// Returns whether a run is a link that shows its URL.
pub fn is_address(run: &Run<'_>) -> bool {
    let is_url = |text: &str| text.starts_with("https://") || text.starts_with("http://");
    run.marks.last().is_some_and(super::is_link) && matches!(&run.content, Inline::Text(text) if is_url(&text.displayed))
}
