//! Footnotes and link definitions, and the passages that cite them.

use model::conflict::ConflictKind::Definition;
use render::merge_texts;

use super::{choose, conflicts, merges, versions};

/// Checks that there is a conflict, and that any choices give one of the two sides.
#[track_caller]
fn is_one_choice(base: &str, one: &str, other: &str) {
    for (mine, theirs) in [(one, other), (other, one)] {
        let merged = merge_texts(base, mine, theirs);
        for bits in 0..1 << merged.conflicts.len() {
            assert_eq!(choose(&merged, bits), if bits & 1 == 1 { theirs } else { mine }, "{merged:?}");
        }
        assert!(!merged.conflicts.is_empty());
    }
}

#[test]
fn two_definitions_of_one_label_conflict_with_all_that_cites_them() {
    let (base, mine, theirs) = ("One.\n\nTwo.\n", "One.[^a]\n\nTwo.\n\n[^a]: Mine.\n", "One.\n\nTwo.[^a]\n\n[^a]: Theirs.\n");
    conflicts(base, mine, theirs, Definition, &["One.[^a]", "Two.", "[^a]: Mine."]);
    is_one_choice(base, mine, theirs);
    is_one_choice(base, &format!("{mine}\n    More.\n"), &theirs.replace("Theirs.", "Mine.\n\n    Less."));
    is_one_choice(base, "[One][a  b].\n\nTwo.\n\n[a b]: /mine\n", "One.\n\n![Two][A B].\n\n[A b]: /theirs.png\n");
    conflicts("See [x].\n", "See [x].\n\n[x]: /mine\n", "See [x].\n\n[X]: /theirs\n", Definition, &["[x]: /mine"]);
    merges(base, mine, &theirs.replace("Theirs", "Mine"), "One.[^a]\n\nTwo.[^a]\n\n[^a]: Mine.\n");
    let other = merge_texts(base, mine, &theirs.replace("^a", "^b"));
    assert_eq!((other.text.as_str(), other.conflicts.len()), ("One.[^a]\n\nTwo.[^b]\n\n[^b]: Theirs.\n\n[^a]: Mine.\n", 0));
}

#[test]
fn of_a_new_section_only_the_citing_paragraph_conflicts() {
    let mine = "# T\n\n## New\n\nPlain.\n\nCited.[^a]\n\n## End\n\nTwo.\n\n[^a]: Mine.\n";
    let merged = merge_texts("# T\n\n## End\n\nTwo.\n", mine, "# T\n\n## End\n\nTwo.[^a]\n\n[^a]: Theirs.\n");
    assert_eq!(versions(&merged), [["Cited.[^a]", ""], ["Two.", "Two.[^a]"], ["[^a]: Mine.", "[^a]: Theirs."]]);
}

#[test]
fn two_new_footnotes_with_one_number_are_both_kept() {
    let (base, theirs) = ("One.\n\nTwo.\n", "One.\n\nTwo.[^1]\n\n[^1]: Theirs.\n");
    let mine = "One[^1] `[^1]`.[^2] More.[^1]\n\nTwo.\n\n[^1]: Mine.\n\n[^2]: Also.\n";
    let both = "One[^3] `[^1]`.[^2] More.[^3]\n\nTwo.[^1]\n\n[^1]: Theirs.\n\n[^3]: Mine.\n\n[^2]: Also.\n";
    // A file that was pushed meets the merged text again.
    for theirs in [theirs, both] {
        let merged = merge_texts(base, mine, theirs);
        assert_eq!((merged.text.as_str(), merged.conflicts.len()), (both, 0));
    }
    is_one_choice(base, theirs, &theirs.replace("Theirs", "Mine"));
    merges(base, theirs, "One.[^1]\n\nTwo.\n\n[^1]: Theirs.\n", "One.[^1]\n\nTwo.[^1]\n\n[^1]: Theirs.\n");
}

#[test]
fn a_definition_that_is_taken_away_conflicts_with_a_new_citation() {
    for (definition, citation) in [
        ("[spec]: /a", "[this][spec]"),
        ("[spec]: /a", "[SPEC]"),
        ("[Straße]:\n  /a", "[STRASSE][]"),
        ("[plan]: a.png", "![The plan][plan]"),
        ("[^a]: A note.\n\n    And more.", "this[^A]"),
    ] {
        for passage in ["Read @ first.", "- Read @", "## Read @", "| A |\n|---|\n| Read @ |"] {
            let text = |words: &str| format!("# T\n\n{}\n\nEnd.\n", passage.replace('@', words));
            is_one_choice(&format!("{}\n{definition}\n", text("it")), &text("it"), &format!("{}\n{definition}\n", text(citation)));
        }
    }
    let base = "One [a].\n\nTwo.\n\n[a]: /a\n";
    is_one_choice(base, &base.replace("[a]", "[b]"), &base.replace("Two", "Two [a]"));
    let base = "Zero.\n\nOne.[^1]\n\nTwo.\n\n[^1]: The old note.\n";
    is_one_choice(base, "Zero.[^1]\n\nOne.[^2]\n\nTwo.\n\n[^1]: New.\n\n[^2]: The old note.\n", &base.replace("Two.", "Two.[^1]"));
    is_one_choice(base, &base.replace("The old note", "Something else wholly"), &base.replace("Two.", "Two.[^1]"));
    is_one_choice("One.\n\nTwo.\n\n[a]: /a\n", "One [a].\n\nTwo.\n\n[a]: /b\n", "One.\n\nTwo [a].\n\n[a]: /a\n");
}

#[test]
fn a_footnote_comes_and_goes_with_its_only_sentence() {
    let base = "It takes 5 days.[^1]\n\nTwo.\n\n[^1]: Measured.\n";
    is_one_choice(base, "Two.\n", &base.replace('5', "9"));
    is_one_choice("It takes 2 days.\n\nTwo.\n", "It takes 3 days.\n\nTwo.\n", base);
}

#[test]
fn a_corrected_address_or_a_label_in_code_conflicts_with_nothing() {
    let base = "One [a].\n\nTwo.\n\n[a]: /a\n";
    merges(base, &base.replace("/a", "/b"), &base.replace("Two", "Two [a]"), &base.replace("/a", "/b").replace("Two", "Two [a]"));
    merges("One.\n\n[a]: /a\n", "One.\n\n[a]: /b\n", "One [a].\n\n[a]: /a\n", "One [a].\n\n[a]: /b\n");
    merges(base, "One.\n\nTwo.\n", &base.replace("Two", "Two `x[a]`"), "One.\n\nTwo `x[a]`.\n");
    merges(base, "One [a].\n\nTwo.\n", &base.replace("One", "First"), "First [a].\n\nTwo.\n");
}
