//! A Mermaid block, scanned.

use std::ops::Range;

use mermaid::compare::relettered;
use mermaid::{Diagram, Kind};

use super::part::{PlacedPart, reach};
use crate::tree::{Block, Inline, Run, TextSpan};

/// A text's further diagrams offer no parts, because a list of parts is many times as long as its source.
pub const MAX_SCANNED_BYTES: usize = 200_000;

pub struct Drawing {
    /// The block with its fences.
    pub span: Range<usize>,
    pub source: String,
    /// `None` unless all of the source is understood.
    pub diagram: Option<Diagram>,
    /// In the order of [`Diagram::parts`].
    pub parts: Vec<PlacedPart>,
}

impl Drawing {
    /// Returns `None` for any other block. The source's length is taken from `budget`.
    pub fn of(block: &Block<'_>, budget: &mut usize) -> Option<Self> {
        let source = block.kind.is_diagram().then(|| source_of(block))?;
        *budget = budget.saturating_sub(source.len());
        let diagram = if *budget > 0 { mermaid::scan(&source).filter(|diagram| diagram.unread == 0) } else { None };
        let runs = Runs::of(block);
        let place = |diagram: &Diagram, part: &mermaid::DiagramPart| PlacedPart {
            name: diagram.name(part),
            key: (part.id.clone(), part.target.clone()),
            label: mermaid::plain(&part.label),
            group: part.before.filter(|_| diagram.kind == Kind::Flowchart),
            span: runs.in_text(&part.span),
            reach: runs.in_text(&reach(&source, &part.span)),
        };
        let parts = diagram.iter().flat_map(|diagram| diagram.parts().map(|part| place(diagram, part))).collect();
        Some(Self { span: block.span.clone(), source, diagram, parts })
    }

    /// Returns a copy whose parts have the ids that they have in a later version.
    pub fn relettered(&self, new: &Self) -> Option<Self> {
        let diagram = relettered(self.diagram.as_ref()?, new.diagram.as_ref()?);
        let keys = diagram.parts().map(|part| (part.id.clone(), part.target.clone()));
        let parts = self.parts.iter().zip(keys).map(|(part, key)| PlacedPart { key, ..part.clone() }).collect();
        Some(Self { span: self.span.clone(), source: self.source.clone(), diagram: Some(diagram), parts })
    }

    /// Returns what the text knows of a scanned part.
    pub fn placed(&self, part: &mermaid::DiagramPart) -> Option<&PlacedPart> {
        self.parts.get(self.diagram.as_ref()?.parts().position(|other| std::ptr::eq(other, part))?)
    }
}

pub fn source_of(block: &Block<'_>) -> String {
    block.runs.iter().map(Run::plain_text).collect()
}

/// The pieces of a block's source, each with its offset there. In a list or a quotation, markers stand between the lines.
struct Runs<'b>(Vec<(usize, &'b TextSpan<'b>)>);

impl<'b> Runs<'b> {
    fn of(block: &'b Block<'b>) -> Self {
        let (mut all, mut offset) = (Vec::new(), 0);
        for run in &block.runs {
            if let Inline::Text(text) = &run.content {
                all.push((offset, text));
            }
            offset += run.plain_text().len();
        }
        Self(all)
    }

    fn in_text(&self, bytes: &Range<usize>) -> Range<usize> {
        let byte = |at: usize| match self.0[..self.0.partition_point(|(offset, _)| *offset <= at)].last() {
            Some((offset, text)) if text.exact => text.span.start + at - offset..text.span.start + at - offset + 1,
            other => other.map_or(0..0, |(_, text)| text.span.clone()),
        };
        byte(bytes.start).start..byte(bytes.end - 1).end
    }
}
