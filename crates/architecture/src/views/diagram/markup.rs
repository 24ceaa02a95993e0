//! The colours, and the SVG that all parts of a diagram share.

use std::fmt::{self, Write as _};

use crate::layout::{Point, Rect};

pub const TEXT: &str = "var(--text, #20242f)";
pub const MUTED: &str = "var(--text-muted, #5a6072)";
pub const LINE: &str = "var(--border-strong, #868da0)";
pub const BOX: &str = "var(--surface-raised, #ffffff)";
pub const STORE: &str = "var(--surface-hover, #edeff4)";
pub const BACKGROUND: &str = "var(--surface, #fcfcfe)";
pub const FRAME: &str = "var(--surface-sunken, #f3f4f8)";
pub const ERROR: &str = "var(--danger-fill, #b3261e)";
pub const WARNING: &str = "var(--warning, #7a5200)";
pub const ACCENT: &str = "var(--accent, #3f51b5)";
pub const ACCENT_SOFT: &str = "var(--accent-soft, #e8eeff)";

/// The font of labels and of the lines below a title.
pub const SMALL: &str = r#"font-size="11""#;
/// The font of badges.
pub const SMALL_BOLD: &str = r#"font-size="11" font-weight="700""#;

/// A tooltip is cut after this many characters.
const MAX_TITLE: usize = 600;

/// Writes the opening tag and the background.
pub fn open_svg(out: &mut String, (width, height): Point, name: &str) -> fmt::Result {
    write!(out, r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}""#)?;
    out.write_str(r#" font-family="var(--font-ui, system-ui, sans-serif)" font-size="13" text-anchor="middle""#)?;
    writeln!(out, r#" role="group" aria-label="{}"><rect width="{width}" height="{height}" fill="{BACKGROUND}"/>"#, escaped(name))
}

/// Opens a group that a screen reader announces by its title.
pub fn open_group(out: &mut String, attributes: &str, title: &str) -> fmt::Result {
    let (title, more) = title.char_indices().nth(MAX_TITLE).map_or((title, ""), |(end, _)| (&title[..end], "…"));
    write!(out, r#"<g role="img"{attributes}><title>{}{more}</title>"#, escaped(title))
}

/// Writes the background of a zone or a system.
pub fn write_frame(out: &mut String, Rect { x, y, width, height }: Rect) -> fmt::Result {
    write!(out, r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="10" fill="{FRAME}" stroke="{LINE}" stroke-opacity="0.4"/>"#)
}

/// Writes text centred on a point of its baseline.
pub fn write_text(out: &mut String, (x, y): Point, font: &str, colour: &str, text: &str) -> fmt::Result {
    write!(out, r#"<text x="{x}" y="{y}" {font} fill="{colour}">{}</text>"#, escaped(text))
}

pub fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars().filter(|character| !character.is_control()) {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            _ => out.push(character),
        }
    }
    out
}
