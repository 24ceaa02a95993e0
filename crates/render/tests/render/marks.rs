//! What a reader sees marked in a rendered comparison.

use model::diff::DiffMode;
use render::compare;

use super::html;
use super::html::Piece;

/// The marks that are in sight without a click. Blocks that only moved have no deleted or inserted words.
#[derive(Debug, Default)]
pub struct Marks {
    pub deleted: Vec<String>,
    pub inserted: Vec<String>,
    /// The labels and notes, with old addresses as `-address` and new ones as `+address`.
    pub notes: Vec<String>,
    /// How many blocks are marked as having moved to their place.
    pub moved: usize,
    pub places: u32,
    /// How many of the places are in sight.
    pub in_sight: u32,
    pub html: String,
}

/// What an element makes of the text inside it.
#[derive(Clone, Copy, Default)]
struct Context {
    sign: Option<char>,
    in_note: bool,
    hidden: bool,
}

impl Marks {
    pub fn between(from: &str, to: &str) -> Self {
        let comparison = compare(from, to, DiffMode::Rendered);
        html::check_change_ids(&comparison.html, comparison.places).unwrap();
        let mut marks = Self { places: comparison.places, html: comparison.html.to_string(), ..Self::default() };
        let mut open = vec![Context::default()];
        for piece in html::pieces(&comparison.html) {
            let around = open[open.len() - 1];
            match piece {
                Piece::Open(name, _) if html::VOID.contains(&name.as_str()) => {}
                Piece::Open(name, attributes) => open.push(marks.enter(around, &name, &attributes)),
                Piece::Close(_) => drop(open.pop()),
                Piece::Text(text) if !around.hidden => marks.read(around, &text),
                Piece::Text(_) => {}
            }
        }
        marks
    }

    fn enter(&mut self, around: Context, name: &str, attributes: &[(String, String)]) -> Context {
        let has_class =
            |wanted: &str| attributes.iter().any(|(key, value)| key == "class" && value.split(' ').any(|class| class == wanted));
        // The page replaces a diagram's source with the drawing.
        let hides = (name == "details" && attributes.iter().all(|(key, _)| key != "open")) || has_class("mermaid-source");
        if has_class("diff-note") && !around.hidden {
            self.notes.push(String::new());
        }
        self.in_sight += u32::from(has_class("change") && !around.hidden);
        self.moved += usize::from(has_class("moved") && name != "del");
        let sign = match name {
            "del" if !has_class("moved") => Some('-'),
            "ins" if !has_class("moved") => Some('+'),
            _ if has_class("diff-note") => None,
            _ => around.sign,
        };
        Context { sign, in_note: around.in_note || has_class("diff-note"), hidden: around.hidden || hides }
    }

    fn read(&mut self, context: Context, text: &str) {
        let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned);
        match (self.notes.last_mut().filter(|_| context.in_note), context.sign) {
            (Some(note), sign) => note.extend(sign.into_iter().chain(text.chars())),
            (None, Some('-')) => self.deleted.extend(words),
            (None, Some(_)) => self.inserted.extend(words),
            (None, None) => {}
        }
    }

    /// Asserts the deleted and the inserted words, each separated by spaces, and the notes.
    #[track_caller]
    pub fn assert(&self, deleted: &str, inserted: &str, notes: &[&str]) {
        let seen = (self.deleted.join(" "), self.inserted.join(" "), self.notes.iter().map(String::as_str).collect::<Vec<_>>());
        assert_eq!((seen.0.as_str(), seen.1.as_str(), seen.2.as_slice()), (deleted, inserted, notes), "{}", self.html);
    }
}
