//! What to call a run of hidden characters, and the text that it spells.

/// A longer run is named by its first character and its length.
const MAX_LISTED: usize = 3;

/// Returns such as `U+202E`, `U+2069 U+2066` or `U+E0041 and 9 more`.
pub fn code_points(run: &str) -> String {
    list(run, " ", code_point)
}

/// Like [`code_points`], with names: `U+202E right-to-left override`.
pub fn describe(run: &str) -> String {
    list(run, ", ", |character| format!("{} {}", code_point(character), name(character)))
}

/// Returns the printable ASCII that tag characters stand for, or that several variation selectors do if each is read as a byte.
pub fn decode(run: &str) -> Option<String> {
    let byte = |character: char| match u32::from(character) {
        code @ 0xe_0000..=0xe_007f => u8::try_from(code - 0xe_0000).ok(),
        code @ 0xe_0100..=0xe_01ef if run.len() > character.len_utf8() => u8::try_from(code - 0xe_0100 + 16).ok(),
        _ => None,
    };
    let text: String = run.chars().filter_map(byte).filter(|byte| matches!(byte, b' '..=b'~')).map(char::from).collect();
    (!text.is_empty()).then_some(text)
}

fn list(run: &str, separator: &str, write: impl Fn(char) -> String) -> String {
    match (run.chars().next(), run.chars().count()) {
        (Some(first), count) if count > MAX_LISTED => format!("{} and {} more", write(first), count - 1),
        _ => run.chars().map(write).collect::<Vec<_>>().join(separator),
    }
}

fn code_point(character: char) -> String {
    format!("U+{:04X}", u32::from(character))
}

fn name(character: char) -> &'static str {
    match u32::from(character) {
        0..=0x9f => "control character",
        0xad => "soft hyphen",
        0x61c => "Arabic letter mark",
        0x115f | 0x1160 | 0x3164 | 0xffa0 => "Hangul filler",
        0x200b => "zero width space",
        0x200c => "zero width non-joiner",
        0x200d => "zero width joiner",
        0x200e => "left-to-right mark",
        0x200f => "right-to-left mark",
        0x2028 => "line separator",
        0x2029 => "paragraph separator",
        0x202a => "left-to-right embedding",
        0x202b => "right-to-left embedding",
        0x202c => "pop directional formatting",
        0x202d => "left-to-right override",
        0x202e => "right-to-left override",
        0x2060 => "word joiner",
        0x2066 => "left-to-right isolate",
        0x2067 => "right-to-left isolate",
        0x2068 => "first strong isolate",
        0x2069 => "pop directional isolate",
        0x2800 => "blank Braille pattern",
        0xfeff => "zero width no-break space",
        0x180b..=0x180d | 0x180f | 0xfe00..=0xfe0f | 0xe_0100..=0xe_01ef => "variation selector",
        0xe_0000..=0xe_007f => "tag character",
        _ => "format character",
    }
}
