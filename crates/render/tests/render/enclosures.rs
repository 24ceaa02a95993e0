//! HTML headings are sections, and what encloses or continues a section is part of it.

use model::diff::{DiffMode, SectionChange};
use render::{compare, document, sections};
use testkit::growth::assert_linear;

const SECURITY: &str = "## Security\n\nKeys are rotated.\n\n";

/// Returns a design with these blocks before and after its section on security.
fn design(before: &str, after: &str) -> String {
    format!("# Ledger\n\n## Goals\n\nBe fast.\n\n{before}{SECURITY}{after}## Costs\n\nA disk.\n")
}

fn security_hash(text: &str) -> Option<String> {
    sections(text).into_iter().find(|section| section.heading == "Security").map(|section| section.section.hash)
}

#[track_caller]
fn assert_security(is_changed: bool, from: &str, to: &str) {
    assert_eq!(security_hash(from) != security_hash(to), is_changed, "\n{from}\n---\n{to}");
    let listed = compare(from, to, DiffMode::Rendered).sections;
    assert_eq!(listed.iter().any(|one| one.heading == "Security" && one.change != SectionChange::Moved), is_changed, "{to}: {listed:?}");
}

#[test]
fn an_html_heading_starts_a_section_and_has_an_anchor() {
    for (html, start, anchor) in [
        ("<h2>Security</h2>", "<h2>", "s-security"),
        ("<H2 align=center\n  id=keys>Se<b>cu</b>rit&#121;</H2>", "<H2", "s-keys"),
        ("<h2><!-- c --><a name=x></a>\n\nSecurity\n\n</h2>", "<h2>", "s-security"),
        ("<h2>Security</h3>\nNot closed.", "<h2>", "s-security"),
        ("<h2><div>&#8203;</div>Security</h2>", "<h2>", "s-security"),
        ("> <h2>Security</h2>", "> <h2>", "s-security"),
        ("<div>Before.<h2>Security</h2></div>", "<h2>", "s-security"),
        ("<table><tr><td><h2>Security</h2></table>", "<h2>", "s-security"),
        ("<details><summary><h2>Security</h2></summary>", "<summary>", "s-security"),
    ] {
        let text = format!("# Ledger\n\n{html}\n\nKeys are kept.\n");
        let (found, rendered) = (sections(&text), document(&text));
        assert_eq!(found.last().unwrap().section.path, ["Ledger", "Security"], "{html}");
        assert!(found[2].text.starts_with(start), "{html}: {}", found[2].text);
        assert!(rendered.headings[1].anchor == anchor && rendered.html.contains(&format!(" id=\"{anchor}\"")), "{}", rendered.html);
    }
    for quoted in ["`<h2>A</h2>`", "```\n<h2>A</h2>\n```", "<!-- <h2>A</h2> -->", "<pre><h2>A</h2></pre>", "Write <h2>A</h2>."] {
        assert_eq!(sections(quoted).len(), 1, "{quoted}");
    }
}

#[test]
fn what_is_opened_before_a_section_and_reaches_it_changes_it() {
    let blocks = ["<details>", "<div hidden>", "<blockquote>", "<ul><li>", "<table><td>", "<del>", "<s>", "<sub>", "<small>"];
    for opened in blocks.into_iter().chain(["So <s>", "So <details>", "<!--", "<hr><!--", "<hr><pre>", "```"]) {
        assert_security(true, &design("", ""), &design(&format!("{opened}\n\n"), ""));
    }
    for (from, to) in [
        ("<details open>", "<details>"),
        ("<details><summary>In force</summary>", "<details><summary>Obsolete</summary>"),
        ("<details>\n\n</details>", "<details>"),
        ("<div>", "<div>\n<div>"),
    ] {
        assert_security(true, &design(&format!("{from}\n\n"), ""), &design(&format!("{to}\n\n"), ""));
    }
    assert_security(true, "So.\n\n  ## Security\n\n  Keys.\n", "- So.\n\n  ## Security\n\n  Keys.\n");
    assert_security(true, "> So.\n> ## Security\n", "> [!CAUTION]\n> So.\n> ## Security\n");
}

