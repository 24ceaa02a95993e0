//! Rendered and source comparisons.

use model::diff::{DiffMode, SectionChange};
use render::{compare, document};

/// Returns the rendered comparison without offsets.
fn rendered_diff(from: &str, to: &str) -> String {
    strip_offsets(&compare(from, to, DiffMode::Rendered).html)
}

fn strip_offsets(html: &str) -> String {
    let mut out = String::new();
    let mut rest = html;
    while let Some(at) = [" data-s=\"", " data-b=\"", " data-e=\""].iter().filter_map(|key| rest.find(key)).min() {
        out.push_str(&rest[..at]);
        rest = rest[at + 9..].split_once('"').unwrap().1;
    }
    out.push_str(rest);
    out.replace("<span>", "").replace("</span>", "").replace('\n', "")
}

#[test]
fn a_changed_word_is_marked_in_its_paragraph() {
    assert_eq!(
        rendered_diff("The ledger is slow today.", "The ledger is fast today."),
        "<p>The ledger is <del class=\"change\" id=\"change-1\">slow</del><ins>fast</ins> today.</p>"
    );
}

#[test]
fn changed_words_separated_only_by_spaces_are_one_change() {
    let comparison =
        compare("We keep all old bookings for good and ever.", "We keep some few bookings for good and ever.", DiffMode::Rendered);
    assert_eq!(comparison.places, 1);
}

#[test]
fn only_the_new_paragraph_is_marked() {
    let html = rendered_diff("One is here.\n\nTwo is here.", "One is here.\n\nA wholly different thought.\n\nTwo is here.");
    assert_eq!(
        html,
        "<p>One is here.</p><ins class=\"block change\" id=\"change-1\"><p>A wholly different thought.</p></ins><p>Two is here.</p>"
    );
}

#[test]
fn each_added_section_is_a_change_of_its_own() {
    let html = rendered_diff("Kept.\n", "Kept.\n\n## One\n\nFirst.\n\n## Two\n\nSecond.\n");
    assert_eq!(html.matches("id=\"change-").count(), 2, "{html}");
}

#[test]
fn a_paragraph_with_nothing_in_common_is_replaced() {
    let html = rendered_diff("alpha beta gamma", "one two three");
    assert_eq!(
        html,
        "<del class=\"block change\" id=\"change-1\"><p>alpha beta gamma</p></del><ins class=\"block\"><p>one two three</p></ins>"
    );
}

#[test]
fn a_moved_block_is_marked_as_moved() {
    let html = rendered_diff("# A\n\nOne.\n\n# B\n\nTwo is longer.\n\nThree, too.", "# B\n\nTwo is longer.\n\nThree, too.\n\n# A\n\nOne.");
    for (mark, times) in [("<del class=\"block moved", 2), ("<ins class=\"block moved", 2), ("<del", 2), ("<ins", 2)] {
        assert_eq!(html.matches(mark).count(), times, "{mark} in {html}");
    }
}

#[test]
fn list_items_and_table_rows_are_added_and_removed_in_place() {
    let list = rendered_diff("- keep this\n- drop it", "- keep this\n- another thing");
    assert_eq!(
        list,
        "<ul><li>keep this</li><li><del class=\"block change\" id=\"change-1\">drop it</del></li><li><ins class=\"block\">another thing</ins></li></ul>"
    );
    let table = rendered_diff("| a | b |\n|---|---|\n| 1 | x |\n", "| a | b |\n|---|---|\n| 1 | x |\n| 2 | y |\n");
    assert!(
        table.contains("<tr><td><ins class=\"block change\" id=\"change-1\">2</ins></td><td><ins class=\"block\">y</ins></td></tr>"),
        "{table}"
    );
}

#[test]
fn a_changed_cell_is_marked_in_its_cell() {
    let html = rendered_diff(
        "| store | consistency |\n|---|---|\n| ledger | eventual |\n",
        "| store | consistency |\n|---|---|\n| ledger | strong |\n",
    );
    assert!(html.contains("<td>ledger</td><td><del class=\"change\" id=\"change-1\">eventual</del><ins>strong</ins></td>"), "{html}");
}

#[test]
fn a_changed_diagram_is_shown_before_and_after() {
    let html = rendered_diff("```mermaid\nflowchart LR\n  a --> b\n```", "```mermaid\nflowchart TD\n  a --> c\n```");
    assert!(
        html.starts_with("<div class=\"before-after\"><del class=\"block change\" id=\"change-1\"><pre class=\"mermaid-source\""),
        "{html}"
    );
    assert!(html.contains("a --&gt; b</code></pre></del><ins class=\"block\"><pre class=\"mermaid-source\""), "{html}");
    assert!(html.contains("a --&gt; c</code></pre></ins></div>"), "{html}");
}

