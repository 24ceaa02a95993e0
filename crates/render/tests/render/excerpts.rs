//! The small diff of a commented passage.

use proptest::prelude::*;
use render::{Excerpt, Targets, TextMap};

use super::{edited_text, html, length, range_of, seeded, text};

mod words;

/// Returns the excerpt of a passage that is carried to the new text.
fn excerpt(old: &str, new: &str, passage: &str) -> Excerpt {
    let range = range_of(old, passage);
    render::excerpts(old, new, &[(range, TextMap::between(old, new).carry(range))], &Targets::default()).remove(0)
}

#[track_caller]
fn assert_changed(old: &str, new: &str, passage: &str, html: &str) {
    assert_eq!(words(excerpt(old, new, passage)), (html.into(), true));
}

#[test]
fn an_unchanged_passage_is_marked_whatever_changed_in_other_blocks() {
    let found = excerpt("# A\n\n- It waits *60 s* at most.\n- Old.", "# B\n\n- It waits *60 s* at most.\n- New.", "waits *60 s*");
    assert_eq!(words(found), ("It <mark>waits <em>60 s</em></mark> at most.".into(), false));
}

#[test]
fn changes_in_the_passage_are_shown_and_those_of_other_sentences_are_not() {
    let (old, new) = ("Keys are in Redis. That is 4 GB.", "Keys are in Postgres. That is 4 GB.");
    assert_changed(old, new, "Keys are in Redis.", "Keys are in <del>Redis</del><ins>Postgres</ins>. That is 4 GB.");
    assert_eq!(words(excerpt(old, new, "Keys")), ("<mark>Keys</mark> are in Postgres. That is 4 GB.".into(), false));
    assert_eq!(words(excerpt(old, new, "4 GB")), ("Keys are in Postgres. That is <mark>4 GB</mark>.".into(), false));
    assert_changed(old, &new.replace('4', "9"), "4 GB", "That is <del>4</del><ins>9</ins> GB.");
    assert_changed(
        "# A\n\nIt is slow.",
        "# A\n\nNobody waits for long.",
        "slow",
        "<del>It is slow.</del><ins>Nobody waits for long.</ins>",
    );
}

#[test]
fn deleted_text_is_shown_with_what_is_left_of_its_block() {
    assert_changed("Item one.\n\nItem two.\n\nItem three.", "Item one.\n\nItem three.", "Item two.", "<del>Item two.</del>");
    assert_changed("We keep keys. Not needed.\n\nNext.", "We keep keys.\n\nNext.", "Not needed.", "We keep keys.<del> Not needed.</del>");
    assert_changed("First.\n\nNo use. We keep keys.", "First.\n\nWe keep keys.", "No use.", "<del>No use. </del>We keep keys.");
}

/// Returns the excerpt of a passage that is followed to where its words stand now.
fn followed(old: &str, new: &str, passage: &str) -> Excerpt {
    render::excerpts(old, new, &[(range_of(old, passage), range_of(new, passage))], &Targets::default()).remove(0)
}

#[test]
fn a_moved_sentence_is_inserted_in_its_new_paragraph_as_on_the_page() {
    let (first, second, moved) = ("Keys are kept for a whole day.", "The ledger books each payment once.", "A sweeper voids them.");
    let (old, new) = (format!("{first} {moved}\n\n## Next\n\n{second}"), format!("{first}\n\n## Next\n\n{second} {moved}"));
    let html = format!("{second}<ins> {moved}</ins><span class=\"diff-note\">Moved here</span>");
    assert_eq!(words(followed(&old, &new, moved)), (html, true));
    let page = render::compare(&old, &new, model::diff::DiffMode::Rendered).html;
    assert!(page.split_once("<ins").unwrap().1.contains(moved), "{page:?}");
}

#[test]
fn a_moved_paragraph_item_or_row_says_so_and_the_others_do_not() {
    let names = ["Alpha goes first", "Beta is next", "Gamma follows it", "Delta ends all"];
    for (head, before, after) in [("", "", "\n\n"), ("", "- ", "\n"), ("|Step|\n|-|\n", "|", "|\n")] {
        let text = |order: [usize; 4]| head.to_owned() + &order.map(|at| format!("{before}{}{after}", names[at])).concat();
        let (old, new) = (text([0, 1, 2, 3]), text([1, 2, 3, 0]));
        let html = "<mark>Alpha</mark> goes first<span class=\"diff-note\">Moved here</span>".into();
        assert_eq!(words(followed(&old, &new, "Alpha")), (html, true), "{new}");
        assert!(!followed(&old, &new, "Delta").changed, "{new}");
    }
}

#[test]
fn a_new_block_beside_an_unchanged_passage_is_listed_but_is_not_its_change() {
    let old = "# Keys

Keys expire.

# Next
";
    let new = old.replace(
        "expire.",
        "expire.

That takes a day.",
    );
    assert!(!excerpt(old, &new, "expire").changed);
    assert_eq!(listed(old, &new), ["Keys: <ins>That takes a day.</ins>"]);
}

fn listed(old: &str, new: &str) -> Vec<String> {
    render::list_changes(old, new, &[], &[], &Targets::default())
        .into_iter()
        .map(|change| format!("{}: {}", change.section, change.html))
        .collect()
}

