//! Links to the designs and people that a text names.

use std::collections::BTreeSet;

use model::diff::DiffMode;
use model::request::Party;
use render::Targets;
use testkit::growth::assert_linear;

use crate::html;

/// The URL of a person.
const ADA: &str = "/teams/payments/people#person-018f2b6e-0000-7000-8000-000000000001";

fn known() -> Targets {
    Targets::new("payments", [1, 12])
}

/// Returns the target and text of each link.
fn links(markdown: &str) -> Vec<(String, String)> {
    links_of(&render::document_with_links(markdown, &known()).html)
}

fn links_of(html: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for link in html.split("<a ").skip(1).filter(|link| !link.starts_with("class=\"anchor\"")) {
        let (tag, rest) = link.split_once('>').unwrap();
        let href = tag.split_once("href=\"").unwrap().1.split('"').next().unwrap();
        let inside = rest.split_once("</a>").unwrap().0;
        let words = inside.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, words)| words)).collect();
        found.push((href.to_owned(), words));
    }
    found
}

fn design_link(number: i32) -> (String, String) {
    (format!("/teams/payments/designs/{number}"), format!("D-{number}"))
}

#[test]
fn a_design_number_becomes_a_link_in_any_text() {
    for text in [
        "see D-12.",
        "# D-12",
        "- D-12",
        "> *D-12*",
        "| a |\n|---|\n| **D-12** |",
        "a[^1]\n\n[^1]: D-12",
        "<kbd>D-12</kbd>",
        "---\nsee: D-12\n---\n",
    ] {
        assert_eq!(links(text), footnote_link(text).into_iter().chain([design_link(12)]).collect::<Vec<_>>(), "{text}");
    }
    assert_eq!(links("D-1, D-12 and D-1"), [design_link(1), design_link(12), design_link(1)]);
}

/// Returns the footnote link that the text also contains, if any.
fn footnote_link(text: &str) -> Option<(String, String)> {
    text.contains("[^1]").then(|| ("#n-1".into(), "1".into()))
}

#[test]
fn unknown_design_numbers_and_numbers_in_code_stay_text() {
    let not = [
        "`D-12`",
        "```\nD-12\n```",
        "    D-12",
        "$D-12$",
        "D-13",
        "AD-12",
        "D-12a",
        "D-12-3",
        "<form>D-12</form>",
        "![D-12](x.png)",
        "D-\n12",
        "D-&#49;2",
    ];
    for text in not {
        assert!(!render::document_with_links(text, &known()).html.contains("/designs/"), "{text}");
    }
    assert!(!render::document("D-12").html.contains("<a"), "nothing is known");
}

#[test]
fn a_design_number_inside_a_link_keeps_the_links_target() {
    assert_eq!(links("[the D-12 of old](https://a.example)"), [("https://a.example".to_owned(), "the D-12 of old".to_owned())]);
    assert_eq!(links("https://a.example/D-12"), [("https://a.example/D-12".to_owned(), "https://a.example/D-12".to_owned())]);
}

#[test]
fn a_design_link_keeps_its_source_offset() {
    let html = render::document_with_links("é D-12 too", &known()).html;
    let expected = "<p data-b=\"0-10\"><span data-s=\"0\">é </span>\
        <a href=\"/teams/payments/designs/12\" rel=\"noopener nofollow\" data-s=\"2\">D-12</a><span data-s=\"6\"> too</span></p>";
    assert_eq!(html.trim(), expected);
}

#[test]
fn comments_and_comparisons_link_designs_too() {
    assert_eq!(links_of(&render::comment_with_links("as in D-1", &known())), [design_link(1)]);
    let compared = render::compare_with_links("Old words of D-1.", "New words of D-1 and D-12.", DiffMode::Rendered, &known());
    assert_eq!(links_of(&compared.html), [design_link(1), design_link(12)]);
}

#[test]
fn a_link_to_the_people_page_is_a_mention() {
    let html = render::document(&format!("Ask [@Ada *Lovelace*]({ADA}).")).html;
    assert!(html.contains(&format!("<a class=\"mention\" href=\"{ADA}\" rel=\"noopener nofollow\">")), "{html}");
    for other in ["/teams/payments/people", "/teams/payments/people#person-ada", "https://a.example/teams/payments/people"] {
        assert!(!render::document(&format!("[@Ada]({other})")).html.contains("mention"), "{other}");
    }
    assert!(!render::document(&format!("`[@Ada]({ADA})`")).html.contains("mention"));
    let group = ADA.replace("person", "group");
    assert!(render::document(&format!("[@security]({group})")).html.contains("<a class=\"mention\""));
}

#[test]
fn references_are_found_everywhere_except_in_code() {
    let text = format!(
        "# D-1\n\nD-7 and D-7, [see D-3](https://a.example), [@Ada]({ADA})\n\n| D-12 |\n|---|\n\n`D-2` $D-4$ ![D-5](/x.png)\n\n```\nD-6 [@Bo]({ADA}2)\n```\n"
    );
    let names = render::references(&text);
    assert_eq!(names.designs, BTreeSet::from([1, 3, 7, 12]));
    assert_eq!(names.mentioned, BTreeSet::from([Party::Person("018f2b6e-0000-7000-8000-000000000001".parse().unwrap())]));
}

#[test]
fn hostile_references_are_safe_and_take_linear_time() {
    let everywhere = Targets::new("payments", 1..1000);
    for text in ["D-1\"><script>", "[@<script>](/teams/\"><img/people#person-x)", &format!("[@a\" onclick=x]({ADA})"), "<a href=D-1>D-1"] {
        let html = render::document_with_links(text, &everywhere).html;
        html::check_safe(&html).unwrap_or_else(|error| panic!("{text:?} became {html}: {error}"));
    }
    for (piece, count) in [("D-", 50_000), ("D-1 ", 20_000), ("D-1/", 50_000), ("*D-1* ", 20_000), (&*format!("[@a]({ADA}) "), 5_000)] {
        let html = assert_linear(piece, count, |count| {
            let text = piece.repeat(count);
            render::references(&text);
            render::document_with_links(&text, &everywhere).html
        });
        html::check_safe(&html).unwrap();
    }
}