#[test]
fn a_changed_formula_is_replaced_as_a_whole() {
    let html = rendered_diff("Waiting takes $a + b$ on average.", "Waiting takes $a + c$ on average.");
    assert!(html.contains("<del class=\"change\" id=\"change-1\">a + b</del>") && html.contains("<ins>a + c</ins>"), "{html}");
}

#[test]
fn code_is_compared_word_by_word() {
    let html = rendered_diff("```rust\nlet a = 1;\nlet b = 2;\n```", "```rust\nlet a = 1;\nlet b = 3;\n```");
    assert!(html.contains("let b = <del class=\"change\" id=\"change-1\">2</del><ins>3</ins>;"), "{html}");
}

#[test]
fn emphasis_and_link_targets_count_as_changes() {
    assert_eq!(compare("very important", "**very** important", DiffMode::Rendered).places, 1);
    assert_eq!(compare("[spec](https://a.example)", "[spec](https://b.example)", DiffMode::Rendered).places, 1);
    assert_eq!(compare("- [ ] test it", "- [x] test it", DiffMode::Rendered).places, 1);
}

#[test]
fn rewrapping_a_paragraph_is_not_a_rendered_change() {
    let compare = |view| compare("one two\nthree four", "one two three\nfour", view);
    assert_eq!(compare(DiffMode::Rendered).places, 0);
    assert!(compare(DiffMode::Source).html.contains("<tr class=\"del\">"));
}

#[test]
fn deleted_text_has_no_ids_and_keeps_its_old_offsets() {
    let html = compare("text\n\n# Old heading here", "text", DiffMode::Rendered).html;
    let deleted = html.split("<del").nth(1).unwrap().split("</del>").next().unwrap();
    assert!(deleted.contains("<h1 data-b=\"6-24\" data-s=\"8\">Old heading here</h1>"), "{deleted}");
}

#[test]
fn an_unchanged_text_renders_like_the_document() {
    let text = "# A\n\n- b\n\n```mermaid\ngraph LR\n```\n";
    assert_eq!(*compare(text, text, DiffMode::Rendered).html, document(text).html);
}

#[test]
fn unchanged_blocks_are_folded_except_next_to_a_change_and_its_heading() {
    let text = |word: &str| {
        let paragraphs = |from: u32, to: u32| (from..=to).map(|n| format!("Paragraph {n}.\n\n")).collect::<Vec<_>>().concat();
        format!("# Title\n\n{}## Store\n\n{}The ledger is {word} today.\n\n{}", paragraphs(1, 3), paragraphs(4, 5), paragraphs(6, 9))
    };
    let html = rendered_diff(&text("slow"), &text("fast"));
    let (folded, seen) = html.split_once("</details>").unwrap();
    assert!(folded.starts_with("<details class=\"same\"><summary>1 unchanged section: Title</summary><h1 id=\"s-title\">Title"), "{html}");
    assert!(folded.ends_with("<p>Paragraph 3.</p>") && seen.starts_with("<h2 id=\"s-store\">Store"), "{html}");
    assert!(seen.contains("</h2><p>Paragraph 4.</p><p>Paragraph 5.</p><p>The ledger is <del"), "{html}");
    let rest = "<p>Paragraph 7.</p><p>Paragraph 8.</p><p>Paragraph 9.</p></details>";
    assert!(
        seen.ends_with(&format!("</p><p>Paragraph 6.</p><details class=\"same\"><summary>3 unchanged paragraphs</summary>{rest}")),
        "{html}"
    );
}

#[test]
fn the_source_view_folds_lines_far_from_a_change() {
    let lines =
        |word: &str| (1..=40).map(|n| if n == 20 { format!("the {word} line\n") } else { format!("line {n}\n") }).collect::<String>();
    let source = strip_offsets(&compare(&lines("old"), &lines("new"), DiffMode::Source).html);
    assert!(
        source.contains(
            "<tr class=\"fold\"><td colspan=\"4\">… 16 unchanged lines …</td></tr><tr><td>17</td><td>17</td><td></td><td>line 17</td></tr>"
        ),
        "{source}"
    );
    assert!(
        source.contains("<tr class=\"del\" id=\"change-1\"><td>20</td><td></td><td>−</td><td>the <del>old</del> line</td></tr>"),
        "{source}"
    );
    assert!(source.contains("<tr class=\"ins\"><td></td><td>20</td><td>+</td><td>the <ins>new</ins> line</td></tr>"), "{source}");
    assert!(source.ends_with("<td>23</td><td>23</td><td></td><td>line 23</td></tr><tr class=\"fold\"><td colspan=\"4\">… 17 unchanged lines …</td></tr></tbody></table>"), "{source}");
}

