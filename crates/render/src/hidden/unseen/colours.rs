//! Whether text in one CSS colour can be read on another.

use cssparser::color::{parse_hash_color, parse_named_color};

/// Shades this far apart have a contrast of about 1.5 to 1, below which text is easy to miss.
const MAX_FAINT_STEPS: i32 = 8;
/// In eighths of a channel. Colours that differ more in red or green stand apart by hue; the eye sees no such detail in blue.
const MAX_HUE_STEPS: u8 = 3;

/// A rounded colour. There are only a few hundred, which bounds the pairs to compare.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Shade {
    /// On a logarithmic scale, so that a contrast is a difference.
    luminance: i32,
    red: u8,
    green: u8,
}

impl Shade {
    /// Reads a name or a hexadecimal colour. Returns `None` for anything else, and for a colour that is mostly transparent.
    pub fn parse(colour: &str) -> Option<Self> {
        if let Ok(named) = parse_named_color(colour) {
            return Some(Self::of(named.into()));
        }
        let (red, green, blue, alpha) = parse_hash_color(colour.trim_start_matches('#').as_bytes()).ok()?;
        (alpha > 0.7).then(|| Self::of([red, green, blue]))
    }

    /// Follows WCAG 2's "relative luminance" and "contrast ratio".
    #[expect(clippy::cast_possible_truncation, reason = "it is between -60 and 1")]
    pub fn of(channels: [u8; 3]) -> Self {
        let [red, green, blue] = channels.map(|channel| match f64::from(channel) / 255.0 {
            dark if dark <= 0.04045 => dark / 12.92,
            share => ((share + 0.055) / 1.055).powf(2.4),
        });
        let luminance = ((0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05).ln() * 20.0).round() as i32;
        Self { luminance, red: channels[0] / 32, green: channels[1] / 32 }
    }

    pub fn is_lost_on(self, background: Self) -> bool {
        let hue = self.red.abs_diff(background.red).max(self.green.abs_diff(background.green));
        (self.luminance - background.luminance).abs() <= MAX_FAINT_STEPS && hue <= MAX_HUE_STEPS
    }
}
