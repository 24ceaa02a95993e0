//! Whether a picture looks different at another time or to another reader, so that one look at it does not show all that it holds.

use std::io::Cursor;

use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use image::ImageFormat;
use image::codecs::png::PngDecoder;
use image::codecs::webp::WebPDecoder;
use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

/// Drawings embed icons, but icons embed nothing more.
const MAX_DEPTH: usize = 3;

/// SMIL's elements, and HTML's for moving text.
const ANIMATIONS: [&str; 7] = ["animate", "animateColor", "animateMotion", "animateTransform", "set", "discard", "marquee"];
/// The attributes whose value is CSS that can have a colour.
const STYLES: [&str; 7] = ["style", "fill", "stroke", "color", "stop-color", "flood-color", "lighting-color"];
const TIMED_CSS: [&str; 4] = ["keyframes", "transition:", "transition-", "@starting-style"];
const CONDITIONAL_CSS: [&str; 4] = ["@media", "@supports", "@container", "light-dark("];
/// Mermaid puts these into every drawing. They only move the dashes of a line.
const MERMAID_CSS: [&str; 2] = ["@keyframesedge-animation-frame{from{stroke-dashoffset:0;}}", "@keyframesdash{to{stroke-dashoffset:0;}}"];

/// What a picture's look depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variation {
    Time,
    /// The theme, the screen or the language.
    Reader,
    /// Escapes or entities disguise its source.
    Unknown,
}

/// Ends the search at the first variation.
type Search = Result<(), Variation>;

/// Returns `None` if a picture always looks the same.
pub fn variation(file: &[u8]) -> Option<Variation> {
    picture(file, 0).err()
}

fn picture(file: &[u8], depth: usize) -> Search {
    let is_animated = match image::guess_format(file) {
        Ok(ImageFormat::Gif) => has_frames(file),
        Ok(ImageFormat::Png) => PngDecoder::new(Cursor::new(file)).and_then(|png| png.is_apng()).unwrap_or(false),
        Ok(ImageFormat::WebP) => WebPDecoder::new(Cursor::new(file)).is_ok_and(|webp| webp.has_animation()),
        Ok(ImageFormat::Jpeg) => false,
        _ if depth < MAX_DEPTH && !file.contains(&0) => return svg(&String::from_utf8_lossy(file), depth),
        _ => return Err(Variation::Unknown),
    };
    found(is_animated, Variation::Time)
}

fn has_frames(file: &[u8]) -> bool {
    let mut options = gif::DecodeOptions::new();
    options.skip_frame_decoding(true);
    options.read_info(file).is_ok_and(|mut decoder| (0..2).all(|_| matches!(decoder.read_next_frame(), Ok(Some(_)))))
}

fn svg(source: &str, depth: usize) -> Search {
    let mut reader = Reader::from_str(source);
    // For each open element, its text if it is a style sheet.
    let mut open: Vec<Option<String>> = Vec::new();
    loop {
        let text = match reader.read_event().map_err(|_| Variation::Unknown)? {
            Event::Text(text) => String::from(&*text),
            Event::CData(text) => String::from(&*text),
            Event::GeneralRef(name) => name.resolve_char_ref().ok().flatten().unwrap_or('&').to_string(),
            Event::Eof => return Ok(()),
            other => {
                markup(&other, &mut open, depth)?;
                continue;
            }
        };
        if let Some(Some(sheet)) = open.last_mut() {
            sheet.push_str(&text);
        }
    }
}

fn markup(event: &Event<'_>, open: &mut Vec<Option<String>>, depth: usize) -> Search {
    match event {
        Event::Start(tag) => {
            open.push((tag.local_name().as_ref() == "style").then(String::new));
            element(tag, depth)
        }
        Event::Empty(tag) => element(tag, depth),
        Event::End(_) => open.pop().flatten().map_or(Ok(()), |sheet| css(&sheet, depth)),
        Event::PI(instruction) => found(instruction.starts_with("xml-stylesheet"), Variation::Unknown),
        Event::DocType(text) => {
            // Illustrator names its namespaces by entities. Any other declaration can add markup or attributes.
            let is_namespace = |declaration: &str| declaration.starts_with("ENTITY ns_") && declaration.contains(" \"http://");
            found(
                text.contains(['&', '@', '(']) || !text.split('<').skip(1).all(|part| part.strip_prefix('!').is_some_and(is_namespace)),
                Variation::Unknown,
            )
        }
        _ => Ok(()),
    }
}

fn element(tag: &BytesStart<'_>, depth: usize) -> Search {
    found(ANIMATIONS.contains(&tag.local_name().as_ref()), Variation::Time)?;
    // The check for duplicates is quadratic.
    for attribute in tag.attributes().with_checks(false).flatten() {
        let value = || unescape(&attribute.value).map(String::from).map_err(|_| Variation::Unknown);
        match attribute.key.local_name().as_ref() {
            "systemLanguage" | "media" => return Err(Variation::Reader),
            "href" | "src" | "srcset" => embedded(&value()?, depth)?,
            name if STYLES.contains(&name) => css(&value()?, depth)?,
            _ => {}
        }
    }
    Ok(())
}

fn css(source: &str, depth: usize) -> Search {
    let bare: String = source.to_ascii_lowercase().split_ascii_whitespace().collect();
    let bare = MERMAID_CSS.iter().fold(bare, |bare, harmless| bare.replace(harmless, " "));
    found(TIMED_CSS.iter().any(|word| bare.contains(word)), Variation::Time)?;
    let follows_theme = bare.contains("color-scheme") && bare.contains("dark");
    found(follows_theme || CONDITIONAL_CSS.iter().any(|word| bare.contains(word)), Variation::Reader)?;
    found(bare.contains('\\'), Variation::Unknown)?;
    embedded(source, depth)
}

/// Searches the pictures in a text's `data:` URLs.
fn embedded(text: &str, depth: usize) -> Search {
    let bare: String = text.split_ascii_whitespace().collect();
    for (start, _) in bare.to_ascii_lowercase().match_indices("data:") {
        let (kind, rest) = bare[start..].split_once(',').ok_or(Variation::Unknown)?;
        let payload = rest.split(['"', '\'', ')']).next().unwrap_or_default().trim_end_matches('=');
        let file = BASE64_STANDARD_NO_PAD.decode(payload).ok().filter(|_| kind.ends_with(";base64") && kind.matches(':').count() == 1);
        match file.ok_or(Variation::Unknown)?.as_slice() {
            // The signatures of fonts: WOFF, OpenType and TrueType.
            [b'w', b'O', b'F', ..] | [b'O', b'T', b'T', b'O', ..] | [0, 1, 0, 0, ..] => {}
            file => picture(file, depth + 1)?,
        }
    }
    Ok(())
}

fn found(is_found: bool, variation: Variation) -> Search {
    if is_found { Err(variation) } else { Ok(()) }
}
