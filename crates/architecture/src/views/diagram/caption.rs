//! The text in a component's box and on an arrow, and the size of box that it needs.

use crate::layout::{LABEL_FONT, LABEL_LINE, Point, Rect, int, text};
use crate::property::Property;
use crate::sentence::format_duration;
use crate::{Component, ComponentKind, Dependency, Model};

pub const TITLE_FONT: i32 = 13;
pub const TITLE_LINE: i32 = 16;
/// The widths at which the title and the lines below it wrap.
const TITLE_WIDTH: i32 = 124;
const DETAIL_WIDTH: i32 = 140;
const MIN_SIZE: Point = (96, 40);
/// The room around the text, which also keeps it clear of every shape's corners.
const PADDING: Point = (12, 8);
/// The extra room that the end of a cylinder or a pipe takes.
const CAP: i32 = 8;

/// What the zones in a box start with.
pub const BEFORE_ZONES: &str = "in ";

/// The wrapped text of a box, from top to bottom.
pub struct Caption {
    pub title: Vec<String>,
    /// The technology or kind, the replicas and the note.
    pub details: Vec<String>,
    /// Empty if a frame shows the zones.
    pub zones: Vec<String>,
    cap: Point,
}

impl Caption {
    pub fn new(model: &Model, component: usize) -> Self {
        let declared = &model.components[component];
        let mut words = declared.technology.as_deref().into_iter().chain(stated_kind(declared));
        let made_with = words.find(|word| !word.eq_ignore_ascii_case(declared.title())).unwrap_or_default();
        let mut details = wrap_detail(&(made_with.to_owned() + &replicas(model, component).replace("× ", "×\u{a0}")));
        details.append(&mut wrap_detail(&note(model, component).unwrap_or_default()));
        let cap = match declared.kind {
            ComponentKind::Database => (0, CAP),
            ComponentKind::Queue => (CAP, 0),
            _ => (0, 0),
        };
        Self { title: text::wrap(declared.title(), TITLE_FONT, TITLE_WIDTH), details, zones: Vec::new(), cap }
    }

    /// Adds the zones, for a diagram without frames.
    pub fn show_zones(&mut self, zones: &str) {
        self.zones = wrap_detail(&format!("{BEFORE_ZONES}{zones}"));
    }

    /// Returns the smallest size of its box.
    pub fn size(&self) -> Point {
        let small = text::widest(&self.details, LABEL_FONT).max(text::widest(&self.zones, LABEL_FONT));
        let width = text::widest(&self.title, TITLE_FONT).max(small) + 2 * PADDING.0 + self.cap.0;
        (width.max(MIN_SIZE.0), (self.text_height() + 2 * PADDING.1 + self.cap.1).max(MIN_SIZE.1))
    }

    /// Returns the top centre of the title, of the details and of the zones in a box.
    pub fn positions(&self, area: Rect) -> [Point; 3] {
        let (x, title) = (area.x + (area.width - self.cap.0) / 2, area.y + (area.height + self.cap.1 - self.text_height()) / 2);
        let details = title + int(self.title.len()) * TITLE_LINE;
        [(x, title), (x, details), (x, details + int(self.details.len()) * LABEL_LINE)]
    }

    fn text_height(&self) -> i32 {
        int(self.title.len()) * TITLE_LINE + int(self.details.len() + self.zones.len()) * LABEL_LINE
    }
}

fn wrap_detail(detail: &str) -> Vec<String> {
    text::wrap(detail, LABEL_FONT, DETAIL_WIDTH)
}

/// Returns a component's kind, unless only an arrow names it and so nobody has said what it is.
pub fn stated_kind(component: &Component) -> Option<&'static str> {
    (!component.notes.is_implied).then(|| component.kind.as_str())
}

/// Returns “ × 3”, or nothing for a single replica.
pub fn replicas(model: &Model, component: usize) -> String {
    match model.replicas(component) {
        1 => String::new(),
        several => format!(" × {several}"),
    }
}

/// Returns a short extra line for a component's box: where it is described, the component it runs on, or its shards.
pub fn note(model: &Model, component: usize) -> Option<String> {
    let Component { name, notes, .. } = &model.components[component];
    let is_other = |host: &&str| host != name && model.components.iter().any(|other| other.name == *host);
    let shards = || notes.count(Property::Shards).map(|shards| format!("{shards} shards"));
    let host = || notes.word(Property::On).filter(is_other).map(|host| format!("on {host}"));
    notes.word(Property::See).map(|system| format!("see {system}")).or_else(host).or_else(shards)
}

/// Returns the label of a dependency's arrows: “or https 2s fallback”.
pub fn arrow_label(dependency: &Dependency) -> String {
    let timeout = dependency.notes.time(Property::Timeout).map(format_duration);
    let words = [
        (dependency.to.len() > 1).then_some("or"),
        dependency.protocol.as_deref(),
        timeout.as_deref(),
        dependency.notes.is_set(Property::Fallback).then_some("fallback"),
        dependency.notes.is_set(Property::Failover).then_some("failover"),
    ];
    words.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_box_does_not_repeat_its_title() {
        let model = crate::parse::parse_model("```architecture\ncache redis Redis\nqueue queue\ndatabase db postgres").model;
        assert_eq!([0, 1, 2].map(|one| super::Caption::new(&model, one).details.concat()), ["cache", "", "postgres"]);
    }
}
