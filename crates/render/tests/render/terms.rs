//! Glossary terms: which entries define a term, and where the text links to them.

use testkit::growth::assert_linear;

/// Returns the text and number of each term link.
fn term_links(markdown: &str) -> Vec<(String, String)> {
    let html = render::document(markdown).html;
    let links = html.split("<a class=\"term\" href=\"#t-").skip(1);
    links
        .map(|link| {
            let (number, rest) = link.split_once('"').unwrap();
            let (_, words) = rest.split_once('>').unwrap();
            (words.split_once("</a>").unwrap().0.to_owned(), number.to_owned())
        })
        .collect()
}

/// Appends a glossary to a text.
fn with_glossary(text: &str, entries: &str) -> String {
    format!("{text}\n\n## Glossary\n\n{entries}\n")
}

/// Returns the linked words of a text whose glossary has these entries.
fn linked_words(text: &str, entries: &str) -> Vec<String> {
    term_links(&with_glossary(text, entries)).into_iter().map(|(words, _)| words).collect()
}

#[test]
fn a_term_links_to_its_definition_once_per_section() {
    let text = "# Money\n\nThe ledger, and the ledger.\n\n## Ledgers\n\n- **Ledgers** of `ledger`\n";
    let text = with_glossary(text, "- **Ledger**: every movement of money\n- Hold – money set apart\n");
    assert_eq!(term_links(&text), [("ledger".to_owned(), "1".to_owned()), ("Ledgers".to_owned(), "1".to_owned())]);
    let html = render::document(&text).html;
    assert!(html.contains("<li id=\"t-1\"") && html.contains("<li id=\"t-2\""), "{html}");
}

#[test]
fn list_items_and_table_rows_in_a_glossary_section_define_terms() {
    let entry = "- Ledger: words";
    for heading in ["# Glossary", "## 2. Terminology", "### Terms and Definitions", "Definitions\n---"] {
        assert_eq!(term_links(&format!("A ledger.\n\n{heading}\n\n{entry}\n\n# More\n\nA ledger.\n")).len(), 2, "{heading}");
    }
    for heading in ["## Goals", "## Terms of service", "Glossary"] {
        assert_eq!(term_links(&format!("A ledger.\n\n{heading}\n\n{entry}\n")), [], "{heading}");
    }
    assert_eq!(
        linked_words("A ledger and a hold.", "### Of money\n\n| Term | Meaning |\n|---|---|\n| Ledger | words |\n| *Hold* | words |"),
        ["ledger", "hold"]
    );
    for entry in ["- Ledger", "Ledger: words", "| Ledger |\n|---|\n| Ledger |", "- : words", "- +: words"] {
        assert_eq!(linked_words("A ledger.", entry), [""; 0], "{entry}");
    }
}

#[test]
fn terms_match_whole_words_and_abbreviations_match_case() {
    let entries = "- Service level objective (SLO): words\n- IT: words\n- Write: words\n- Write-ahead log: words\n- Hash: words";
    let text = "It writes SLOs to the Write-Ahead Log, hashes each service level objective, and it is IT, not rewritten: slo.";
    assert_eq!(linked_words(text, entries), ["writes", "SLOs", "Write-Ahead Log", "hashes", "IT"]);
}

#[test]
fn links_code_formulas_and_headings_stay_as_they_are() {
    let text = "# The ledger\n\n[a ledger](https://a.example) `ledger` $ledger$ ![ledger](https://a.example/x.png)\n\n```\nledger\n```\n\n<b>ledger</b>";
    assert_eq!(linked_words(text, "- Ledger: words"), ["ledger"], "only in the raw HTML's text");
}

#[test]
fn a_term_link_keeps_its_source_offset() {
    let html = render::document(&with_glossary("é ledgers.", "- Ledger: words")).html;
    let expected = "<span data-s=\"0\">é </span><a class=\"term\" href=\"#t-1\" data-s=\"2\">ledgers</a><span data-s=\"9\">.</span>";
    assert!(html.contains(expected), "{html}");
}

#[test]
fn a_long_text_with_a_long_glossary_renders_in_linear_time() {
    assert_linear("a glossary", 2_000, |terms| {
        let entries: Vec<String> = (0..terms).map(|n| format!("- Term {n} of many that begin alike: words")).collect();
        let text = with_glossary(&"The term 7 of many that begin alike, the term 7 of many.\n\n".repeat(terms * 8), &entries.join("\n"));
        assert_eq!(term_links(&text).len(), 1);
    });
}
