//! Texts and file names in the encodings that people's programs write.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::UTF_8;
use unicode_normalization::UnicodeNormalization;

/// Tells the detector to expect Western text. Without a domain, it reads a short text with “£5” or “naïve” as Central European or Baltic.
const WESTERN_DOMAIN: &[u8] = b"fr";

/// Returns a file's text, and a warning if it was converted. UTF-8 stays as it is, with its byte order mark.
pub fn text(bytes: &[u8]) -> (String, Option<String>) {
    if let Ok(text) = str::from_utf8(bytes) {
        return (text.to_owned(), None);
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    // A byte order mark takes precedence over the guess.
    let (text, encoding, _) = detector.guess(Some(WESTERN_DOMAIN), Utf8Detection::Deny).decode(bytes);
    (text.into_owned(), (encoding != UTF_8).then(|| format!("Converted from {}.", encoding.name())))
}

/// Returns a path with `/` between its parts, and with accents composed, which macOS writes apart.
pub fn path(name: &str) -> String {
    name.replace('\\', "/").trim_start_matches("./").nfc().collect()
}

/// Returns whether a file or folder with this name belongs to a program and not to the archive.
pub fn is_clutter(name: &str) -> bool {
    matches!(name, "__MACOSX" | ".DS_Store" | "Thumbs.db" | ".git" | "node_modules") || name.starts_with("._")
}
