//! Says in plain words what a fold hides.

use crate::tree::emoji;
use crate::tree::{Block, BlockKind};

/// More sections or kinds of blocks than this would not fit on the fold's line.
const MAX_NAMED: usize = 3;

/// Returns "2 unchanged sections: Rollout, Alternatives", "4 unchanged paragraphs" or "Unchanged: 2 paragraphs and a table".
///
/// `headings` are those of the fold and of the folds right after it.
/// `app/editor/src/features/page/folds.ts` renames a row that was opened in part.
pub fn of(blocks: &[&Block<'_>], headings: &[&Block<'_>]) -> String {
    if headings.is_empty() { kinds(blocks) } else { sections(headings) }
}

fn sections(headings: &[&Block<'_>]) -> String {
    let name = |heading: &&Block<'_>| heading.section().map_or_default(|section| emoji::in_words(&section.name));
    let names: Vec<String> = headings.iter().take(MAX_NAMED).map(name).filter(|name| !name.is_empty()).collect();
    let count = if headings.len() == 1 { "1 unchanged section".into() } else { format!("{} unchanged sections", headings.len()) };
    match headings.len() - names.len() {
        _ if names.is_empty() => count,
        0 => format!("{count}: {}", names.join(", ")),
        more => format!("{count}: {} and {more} more", names.join(", ")),
    }
}

fn kinds(blocks: &[&Block<'_>]) -> String {
    let mut counts: Vec<(&str, usize)> = Vec::new();
    for noun in blocks.iter().map(|block| noun(&block.kind)) {
        match counts.iter_mut().find(|(known, _)| *known == noun) {
            Some((_, count)) => *count += 1,
            None => counts.push((noun, 1)),
        }
    }
    if let [(noun, count)] = counts[..] {
        return format!("{count} unchanged {noun}s");
    }
    let counted = |&(noun, count): &(&str, usize)| if count == 1 { format!("a {noun}") } else { format!("{count} {noun}s") };
    let mut named: Vec<String> = counts.iter().take(MAX_NAMED).map(counted).collect();
    let last = if counts.len() > MAX_NAMED { "more".into() } else { named.pop().unwrap_or_default() };
    format!("Unchanged: {} and {last}", named.join(", "))
}

fn noun(kind: &BlockKind) -> &'static str {
    match kind {
        BlockKind::List(_) => "list",
        BlockKind::Table(_) | BlockKind::FrontMatter => "table",
        BlockKind::Code(language) if kind.is_diagram() || language == "architecture" => "diagram",
        BlockKind::Code(_) => "code block",
        BlockKind::Quote(None) => "quotation",
        BlockKind::Quote(Some(_)) | BlockKind::Raw { comment: true } => "note",
        BlockKind::Footnote(_) => "footnote",
        BlockKind::Rule => "divider",
        BlockKind::Element(element) if element.name == "table" => "table",
        BlockKind::Details { .. } => "collapsible section",
        _ => "paragraph",
    }
}
