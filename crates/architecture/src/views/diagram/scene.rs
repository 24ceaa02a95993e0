//! A model with its text wrapped and laid out, ready to draw.

use super::FlowHighlight;
use super::caption::{Caption, arrow_label};
use super::zone_sets::ZoneSets;
use crate::layout::{BADGE_SIZE, Layout, Link, Point, Rect};
use crate::{DependencyMode, Model};

pub struct Scene<'a> {
    pub model: &'a Model,
    pub captions: Vec<Caption>,
    pub zones: ZoneSets,
    /// One arrow for each target of each dependency.
    pub links: Vec<Link>,
    /// The dependency of each arrow.
    pub dependency_of: Vec<usize>,
    /// The arrow of each step of the highlighted flow; `None` if the model has no such arrow.
    pub steps: Vec<Option<usize>>,
    pub layout: Layout,
}

impl<'a> Scene<'a> {
    /// Lays out a model, with room for the flow's numbers and for each dependency's number of badges. Zones get frames if those fit.
    pub fn new(model: &'a Model, badges: &dyn Fn(usize) -> i32, flow: Option<&FlowHighlight>) -> Self {
        let mut scene = Self::without_layout(model, badges, flow);
        let groups = &scene.zones.groups;
        let framed = if groups.names.is_empty() { None } else { Layout::with_frames(&scene.sizes(), &scene.links, groups) };
        scene.layout = framed.unwrap_or_else(|| {
            scene.show_zones_in_boxes();
            Layout::new(&scene.sizes(), &scene.links)
        });
        scene
    }

    /// Lays out a model in the caller's way, which leaves the frames to something other than zones.
    pub fn with_zones_in_boxes(model: &'a Model, lay_out: &dyn Fn(&[Point], &[Link]) -> Layout) -> Self {
        let mut scene = Self::without_layout(model, &|_| 0, None);
        scene.show_zones_in_boxes();
        scene.layout = lay_out(&scene.sizes(), &scene.links);
        scene
    }

    fn without_layout(model: &'a Model, badges: &dyn Fn(usize) -> i32, flow: Option<&FlowHighlight>) -> Self {
        let (mut links, mut dependency_of) = (Vec::new(), Vec::new());
        for (number, dependency) in model.dependencies.iter().enumerate() {
            let (label, badges) = (arrow_label(dependency), badges(number));
            let is_message = dependency.mode == DependencyMode::Send;
            // Joining designs can make both ends one component, and the layout has no place for such an arrow.
            for &to in dependency.to.iter().filter(|to| **to != dependency.from) {
                links.push(Link { from: dependency.from, to, label: label.clone(), is_message, badges, steps: 0 });
                dependency_of.push(number);
            }
        }
        let mut steps = Vec::new();
        for &(dependency, to) in flow.map_or(&[][..], |flow| &flow.arrows) {
            let arrow = (0..links.len()).find(|arrow| dependency_of[*arrow] == dependency && links[*arrow].to == to);
            if let Some(arrow) = arrow {
                links[arrow].steps += 1;
            }
            steps.push(arrow);
        }
        let captions = (0..model.components.len()).map(|component| Caption::new(model, component)).collect();
        Self { model, captions, zones: ZoneSets::new(model), links, dependency_of, steps, layout: Layout::default() }
    }

    fn sizes(&self) -> Vec<Point> {
        self.captions.iter().map(Caption::size).collect()
    }

    fn show_zones_in_boxes(&mut self) {
        for (caption, group) in self.captions.iter_mut().zip(&self.zones.groups.of_boxes) {
            if let Some(group) = group {
                caption.show_zones(&self.zones.groups.names[*group]);
            }
        }
    }

    /// Returns the frame that stands for one zone alone, in a scene whose frames are zones.
    pub fn frame_of(&self, zone: usize) -> Option<Rect> {
        self.layout.frames.iter().find(|frame| self.zones.sets[frame.group] == [zone]).map(|frame| frame.area)
    }

    /// Returns the part of an arrow's label that is below its step numbers.
    pub fn label_area(&self, arrow: usize) -> Rect {
        let (label, steps) = (self.layout.arrows[arrow].label, self.links[arrow].steps * BADGE_SIZE);
        Rect { y: label.y + steps, height: label.height - steps, ..label }
    }

    /// Returns the centre of an arrow's badge, by its place from the right.
    pub fn badge_centre(&self, arrow: usize, place: i32) -> Point {
        let Rect { x, y, width, height } = self.label_area(arrow);
        (x + width - BADGE_SIZE / 2 - place * BADGE_SIZE, y + height / 2)
    }
}
