//! Maths: how it is told apart from money, and its offsets.

use model::diff::DiffMode;
use render::{compare, document};
use serde::Deserialize;

/// A text and the maths in its source.
#[derive(Deserialize)]
struct Case {
    source: String,
    maths: Vec<String>,
}

/// Returns the numeric value of an attribute's first occurrence.
fn number(html: &str, attribute: &str) -> usize {
    html.split_once(attribute).unwrap().1.split('"').nth(1).unwrap().parse().unwrap()
}

/// `app/editor/test/markdown/syntax/maths.test.ts` reads the same list.
#[test]
fn the_renderer_detects_the_same_maths_as_the_editor() {
    let cases: Vec<Case> = serde_json::from_str(include_str!("../../../../app/editor/test/maths.json")).unwrap();
    for Case { source, maths } in cases {
        let html = document(&source).html;
        let found: Vec<&str> =
            html.split("<span class=\"maths").skip(1).map(|inside| &source[number(inside, "data-s")..number(inside, "data-e")]).collect();
        assert_eq!(found, maths, "{source:?}");
    }
}

#[test]
fn maths_renders_as_its_tex_source() {
    assert_eq!(
        document("so $x < y$").html.trim(),
        "<p data-b=\"0-10\"><span data-s=\"0\">so </span><span class=\"maths\"><span data-s=\"3\" data-e=\"10\">x &lt; y</span></span></p>"
    );
    assert!(document("$$x$$").html.contains("<span class=\"maths display\"><span data-s=\"0\" data-e=\"5\">x</span></span>"));
    assert_eq!(document("# The $n$ of it").headings[0].text, "The n of it");
}

#[test]
fn a_comparison_shows_what_changed_in_the_tex() {
    let html = compare("so $x + y$", "so $x + z$", DiffMode::Rendered).html;
    assert!(html.contains("<del") && html.contains("<ins") && html.contains("<span class=\"maths\">"), "{html}");
}
