//! Pictures embedded in a text as `data:` URLs, as Google Docs exports them.

use std::io::Cursor;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::codecs::png::PngDecoder;
use image::codecs::webp::WebPDecoder;
use image::{ImageFormat, ImageReader};
use model::picture::MAX_PIXELS;

/// Formats that can neither run a script nor load anything.
const PREFIXES: [(&str, ImageFormat); 3] = [
    ("data:image/png;base64,", ImageFormat::Png),
    ("data:image/jpeg;base64,", ImageFormat::Jpeg),
    ("data:image/webp;base64,", ImageFormat::WebP),
];

/// Splits a `data:` URL into its format and base64 payload.
pub fn parse(address: &str) -> Option<(ImageFormat, &str)> {
    let (format, payload) = PREFIXES.iter().find_map(|(kind, format)| Some((*format, address.strip_prefix(kind)?)))?;
    payload.bytes().all(|letter| letter.is_ascii_alphanumeric() || b"+/=".contains(&letter)).then_some((format, payload))
}

/// Returns whether an address is an embedded PNG or WebP with several frames.
pub fn is_animated(address: &str) -> bool {
    let Some((format, payload)) = parse(address) else { return false };
    let bytes = || Cursor::new(BASE64_STANDARD.decode(payload).unwrap_or_default());
    match format {
        ImageFormat::Png => PngDecoder::new(bytes()).and_then(|png| png.is_apng()).unwrap_or(false),
        ImageFormat::WebP => WebPDecoder::new(bytes()).is_ok_and(|webp| webp.has_animation()),
        _ => false,
    }
}

/// Returns the width and height, or `None` if it is not a picture or has too many pixels for a browser to decode.
pub fn size(address: &str) -> Option<(u32, u32)> {
    let (format, payload) = parse(address)?;
    let bytes = BASE64_STANDARD.decode(payload).ok()?;
    let (width, height) = ImageReader::with_format(Cursor::new(bytes), format).into_dimensions().ok()?;
    (u64::from(width) * u64::from(height) <= MAX_PIXELS).then_some((width, height))
}
