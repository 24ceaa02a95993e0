//! Reads Mermaid's sequence diagrams, following the lexer of Mermaid 11.17 (`sequenceDiagram.jison`).

use std::collections::BTreeMap;

use super::super::ComponentKind;

/// Every arrow, with the longer before those that they start with. Crosses come last, because `-x` can be part of a name.
const ARROWS: [&str; 28] = [
    "<<-->>", "<<->>", "-->>", "->>", "-->", "->", "--)", "-)", "--|\\", "--|/", "--\\\\", "--//", "/|--", "\\|--", "//--", "\\\\--",
    "-|\\", "-|/", "-\\\\", "-//", "/|-", "\\|-", "//-", "\\\\-", "--x", "--X", "-x", "-X",
];

/// What a diagram states.
#[derive(Default)]
pub struct Diagram {
    pub title: String,
    pub participants: Vec<Participant>,
    pub messages: Vec<Message>,
    pub notes: usize,
    /// The keywords of its loops and conditions, each once.
    pub fragments: Vec<&'static str>,
    /// The number of statements that are not Mermaid's.
    pub unread: usize,
    /// The index of each participant, by its id.
    indexes: BTreeMap<String, usize>,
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
    let (title, body) = split_front_matter(source);
    let body = without_spans(&without_spans(body, "%%{", "}%%"), "accDescr {", "}");
    let body = without_spans(&body, "accDescr{", "}");
    let mut statements = body.lines().flat_map(statements);
    let first = statements.next()?;
    let rest = first.strip_prefix("sequenceDiagram").filter(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace))?;
    let mut diagram = Diagram { title: title.to_owned(), ..Diagram::default() };
    diagram.add(rest.trim());
    for statement in statements {
        diagram.add(&statement);
    }
    Some(diagram)
}

/// Returns the front matter's title, and the text after the front matter.
fn split_front_matter(source: &str) -> (&str, &str) {
    let Some(rest) = source.trim_start().strip_prefix("---") else { return ("", source) };
    let (mut title, mut end) = ("", 0);
    let indent = |line: &str| line.len() - line.trim_start().len();
    let top = rest.lines().find(|line| !line.trim().is_empty()).map_or(0, indent);
    for line in rest.split_inclusive('\n') {
        end += line.len();
        if line.trim() == "---" {
            break;
        }
        if let Some(value) = line.trim().strip_prefix("title:").filter(|_| indent(line) == top) {
            title = unquoted(value);
        }
    }
    (title, &rest[end..])
}

/// Removes everything from each `open` to the next `close`, which may be on a later line.
fn without_spans(mut text: &str, open: &str, close: &str) -> String {
    let mut kept = String::new();
    while let Some((before, (_, after))) = text.split_once(open).and_then(|(before, rest)| Some((before, rest.split_once(close)?))) {
        kept.push_str(before);
        text = after;
    }
    kept + text
}

/// Splits a line at each `;`, drops its comment, and decodes entities such as `#59;`.
fn statements(line: &str) -> Vec<String> {
    let (mut all, mut current, mut rest) = (Vec::new(), String::new(), line);
    while let Some(character) = rest.chars().next() {
        if rest.starts_with("%%") || character == '%' && current.trim_end().is_empty() {
            break;
        }
        rest = &rest[character.len_utf8()..];
        match character {
            ';' => all.push(std::mem::take(&mut current)),
            '#' => {
                let is_entity = |name: &str| !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphanumeric());
                let Some((name, after)) = rest.split_once(';').filter(|(name, _)| is_entity(name)) else { break };
                current.push(if name == "amp" { '&' } else { name.parse().ok().and_then(char::from_u32).unwrap_or(' ') });
                rest = after;
            }
            _ => current.push(character),
        }
    }
    all.into_iter().chain([current]).map(|statement| statement.trim().to_owned()).filter(|statement| !statement.is_empty()).collect()
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\''])
}

