//! The diagram of a change: every element from before or after it, marked as added, removed or changed.
//!
//! The marks do not rely on colour: + and a solid outline mean added, − and dots mean removed, ~ and a dashed outline mean changed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write as _};

use super::markup::{BOX, escaped, open_svg, write_text};
use super::{DiagramOptions, Emphasis, FindingBadges, Scene, arrow, component, shape, zone};
use crate::compare::ModelChange;
use crate::finding::Finding;
use crate::layout::{Point, Rect};
use crate::{ComponentKind, Dependency, Element, Model};

const ADDED: &str = "var(--success, #1c6b45)";
const REMOVED: &str = "var(--danger, #b3261e)";
const CHANGED: &str = "var(--warning, #7a5200)";

/// The changes to each element, by its type and name.
type Changes<'a> = BTreeMap<(&'static str, String), Vec<&'a ModelChange>>;

/// Renders the diagram of the changes from a [`ModelComparison`](crate::compare::ModelComparison), with badges for findings about `after`.
pub fn svg(before: &Model, after: &Model, changes: &[ModelChange], findings: &[&Finding]) -> String {
    let mut out = String::new();
    let mut by_element = Changes::new();
    for change in changes {
        by_element.entry((change.noun, change.element.clone())).or_default().push(change);
    }
    // Writing to a String cannot fail.
    let _ = draw(&mut out, &union_model(before, after), &by_element, findings);
    out
}

/// Returns the new model plus the removed elements. Those come last, so the others keep their indexes.
fn union_model(before: &Model, after: &Model) -> Model {
    let mut model = after.clone();
    let names = |model: &Model| model.elements().map(|element| (element.noun(), model.name(element))).collect::<BTreeSet<_>>();
    let known = names(after);
    let is_removed = |element: Element| !known.contains(&(element.noun(), before.name(element)));
    model.zones.extend((0..before.zones.len()).filter(|zone| is_removed(Element::Zone(*zone))).map(|zone| before.zones[zone].clone()));
    let components = (0..before.components.len()).filter(|component| is_removed(Element::Component(*component)));
    model.components.extend(components.map(|component| before.components[component].clone()));

    let places: BTreeMap<&str, usize> =
        model.components.iter().zip(0..).map(|(component, place)| (component.name.as_str(), place)).collect();
    let place = |component: &usize| places[before.components[*component].name.as_str()];
    let dependencies = (0..before.dependencies.len()).filter(|dependency| is_removed(Element::Dependency(*dependency)));
    model.dependencies.extend(dependencies.map(|dependency| {
        let Dependency { from, to, .. } = &before.dependencies[dependency];
        Dependency { from: place(from), to: to.iter().map(place).collect(), ..before.dependencies[dependency].clone() }
    }));
    model
}

fn draw(out: &mut String, model: &Model, by_element: &Changes, findings: &[&Finding]) -> fmt::Result {
    let changes_of = |element: Element| by_element.get(&(element.noun(), model.name(element))).map_or(&[][..], Vec::as_slice);
    let badges = FindingBadges::new(model, findings);
    let has_sign = |dependency: usize| !changes_of(Element::Dependency(dependency)).is_empty();
    let scene = Scene::new(model, &|dependency| badges.on_arrow(dependency) + i32::from(has_sign(dependency)), None);
    open_svg(out, badges.diagram_size(&scene), "What changes in the architecture")?;
    zone::draw_frames(out, &scene, &[])?;
    for (number, dependency) in scene.dependency_of.iter().enumerate() {
        let changes = changes_of(Element::Dependency(*dependency));
        dotted_if_removed(out, changes, |out| arrow::draw(out, &scene, number, Emphasis::Normal))?;
        draw_sign(out, changes, scene.badge_centre(number, badges.on_arrow(*dependency)))?;
    }
    for (number, &area) in scene.layout.boxes.iter().enumerate() {
        let changes = changes_of(Element::Component(number));
        draw_outline(out, changes, model.components[number].kind, area)?;
        dotted_if_removed(out, changes, |out| component::draw(out, &scene, number, Emphasis::Normal, DiagramOptions::default()))?;
        zone::draw_in_box(out, &scene, number, &[])?;
        draw_sign(out, changes, (area.x + 1, area.y + 1))?;
    }
    badges.draw(out, &scene, &vec![Emphasis::Normal; scene.captions.len()], &vec![Emphasis::Normal; scene.links.len()])?;
    out.write_str("</svg>\n")
}

