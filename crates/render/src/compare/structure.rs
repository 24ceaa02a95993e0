//! Says in words how the structure of edited blocks changed.

use crate::tree::{Align, Block, BlockKind, Element};

/// More kinds of blocks than this are counted instead of listed.
const MAX_LISTED: usize = 4;

/// Returns a sentence such as "Was a paragraph, now a bulleted list", or `None` if the structure is the same.
pub fn describe_change(old: &[Block<'_>], new: &[Block<'_>]) -> Option<String> {
    if let ([old], [new]) = (old, new) {
        let (before, after) = (name(&old.kind), name(&new.kind));
        return (old.kind != new.kind && before != after).then(|| format!("Was {}, now {}", before.one(), after.one()));
    }
    let (before, after) = (list(old), list(new));
    Some(if old.iter().chain(new).all(|block| block.kind == BlockKind::Item) && count_items(old) == count_items(new) {
        "Indentation changed".into()
    } else if before == after {
        "Divided differently".into()
    } else {
        format!("Was {before}, now {after}")
    })
}

/// A noun, and what follows it.
#[derive(PartialEq)]
struct Name(&'static str, String);

impl Name {
    fn one(&self) -> String {
        format!("{} {}{}", if self.0.starts_with(['a', 'H']) { "an" } else { "a" }, self.0, self.1)
    }

    fn counted(&self, count: usize) -> String {
        if count == 1 { self.one() } else { format!("{count} {}s{}", self.0, self.1) }
    }
}

fn name(kind: &BlockKind) -> Name {
    let noun = match kind {
        BlockKind::Heading(level) => return Name("heading", format!(" of level {level}")),
        BlockKind::Quote(Some(alert)) => return Name("alert", format!(" ({alert})")),
        BlockKind::Code(language) if language.is_empty() => return Name("code block", " without a language".into()),
        BlockKind::Code(language) => return Name("code block", format!(" in {language}")),
        BlockKind::List(Some(first)) if *first != 1 => return Name("numbered list", format!(" from {first}")),
        BlockKind::Footnote(label) => return Name("footnote", format!(" [^{label}]")),
        BlockKind::Paragraph | BlockKind::Plain => "paragraph",
        BlockKind::Quote(None) => "quotation",
        BlockKind::List(None) => "bulleted list",
        BlockKind::List(Some(_)) => "numbered list",
        BlockKind::Item => "list item",
        BlockKind::Table(_) => "table",
        BlockKind::Rule => "divider",
        BlockKind::Details { open: true } => return Name("collapsible section", " that starts open".into()),
        BlockKind::Details { open: false } => "collapsible section",
        BlockKind::Element(element) => return element_name(*element),
        BlockKind::Summary => "summary line",
        BlockKind::Raw { comment: true } => "HTML comment",
        BlockKind::Raw { comment: false } => "HTML block",
        BlockKind::Root | BlockKind::FrontMatter | BlockKind::Row(_) | BlockKind::Cell(..) | BlockKind::Unseen(_) => "block",
    };
    Name(noun, String::new())
}

fn element_name(Element { name, align, span: (columns, rows), start, group }: Element) -> Name {
    let details = [
        (align != Align::None).then(|| format!(", aligned {}", align.class())),
        (columns > 1).then(|| format!(", over {columns} columns")),
        (rows > 1).then(|| format!(", over {rows} rows")),
        (start != 1).then(|| format!(", from {start}")),
    ];
    let details: String = details.into_iter().flatten().collect();
    if name == "tr" {
        return Name("row", format!(" in the table’s {}{details}", group.unwrap_or("body")));
    }
    Name("HTML element", format!(" <{name}>{details}"))
}

/// Returns "2 paragraphs and a table".
fn list(blocks: &[Block<'_>]) -> String {
    let names: Vec<Name> = blocks.iter().map(|block| name(&block.kind)).collect();
    let kinds: Vec<String> = names.chunk_by(Name::eq).map(|same| same[0].counted(same.len())).collect();
    match kinds.split_last() {
        Some((only, [])) => only.clone(),
        Some((last, others)) if kinds.len() <= MAX_LISTED => format!("{} and {last}", others.join(", ")),
        _ => format!("{} blocks", blocks.len()),
    }
}

fn count_items(blocks: &[Block<'_>]) -> usize {
    blocks.iter().map(|block| usize::from(block.kind == BlockKind::Item) + count_items(&block.blocks)).sum()
}
