//! Fuzz check that renders, splits and compares untrusted Markdown. A NUL, which no stored text contains, separates the two texts.

use render::DiffMode;

/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (from, to) = text.split_once('\0').unwrap_or((&text, ""));
    for text in [from, to] {
        assert_no_script(&render::document(text).html);
        assert_no_script(&render::comment(text));
        let sections = render::sections(text);
        assert_eq!(sections.iter().map(|section| section.text).collect::<String>(), text);
        render::proposed_title(text);
    }
    assert_eq!(apply_edits(from, to), to);
    for view in [DiffMode::Rendered, DiffMode::Source] {
        assert_no_script(&render::compare(from, to, view).html);
    }
}

/// Asserts that the HTML contains no script.
fn assert_no_script(html: &str) {
    assert!(!html.contains("<script") && !html.contains("javascript:\""), "{html}");
}

/// Computes the edits from one text to the other and applies them.
fn apply_edits(from: &str, to: &str) -> String {
    let mut units: Vec<u16> = from.encode_utf16().collect();
    for edit in render::edits(from, to).iter().rev() {
        let at = edit.at as usize;
        units.splice(at..at + edit.delete as usize, edit.insert.encode_utf16());
    }
    String::from_utf16(&units).expect("no pair is cut")
}
