//! A text under review hides nothing, and an accepted one hides its HTML comments.

use model::diff::DiffMode;
use proptest::prelude::*;
use render::Targets;

use super::{html, seeded, text};

const LONG: &str = "<!--\nDescribe the risks of this proposal, and how we mitigate each of them.\n\n<details>\n-->\n";

fn for_review(text: &str) -> String {
    render::document_for_review(text, &Targets::default()).html
}

fn accepted(text: &str) -> String {
    render::document_with_diagram(text, &Targets::default()).html
}

#[test]
fn only_the_accepted_text_hides_comments_and_it_keeps_what_is_beside_them() {
    for text in [
        "<!-- hint -->\n\nkept",
        "<!-- hint --> kept",
        "kept <!-- a <br> hint -->",
        "> kept <!-- a\n> hint -->",
        "- kept\n\n   <!-- <details>\n   hint -->",
        "<div>kept <!-- a\nhint --></div>",
        "<details><summary>kept <!-- hint --></summary>\n<!-- hint -->\n</details>",
        "<!--> kept <!-- hint",
        "`<!-- kept -->` <!-- hint -->",
    ] {
        let (shown, hidden) = (for_review(text), accepted(text));
        assert!(shown.contains("hint") && shown.contains("kept"), "{shown}");
        assert!(!hidden.contains("hint") && hidden.contains("kept"), "{hidden}");
    }
}

#[test]
fn a_prompt_is_shown_without_its_marks_and_is_no_part_of_what_a_text_says() {
    let text = "# A\n\n<!-- Prompt: Who <b> notices? -->\n\nWords.\n";
    let html = for_review(text);
    assert!(html.contains("class=\"raw comment prompt\"") && html.contains("<span data-s=\"18\">Who &lt;b&gt; notices?</span>"), "{html}");
    assert!(!accepted(text).contains("notices"));
    assert_eq!(render::without_prompts(text), "# A\n\n\n\nWords.\n");
}

#[test]
fn a_prompt_is_found_however_it_is_spaced_but_not_where_it_is_quoted() {
    for prompt in ["<!--Prompt:Why?-->", "<!--  Prompt: Why?  -->", "<!--\nPrompt: Why?\n-->", "<!-- Prompt: -->"] {
        for before in ["", "  ", "Words.\n", "- "].into_iter().filter(|before| *before != "- " || !prompt.contains('\n')) {
            assert_eq!(render::without_prompts(&format!("{before}{prompt}\n\nMore.\n")), format!("{before}\n\nMore.\n"), "{prompt}");
        }
    }
    assert!(for_review("  <!--Prompt:Why?-->\n").contains("class=\"raw comment prompt\""));
    for text in ["```\n<!-- Prompt: Why? -->\n```\n", "    <!-- Prompt: Why? -->\n", "`<!-- Prompt: Why? -->`", "<!-- No Prompt: Why? -->"]
    {
        assert_eq!(render::without_prompts(text), text);
    }
}

#[test]
fn a_comment_of_more_than_three_lines_folds_to_its_first_words_and_its_length() {
    let row = "<summary><span class=\"first-words\">&lt;!-- Describe the risks of this proposal, and how we…</span> <span>5 lines</span>";
    for text in [LONG.to_owned(), format!("  {LONG}"), format!("- Item\n\n   {}", LONG.replace('\n', "\n   "))] {
        let html = for_review(&text);
        assert!(html.contains("<details class=\"raw comment\" data-b=") && html.contains(row), "{html}");
    }
    assert!(!for_review("<!--\nShort.\n-->\n").contains("<details"));
}

#[test]
fn in_a_comparison_a_long_comment_is_open_only_if_it_differs() {
    let is_open = |old: &str| render::compare(old, &format!("{LONG}\nNew."), DiffMode::Rendered).html.contains("comment\" open=");
    assert_eq!([LONG, &LONG.replace("each", "some"), ""].map(is_open), [false, true, true]);
}

#[test]
fn an_authors_details_are_open_under_review() {
    let text = "<details>\n<summary>More</summary>\n\nText.\n\n</details>\n";
    assert!(for_review(text).starts_with("<details open=") && !accepted(text).contains("open="));
}

#[test]
fn source_that_renders_to_nothing_gets_a_row() {
    let text = "See [used].\n\n[used]: /a\n[unused]: /b\n\n```architecture\nservice web\n```\n";
    let html = for_review(text);
    assert!(html.matches("Only in the source").count() == 1 && html.contains("[unused]: /b") && html.contains("<svg"), "{html}");
    assert!(!accepted(text).contains("unused"));
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_text_under_review_is_safe_and_has_the_documents_offsets_words_and_headings(text in text()) {
        let text = text.replace("architecture", "text");
        let (reviewed, plain) = (render::document_for_review(&text, &Targets::default()), render::document(&text));
        html::check_safe(&reviewed.html)?;
        html::check_offsets(&text, &reviewed.html)?;
        prop_assert_eq!(html::words_without_deleted(&reviewed.html), html::words(&plain.html));
        prop_assert_eq!((reviewed.words, reviewed.headings), (plain.words, plain.headings));
    }
}
