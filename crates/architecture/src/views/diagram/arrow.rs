//! Draws an arrow and its label: solid for a call, and dashed for an asynchronous message.

use std::fmt::{self, Write as _};

use super::markup::{ACCENT, BACKGROUND, FRAME, LINE, MUTED, SMALL, TEXT, open_group, write_text};
use super::{Emphasis, Scene, describe_dependency};
use crate::DependencyMode;
use crate::layout::{BADGE_SIZE, LABEL_LINE, Point, Rect, int};

/// Corners are round, which tells them from crossings.
const RADIUS: i32 = 7;
/// The length of an arrowhead.
const HEAD: i32 = 8;

pub fn draw(out: &mut String, scene: &Scene, arrow: usize, emphasis: Emphasis) -> fmt::Result {
    let (dependency, points) = (scene.dependency_of[arrow], &scene.layout.arrows[arrow].points);
    let (colour, thickness, half_head) = match emphasis {
        Emphasis::Faded => (LINE, "0.8", 3),
        Emphasis::Normal => (LINE, "1.4", 4),
        Emphasis::Adjacent => (ACCENT, "1.6", 4),
        Emphasis::Walked => (ACCENT, "2.4", 5),
        Emphasis::Current => (ACCENT, "4", 7),
    };
    let dashes = if scene.model.dependencies[dependency].mode == DependencyMode::Call { "" } else { r#" stroke-dasharray="6 4""# };
    open_group(out, &format!(r#" data-arrow="{dependency}""#), &describe_dependency(scene.model, dependency))?;
    write!(out, r#"<path fill="none" stroke="{colour}" stroke-width="{thickness}"{dashes} d="M{} {}"#, points[0].0, points[0].1)?;
    for corner in points.windows(3) {
        let (before, (x, y), after) = (towards(corner[1], corner[0]), corner[1], towards(corner[1], corner[2]));
        write!(out, "L{} {}Q{x} {y} {} {}", before.0, before.1, after.0, after.1)?;
    }
    let (x, y) = points[points.len() - 1];
    let base = if points[points.len() - 2].1 < y { y - HEAD } else { y + HEAD };
    write!(out, r#"L{x} {base}"/><path fill="{colour}" d="M{x} {y}L{} {base}H{}Z"/>"#, x - half_head, x + half_head)?;
    draw_label(out, scene, arrow, if emphasis > Emphasis::Normal { TEXT } else { MUTED })?;
    out.write_str("</g>\n")
}

/// Returns where the curve around a corner meets the line to the next point.
fn towards(corner: Point, next: Point) -> Point {
    let step = |from: i32, to: i32| from + ((to - from) / 2).clamp(-RADIUS, RADIUS);
    (step(corner.0, next.0), step(corner.1, next.1))
}

fn draw_label(out: &mut String, scene: &Scene, arrow: usize, colour: &str) -> fmt::Result {
    let (lines, Rect { x, y, width, height }) = (&scene.layout.arrows[arrow].lines, scene.label_area(arrow));
    if lines.is_empty() {
        return Ok(());
    }
    let contains = |area: Rect| (area.x..area.x + area.width).contains(&x) && (area.y..area.y + area.height).contains(&y);
    let background = if scene.layout.frames.iter().any(|frame| contains(frame.area)) { FRAME } else { BACKGROUND };
    write!(out, r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" fill="{background}"/>"#)?;
    let badges = scene.links[arrow].badges * BADGE_SIZE;
    let top = y + (height - int(lines.len()) * LABEL_LINE) / 2;
    for (number, line) in lines.iter().enumerate() {
        write_text(out, (x + (width - badges) / 2, top + int(number) * LABEL_LINE + 10), SMALL, colour, line)?;
    }
    Ok(())
}
