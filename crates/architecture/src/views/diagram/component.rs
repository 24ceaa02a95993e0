//! Draws a component: its link, shape, text and state.

use std::fmt::{self, Write as _};

use super::caption::{TITLE_LINE, note, replicas, stated_kind};
use super::markup::{ACCENT, ACCENT_SOFT, BACKGROUND, BOX, ERROR, LINE, MUTED, SMALL, SMALL_BOLD, STORE, TEXT, WARNING};
use super::markup::{escaped, open_group, write_text};
use super::{DiagramOptions, Emphasis, Scene, shape};
use crate::layout::{LABEL_LINE, Rect, int};
use crate::loss::ComponentHealth;
use crate::simulation::Simulation;
use crate::{ComponentKind, Element};

pub fn draw(out: &mut String, scene: &Scene, component: usize, emphasis: Emphasis, options: DiagramOptions) -> fmt::Result {
    let (declared, caption, area) = (&scene.model.components[component], &scene.captions[component], scene.layout.boxes[component]);
    let made_with = declared.technology.as_ref().map_or_default(|technology| format!(", {technology}"));
    let state_label = options.simulation.and_then(|simulation| StateLabel::new(simulation, component));
    let state = state_label.as_ref().map_or_default(|state_label| format!(": {}", state_label.word));
    let note = note(scene.model, component).map_or_default(|note| format!(", {note}"));
    let kind = stated_kind(declared).map_or_default(|kind| format!(", {kind}"));
    let title = format!("{}{kind}{made_with}{}{note}{state}", declared.title(), replicas(scene.model, component));
    let is_selected = options.selected == Some(component);
    if let Some(link) = options.link {
        let current = if is_selected { r#" aria-current="true""# } else { "" };
        write!(out, r#"<a href="{}"{current}>"#, escaped(&link(component)))?;
    }
    let current = if emphasis == Emphasis::Current { r#" data-current="""# } else { "" };
    open_group(out, &format!(r#" data-box="{component}"{current}"#), &title)?;

    let holds_data = declared.kind.is_operated_by_us() && declared.kind != ComponentKind::Service;
    let (fill, stroke, thickness) = match emphasis {
        Emphasis::Faded => (BACKGROUND, LINE, "0.8"),
        Emphasis::Normal | Emphasis::Adjacent => (if holds_data { STORE } else { BOX }, LINE, "1.5"),
        Emphasis::Walked => (ACCENT_SOFT, ACCENT, "2"),
        Emphasis::Current => (ACCENT_SOFT, ACCENT, "4"),
    };
    let (stroke, thickness) = match &state_label {
        _ if is_selected && emphasis != Emphasis::Current => (ACCENT, "3"),
        Some(state_label) => (state_label.colour, thickness),
        None => (stroke, thickness),
    };
    write!(out, r#"<path d="{}" fill="{fill}" stroke="{stroke}" stroke-width="{thickness}"/>"#, shape::outline(declared.kind, area))?;

    let (font, colour) = if emphasis == Emphasis::Faded { (r#"font-weight="400""#, MUTED) } else { (r#"font-weight="600""#, TEXT) };
    let [(x, title_top), (_, details_top), _] = caption.positions(area);
    for (number, line) in caption.title.iter().enumerate() {
        write_text(out, (x, title_top + int(number) * TITLE_LINE + 12), font, colour, line)?;
    }
    for (number, line) in caption.details.iter().enumerate() {
        write_text(out, (x, details_top + int(number) * LABEL_LINE + 10), SMALL, MUTED, line)?;
    }
    if let Some(state_label) = state_label {
        state_label.draw(out, area)?;
    }
    out.write_str(if options.link.is_some() { "</g></a>\n" } else { "</g>\n" })
}

/// A label that shows a component's state in a simulation, so that colour is not the only cue.
struct StateLabel {
    word: &'static str,
    colour: &'static str,
    width: i32,
}

impl StateLabel {
    /// Returns `None` if the component works.
    fn new(simulation: &Simulation, component: usize) -> Option<Self> {
        let (word, colour, width) = match simulation.outcome.components[component] {
            _ if simulation.off.contains(&Element::Component(component)) => ("off", MUTED, 28),
            ComponentHealth::Down => ("down", ERROR, 42),
            ComponentHealth::Degraded => ("degraded", WARNING, 64),
            ComponentHealth::Works => return None,
        };
        Some(Self { word, colour, width })
    }

    /// Draws it on the box's lower edge, because most arrowheads are on the upper one.
    fn draw(&self, out: &mut String, area: Rect) -> fmt::Result {
        let (Self { word, colour, width }, x, y) = (self, area.x - 4, area.y + area.height - 6);
        write!(out, r#"<rect x="{x}" y="{y}" width="{width}" height="16" rx="4" fill="{BOX}" stroke="{colour}" stroke-width="1.5"/>"#)?;
        write_text(out, (x + width / 2, y + 12), SMALL_BOLD, TEXT, word)
    }
}
