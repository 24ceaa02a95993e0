//! A comparison shows the changes that a rendered text does not: addresses, titles and source that renders to nothing.

use model::diff::DiffMode;
use render::compare;

use super::marks::Marks;

const UNSEEN: &str = "Only in the source";

#[test]
fn a_changed_link_shows_its_words_once_and_both_addresses() {
    let marks = Marks::between("See the [runbook](https://a.example) first.", "See the [runbook](https://b.example) first.");
    marks.assert("", "", &["link -https://a.example +https://b.example"]);
    assert_eq!((marks.html.matches("runbook").count(), marks.places), (1, 1));
}

#[test]
fn addresses_and_titles_are_shown_however_they_change() {
    for (from, to, deleted, inserted, note) in [
        ("[runbook](/a)", "[playbook](/b)", "runbook", "playbook", "link -/a +/b"),
        ("[the *old* runbook](/a)", "[the *new* runbook](/b)", "old", "new", "link -/a +/b"),
        ("runbook", "[runbook](/b)", "", "", "link +/b"),
        ("[runbook](/a)", "runbook", "", "", "link -/a"),
        ("[runbook](/a 'Safe')", "[runbook](/a 'Risky')", "", "", "link -/a “Safe” +/a “Risky”"),
        ("[runbook][r]\n\n[r]: /a", "[runbook][r]\n\n[r]: /b", "", "", "link -/a +/b"),
        ("https://a.example", "[https://a.example](/b)", "https a example", "https a example", "link -https://a.example +/b"),
        ("![plan](a.png)", "![plan](b.png)", "", "", "picture -a.png +b.png"),
        ("![plan](https://a.example/p)", "![plan](https://b.example/p)", "", "", "picture -https://a.example/p +https://b.example/p"),
    ] {
        Marks::between(&format!("Before you start, see {from}"), &format!("Before you start, see {to}")).assert(deleted, inserted, &[note]);
    }
}

#[test]
fn an_address_that_is_the_same_or_in_the_text_gets_no_note() {
    Marks::between("See the [old runbook](/a).", "See the [new runbook](/a).").assert("old", "new", &[]);
    Marks::between("See https://a.example/v1 now.", "See https://a.example/v2 now.").assert(
        "https a example v1",
        "https a example v2",
        &[],
    );
}

#[test]
fn an_uploaded_picture_shows_both_addresses_and_descriptions() {
    let [a, b] = ["a", "b"].map(|digit| format!("/pictures/{}-12x8.png", digit.repeat(64)));
    let text = |alt: &str, address: &str| format!("The plan: ![{alt}]({address})");
    Marks::between(&text("plan", &a), &text("plan", &b)).assert("", "", &[&format!("picture -{a} “plan” +{b} “plan”")]);
    let marks = Marks::between(&text("one zone", &a), &text("two zones", &a));
    marks.assert("", "", &[&format!("picture -{a} “one zone” +{a} “two zones”")]);
    assert_eq!(marks.html.matches("<img").count(), 1);
}

#[test]
fn source_that_renders_to_nothing_is_shown_beside_other_changes() {
    for source in [
        "[unused]: https://a.example 'Wait WORD seconds'",
        "[unused]:\n  /a\n  'Wait WORD seconds'",
        "> Quoted.\n>\n> [unused]: /wait/WORD",
        "- Item\n\n  [unused]: /wait/WORD\n- Next",
        "[twice]\n\n[twice]: /a\n[twice]: /wait/WORD",
        "| a |\n|---|\n| b | wait WORD seconds |",
        "```sh wait=WORD\nrun\n```",
        "# Retries {#wait-WORD}",
        "Open [the chat](slack://wait/WORD).",
        "Nothing [](/wait/WORD) here.",
        "![plan](a.png 'Wait WORD seconds')",
    ] {
        let text = |speed: &str, word: &str| format!("It is {speed} today.\n\n{}\n", source.replace("WORD", word));
        Marks::between(&text("slow", "20"), &text("fast", "90")).assert("slow 20", "fast 90", &[UNSEEN]);
        Marks::between(&text("slow", "20"), &text("fast", "20")).assert("slow", "fast", &[]);
        let first = Marks::between("", &text("fast", "90"));
        assert!(first.inserted.contains(&"90".into()) && first.notes == [UNSEEN], "{}", first.html);
    }
    let front = |word: &str| format!("---\n# wait {word} seconds\ntitle: T\n---\n");
    Marks::between(&front("20"), &front("90")).assert("20", "90", &[UNSEEN]);
}

#[test]
fn markers_and_used_definitions_are_not_shown_as_source() {
    let text = "> [!NOTE]\n> See [a] and[^1].\n\n- [x] done\n\n1. [a]\n\n[^1]: A note.\n\n[a]: /a\n\n| a | b |\n|---|---|\n| 1 |\n";
    assert_eq!(Marks::between("", text).notes, [""; 0]);
    assert_eq!(Marks::between("", "- [ ] a\n- [x] b\n\n- [x] c\n  - [ ] d\n").notes, [""; 0]);
    Marks::between("Read it, see [a].\n\n[a]: /a\n", "Read it, see.\n\n[a]: /a\n").assert("a", "", &[]);
}

#[test]
fn long_unused_data_is_shortened_but_its_change_is_shown() {
    let text = |end: &str| format!("[logo]: data:image/gif;base64,{}{end}\n", "A".repeat(100_000));
    let marks = Marks::between(&text("B"), &text("C"));
    assert!(marks.places == 1 && marks.html.len() < 2_000, "{}", marks.html);
}

#[test]
fn a_section_is_no_longer_viewed_when_a_definition_that_it_uses_changes() {
    let text = |address: &str| format!("# Steps\n\nSee [runbook].\n\n# Links\n\n[runbook]: {address}\n");
    let sections = |from: &str, to: &str| compare(from, to, DiffMode::Rendered).sections;
    assert_ne!(sections("", &text("/a"))[0].wording, sections("", &text("/b"))[0].wording);
    assert_eq!(sections(&text("/a"), &text("/b"))[0].heading, "Steps");
}
