//! A text's references to designs, people and groups. A reference to an existing design becomes a link.

use std::collections::BTreeSet;

use model::references;
use model::request::Party;

use crate::links::autolink;
use crate::tree::{Block, BlockKind, Inline, InlineMark, Run, TextSpan};
use crate::{Targets, tree};

/// Links the references to known designs in a block.
pub fn link<'a>(source: &'a str, targets: &Targets, block: &mut Block<'a>) {
    if !targets.numbers.is_empty() || !targets.carried.is_empty() {
        let first =
            |text: &str| references::design_references(text).find_map(|(at, number)| Some((at, targets.address_of_number(number)?)));
        autolink::link_with(source, block, "D-", first);
    }
    if !targets.names.is_empty() || !targets.carried.is_empty() {
        let first = |text: &str| references::named_references(text).find_map(|(at, key)| Some((at, targets.address_of_name(&key)?)));
        autolink::link_with(source, block, "-", first);
    }
}

/// The distinct references in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct References {
    /// Design numbers, whether or not the designs exist.
    pub designs: BTreeSet<i32>,
    /// People and groups, whether or not they exist.
    pub mentioned: BTreeSet<Party>,
}

/// Collects the references in a text, skipping code, formulas, pictures and raw HTML.
pub fn extract(text: &str) -> References {
    let mut names = References::default();
    for block in &tree::build(text).blocks {
        names.collect_block(block);
    }
    names
}

impl References {
    fn collect_block(&mut self, block: &Block<'_>) {
        for block in &block.blocks {
            self.collect_block(block);
        }
        if matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. }) {
            return;
        }
        for run in &block.runs {
            self.collect_run(run);
        }
    }

    fn collect_run(&mut self, run: &Run<'_>) {
        let Inline::Text(TextSpan { displayed, .. }) = &run.content else { return };
        if run.marks.iter().any(|mark| {
            matches!(mark, InlineMark::Code | InlineMark::Raw | InlineMark::Comment | InlineMark::Image(_) | InlineMark::Maths { .. })
        }) {
            return;
        }
        self.designs.extend(references::design_references(displayed).map(|(_, number)| number));
        self.mentioned.extend(run.marks.iter().filter_map(|mark| match mark {
            InlineMark::Link { href, .. } => references::parse_mention(href),
            _ => None,
        }));
    }
}
