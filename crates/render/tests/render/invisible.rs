//! Invisible characters are drawn wherever they stand, unless a script or an emoji needs them.

use std::sync::LazyLock;

use model::diff::DiffMode;
use proptest::prelude::*;
use regex::Regex;
use render::Targets;
use serde::Deserialize;

use super::html::{self, Piece};
use super::{seeded, text};

#[derive(Deserialize)]
struct Cases {
    ordinary: Vec<String>,
    /// Each text, and the same with its hidden characters spelled out.
    hidden: Vec<(String, String)>,
}

/// `app/editor/test/markdown/invisible/invisible.test.ts` reads the same list.
static CASES: LazyLock<Cases> = LazyLock::new(|| serde_json::from_str(include_str!("../../../../app/editor/test/invisible.json")).unwrap());

/// Unicode's own list, of which the first tag characters stand for the thousands of unassigned ones.
static IGNORABLE: LazyLock<Vec<char>> = LazyLock::new(|| {
    let all: String = ('\0'..='\u{e01ff}').collect();
    Regex::new(r"\p{Default_Ignorable_Code_Point}").unwrap().find_iter(&all).flat_map(|found| found.as_str().chars()).collect()
});

const DIRECTION_CONTROLS: &str = "\u{61c}\u{200e}\u{200f}\u{202a}\u{202b}\u{202c}\u{2066}\u{2067}\u{2068}\u{2069}";
const DRAWN: &str = "<span class=\"invisible\"";

fn for_review(text: &str) -> String {
    render::document_for_review(text, &Targets::default()).html
}

/// The text under review, and both comparisons with an older text.
fn views(old: &str, new: &str) -> [String; 3] {
    let compare = |view| render::compare(old, new, view).html.to_string();
    [for_review(new), compare(DiffMode::Rendered), compare(DiffMode::Source)]
}

/// Returns the characters that are drawn, and the text around them.
fn split(html: &str) -> (String, String) {
    let (mut drawn, mut rest, mut is_drawn) = (String::new(), String::new(), false);
    for piece in html::pieces(html) {
        match piece {
            Piece::Open(_, attributes) => is_drawn = attributes.contains(&("class".into(), "invisible".into())),
            Piece::Close(_) => is_drawn = false,
            Piece::Text(text) if is_drawn => drawn.push_str(&text),
            Piece::Text(text) => rest.push_str(&text),
        }
    }
    (drawn, rest)
}

#[test]
fn exactly_the_characters_that_no_script_needs_are_drawn() {
    let label = Regex::new(r"\[U\+[^\]]*\]").unwrap();
    for (text, spelled) in &CASES.hidden {
        let html = for_review(text);
        assert_eq!(split(&html).1.trim_end(), label.replace_all(spelled, ""), "{html:?}");
        html::check_offsets(text, &html).unwrap();
    }
}

#[test]
fn a_drawn_character_is_named_and_what_it_spells_is_shown() {
    for (text, label) in [
        ("\u{202e}001", "data-label=\"U+202E\" title=\"Invisible: U+202E right-to-left override\""),
        ("a\u{e0022}\u{e003c}\u{e0067}\u{e006f}", "data-label=\"hidden text: &quot;&lt;go\""),
        ("😀\u{e0158}\u{e0159}", "data-label=\"hidden text: hi\""),
    ] {
        assert!(for_review(text).contains(label), "{}", for_review(text));
    }
}

#[test]
fn no_place_hides_an_invisible_character() {
    for place in [
        "# a@b",
        "`a@b`",
        "```\na@b\n```",
        "```a@b\nc\n```",
        "| a |\n|---|\n| b@c |",
        "---\ntitle: a@b\n---\n",
        "[a](https://b@c.example)",
        "[a](/b \"c@d\")",
        "[a]\n\n[a]: /b@c",
        "[a][b@c]\n\n[b@c]: /d",
        "a[^b@c]\n\n[^b@c]: d",
        "<a href=\"/b@c\">a</a>",
        "<!-- a@b -->",
        "$a@b$",
        "```mermaid\ngraph LR\nA[a@b]\n```",
    ] {
        for html in views(&place.replace('@', ""), &place.replace('@', "\u{202e}")) {
            assert!(split(&html).0.contains('\u{202e}'), "{place}: {html:?}");
        }
    }
    assert!(render::comment("a\u{202e}b").contains(DRAWN) && render::document("a\u{202e}b").html.contains(DRAWN));
}

