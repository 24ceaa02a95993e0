//! The diagram of several systems, each in a frame with its name. Zones are named in the boxes.

use std::fmt::{self, Write as _};

use super::markup::{MUTED, open_group, write_frame, write_text};
use super::{DiagramOptions, FindingBadges, Scene};
use crate::Model;
use crate::layout::{Frame, Groups, HEADING_FONT, HEADING_LINE, Layout, int};
use crate::simulation::Simulation;

/// Renders the diagram. `systems` has the name of each component's system, or `None` if it belongs to no single one.
pub fn svg(model: &Model, systems: &[Option<&str>], simulation: &Simulation) -> String {
    let mut names: Vec<&str> = systems.iter().flatten().copied().collect();
    names.sort_unstable();
    names.dedup();
    let of_boxes = systems.iter().map(|system| names.binary_search(&(*system)?).ok()).collect();
    let groups = Groups { of_boxes, names: names.into_iter().map(str::to_owned).collect() };
    let scene = Scene::with_zones_in_boxes(model, &|sizes, links| {
        Layout::stacked(sizes, links, &groups).unwrap_or_else(|| Layout::new(sizes, links))
    });
    let options = DiagramOptions { simulation: Some(simulation), ..DiagramOptions::default() };
    let mut out = String::new();
    // Writing to a String cannot fail.
    let _ = super::draw(&mut out, &scene, &FindingBadges::new(model, &[]), options, &|out, scene, _| draw_frames(out, scene, &groups));
    out
}

fn draw_frames(out: &mut String, scene: &Scene, groups: &Groups) -> fmt::Result {
    let font = format!(r#"font-size="{HEADING_FONT}" font-weight="600" text-anchor="start""#);
    for Frame { group, area, lines, label } in &scene.layout.frames {
        open_group(out, "", &format!("System {}", groups.names[*group]))?;
        write_frame(out, *area)?;
        for (number, line) in lines.iter().enumerate() {
            write_text(out, (label.x + 2, label.y + int(number) * HEADING_LINE + 13), &font, MUTED, line)?;
        }
        out.write_str("</g>\n")?;
    }
    Ok(())
}
