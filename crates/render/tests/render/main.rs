//! Rendering guarantees: correct offsets, safe HTML, sections that add up to the text, and edits that produce the target text.

use model::diff::{DiffMode, SectionChange};
use proptest::prelude::*;
use proptest::test_runner::{FileFailurePersistence, RngSeed};
use render::{Splice, Targets};

mod addresses;
mod compare;
mod corpus;
mod diagrams;
mod enclosures;
mod excerpts;
mod first_sentence;
mod folds;
mod for_review;
mod hostile;
mod html;
mod html_tables;
mod invisible;
mod markdown;
mod marks;
mod markup;
mod maths;
mod meaning;
mod mentions;
mod merge;
mod names;
mod obscured;
mod one_word;
mod outline;
mod owners;
mod samples;
mod sections;
mod sentences;
mod structure;
mod terms;
mod text_map;

/// Everything that the renderer treats specially.
const PIECES: &[&str] = &[
    "# Goals\n",
    "## Über 🦀\n",
    "Title\n===\n",
    "\n\n",
    "\n",
    "- ",
    "1. ",
    "> ",
    "> [!NOTE]\n> ",
    "    ",
    "```rust\n",
    "```\n",
    "```architecture\n",
    "`code`",
    "$x^2$",
    "$$",
    "$5",
    "`` a`b ``",
    "*",
    "**",
    "~~",
    "_",
    "[a](https://a.example)",
    "[a][b]",
    "[b]",
    "[b]: https://b.example\n",
    "[^1]",
    "[^1]: note\n",
    "## Glossary\n\n- Term: word\n",
    "# Terms\n",
    "terms",
    "![i](x.png)",
    "![](https://i.example/i.png)",
    "<kbd>",
    "</kbd>",
    "<details>\n",
    "<summary>",
    "</summary>",
    "</details>\n",
    "<br>",
    "<script>",
    "<!-- c -->",
    "<!--\n\nlong\n\n",
    "-->",
    "<div>\n",
    "<table>\n<tr><td colspan=2 style=\"position:fixed\">",
    "</td><td>",
    "</table>\n",
    "<tr><th rowspan=2>",
    "<h2>",
    "</h2>",
    "<ul><li>",
    "<p align=center onclick=x>",
    "<a name=\"main\" href=\"javascript:x\">",
    "</a>",
    "<b>",
    "<img src=\"https://i.example/i.png\" onerror=x>",
    ":tada: ",
    "$`x`$",
    "&amp;",
    "&#x27;",
    "\\*",
    "\\\\",
    "| a | b |\n|---|:-:|\n| 1 | `x\\|y` |\n",
    "- [x] done\n",
    "- [ ] open\n",
    "---\n",
    "---\ntitle: T\n---\n",
    "---\nlimits: |\n  soft: 1\n\n    hard: 2\n---\n",
    "https://a.example/b_c?d=1&e=2.",
    "word ",
    "two words ",
    "D-1",
    "D-12 ",
    "D-",
    "12",
    "[@Ada](/teams/payments/people#person-018f2b6e-0000-7000-8000-000000000001) ",
    "é👩‍👧 ",
    "  \n",
    "\t",
    "$x$ ",
];

/// Generates mostly well-formed Markdown that is full of special syntax.
fn text() -> impl Strategy<Value = String> {
    let piece = prop::sample::select(PIECES);
    prop_oneof![
        8 => prop::collection::vec(piece, 0..40).prop_map(|pieces| pieces.concat()),
        1 => "[^\r\0]{0,200}",
    ]
}

/// Generates a text and a copy in which a few pieces are replaced or swapped.
fn edited_text() -> impl Strategy<Value = (String, String)> {
    let piece = || prop::sample::select(PIECES);
    let edits = prop::collection::vec((any::<prop::sample::Index>(), any::<prop::sample::Index>(), prop::option::of(piece())), 1..5);
    (prop::collection::vec(piece(), 1..60), edits).prop_map(|(from, edits)| {
        let mut to = from.clone();
        for (at, other, piece) in edits {
            match piece {
                Some(piece) => to[at.index(from.len())] = piece,
                None => to.swap(at.index(from.len()), other.index(from.len())),
            }
        }
        (from.concat(), to.concat())
    })
}

/// The same cases in every run.
fn seeded() -> ProptestConfig {
    ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
}

/// Returns the UTF-16 range of a passage's first occurrence.
#[track_caller]
fn range_of(text: &str, passage: &str) -> (u32, u32) {
    let at = text.find(passage).unwrap_or_else(|| panic!("{passage:?} in {text:?}"));
    (length(&text[..at]), length(&text[..at + passage.len()]))
}

fn length(text: &str) -> u32 {
    text.encode_utf16().count().try_into().unwrap()
}

fn utf16(text: &str) -> Vec<u16> {
    text.encode_utf16().collect()
}

/// Applies edits as an editor does, each at its offset in the old text.
fn apply(from: &str, edits: &[Splice]) -> String {
    let old = utf16(from);
    let mut new = Vec::new();
    let mut at = 0;
    for edit in edits {
        new.extend(&old[at..edit.at as usize]);
        new.extend(utf16(&edit.insert));
        at = (edit.at + edit.delete) as usize;
    }
    new.extend(&old[at..]);
    String::from_utf16(&new).expect("no surrogate pair is cut")
}