#[test]
fn an_entity_hides_no_more_than_its_character() {
    for text in ["a&#x202E;b", "a&zwj;b", "<div>a&#8238;b</div>", "| a&ZeroWidthSpace;b |\n|---|"] {
        assert!(for_review(text).contains(DRAWN), "{text}");
    }
    assert!(for_review("[a](/b&#x202E;c)").contains("raw unseen"));
    for text in ["`a&zwj;b`", "a\\&zwj;b", "ب&zwnj;ب", "a&nbsp;b"] {
        assert!(!for_review(text).contains(DRAWN) && !for_review(text).contains("raw unseen"), "{text}");
    }
}

#[test]
fn the_diagram_of_an_architecture_spells_them_out() {
    let html = for_review("```architecture\nservice web \"a\u{200b}b\"\n```");
    let picture = html.split_once("</svg>").unwrap().0;
    assert!(picture.contains("a[U+200B]b") && !picture.contains('\u{200b}'), "{html:?}");
}

#[test]
fn a_hidden_mark_does_not_turn_a_paragraph_around() {
    assert!(!for_review("\u{200f}10 - 20 a day").contains("dir="));
}

#[test]
fn a_direction_mark_is_left_alone_when_a_comparison_joins_its_block_to_another() {
    let (items, paragraph) = ("- a end\n\n- \u{200f}API שלום end\n", "a end\n");
    for html in [views(items, paragraph), views(paragraph, items)].concat() {
        assert!(!html.contains(DRAWN), "{html}");
    }
}

#[test]
fn a_changed_line_of_the_source_is_judged_whole() {
    let [.., source] = views("שלום \u{2066}+972 3 555\u{2069} end\n", "שלום\n\nאבג \u{2066}+972 3 555\u{2069} end\n");
    assert!(!source.contains(DRAWN), "{source}");
}

fn multilingual() -> impl Strategy<Value = String> {
    let line = (prop::sample::select(&["", "# ", "- ", "> ", "    "][..]), prop::sample::select(CASES.ordinary.clone()));
    prop::collection::vec(line.prop_map(|(start, words)| format!("{start}{words} end\n\n")), 1..6).prop_map(|lines| lines.concat())
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn an_invisible_character_inserted_anywhere_is_drawn(
        old in text().prop_map(|text| text.replace(|letter: char| !letter.is_ascii() || letter == '\u{c}', "").replace("architecture", "text")),
        place: prop::sample::Index,
        character in prop_oneof![prop::sample::select(IGNORABLE[..70].to_vec()), prop::sample::select(IGNORABLE.clone())],
    ) {
        let mut new = old.clone();
        new.insert(place.index(old.len() + 1), character);
        let views = views(&old, &new);
        html::check_offsets(&new, &views[0])?;
        html::check_both_offsets(&old, &new, &views[1])?;
        for html in views {
            let (drawn, rest) = split(&html);
            prop_assert!(drawn.contains(character) && !rest.contains(character), "{:?}", html);
            html::check_safe(&html)?;
        }
    }

    #[test]
    fn ordinary_writing_and_emoji_are_left_alone(old in multilingual(), new in multilingual()) {
        for html in views(&old, &new) {
            // New blocks can part a deleted direction control from its letters, and only drawing keeps the control off the new words.
            let is_parted = |drawn: char| html.contains(">Was ") && old.contains(drawn) && DIRECTION_CONTROLS.contains(drawn);
            prop_assert!(split(&html).0.chars().all(is_parted) && !html.contains("raw unseen"), "{:?}", html);
        }
    }
}