/// Returns the sign and colour of an element's changes, or `None` if it is unchanged.
fn mark(changes: &[&ModelChange]) -> Option<(char, &'static str)> {
    let sign = changes.first()?.sign();
    let colour = match sign {
        '+' => ADDED,
        '−' => REMOVED,
        _ => CHANGED,
    };
    Some((sign, colour))
}

/// Wraps a removed element in a dotted group. Lines inside inherit the dots unless they set their own dash pattern.
fn dotted_if_removed(out: &mut String, changes: &[&ModelChange], draw: impl FnOnce(&mut String) -> fmt::Result) -> fmt::Result {
    if mark(changes).is_none_or(|(sign, _)| sign != '−') {
        return draw(out);
    }
    out.write_str(r#"<g stroke-dasharray="2 4">"#)?;
    draw(out)?;
    out.write_str("</g>\n")
}

/// Draws a thick outline behind a component: solid if it was added, dashed if it changed.
fn draw_outline(out: &mut String, changes: &[&ModelChange], kind: ComponentKind, area: Rect) -> fmt::Result {
    let Some((sign @ ('+' | '~'), colour)) = mark(changes) else { return Ok(()) };
    let outline = shape::outline(kind, area);
    // Drops the inner lines, such as the top of a cylinder.
    let outline = outline.split_inclusive('Z').next().unwrap_or(&outline);
    let dashes = if sign == '~' { r#" stroke-dasharray="9 5""# } else { "" };
    writeln!(out, r#"<path d="{outline}" fill="none" stroke="{colour}" stroke-width="7"{dashes}/>"#)
}

/// Draws the sign, with a tooltip that lists the changes.
fn draw_sign(out: &mut String, changes: &[&ModelChange], (x, y): Point) -> fmt::Result {
    let Some((sign, colour)) = mark(changes) else { return Ok(()) };
    let changes: Vec<String> = changes.iter().map(ToString::to_string).collect();
    write!(out, r#"<g role="img"><title>{}</title>"#, escaped(&changes.join(", ")))?;
    write!(out, r#"<circle cx="{x}" cy="{y}" r="10" fill="{BOX}" stroke="{colour}" stroke-width="1.5"/>"#)?;
    write_text(out, (x, y + 5), r#"font-size="15" font-weight="700""#, colour, sign.encode_utf8(&mut [0; 4]))?;
    out.write_str("</g>\n")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::analysis::Analysis;
    use crate::compare::ModelComparison;
    use crate::{arbitrary, parse::parse_model};

    fn drawn(before: &str, after: &str) -> String {
        let (before, after) = (parse_model(before).model, parse_model(after).model);
        svg(&before, &after, &ModelComparison::new(&before, &after).changes, &Analysis::new(&after).findings.iter().collect::<Vec<_>>())
    }

    #[test]
    fn every_change_has_a_sign_with_a_title() {
        let svg = drawn(
            "```architecture\nservice web\nservice old\ncache redis\nweb -> old\nweb -> redis timeout 1s",
            "```architecture\nservice web replicas 2\ncache redis\nweb -> redis timeout 2s\nweb ~> redis",
        );
        for change in
            ["~ component web: replicas not set → 2", "− component old", "− dependency web -&gt; old", "+ dependency web ~&gt; redis"]
        {
            assert!(svg.contains(&format!("<title>{change}</title>")), "{change}\n{svg}");
        }
        assert_eq!(svg.matches(" r=\"10\"").count(), 5, "redis is unchanged\n{svg}");
        assert_eq!(svg.matches("stroke-dasharray=\"2 4\"").count(), 2, "the removed elements\n{svg}");
    }

    proptest! {
        #[test]
        fn any_two_texts_are_drawn(before in arbitrary::nonsense(), after in arbitrary::nonsense()) {
            drawn(&before, &after);
        }
    }
}