impl Diagram {
    fn add(&mut self, statement: &str) {
        let (keyword, rest) = statement.split_once(|letter: char| letter.is_whitespace() || letter == ':').unwrap_or((statement, ""));
        let (keyword, rest) = (keyword.to_ascii_lowercase(), rest.trim());
        if let Some(fragment) = ["loop", "alt", "opt", "par", "par_over", "critical", "break"].into_iter().find(|one| *one == keyword) {
            if !self.fragments.contains(&fragment) {
                self.fragments.push(fragment);
            }
            return;
        }
        match keyword.as_str() {
            "participant" => self.declare(rest, None),
            "actor" => self.declare(rest, Some(ComponentKind::Client)),
            "create" if !rest.to_ascii_lowercase().starts_with("create") => self.add(rest),
            "title" => rest.clone_into(&mut self.title),
            "note" => self.notes += 1,
            "" | "else" | "and" | "option" | "end" | "rect" | "box" | "activate" | "deactivate" | "destroy" | "autonumber" | "link"
            | "links" | "properties" | "details" | "acctitle" | "accdescr" => {}
            _ => match self.message(statement) {
                Some(message) => self.messages.push(message),
                None => self.unread += 1,
            },
        }
    }

    /// `ID [ @{ "type": "database", "alias": "Orders" } ] [ as ALIAS ]`
    fn declare(&mut self, text: &str, kind: Option<ComponentKind>) {
        let configured = text.split_once("@{").and_then(|(id, rest)| Some((id, rest.split_once('}')?)));
        let (text, config) = configured.map_or((text.to_owned(), ""), |(id, (config, rest))| (format!("{id} {rest}"), config));
        let setting = |name: &str| {
            config
                .split(',')
                .filter_map(|pair| pair.split_once(':'))
                .find(|(key, _)| unquoted(key) == name)
                .map(|(_, value)| unquoted(value))
        };
        let words: Vec<&str> = text.split_whitespace().collect();
        let (id, alias) = match words.iter().skip(1).position(|word| word.eq_ignore_ascii_case("as")) {
            Some(at) => (words[..=at].join(" "), Some(words[at + 2..].join(" "))),
            None => (words.join(" "), setting("alias").map(str::to_owned)),
        };
        if id.is_empty() {
            self.unread += 1;
            return;
        }
        let index = self.participant(&id);
        let participant = &mut self.participants[index];
        if let Some(alias) = alias.filter(|alias| !alias.is_empty()) {
            alias.trim_start_matches("wrap:").trim_start_matches("nowrap:").clone_into(&mut participant.title);
        }
        participant.symbol = match setting("type") {
            Some("database") => Some(ComponentKind::Database),
            Some("queue") => Some(ComponentKind::Queue),
            Some("actor") => Some(ComponentKind::Client),
            _ => kind.or(participant.symbol),
        };
    }

    /// `ID [ () ] arrow [ + | - | () ] ID : text`
    fn message(&mut self, statement: &str) -> Option<Message> {
        let (head, _) = statement.split_once(':').unwrap_or((statement, ""));
        let (arrow, (left, right)) = ARROWS.into_iter().find_map(|arrow| Some((arrow, head.split_once(arrow)?)))?;
        let (left, right) = (left.trim().trim_end_matches("()").trim(), right.trim().trim_start_matches(['+', '-', '(', ')']).trim());
        if left.is_empty() || right.is_empty() {
            return None;
        }
        let (left, right) = (self.participant(left), self.participant(right));
        // A half arrow can point to the left.
        let (from, to) = if arrow.ends_with('-') { (right, left) } else { (left, right) };
        Some(Message { from, to, is_dotted: arrow.contains("--"), is_async: arrow.ends_with(')') })
    }

    /// Returns a participant's index. Its first mention adds it.
    fn participant(&mut self, id: &str) -> usize {
        *self.indexes.entry(id.to_owned()).or_insert_with(|| {
            self.participants.push(Participant { id: id.into(), title: id.into(), symbol: None });
            self.participants.len() - 1
        })
    }
}
