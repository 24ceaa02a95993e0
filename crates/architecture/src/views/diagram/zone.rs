//! Draws zones: as a frame around their components, or as a line in each box where frames would take too much room.

use std::fmt::{self, Write as _};

use super::Scene;
use super::caption::BEFORE_ZONES;
use super::markup::{MUTED, SMALL, TEXT, escaped, open_group, write_frame};
use super::zone_sets::ZoneSets;
use crate::Element;
use crate::layout::{Frame, LABEL_LINE, Point, int};

pub fn draw_frames(out: &mut String, scene: &Scene, off: &[Element]) -> fmt::Result {
    for Frame { group, area, lines, label } in &scene.layout.frames {
        open_group(out, "", &title(&scene.zones, *group, off))?;
        write_frame(out, *area)?;
        write_names(out, (label.x + label.width / 2, label.y), lines, &struck_letters("", &scene.zones, *group, off))?;
    }
    Ok(())
}

/// Draws a component's zones over its box, unless a frame shows them.
pub fn draw_in_box(out: &mut String, scene: &Scene, component: usize, off: &[Element]) -> fmt::Result {
    let caption = &scene.captions[component];
    let Some(group) = scene.zones.groups.of_boxes[component].filter(|_| !caption.zones.is_empty()) else { return Ok(()) };
    // A click goes through to the component's link.
    open_group(out, r#" pointer-events="none""#, &title(&scene.zones, group, off))?;
    let top = caption.positions(scene.layout.boxes[component])[2];
    write_names(out, top, &caption.zones, &struck_letters(BEFORE_ZONES, &scene.zones, group, off))
}

fn title(zones: &ZoneSets, group: usize, off: &[Element]) -> String {
    let (mut title, separator) = ("Zone".to_owned(), zones.separator(&zones.sets[group]));
    for (number, &zone) in zones.sets[group].iter().enumerate() {
        let state = if off.contains(&Element::Zone(zone)) { " (off)" } else { "" };
        title.extend([if number == 0 { " " } else { separator }, &zones.titles[zone], state]);
    }
    title
}

/// Returns for each letter of a prefix and a group's name whether its zone is off. Spaces do not count, because wrapping drops some.
fn struck_letters(prefix: &str, zones: &ZoneSets, group: usize, off: &[Element]) -> Vec<bool> {
    let count = |text: &str| text.chars().filter(|letter| !letter.is_ascii_whitespace()).count();
    let mut struck = vec![false; count(prefix)];
    for &zone in &zones.sets[group] {
        struck.resize(struck.len() + count(&zones.titles[zone]), off.contains(&Element::Zone(zone)));
        // The separator.
        struck.push(false);
    }
    struck
}

/// Writes the lines and closes the group. A zone that is off is struck through, which needs no room and so moves nothing.
fn write_names(out: &mut String, (x, top): Point, lines: &[String], struck: &[bool]) -> fmt::Result {
    let mut letters = struck.iter();
    for (number, line) in lines.iter().enumerate() {
        write!(out, r#"<text x="{x}" y="{}" {SMALL} fill="{MUTED}">"#, top + int(number) * LABEL_LINE + 10)?;
        let (mut start, mut is_off) = (0, false);
        for (place, _) in line.char_indices().filter(|(_, letter)| !letter.is_ascii_whitespace()) {
            if (letters.next() == Some(&true)) != is_off {
                write_run(out, &line[start..place], is_off)?;
                (start, is_off) = (place, !is_off);
            }
        }
        write_run(out, &line[start..], is_off)?;
        out.write_str("</text>")?;
    }
    out.write_str("</g>\n")
}

fn write_run(out: &mut String, text: &str, is_off: bool) -> fmt::Result {
    if is_off {
        write!(out, r#"<tspan text-decoration="line-through" fill="{TEXT}">{}</tspan>"#, escaped(text))
    } else {
        out.write_str(&escaped(text))
    }
}
