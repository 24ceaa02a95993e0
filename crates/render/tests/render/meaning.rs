//! Every change of meaning is marked, also one that changes no word.

use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use render::Targets;

use super::html;
use super::marks::Marks;

/// Each is a part of a design in spellings that all mean something different.
const FRONT_MATTER: &[&[&str]] = &[
    &["limits:\n  soft: 1\n  hard: 2", "limits:\n  soft: 1\n    hard: 2", "limits:\n  soft: 1\n\thard: 2", "limits:\n  soft: 1\nhard: 2"],
    &["owners:\n- name: ann\n  admin: true", "owners:\n- name: ann\n- admin: true", "owners:\n- name: ann\n    admin: true"],
    &["run: |\n  stop\n  go", "run: >\n  stop\n  go", "run: |-\n  stop\n  go", "run: |\n  stop\n\n  go", "run:\n  stop\n  go"],
    &["say: |\n  a\n\n  b", "say: |\n  a \n\n  b", "say: |\n  a\n\n  b\t", "say: |\n  a\n    \n  b"],
    &["job:\n  do: >+ # all\n    a", "job:\n  do: >+ # all\n    a ", "job:\n  do: >+ # all\n    a\n"],
    &["status: draft", "state: draft", "status: draft\nstatus: draft", "status: dra\u{200b}ft"],
    &["one: 1\ntwo: 2", "two: 2\none: 1", "one: 2\ntwo: 1"],
];

const BODY: &[&[&str]] = &[
    &["```py\nif a:\n    b()\n    c()\n```", "```py\nif a:\n    b()\nc()\n```", "```py\nif a:\n    b()\n\tc()\n```"],
    &["```\nrm \\\n x\n```", "```\nrm \\ \n x\n```", "```\nrm \\\n\n x\n```"],
    &["```mermaid\nmindmap\n  a\n    b\n    c\n```", "```mermaid\nmindmap\n  a\n    b\n      c\n```"],
    &["<pre>\nall:\n  make\n</pre>", "<pre>\nall:\n\tmake\n</pre>", "<pre>\nall:\nmake\n</pre>"],
    &["+ <pre>\n  top\n  inner</pre>", "+ <pre>\n  top\n\tinner</pre>"],
    &["$$\na % b\n+ c\n$$", "$$\na % b + c\n$$", "Split at `, `.", "Split at `,  `."],
    &["- p\n- q\n- r", "- p\n  - q\n- r", "- p\n  - q\n  - r", "- p\n  - q\n    - r", "- p\n- q\n  - r"],
    &["1. stop\n2. copy\n3. start", "1. copy\n2. stop\n3. start", "1. stop\n2. start\n3. copy"],
    &["First we read.\n\nThen we write.", "Then we write.\n\nFirst we read."],
    &["See [s].\n\n[s]: /a\n[s]: /b", "See [s].\n\n[s]: /b\n[s]: /a", "See [s].\n\n[s]: /a 't'\n[s]: /b", "See [s].\n\n[t]: /a"],
    &["Pay 100.", "Pay \u{202e}100.", "Pay 1\u{200b}00.", "Pay 100.\u{e0041}", "Pay\u{a0}100.", "Pay 100\u{ad}."],
    &["Keep it.\n\nUse it.", "<del>\n\nKeep it.\n\n</del>\n\nUse it.", "<del>\n\nKeep it.\n\nUse it.\n\n</del>"],
    &["<table><caption>None</caption></table>", "<table><caption>None</caption><tr></table>"],
    &["So x<sup>2</sup>.", "So x<sup><sup>2</sup></sup>.", "So x2."],
    &[
        "<table><tr><th>A<th>B<tr><td>1<td>2</table>",
        "<table><tr><th>A<th>B<tr><td>2<td>1</table>",
        "<table><tr><th>B<th>A<tr><td>2<td>1</table>",
        "<table><tr><th>A<th>B<tr><td><td>1<td>2</table>",
        "<table><tr><th>A<th>B<tr><td colspan=2>1<td>2</table>",
        "<table><tr><th rowspan=2>A<th>B<tr><td>1<td>2</table>",
        "<table><tr><th>A<th>B<tr><td>1<tr><td>2</table>",
        "<table><tr><td>1<td>2<tr><th>A<th>B</table>",
        "<table><tr><th>A<th>B<tr><tr><td>1<td>2</table>",
        "<table><tr><th>A<th>B<tr><td>1<td>2<tr></table>",
        "<table><tr><th>A<th>B<tfoot><tr><td>1<td>2</table>",
        "<table><tfoot><tr><th>A<th>B<tbody><tr><td>1<td>2</table>",
        "<table><tr><th>A<th>B<thead><tr><td>1<td>2</table>",
        "<table><tr><th>A<th>B<tr><td>1<td>2<tfoot></tfoot></table>",
    ],
];

fn design(front_matter: &[&str], body: &[&str], is_folded: bool) -> String {
    let (open, close) = if is_folded { ("<details>\n\n", "\n\n</details>") } else { ("", "") };
    format!("---\ntitle: T\n{}\n---\n\n{open}{}{close}\n", front_matter.join("\n"), body.join("\n\n"))
}