#[test]
fn html_that_a_browser_leaves_open_changes_the_sections_after_it() {
    let anywhere = ["b", "i", "u", "em", "strong", "code", "tt", "a href=/x", "A href=/x", "template", "select", "object", "noscript"];
    let tags = anywhere.iter().flat_map(|tag| [format!("<{tag}>"), format!("So <{tag}>")]);
    let others = ["<kbd>", "<ins>", "<video>", "<bdo dir=rtl>", "So <div hidden>", "So <table>", "So <textarea>", "<div title=\"a>"];
    let seemingly_closed = [
        "<sub>\n\nSo x<sub>2</sub>.",
        "So <s> ![</s>](a.png)",
        "So <s>\n\n| </s> |\n|---|",
        "So <s>\n\n<table><td></s></table>",
        "So <s>[^1]\n\n[^1]: </s>",
        "So <s><object></s></object>",
        "So <div hidden>\n\n<div></div>",
    ];
    let opened = tags.chain(others.into_iter().chain(seemingly_closed).map(String::from));
    let missed: Vec<String> =
        opened.filter(|html| security_hash(&design(&format!("{html}\n\n"), "")) == security_hash(&design("", ""))).collect();
    assert!(missed.is_empty(), "{missed:#?}");
    for closed in [
        "So <b>it\n\nis</b> <a href=/x>here</a> <a id=y>.",
        "<template>\n\n<b>So</b>\n\n</template>",
        "| <b>So</b> <ul><li>a</ul> |\n|---|",
        "<table><td><a href=\"/a=\">1 < 2</a></table>",
        "Press <kbd>Esc in a Map<A> or a <B extends C>.",
        "<your name>",
        "<svg/>",
    ] {
        assert_security(false, &design("", ""), &design(&format!("{closed}\n\n"), ""));
    }
}

#[test]
fn text_that_reads_as_part_of_a_section_changes_it() {
    for cut in ["> ## Note", "- ## Note", "<details><h2>Note</h2></details>", "##", "## \u{200b}", "<h2></h2>", "> ## Note\n\n### More"] {
        let text = |words: &str| design("", &format!("{cut}\n\n{words}\n\n"));
        assert_security(true, &design("", ""), &text("Always."));
        assert_security(true, &text("Always."), &text("Never."));
        assert_security(true, &(text("See [a].") + "\n[a]: /one"), &(text("See [a].") + "\n[a]: /two"));
    }
}

#[test]
fn what_ends_before_a_section_or_lies_beside_it_leaves_it_alone() {
    let closed = ["<details>\n\nMore.\n\n</details>", "<del>\n\nOld.\n\n</del>", "<!-- <s> -->", "`<s>`", "> <div>", "<br>", "<a name=x>"];
    for before in closed.into_iter().chain(["An Option<S> of <name>.", "A typo<sup>1<sup>.", "<s>Old</s>"]) {
        assert_security(false, &design("", ""), &design(&format!("{before}\n\n"), ""));
    }
    let folded = |name: &str| format!("<details>\n\n## {name}\n\nSo {name}.\n\n</details>\n\n");
    let enclosed = design("<details>\n<summary>More</summary>\n\nIntro.\n\n", "");
    for (text, word) in [(&enclosed, "Intro"), (&enclosed, "disk"), (&design("", &(folded("A") + &folded("B"))), "So")] {
        assert_security(false, text, &text.replace(word, "Other"));
    }
}

#[test]
fn a_text_without_enclosures_has_the_hashes_that_are_stored() {
    let text = design("<details>\n\nSee [a].\n\n</details>\n\n- <b>So</b>\n\n", "[a]: /b\n\n");
    assert_eq!(security_hash(&text).unwrap(), "6ef4c62e0c983af4c33d433e7ce6a857b6a31171c74fa2da4887701b1acb5806");
}

#[test]
fn many_headings_and_open_tags_are_split_in_linear_time() {
    for piece in ["<h2>a</h2>", "<h2>a", "<s>\n\n# a\n\n", "# a\n\n> # b\n\nc\n\n", "<details><summary><h2>a</h2></summary>"] {
        assert_linear(piece, 8_000, |count| sections(&piece.repeat(count)).len());
    }
}
