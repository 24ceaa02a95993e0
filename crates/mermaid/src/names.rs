//! What people call a part: "Paid?", or "Paid? → Receipt: yes".

use crate::{Diagram, DiagramPart, Kind};

/// In characters. An arrow's name repeats the names of its ends.
const MAX_END: usize = 60;
/// In bytes: the longest tag or entity that is looked for.
const MAX_MARKUP: usize = 10;
/// Any other tag stays in a name, so that a name hides no words.
const FORMATTING: [&str; 9] = ["b", "i", "u", "em", "strong", "small", "code", "sub", "sup"];

impl Diagram {
    pub fn name(&self, part: &DiagramPart) -> String {
        let label = plain(&part.label);
        let Some(target) = &part.target else { return if label.is_empty() { part.id.clone() } else { label } };
        let colon = if label.is_empty() { "" } else { ": " };
        format!("{} {} {}{colon}{label}", self.end_name(&part.id), self.direction(part), self.end_name(target))
    }

    fn end_name(&self, id: &str) -> String {
        let label = self.index_of(id).map_or(id, |index| &self.boxes[index].label);
        let name =
            Some(plain(&label[..label.floor_char_boundary(8 * MAX_END)])).filter(|name| !name.is_empty()).unwrap_or_else(|| id.into());
        name.char_indices().nth(MAX_END).map_or_else(|| name.clone(), |(end, _)| format!("{}…", &name[..end]))
    }

    fn direction(&self, arrow: &DiagramPart) -> char {
        let signs = arrow.shape.split(' ').next().unwrap_or_default();
        match (self.kind, signs.ends_with(['-', '='])) {
            (Kind::Flowchart, true) => '–',
            (Kind::Sequence, true) => '←',
            _ if signs.starts_with(['<', 'x', 'o']) => '↔',
            _ => '→',
        }
    }
}

/// Returns a label's words on one line, without formatting and with entities such as `#59;` decoded.
pub fn plain(label: &str) -> String {
    let markdown = label.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')).map(|text| text.replace("**", ""));
    let (mut words, mut rest) = (String::new(), markdown.as_deref().unwrap_or(label));
    while let Some(first) = rest.chars().next() {
        let (length, shown) = markup(&rest[..rest.floor_char_boundary(MAX_MARKUP)]).unwrap_or((first.len_utf8(), Some(first)));
        words.extend(shown);
        rest = &rest[length..];
    }
    words.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the length of the tag or entity that a text starts with, and the character that stands for it.
fn markup(text: &str) -> Option<(usize, Option<char>)> {
    if text.starts_with("\\n") {
        return Some((2, Some(' ')));
    }
    if let Some((tag, _)) = text.strip_prefix('<').and_then(|rest| rest.split_once('>')) {
        let name = tag.trim_matches(['/', ' ']).to_ascii_lowercase();
        return (name == "br" || FORMATTING.contains(&name.as_str())).then(|| (tag.len() + 2, (name == "br").then_some(' ')));
    }
    let (entity, _) = text.strip_prefix(['#', '&'])?.split_once(';')?;
    let character = match entity {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "nbsp" => ' ',
        number => char::from_u32(number.trim_start_matches('#').parse().ok()?).filter(|character| !character.is_control())?,
    };
    Some((entity.len() + 2, Some(character)))
}