#[test]
fn each_spelling_is_marked_against_each_other() {
    let mut unmarked = Vec::new();
    for (parts, is_front) in [(FRONT_MATTER, true), (BODY, false)] {
        let text = |part: &str| if is_front { design(&[part], &[], false) } else { design(&[], &[part], false) };
        let pairs = parts.iter().flat_map(|part| part.iter().flat_map(|from| part.iter().map(move |to| (from, to))));
        unmarked.extend(pairs.filter(|(from, to)| (Marks::between(&text(from), &text(to)).in_sight > 0) != (from != to)));
    }
    assert!(unmarked.is_empty(), "{unmarked:#?}");
}

#[test]
fn white_space_in_toml_front_matter_is_marked() {
    let text = |value: &str| format!("+++\n# Jobs\nrun = \'\'\'\n{value}\n\'\'\'\n+++\nText.\n");
    let values = ["if a:\n  b", "if a:\n    b", "if a:\nb", "  if a:\nb", "if a: b", "if a: \n  b", "if a:\n\nb", "if a:\n\n\nb"];
    for (from, to) in values.into_iter().flat_map(|from| values.map(|to| (from, to))) {
        assert_eq!(Marks::between(&text(from), &text(to)).in_sight > 0, from != to, "{from:?} {to:?}");
    }
    Marks::between(&text("stop\n  b"), &text("go\n  b")).assert("stop", "go", &[]);
}

#[test]
fn white_space_and_tags_without_a_meaning_are_not_marked() {
    Marks::between("---\na:\n  - b\nc: |\n  d\n---\n", "---\na: \n  - b \n\nc: |\n  d\n\n---\n").assert("", "", &[]);
    assert_eq!(Marks::between("<table><tr><td>1</table>", "<table><tbody><tr><td>1</tbody></table>").places, 0);
}

#[test]
fn an_excerpt_tells_that_its_passage_is_nested_differently() {
    for (from, to) in [
        ("- stop\n- wait here\n", "- stop\n  - wait here\n"),
        ("So.\n\nwait here\n", "So.\n\n<details>\n\nwait here\n"),
        ("---\na:\n  b: 1\n  wait here: 2\n---\n", "---\na:\n  b: 1\n    wait here: 2\n---\n"),
    ] {
        let ranges = [(super::range_of(from, "wait here"), super::range_of(to, "wait here"))];
        assert!(render::excerpts(from, to, &ranges, &Targets::default())[0].changed, "{to}");
    }
}

/// Generates some of the parts in any order, each with a spelling.
fn parts(all: &'static [&'static [&'static str]]) -> impl Strategy<Value = Vec<(&'static [&'static str], Index)>> {
    let some = subsequence(all, 2..all.len()).prop_shuffle();
    (some, prop::collection::vec(any::<Index>(), all.len())).prop_map(|(parts, spellings)| parts.into_iter().zip(spellings).collect())
}

/// Generates a table whose cells are often alike, and span at random.
fn ragged_table() -> impl Strategy<Value = Vec<Vec<String>>> {
    let cell = (select(vec!["td", "td", "td", "th", "td colspan=2", "td rowspan=2", "td colspan=3 rowspan=3"]), "[a-e]");
    prop::collection::vec(prop::collection::vec(cell.prop_map(|(tag, word)| format!("<{tag}>{word}")), 1..5), 1..6)
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_part_that_is_respelled_or_moved_is_marked_in_sight(
        (front_matter, body) in (parts(FRONT_MATTER), parts(BODY)),
        (is_front, is_moved, is_folded) in any::<(bool, bool, bool)>(),
        (which, other) in any::<(Index, Index)>(),
    ) {
        let old = [&front_matter, &body].map(|parts| parts.iter().map(|(part, spelling)| *spelling.get(part)).collect::<Vec<_>>());
        let mut new = old.clone();
        let (parts, spelled) = if is_front { (&front_matter, &mut new[0]) } else { (&body, &mut new[1]) };
        let another = |than: usize, count: usize| (than + 1 + other.index(count - 1)) % count;
        let at = which.index(parts.len());
        let (part, spelling) = parts[at];
        if is_moved {
            spelled.swap(at, another(at, parts.len()));
        } else {
            spelled[at] = part[another(spelling.index(part.len()), part.len())];
        }
        let [from, to] = [old, new].map(|[front_matter, body]| design(&front_matter, &body, is_folded));
        let marks = Marks::between(&from, &to);
        prop_assert!(marks.in_sight > 0 && marks.in_sight == marks.places, "\n{}\n{}\n{}", from, to, marks.html);
        html::check_both_offsets(&from, &to, &marks.html)?;
    }

    #[test]
    fn no_cell_of_an_html_table_comes_or_goes_unmarked(old in ragged_table(), new in ragged_table()) {
        let [from, to] = [&old, &new].map(|rows| format!("<table><tr>{}</table>", rows.iter().map(|row| row.concat()).collect::<Vec<_>>().join("<tr>")));
        let marks = Marks::between(&from, &to);
        prop_assert_eq!(marks.places > 0, old != new);
        prop_assert_eq!(html::words_without_deleted(&marks.html), html::words(&render::document(&to).html));
        for word in ["a", "b", "c", "d", "e"] {
            let cells = |rows: &[Vec<String>]| rows.iter().flatten().filter(|cell| cell.ends_with(word)).count();
            let marked = |words: &[String]| words.iter().filter(|marked| *marked == word).count();
            prop_assert_eq!(cells(&old) + marked(&marks.inserted), cells(&new) + marked(&marks.deleted), "{}\n{}\n{}", from, to, marks.html);
        }
    }
}
