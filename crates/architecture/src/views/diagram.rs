//! A model's diagram: an SVG that works inline or on its own, and falls back to light colours if the page defines none.
//!
//! Every element has a title for screen readers and tooltips. Colours are attributes, because a page may forbid inline styles.

use std::fmt::{self, Write as _};

use emphasis::Emphasis;
use findings::FindingBadges;
use scene::Scene;

use crate::finding::Finding;
use crate::simulation::Simulation;
use crate::{DependencyMode, Element, Model};

pub mod difference;
pub mod systems;

mod arrow;
mod badge;
mod caption;
mod component;
mod emphasis;
mod findings;
mod markup;
mod scene;
mod shape;
mod zone;
pub(crate) mod zone_sets;

/// What a page adds to the diagram.
#[derive(Clone, Copy, Default)]
pub struct DiagramOptions<'a> {
    /// The findings that get a badge, if they are open errors or warnings.
    pub findings: &'a [&'a Finding],
    /// What is switched off, and the effect.
    pub simulation: Option<&'a Simulation>,
    /// The selected component.
    pub selected: Option<usize>,
    /// Returns the URL that a component links to.
    pub link: Option<&'a dyn Fn(usize) -> String>,
    /// The flow to highlight.
    pub flow: Option<&'a FlowHighlight>,
}

/// A flow to highlight: its arrows are numbered, and what it does not need recedes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FlowHighlight {
    /// The flow's arrows in order, each as its dependency and its target.
    pub arrows: Vec<(usize, usize)>,
    /// The index of the current arrow, if the flow is walked step by step.
    pub current: Option<usize>,
    /// Every component that the flow needs, including its steps.
    pub needed: Vec<usize>,
}

/// Renders the diagram alone.
pub fn svg(model: &Model) -> String {
    svg_with(model, DiagramOptions::default())
}

/// Renders the diagram with badges and a page's interactive state.
pub fn svg_with(model: &Model, options: DiagramOptions) -> String {
    let badges = FindingBadges::new(model, options.findings);
    let scene = Scene::new(model, &|dependency| badges.on_arrow(dependency), options.flow);
    let mut out = String::new();
    // Writing to a String cannot fail.
    let _ = draw(&mut out, &scene, &badges, options, &zone::draw_frames);
    out
}

/// Describes a dependency: “web calls orders, https, timeout 2s”.
pub fn describe_dependency(model: &Model, dependency: usize) -> String {
    let (element, line) = (Element::Dependency(dependency), &model.dependencies[dependency]);
    let notes = line.notes.values.iter().map(|(property, value)| format!("{} {value}", property.name()));
    let verb = if line.mode == DependencyMode::Call { "calls" } else { "sends to" };
    let name = model.name(element).replace(line.mode.arrow(), verb);
    [name].into_iter().chain(line.protocol.clone()).chain(notes).collect::<Vec<_>>().join(", ")
}

/// Draws a scene's frames, given the components and zones that are switched off.
type DrawFrames<'a> = &'a dyn Fn(&mut String, &Scene, &[Element]) -> fmt::Result;

fn draw(out: &mut String, scene: &Scene, badges: &FindingBadges, options: DiagramOptions, draw_frames: DrawFrames) -> fmt::Result {
    let name = if scene.model.system.name.is_empty() { "the system" } else { &scene.model.system.name };
    markup::open_svg(out, badges.diagram_size(scene), &format!("Architecture of {name}"))?;
    let off = options.simulation.map_or(&[][..], |simulation| &simulation.off);
    draw_frames(out, scene, off)?;
    let (components, arrows) = emphasis::assign(scene, options);
    // Highlighted arrows come last, so that they are on top where arrows cross.
    for on_top in [false, true] {
        for (number, emphasis) in arrows.iter().enumerate().filter(|(_, emphasis)| (**emphasis > Emphasis::Normal) == on_top) {
            arrow::draw(out, scene, number, *emphasis)?;
        }
    }
    for (number, emphasis) in components.iter().enumerate() {
        component::draw(out, scene, number, *emphasis, options)?;
        zone::draw_in_box(out, scene, number, off)?;
    }
    if let Some(flow) = options.flow {
        badge::draw_steps(out, scene, flow)?;
    }
    badges.draw(out, scene, &components, &arrows)?;
    out.write_str("</svg>\n")
}

#[cfg(test)]
mod tests;
