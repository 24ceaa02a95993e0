//! Tests on whole design documents: our own, and under `make prove` those of an outside corpus.

use testkit::whole_designs;

use super::{apply, html};

fn assert_rendering(documents: &[(String, String)]) {
    for (name, text) in documents {
        let rendered = render::document(text);
        html::check_offsets(text, &rendered.html).unwrap_or_else(|error| panic!("{name}: {error}"));
        html::check_safe(&rendered.html).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(!rendered.headings.is_empty(), "{name}");
    }
}

fn assert_sections(documents: &[(String, String)]) {
    for (name, text) in documents {
        let sections = render::sections(text);
        assert_eq!(sections.iter().map(|section| section.text).collect::<String>(), *text, "{name}");
        assert!(sections.len() > 1, "{name}");
    }
}

fn assert_edits(documents: &[(String, String)]) {
    assert!(documents.len() > 1, "there is nothing to compare");
    for ((_, from), (name, to)) in documents.iter().zip(documents.iter().skip(1)) {
        assert_eq!(apply(from, &render::edits(from, to)), *to, "{name}");
    }
}

#[test]
fn every_document_renders_with_correct_offsets_and_safe_html() {
    assert_rendering(&whole_designs::own());
}

#[test]
fn the_sections_of_every_document_add_up() {
    assert_sections(&whole_designs::own());
}

#[test]
fn edits_turn_each_document_into_the_next() {
    assert_edits(&whole_designs::own());
}

#[test]
#[ignore = "needs CORPUS_DESIGNS: make prove ONLY=designs"]
fn outside_designs_are_rendered_split_and_compared() {
    let documents = whole_designs::outside();
    assert_rendering(&documents);
    assert_sections(&documents);
    assert_edits(&documents);
}
