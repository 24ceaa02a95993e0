//! How large a picture is shown. `app/editor/src/markdown/elements/picture.ts` has the same least sizes.

use model::picture::{PictureFormat, PictureName};

use super::Picture;
use crate::parse::raw::Tag;

/// No picture is shown larger, in pixels.
const MAX_SIDE: u32 = 10_000;
/// No picture is scaled down further, because it would pass for a dot or a rule.
const MIN_SIDE: u32 = 12;
const MIN_PERCENT: u8 = 3;
/// What a percentage is taken of, in pixels: about the width of the text.
const LINE_WIDTH: u32 = 700;
/// A picture that is shown smaller than this, and at under a quarter of its size, has lost its detail.
const THUMBNAIL_SIDE: u32 = 100;
/// The width that browsers give a drawing that states no size.
const DRAWING_SIDE: u32 = 300;

/// Returns a picture's own size. A drawing can hold anything however small it says it is, so a tiny one is enlarged.
pub fn natural(&PictureName { width, height, format, .. }: &PictureName) -> (u32, u32) {
    match (format == PictureFormat::Svg && width.min(height) < MIN_SIDE && width.max(height) < DRAWING_SIDE, width >= height) {
        (true, true) => scale((width, height), Some(DRAWING_SIDE), None),
        (true, false) => scale((width, height), None, Some(DRAWING_SIDE)),
        (false, _) => (width, height),
    }
}

/// The size that an `<img>` asks for.
#[derive(Clone, Copy)]
pub struct WantedSize {
    percent: Option<u8>,
    width: Option<u32>,
    height: Option<u32>,
}

impl WantedSize {
    /// A size below the least stays in the tag, so it has no effect and a reviewer is shown it.
    pub fn take(tag: &mut Tag<'_>, own: (u32, u32)) -> Self {
        let is_visible = |(width, height): (u32, u32)| width.min(height) >= MIN_SIDE.min(own.0).min(own.1);
        let percent =
            tag.take("width", |width| width.strip_suffix('%')?.parse().ok().filter(|percent| (MIN_PERCENT..=100).contains(percent)));
        let width = tag.take("width", |width| pixels(width).filter(|&width| is_visible(scale(own, Some(width), None))));
        let is_free = width.is_none() && percent.is_none();
        let height = tag.take("height", |height| pixels(height).filter(|&height| is_free && is_visible(scale(own, None, Some(height)))));
        Self { percent, width, height }
    }

    pub fn apply(self, picture: Picture) -> Picture {
        let size = scale(picture.size, self.width, self.height);
        let shown = self.percent.map_or(size, |percent| scale(size, Some(LINE_WIDTH * u32::from(percent) / 100), None));
        let is_shrunk = shown.0.max(shown.1) < THUMBNAIL_SIDE && shown.0 * 4 < picture.size.0;
        Picture { size, percent: self.percent, is_shrunk, ..picture }
    }
}

fn pixels(length: &str) -> Option<u32> {
    length.trim_end_matches("px").parse().ok().filter(|pixels| (1..=MAX_SIDE).contains(pixels))
}

/// Returns the size with the wanted width or else height, in the picture's own proportions.
fn scale((wide, high): (u32, u32), width: Option<u32>, height: Option<u32>) -> (u32, u32) {
    let other = |given: u32, from: u32, to: u32| (given.saturating_mul(to) / from.max(1)).clamp(1, MAX_SIDE);
    match (width, height) {
        (Some(width), _) => (width, other(width, wide, high)),
        (None, Some(height)) => (other(height, high, wide), height),
        (None, None) => (wide, high),
    }
}