proptest! {
    #![proptest_config(ProptestConfig::with_failure_persistence(FileFailurePersistence::WithSource("proptest-regressions")))]

    #[test]
    fn every_text_run_matches_the_source_at_its_offset(text in text()) {
        html::check_offsets(&text, &render::document(&text).html)?;
    }

    #[test]
    fn any_text_renders_to_safe_html(text in text()) {
        html::check_safe(&render::document(&text).html)?;
        html::check_safe(&render::comment(&text))?;
    }

    #[test]
    fn names_become_links_and_change_nothing_else(text in text()) {
        let known = Targets::new("payments", [1, 12]);
        let (plain, linked) = (render::document(&text).html, render::document_with_links(&text, &known).html);
        html::check_offsets(&text, &linked)?;
        html::check_safe(&linked)?;
        prop_assert_eq!(html::words(&linked), html::words(&plain));
        let named = render::references(&text).designs;
        prop_assert!(!linked.contains("/designs/") || !named.is_disjoint(&[1, 12].into()), "what leads somewhere is named");
        let compared = render::compare_with_links(&text, &text, DiffMode::Rendered, &known);
        prop_assert_eq!(compared.places, 0);
        html::check_offsets(&text, &compared.html)?;
    }

    #[test]
    fn the_edits_turn_one_text_into_the_other(from in text(), to in text()) {
        let edits = render::edits(&from, &to);
        prop_assert!(edits.windows(2).all(|pair| pair[0].at + pair[0].delete < pair[1].at), "ascending and apart");
        prop_assert_eq!(apply(&from, &edits), to);
    }

    #[test]
    fn an_edit_writes_the_url_of_a_new_picture_whole(from in "[/ .é1P]{0,12}", before in "[/ .é1P]{0,6}", after in "[/ .é1P]{0,6}") {
        let [old, new] = ["a", "b"].map(|digit| format!("/pictures/{}", digit.repeat(64)));
        let (from, to) = (from.replace('P', &old), format!("{before}{new}{after}").replace('P', &old));
        let edits = render::edits(&from, &to);
        prop_assert!(edits.iter().any(|edit| edit.insert.contains(&new)), "{edits:?}");
        prop_assert!(edits.windows(2).all(|pair| pair[0].at + pair[0].delete < pair[1].at), "ascending and apart");
        prop_assert_eq!(apply(&from, &edits), to);
    }

    #[test]
    fn a_small_change_is_a_small_edit(text in text(), word in "[a-z]{1,8}", share in 0.0..1.0_f64) {
        let starts: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, clippy::cast_precision_loss, reason = "an index picked at random")]
        let at = starts[(share * (starts.len() - 1) as f64) as usize];
        let to = format!("{} {word} {}", &text[..at], &text[at..]);
        let inserted: usize = render::edits(&text, &to).iter().map(|edit| edit.insert.len()).sum();
        let line = text[..at].rsplit('\n').next().map_or(0, str::len) + text[at..].split('\n').next().map_or(0, str::len);
        prop_assert!(inserted <= word.len() + 2 + line.min(40), "{inserted} bytes for {word:?}");
    }

    #[test]
    fn sections_add_up_to_the_text(text in text()) {
        let sections = render::sections(&text);
        prop_assert_eq!(sections.iter().map(|section| section.text).collect::<String>(), text.as_str());
        prop_assert!(sections[0].section.path.is_empty());
        let headings: Vec<String> = render::document(&text).headings.into_iter().map(|heading| heading.text).collect();
        let of_sections: Vec<String> = sections[1..].iter().map(|section| section.heading.clone()).collect();
        prop_assert_eq!(headings, of_sections);
    }

    #[test]
    fn a_text_compared_with_itself_has_no_changes(text in text()) {
        let (rendered, source) = (render::compare(&text, &text, DiffMode::Rendered), render::compare(&text, &text, DiffMode::Source));
        prop_assert_eq!((rendered.places, source.places), (0, 0));
        prop_assert!(rendered.sections.is_empty());
        prop_assert!(!rendered.html.contains("<ins") && !rendered.html.contains("<del"));
        prop_assert!(!source.html.contains("<tr"));
    }

    #[test]
    fn a_comparison_shows_the_whole_new_text_and_numbers_every_change((from, to) in prop_oneof![(text(), text()), edited_text()]) {
        let comparison = render::compare(&from, &to, DiffMode::Rendered);
        html::check_safe(&comparison.html)?;
        html::check_safe(&render::compare(&from, &to, DiffMode::Source).html)?;
        html::check_both_offsets(&from, &to, &comparison.html)?;
        html::check_change_ids(&comparison.html, comparison.places)?;
        prop_assert_eq!(html::words_without_deleted(&comparison.html), html::words(&render::document(&to).html));
        for section in comparison.sections.iter().filter(|section| section.change != SectionChange::Gone) {
            let there = section.anchor.as_ref().is_none_or(|anchor| comparison.html.contains(&format!("id=\"{anchor}\"")));
            prop_assert!(there, "{:?} in {}", section, comparison.html);
        }
    }
}

#[test]
fn a_rewritten_megabyte_is_compared_in_time() {
    let word =
        |i: usize, salt: usize| ["w", &((i * 7919 + salt) % 9973).to_string(), if i.is_multiple_of(12) { "\n" } else { " " }].concat();
    let words = |salt: usize| (0..160_000).map(|i| word(i, salt)).collect::<String>();
    let (from, to) = (words(1), words(5));
    // A full word-by-word comparison would exceed the time limit of `make test`.
    let edits = render::edits(&from, &to);
    assert_eq!(apply(&from, &edits), to);
}