#[test]
fn source_lines_have_offsets_and_changes_are_numbered() {
    let (from, to) = ("💡 a\nb\nc\nd\n", "💡 a\nB\nc\nd\ne\n");
    let comparison = compare(from, to, DiffMode::Source);
    for line in [
        "<tr><td>1</td><td>1</td><td></td><td data-s=\"0\">💡 a</td></tr>",
        "<tr class=\"del\" id=\"change-1\"><td>2</td><td></td><td>−</td><td data-s=\"5\"><del>b</del></td></tr>",
        "<tr class=\"ins\"><td></td><td>2</td><td>+</td><td data-s=\"5\"><ins>B</ins></td></tr>",
        "<tr class=\"ins\" id=\"change-2\"><td></td><td>5</td><td>+</td><td data-s=\"11\">e</td></tr>",
    ] {
        assert!(comparison.html.contains(line), "{line} in {}", comparison.html);
    }
    assert_eq!(comparison.places, 2);
}

#[test]
fn comparing_with_an_empty_text_shows_only_the_other_texts_lines() {
    for (from, to) in [("", "a\nb\n"), ("a\nb\n", "")] {
        let source = compare(from, to, DiffMode::Source).html;
        assert_eq!(source.matches("<tr").count(), 2, "{source}");
    }
}

#[test]
fn a_section_is_changed_new_moved_or_gone() {
    let from = "# Ledger\n\n## Goals\n\nOne.\n\n## Store\n\nRows.\n\n## Risks\n\nFew.\n\n## Old\n\nGone.\n";
    let to = "# Ledger\n\n## Risks\n\nFew.\n\n## Goals\n\nTwo.\n\n## Costs\n\nNone.\n\n## Store\n\nRows.\n";
    let comparison = compare(from, to, DiffMode::Rendered);
    let mut told: Vec<_> = comparison.sections.iter().map(|section| (section.heading.as_str(), section.change)).collect();
    told.sort_unstable_by_key(|(heading, _)| *heading);
    assert_eq!(
        told,
        [("Costs", SectionChange::New), ("Goals", SectionChange::Changed), ("Old", SectionChange::Gone), ("Risks", SectionChange::Moved)]
    );
    for section in comparison.sections.iter().filter(|section| section.change != SectionChange::Gone) {
        let anchor = section.anchor.as_ref().unwrap();
        assert!(comparison.html.contains(&format!("id=\"{anchor}\"")), "{anchor} in {}", comparison.html);
    }
}

#[test]
fn a_section_links_to_its_heading_of_any_length() {
    let comparison = compare("", &format!("# {}\n", "no end ".repeat(100)), DiffMode::Rendered);
    let anchor = comparison.sections[0].anchor.as_ref().unwrap();
    assert!(comparison.html.contains(&format!("id=\"{anchor}\"")), "{anchor} in {}", comparison.html);
}

#[test]
fn an_inserted_section_does_not_change_later_sections() {
    let sections = compare("## A\n\na\n\n## C\n\nc\n", "## A\n\na\n\n## B\n\nb\n\n## C\n\nc\n", DiffMode::Source).sections;
    assert_eq!(sections.iter().map(|section| section.heading.as_str()).collect::<Vec<_>>(), ["B"]);
}

#[test]
fn a_sections_fingerprint_depends_only_on_its_new_content() {
    let wording = |from: &str, to: &str| compare(from, to, DiffMode::Rendered).sections[0].wording.clone();
    let goals = "## Goals\n\nOne.\n";
    assert_eq!(wording("", goals), wording("## Goals\n\nNone.\n", goals));
    assert_ne!(wording("", goals), wording("", "## Goals\n\nTwo.\n"));
    assert_ne!(wording("", goals), wording(goals, ""), "that it went is another thing to see");
}

#[test]
fn line_numbers_follow_each_side() {
    let source = strip_offsets(&compare("a\nb\nc\n", "a\nx\ny\nb\nc\n", DiffMode::Source).html);
    let rows = [
        "<td>1</td><td>1</td>",
        "<td></td><td>2</td><td>+</td><td>x",
        "<td></td><td>3</td><td>+</td><td>y",
        "<td>2</td><td>4</td>",
        "<td>3</td><td>5</td>",
    ];
    let mut at = 0;
    for row in rows {
        at += source[at..].find(row).unwrap_or_else(|| panic!("{row} in {source}"));
    }
}

#[test]
fn a_picture_is_changed_as_a_whole() {
    let picture = |digit: &str| format!("/pictures/{}-12x8.png", digit.repeat(64));
    let text = |digit: &str| format!("See the plan: ![plan]({})\n", picture(digit));
    let rendered = strip_offsets(&compare(&text("a"), &text("b"), DiffMode::Rendered).html);
    let old = rendered.find(&format!("<del class=\"change\" id=\"change-1\"><img src=\"{}\"", picture("a")));
    let new = rendered.find(&format!("<ins><img src=\"{}\"", picture("b")));
    assert!(old.is_some() && new > old, "{rendered}");
    assert_eq!(compare(&text("a"), &text("a"), DiffMode::Rendered).places, 0);
}
