//! Decides where findings get their badges. A zone without a frame of its own gets a tag below the diagram to carry its badge.

use std::fmt::{self, Write as _};

use super::badge::draw_findings;
use super::markup::{MUTED, SMALL, open_group, write_frame, write_text};
use super::{Emphasis, Scene};
use crate::finding::{Finding, Severity};
use crate::layout::{BADGE_SIZE, LABEL_FONT, MARGIN, Point, Rect, text};
use crate::{Element, Model};

const TAG_HEIGHT: i32 = 24;
/// The room beside a tag's text, which keeps it clear of the badge.
const TAG_PADDING: i32 = 12;

/// The open errors and warnings of each zone, component and dependency.
pub struct FindingBadges<'a> {
    zones: Vec<Vec<&'a Finding>>,
    components: Vec<Vec<&'a Finding>>,
    dependencies: Vec<Vec<&'a Finding>>,
}

impl<'a> FindingBadges<'a> {
    /// Sorts findings by element. An error also marks the elements that it includes.
    pub fn new(model: &Model, findings: &[&'a Finding]) -> Self {
        let [mut zones, mut components, mut dependencies] =
            [model.zones.len(), model.components.len(), model.dependencies.len()].map(|count| vec![Vec::new(); count]);
        for &finding in findings.iter().filter(|finding| finding.accepted.is_none() && finding.severity != Severity::Note) {
            let included =
                finding.includes.iter().map(|(element, _)| *element).filter(|one| finding.is_open_error() && *one != finding.element);
            for element in included.chain([finding.element]) {
                match element {
                    Element::Zone(zone) => zones[zone].push(finding),
                    Element::Component(component) => components[component].push(finding),
                    Element::Dependency(dependency) => dependencies[dependency].push(finding),
                    Element::System | Element::Flow(_) => {}
                }
            }
        }
        Self { zones, components, dependencies }
    }

    /// Returns the number of badges on each arrow of a dependency.
    pub fn on_arrow(&self, dependency: usize) -> i32 {
        i32::from(!self.dependencies[dependency].is_empty())
    }

    /// Returns the size of the layout together with the tags.
    pub fn diagram_size(&self, scene: &Scene) -> Point {
        let grown = |(width, height): Point, (_, area): (usize, Rect)| {
            (width.max(area.x + area.width + MARGIN), height.max(area.y + area.height + MARGIN))
        };
        self.tags(scene).into_iter().fold(scene.layout.size, grown)
    }

    /// Draws all badges, given the emphasis of each component and arrow.
    pub fn draw(&self, out: &mut String, scene: &Scene, components: &[Emphasis], arrows: &[Emphasis]) -> fmt::Result {
        for (number, area) in scene.layout.boxes.iter().enumerate() {
            draw_findings(out, &self.components[number], corner(*area), components[number])?;
        }
        for (number, dependency) in scene.dependency_of.iter().enumerate() {
            draw_findings(out, &self.dependencies[*dependency], scene.badge_centre(number, 0), arrows[number])?;
        }
        for (zone, findings) in self.zones.iter().enumerate().filter(|(_, findings)| !findings.is_empty()) {
            if let Some(area) = scene.frame_of(zone) {
                draw_findings(out, findings, corner(area), Emphasis::Normal)?;
            }
        }
        for (zone, area) in self.tags(scene) {
            let words = tag_words(scene, zone);
            open_group(out, "", &words)?;
            write_frame(out, area)?;
            write_text(out, (area.x + area.width / 2, area.y + 16), SMALL, MUTED, &words)?;
            out.write_str("</g>\n")?;
            draw_findings(out, &self.zones[zone], corner(area), Emphasis::Normal)?;
        }
        Ok(())
    }

    /// Returns the zones that need a tag, each with its place in rows below the layout.
    fn tags(&self, scene: &Scene) -> Vec<(usize, Rect)> {
        let (mut tags, mut x, (right, mut y)) = (Vec::new(), MARGIN, scene.layout.size);
        for zone in (0..self.zones.len()).filter(|zone| !self.zones[*zone].is_empty() && scene.frame_of(*zone).is_none()) {
            let width = text::width(&tag_words(scene, zone), LABEL_FONT) + 2 * TAG_PADDING;
            if x > MARGIN && x + width + MARGIN > right {
                (x, y) = (MARGIN, y + TAG_HEIGHT + MARGIN);
            }
            tags.push((zone, Rect { x, y, width, height: TAG_HEIGHT }));
            x += width + BADGE_SIZE;
        }
        tags
    }
}

fn tag_words(scene: &Scene, zone: usize) -> String {
    format!("Zone {}", scene.zones.titles[zone])
}

/// Returns the centre of a badge on the upper right corner.
fn corner(area: Rect) -> Point {
    (area.x + area.width - 2, area.y + 2)
}
