//! Recognises an SVG and finds its size. Its bytes stay as they are, with the source of the program that drew it.

use model::picture::PictureFormat;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

use super::{EncodedPicture, PictureError};

/// What browsers give a picture that states no size.
const DEFAULT_SIZE: (f64, f64) = (300.0, 150.0);
/// A larger drawing is scaled down to this many pixels on its longer side, which loses nothing.
const MAX_SIDE: f64 = 5_000.0;
/// Pixels per unit, from CSS Values and Units.
const UNITS: [(&str, f64); 8] =
    [("px", 1.0), ("pt", 96.0 / 72.0), ("pc", 16.0), ("in", 96.0), ("cm", 96.0 / 2.54), ("mm", 96.0 / 25.4), ("em", 16.0), ("", 1.0)];

/// Returns `None` if the file's first element is not `svg`.
pub fn read(file: &[u8]) -> Option<Result<EncodedPicture, PictureError>> {
    // The reader refuses any encoding but UTF-8, and Illustrator saves in Latin-1.
    let source = String::from_utf8_lossy(file);
    let mut reader = Reader::from_str(&source);
    let (root, is_open) = loop {
        match reader.read_event().ok()? {
            Event::Start(root) => break (root, true),
            Event::Empty(root) => break (root, false),
            Event::Text(text) if !text.trim_ascii().is_empty() => return None,
            Event::Eof => return None,
            _ => {}
        }
    };
    if root.local_name().as_ref() != "svg" {
        return None;
    }
    // A browser shows nothing of a drawing that is cut off or has no namespace.
    let has_namespace = root.attributes().flatten().any(|attribute| attribute.key.as_namespace_binding().is_some());
    if !has_namespace || (is_open && reader.read_to_end(root.name()).is_err()) {
        return Some(Err(PictureError::Damaged));
    }
    let (width, height) = size(&root);
    let scale = (MAX_SIDE / width.max(height)).min(1.0);
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it is between 1 and MAX_SIDE")]
    let pixels = |side: f64| ((side * scale).round() as u32).max(1);
    Some(Ok(EncodedPicture { format: PictureFormat::Svg, width: pixels(width), height: pixels(height), bytes: file.to_vec() }))
}

fn size(root: &BytesStart<'_>) -> (f64, f64) {
    let attribute = |name: &str| Some(root.try_get_attribute(name).ok()??.value);
    let view = attribute("viewBox").and_then(|view| {
        let mut sides = view.split([' ', ',', '\n', '\t']).filter(|number| !number.is_empty()).skip(2).map(length);
        sides.next()?.zip(sides.next()?)
    });
    let (wide, high) = view.unwrap_or(DEFAULT_SIZE);
    match ["width", "height"].map(|name| attribute(name).as_deref().and_then(length)) {
        [Some(width), Some(height)] => (width, height),
        [Some(width), None] => (width, width * high / wide),
        [None, Some(height)] => (height * wide / high, height),
        [None, None] => (wide, high),
    }
}

fn length(text: &str) -> Option<f64> {
    let pixels = UNITS.into_iter().find_map(|(unit, pixels)| Some(text.trim().strip_suffix(unit)?.parse::<f64>().ok()? * pixels));
    pixels.filter(|pixels| (1e-3..1e9).contains(pixels))
}
