//! What a model can use of a Mermaid sequence diagram.

use mermaid::{DiagramPart, Kind, plain};

use crate::ComponentKind;

const FRAGMENTS: [&str; 7] = ["loop", "alt", "opt", "par", "par_over", "critical", "break"];

/// What a diagram states.
pub struct Diagram {
    pub title: String,
    pub participants: Vec<Participant>,
    pub messages: Vec<Message>,
    pub notes: usize,
    /// The keywords of its loops and conditions, each once.
    pub fragments: Vec<&'static str>,
    /// The number of statements that are not Mermaid's.
    pub unread: usize,
}

pub struct Participant {
    pub id: String,
    /// What the diagram shows: its alias, or else its id.
    pub title: String,
    /// The kind that its symbol shows.
    pub symbol: Option<ComponentKind>,
}

/// A message between two participants, by their indexes.
#[derive(Clone, Copy)]
pub struct Message {
    pub from: usize,
    pub to: usize,
    pub is_dotted: bool,
    /// Whether it has the open head of `-)`.
    pub is_async: bool,
}

/// Returns `None` if the source is not a sequence diagram.
pub fn read(source: &str) -> Option<Diagram> {
    let scanned = mermaid::scan(source).filter(|scanned| scanned.kind == Kind::Sequence)?;
    let message = |part: &DiagramPart| {
        let (left, right, arrow) = (scanned.index_of(&part.id)?, scanned.index_of(part.target.as_ref()?)?, part.shape.split(' ').next()?);
        // A half arrow can point to the left.
        let (from, to) = if arrow.ends_with('-') { (right, left) } else { (left, right) };
        Some(Message { from, to, is_dotted: arrow.contains("--"), is_async: arrow.ends_with(')') })
    };
    let mut fragments = Vec::new();
    for keyword in scanned.others.iter().filter_map(|other| other.text.split_whitespace().next()) {
        fragments.extend(FRAGMENTS.into_iter().find(|one| one.eq_ignore_ascii_case(keyword) && !fragments.contains(one)));
    }
    let title = scanned.statements("title").last().or_else(|| front_matter_title(&scanned.others.first()?.text));
    Some(Diagram {
        title: plain(title.unwrap_or_default()),
        participants: scanned.boxes.iter().map(participant).collect(),
        messages: scanned.arrows.iter().filter_map(message).collect(),
        notes: scanned.statements("note").count(),
        fragments,
        unread: scanned.unread,
    })
}

fn participant(part: &DiagramPart) -> Participant {
    let symbol = match (part.setting("type"), part.shape.as_str()) {
        (Some("database"), _) => Some(ComponentKind::Database),
        (Some("queue"), _) => Some(ComponentKind::Queue),
        (Some("actor"), _) | (_, "actor") => Some(ComponentKind::Client),
        _ => None,
    };
    Participant { id: part.id.clone(), title: plain(if part.label.is_empty() { &part.id } else { &part.label }), symbol }
}

fn front_matter_title(text: &str) -> Option<&str> {
    let mut lines = text.strip_prefix("---")?.lines().filter(|line| !line.trim().is_empty()).peekable();
    let indent = lines.peek().map(|first| &first[..first.len() - first.trim_start().len()])?;
    lines.find_map(|line| line.strip_prefix(indent)?.strip_prefix("title:")).map(|title| title.trim().trim_matches(['"', '\'']))
}
