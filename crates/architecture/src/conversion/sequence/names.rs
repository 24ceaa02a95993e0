//! Names the participants as components, and finds those that the text has already.

use super::arrows::Arrow;
use super::syntax::Participant;
use crate::property::Property;
use crate::suggest::is_slip;
use crate::{Component, ComponentKind, Model};

/// In characters. A picture has no room for more.
const MAX_LABEL: usize = 80;

/// Each declared name is compared with every implied one. If a slip remains after so many, the block does not fit.
const MAX_COMPARED: usize = 100;

/// A participant as a component. It has no name if no arrow touches it.
#[derive(Default)]
pub struct NamedParticipant {
    pub name: String,
    /// Its index in the text's model, if it is there.
    pub existing: Option<usize>,
    label: Option<String>,
    kind: Option<ComponentKind>,
}

impl NamedParticipant {
    /// Returns a new part's line. Without a line, the parser would take the part's kind from its name.
    fn declaration(&self) -> Option<String> {
        let label = self.label.as_ref().map(|label| format!(" \"{label}\""));
        Some(format!("{} {}{}\n", self.kind?.as_str(), self.name, label.unwrap_or_default()))
    }
}

/// Returns a part for each participant. What a diagram shows identifies it, because ids such as `D` differ from diagram to diagram.
pub fn name_parts(participants: &[Participant], kinds: &[Option<ComponentKind>], arrows: &[Arrow], model: &Model) -> Vec<NamedParticipant> {
    let mut parts: Vec<NamedParticipant> = Vec::new();
    for (index, participant) in participants.iter().enumerate() {
        if arrows.iter().all(|arrow| arrow.from != index && arrow.to != index) {
            parts.push(NamedParticipant::default());
            continue;
        }
        let title = label(&participant.title);
        let named: Vec<&NamedParticipant> = parts.iter().filter(|part| !part.name.is_empty()).collect();
        let is_free = |number: &usize| named.iter().all(|part| part.existing != Some(*number));
        let existing = (0..model.components.len()).filter(is_free).find(|number| is_same(&model.components[*number], participant, &title));
        if let Some(number) = existing {
            parts.push(NamedParticipant { name: model.components[number].name.clone(), existing, ..NamedParticipant::default() });
            continue;
        }
        let is_taken = |name: &str| {
            is_keyword(name) || named.iter().any(|part| part.name == name) || model.components.iter().any(|one| one.name == name)
        };
        let wanted = [&title, &participant.id].into_iter().find(|name| is_name(name) && !is_taken(name));
        let name = wanted.cloned().unwrap_or_else(|| unused(&slug(&title), "-", &is_taken));
        let label = (name != title && !title.is_empty()).then_some(title);
        parts.push(NamedParticipant { name, existing: None, label, kind: kinds[index] });
    }
    parts
}

/// Returns the lines that declare parts, and every name in the text's other blocks that would then be taken for a slip.
pub fn declarations(parts: &[NamedParticipant], model: &Model) -> String {
    let mut lines: String = parts.iter().filter_map(NamedParticipant::declaration).collect();
    let mut declared: Vec<&str> = parts.iter().filter(|part| part.kind.is_some()).map(|part| part.name.as_str()).collect();
    let mut implied: Vec<&Component> = model.components.iter().filter(|one| one.notes.is_implied).collect();
    let mut next = 0;
    while let Some(&name) = declared.get(next).filter(|_| next < MAX_COMPARED) {
        for slip in implied.extract_if(.., |other| is_slip(&other.name, [name])) {
            lines.extend([slip.kind.as_str(), " ", &slip.name, "\n"]);
            declared.push(&slip.name);
        }
        next += 1;
    }
    lines
}

pub fn is_same(component: &Component, participant: &Participant, title: &str) -> bool {
    // An id of one or two letters is an abbreviation that holds only in its diagram.
    let has_its_id = participant.id.len() > 2 && component.label.is_none() && component.name.eq_ignore_ascii_case(&participant.id);
    let letters = |text: &str| slug(text).replace('-', "");
    let is_shown = |text: &str| text == title || title.contains(char::is_alphanumeric) && letters(text) == letters(title);
    let has_its_name = title.len() > 2 && is_shown(&component.name);
    !is_keyword(&component.name) && (has_its_id || has_its_name || is_shown(component.title()))
}

/// Returns a text on one line, in a form that can stand between quotes.
pub fn label(text: &str) -> String {
    let text = ["<br/>", "<br />", "<br>"].into_iter().fold(text.to_owned(), |text, tag| text.replace(tag, " "));
    let text = text.replace(['"', '“', '”'], "").replace(char::is_control, " ");
    let line: String = text.split_whitespace().collect::<Vec<_>>().join(" ").chars().take(MAX_LABEL).collect();
    line.trim_end().to_owned()
}

/// Returns `wanted`, with the lowest number after it that makes it unused.
pub fn unused(wanted: &str, separator: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let (mut name, mut number) = (wanted.to_owned(), 1);
    while is_taken(&name) {
        number += 1;
        name = format!("{wanted}{separator}{number}");
    }
    name
}

fn is_name(text: &str) -> bool {
    let is_in_name = |letter: char| letter.is_alphanumeric() || matches!(letter, '.' | '_' | '-');
    text.starts_with(char::is_alphanumeric) && text.chars().count() <= MAX_LABEL && text.chars().all(is_in_name)
}

/// Returns whether a word can mean something else than a component in a flow.
fn is_keyword(word: &str) -> bool {
    word == "any" || Property::from_name(word).is_some()
}

fn slug(title: &str) -> String {
    let words: Vec<&str> = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "part".into() } else { words.join("-").to_lowercase() }
}
