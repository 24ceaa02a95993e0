//! Draws the small numbers: round for findings, and square for the steps of a flow.

use std::fmt::{self, Write as _};

use super::markup::{ACCENT, BACKGROUND, BOX, ERROR, LINE, MUTED, SMALL_BOLD, WARNING, open_group, write_text};
use super::{Emphasis, FlowHighlight, Scene};
use crate::finding::Finding;
use crate::layout::{BADGE_SIZE, Point};

/// Draws the number of errors and warnings, if there are any. The badge is filled if there is an error.
pub fn draw_findings(out: &mut String, findings: &[&Finding], (x, y): Point, emphasis: Emphasis) -> fmt::Result {
    if findings.is_empty() {
        return Ok(());
    }
    let titles: Vec<&str> = findings.iter().map(|finding| finding.rule.title).collect();
    let has_error = findings.iter().any(|finding| finding.is_open_error());
    let (fill, stroke, text) = match (has_error, emphasis) {
        (true, Emphasis::Faded) => (MUTED, MUTED, BACKGROUND),
        (false, Emphasis::Faded) => (BACKGROUND, LINE, MUTED),
        (true, _) => (ERROR, ERROR, "#ffffff"),
        (false, _) => (BOX, WARNING, WARNING),
    };
    open_group(out, "", &titles.join(", "))?;
    write!(out, r#"<circle cx="{x}" cy="{y}" r="8" fill="{fill}" stroke="{stroke}" stroke-width="1.5"/>"#)?;
    write_text(out, (x, y + 4), SMALL_BOLD, text, &findings.len().to_string())?;
    out.write_str("</g>\n")
}

/// Numbers the flow's arrows. While it is walked, only the current number is filled.
pub fn draw_steps(out: &mut String, scene: &Scene, flow: &FlowHighlight) -> fmt::Result {
    let mut drawn = vec![0; scene.links.len()];
    for (step, arrow) in scene.steps.iter().enumerate() {
        let Some(arrow) = *arrow else { continue };
        let label = scene.layout.arrows[arrow].label;
        let (x, y) = (label.x + label.width / 2, label.y + drawn[arrow] * BADGE_SIZE);
        drawn[arrow] += 1;
        let (fill, text) = if flow.current.is_none_or(|current| current == step) { (ACCENT, BACKGROUND) } else { (BOX, ACCENT) };
        let (link, components, number) = (&scene.links[arrow], &scene.model.components, (step + 1).to_string());
        open_group(out, "", &format!("Step {number}: {} to {}", components[link.from].title(), components[link.to].title()))?;
        write!(out, r#"<rect x="{}" y="{}" width="20" height="17" rx="3" fill="{fill}""#, x - 10, y + 1)?;
        write!(out, r#" stroke="{ACCENT}" stroke-width="1.5"/>"#)?;
        write_text(out, (x, y + 14), SMALL_BOLD, text, &number)?;
        out.write_str("</g>\n")?;
    }
    Ok(())
}
