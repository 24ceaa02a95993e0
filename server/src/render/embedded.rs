//! Pictures that a text holds itself, as `data:` addresses: what Google Docs exports.

use std::io::Cursor;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::{ImageFormat, ImageReader};

use crate::pictures::PIXELS;

/// Formats that can neither run a script nor load anything.
const KINDS: [(&str, ImageFormat); 3] = [
    ("data:image/png;base64,", ImageFormat::Png),
    ("data:image/jpeg;base64,", ImageFormat::Jpeg),
    ("data:image/webp;base64,", ImageFormat::WebP),
];

/// The format and the base64 of such an address.
pub fn parts(address: &str) -> Option<(ImageFormat, &str)> {
    let (format, letters) = KINDS.iter().find_map(|(kind, format)| Some((*format, address.strip_prefix(kind)?)))?;
    letters.bytes().all(|letter| letter.is_ascii_alphanumeric() || b"+/=".contains(&letter)).then_some((format, letters))
}

/// Its width and height; none: it is no picture, or one of more pixels than a reader's browser should unpack.
pub fn size(address: &str) -> Option<(u32, u32)> {
    let (format, letters) = parts(address)?;
    let bytes = BASE64_STANDARD.decode(letters).ok()?;
    let (width, height) = ImageReader::with_format(Cursor::new(bytes), format).into_dimensions().ok()?;
    (u64::from(width) * u64::from(height) <= PIXELS).then_some((width, height))
}