#[test]
fn changes_are_listed_by_sentence_row_and_line() {
    let old = "# A

Keys are kept a day. Nobody reads them. We log all.

# B

| Fails | Code |
|-|-|
| Bank | 409 |

```sh
ls
rm a
```
";
    let new = old
        .replace("a day. Nobody reads them.", "a week.")
        .replace("all.", "all. It is cheap.")
        .replace("409", "503")
        .replace("rm a", "rm b");
    let expected = [
        "A: Keys are kept a <del>day</del><ins>week</ins>.",
        "A: <del>Nobody reads them.</del>",
        "A: <ins>It is cheap.</ins>",
        "B: Bank · <del>409</del><ins>503</ins>",
        "B: rm <del>a</del><ins>b</ins>",
    ];
    assert_eq!(listed(old, &new), expected);
    assert_eq!(
        listed(
            "One goes
here. Two.",
            "One goes here.
Two."
        ),
        [""; 0]
    );
}

#[test]
fn the_other_half_of_a_split_paragraph_is_not_shown_as_deleted() {
    let found = excerpt("We keep all keys. They expire in a day.", "We keep all keys.\n\nThey expire in a day.", "all keys");
    assert!(found.changed && !found.html.contains("<del"), "{found:?}");
}

#[test]
fn addresses_formatting_and_structure_count_as_changes() {
    for (old, new, shown) in [
        ("See the [runbook](/a).", "See the [runbook](/b).", "link <del>/a</del> <ins>/b</ins>"),
        ("See the runbook.", "See the **runbook**.", "now bold"),
        ("## The runbook", "### The runbook", "now a heading of level 3"),
        ("Text.\n\n[runbook]: /a", "Text.\n\n[runbook]: /b", "<del>a</del><ins>b</ins>"),
    ] {
        let found = excerpt(old, new, "runbook");
        assert!(found.changed && found.html.contains(shown), "{found:?}");
    }
    assert!(!excerpt("See the\nrunbook now.", "See the runbook\nnow.", "runbook").changed);
}

#[test]
fn rows_code_and_pictures_are_inline() {
    let table = |code: &str| format!("| Fails | Code |\n|---|---|\n| The database | {code} |\n| The bank | 409 |\n");
    assert_changed(&table("500"), &table("503"), "500", "The database · <del>500</del><ins>503</ins>");
    let code = "```text\ngraph LR\na --> b\n```\n";
    assert_eq!(excerpt(code, code, "LR").html, "graph <mark>LR</mark><br>a --&gt; b");
    let picture = format!("See ![the plan](/pictures/{}-12x8.png)", "a".repeat(64));
    assert_eq!(excerpt(&picture, &picture, "See").html, "<mark>See</mark> <span class=\"image\">the plan</span>");
}

#[test]
fn a_long_block_is_cut_to_the_passage_and_the_changes() {
    let text = |size: &str| format!("{0}The passage, {0}It is {size} GB, {0}", "Filler goes on, ".repeat(50));
    let html = excerpt(&text("4"), &text("12"), "is 4 GB").html;
    assert!(html.contains("<del>4</del><ins>12</ins>") && html.starts_with('…') && html.ends_with('…') && html.len() < 200, "{html}");
    let html = excerpt(&text("4"), &text("12"), &format!("The passage, {}It is 4 GB", "Filler goes on, ".repeat(50))).html;
    assert!(html.contains("The passage") && html.contains("<del>4</del><ins>12</ins>"), "{html}");
    assert!(html.starts_with('…') && html.ends_with('…') && html.contains(" … ") && html.len() < 600, "{html}");
}

#[test]
fn a_change_at_the_end_of_a_very_long_passage_is_found() {
    let text = |end: &str| format!("# A\n\n{}It is {end} today.", "Filler goes on.\n\n".repeat(200));
    let (old, new) = (text("slow"), text("fast"));
    let found = excerpt(&old, &new, &old[2..]);
    assert!(found.changed && found.html.contains("<ins>fast</ins>") && found.html.len() < 200, "{found:?}");
    assert!(!excerpt(&old, &old, &old[2..]).changed);
}

#[test]
fn a_quote_is_compared_only_with_what_it_became() {
    let new = "First. It is **very** fast today. Last.";
    let of = |quote: &str, range| render::excerpts(quote, new, &[((0, length(quote)), range)], &Targets::default()).remove(0);
    let range = range_of(new, "very** fast");
    assert!(!of("very** fast", range).changed);
    assert_eq!(of("very** slow", range).html, "First. It is <strong>very</strong> <del>slow</del><ins>fast</ins> today. Last.");
    assert_eq!(of("Gone for good.", (7, 7)).html, "<del>Gone for good.</del>");
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn any_ranges_give_small_safe_inline_html(
        (old, new) in prop_oneof![(text(), text()), edited_text()],
        ranges in prop::collection::vec(((0..200_u32, 0..300_u32), (0..200_u32, 0..300_u32)), 0..6),
    ) {
        let excerpts = render::excerpts(&old, &new, &ranges, &Targets::default());
        prop_assert_eq!(excerpts.len(), ranges.len());
        for change in render::list_changes(&old, &new, &ranges, std::slice::from_ref(&ranges), &Targets::default()) {
 html::check_safe(&change.html)?;
}
        for Excerpt { html, changed, .. } in excerpts {
            html::check_safe(&html)?;
            prop_assert!(["<h", "<p", "<div", "<t", "<img", " id=\"", " data-s", " data-b"].iter().all(|part| !html.contains(part)), "{}", html);
            prop_assert!(changed || !(html.contains("<del") || html.contains("<ins")), "{}", html);
        }
    }

    #[test]
    fn nothing_changed_in_an_unchanged_text(text in text(), range in (0..200_u32, 0..300_u32)) {
        prop_assert!(!render::excerpts(&text, &text, &[(range, range)], &Targets::default())[0].changed);
    }
}

fn words(Excerpt { html, changed, .. }: Excerpt) -> (String, bool) {
    (html, changed)
}
