//! A changed structure hides no changed word: the comparison marks the structure and the words, and nothing else.

use model::diff::DiffMode;
use render::compare;
use testkit::growth::assert_linear;

use super::marks::Marks;

const JOBS: &str = "| Job | Limit | Owner |\n|---|---|---|\n| purge | 20 | Ann |\n| report | 20 | Bo |\n| sync | 5 | Cy |\n";
const RULES: &str = "Retries wait 20 seconds. Failures are logged in full. Nothing is ever dropped.";

#[test]
fn a_change_opens_the_collapsed_sections_around_it_and_no_others() {
    let text = |word: &str| {
        let inner = format!("<details>\n<summary>Inner</summary>\n\nWait {word} seconds.\n\n</details>");
        format!(
            "<details>\n<summary>Outer</summary>\n\n{inner}\n\n<details>\n<summary>Other</summary>\n\nSame.\n\n</details>\n\n</details>\n"
        )
    };
    let marks = Marks::between(&text("20"), &text("90"));
    marks.assert("20", "90", &[]);
    assert_eq!(marks.html.matches("<details open").count(), 2, "{}", marks.html);
    Marks::between("", &text("90")).assert("", "Outer Inner Wait 90 seconds Other Same", &[]);
    Marks::between(&text("20"), "").assert("Outer Inner Wait 20 seconds Other Same", "", &[]);
}

#[test]
fn a_new_column_is_one_change_beside_a_changed_cell() {
    let wider =
        "| Job | Zone | Limit | Owner |\n|---|---|---|---|\n| purge | eu | 20 | Ann |\n| report | us | 90 | Bo |\n| sync | eu | 5 | Cy |\n";
    let marks = Marks::between(JOBS, wider);
    marks.assert("20", "Zone eu us 90 eu", &["New column"]);
    assert_eq!(marks.places, 2);
    Marks::between(wider, JOBS).assert("Zone eu us 90 eu", "20", &["Removed column"]);
}

#[test]
fn reordered_columns_and_rows_keep_their_cells() {
    let columns = "| Owner | Job | Limit |\n|---|---|---|\n| Ann | purge | 20 |\n| Bo | report | 90 |\n| Cy | sync | 5 |\n";
    Marks::between(JOBS, columns).assert("20", "90", &["Moved column"]);
    let rows = "| Job | Limit | Owner |\n|---|---|---|\n| report | 20 | Bo |\n| sync | 5 | Cy |\n| purge | 90 | Ann |\n";
    Marks::between(JOBS, rows).assert("20", "90", &["Moved here"]);
}

#[test]
fn every_row_has_a_cell_in_every_column_when_both_change() {
    let to =
        "| Job | Limit | Zone | Cost |\n|---|---|---|---|\n| purge | 90 | eu | low |\n| sync | 5 | us | high |\n| mail | 7 | eu | none |\n";
    let marks = Marks::between(JOBS, to);
    marks.assert(
        "Owner 20 Ann report 20 Bo Cy",
        "Zone Cost 90 eu low us high mail 7 eu none",
        &["Removed column", "New column", "New column"],
    );
    for row in marks.html.split("<tr").skip(1) {
        assert_eq!(row.matches("</td>").count() + row.matches("</th>").count() + row.matches("colspan=\"2\"").count(), 5, "{row}");
    }
}

#[test]
fn a_renamed_or_realigned_column_stays_the_same_column() {
    Marks::between(JOBS, &JOBS.replace("Limit", "Quota")).assert("Limit", "Quota", &[]);
    Marks::between(JOBS, &JOBS.replace("|---|---|---|", "|---|--:|---|")).assert("", "", &["Now aligned right"]);
}

#[test]
fn a_list_that_grows_many_times_over_keeps_its_old_items() {
    let more: String = (1..=20).map(|n| ["- new", &n.to_string(), "\n"].concat()).collect();
    let marks = Marks::between("- wait 20 seconds\n", &format!("- wait 90 seconds\n{more}"));
    assert_eq!((marks.deleted.join(" ").as_str(), marks.inserted.len()), ("20", 21), "{}", marks.html);
}

#[test]
fn a_moved_section_shows_its_edit() {
    let rest = "## Storage\n\nOne table.\n\nIt has an index.\n\n## Costs\n\nA disk a year.\n\n";
    let section = |word: &str| format!("## Retries\n\nWe wait {word} seconds between attempts.\n\n");
    let marks = Marks::between(&(section("20") + rest), &(rest.to_owned() + &section("90")));
    marks.assert("20", "90", &["Moved here and edited"]);
    assert_eq!(marks.moved, 2);
}

#[test]
fn a_moved_paragraph_is_not_taken_for_the_one_whose_place_it_took() {
    let text = |first: &str, last: &str| format!("{first}\n\n# A\n\n# B\n\n# C\n\n{last}\n");
    let (read, write) = ("We retry a read for 20 seconds at most.", "We never retry a write, at most we log it.");
    Marks::between(&text(read, write), &text(&write.replace("log", "note"), &read.replace("20", "90"))).assert(
        "log 20",
        "note 90",
        &["Moved here and edited"; 2],
    );
}

#[test]
fn an_item_is_followed_within_its_list_and_into_another() {
    Marks::between("- wait 20 seconds\n- log it\n- give up\n", "- log it\n- give up\n- wait 90 seconds\n").assert(
        "20",
        "90",
        &["Moved here and edited"],
    );
    let text =
        |goal: &str, other: &str| format!("# Goals\n\n- Never lose a payment\n{goal}\n# Not goals\n\n- Support every currency\n{other}");
    let marks = Marks::between(&text("- Answer within 20 ms\n", ""), &text("", "- Answer within 90 ms\n"));
    marks.assert("20", "90", &["Moved here and edited"]);
}

#[test]
fn the_same_words_in_another_structure_are_compared() {
    let lines = RULES.replace(". ", ".\n");
    let each = |before: &str| lines.lines().map(|line| [before, line, "\n"].concat()).collect::<String>();
    let code = |language: &str| format!("```{language}\n{lines}\n```");
    for (from, to, was, now) in [
        (RULES.into(), each("- "), "a paragraph", "a bulleted list"),
        (RULES.into(), each("\n"), "a paragraph", "3 paragraphs"),
        (RULES.into(), each("- ").replacen("- ", "", 1), "a paragraph", "a paragraph and a bulleted list"),
        (RULES.into(), each("> "), "a paragraph", "a quotation"),
        (RULES.into(), code(""), "a paragraph", "a code block without a language"),
        (each("\n"), format!("<details>\n{}\n</details>", each("\n")), "3 paragraphs", "a collapsible section"),
        (each("- "), each("1. "), "a bulleted list", "a numbered list"),
        (each("1. "), each("4. "), "a numbered list", "a numbered list from 4"),
        (each("> "), format!("> [!WARNING]\n{}", each("> ")), "a quotation", "an alert (Warning)"),
        (code(""), code("text"), "a code block without a language", "a code block in text"),
        ("## Wait 20 seconds".into(), "### Wait 20 seconds".into(), "a heading of level 2", "a heading of level 3"),
        ("Wait 20 seconds".into(), "# Wait 20 seconds".into(), "a paragraph", "a heading of level 1"),
    ] {
        let (from, to): (String, String) = (from, to.replace("20", "90"));
        Marks::between(&from, &to).assert("20", "90", &[&format!("Was {was}, now {now}")]);
        Marks::between(&to, &from).assert("90", "20", &[&format!("Was {now}, now {was}")]);
    }
}

#[test]
fn an_indented_item_keeps_its_words_and_spacing_is_no_change() {
    let flat = "- retry it\n- wait 20 seconds\n- give up\n";
    Marks::between(flat, "- retry it\n  - wait 90 seconds\n- give up\n").assert("20", "90", &["Indentation changed"]);
    Marks::between(flat, &flat.replace('\n', "\n\n").replace("20", "90")).assert("20", "90", &[]);
}

#[test]
fn a_sentence_that_goes_to_the_next_block_keeps_its_words() {
    let (from, to) = (
        "We try again soon. It waits 20 seconds.\n\nThen it gives up for good.",
        "We try again soon.\n\nIt waits 90 seconds. Then it gives up for good.",
    );
    Marks::between(from, to).assert("20", "90", &["Divided differently"]);
}

#[test]
fn a_list_that_a_heading_splits_keeps_its_items() {
    let marks = Marks::between("- a b c\n- d e f\n- wait 20 more seconds\n", "- a b c\n- d e f\n\n# Later\n\n- wait 90 more seconds\n");
    marks.assert("20", "Later 90", &["Was a bulleted list, now a bulleted list, a heading of level 1 and a bulleted list"]);
}

#[test]
fn new_formatting_hides_no_changed_word() {
    Marks::between("We wait 20 seconds\nat most.", "**We wait 90 seconds\nat most.**").assert("20", "90", &["now bold"]);
    Marks::between("It is *not* ~~safe~~.", "It is not safe.").assert("", "", &["no longer italic", "no longer struck out"]);
}

#[test]
fn a_diagrams_changed_word_is_marked_in_its_source() {
    let diagram = |word: &str| format!("```mermaid\nflowchart LR\n  api -->|{word} ms| ledger\n```");
    Marks::between(&diagram("20"), &diagram("90")).assert("20", "90", &[]);
}

#[test]
fn text_without_spaces_is_compared_by_characters() {
    Marks::between("待機時間は三秒", "待機時間は九秒").assert("三", "九", &[]);
}

#[test]
fn many_edited_paragraphs_after_many_new_ones_have_not_moved() {
    let text = |word: &str| (0..200).map(|n| format!("a{n} b{n} c{n} d{n} {word}\n\n")).collect::<Vec<_>>().concat();
    let marks = Marks::between(&text("old"), &("Fresh.\n\n".repeat(150) + &text("new")));
    assert_eq!((marks.deleted.len(), marks.inserted.len(), marks.moved), (200, 350, 0));
}

#[test]
fn restructuring_a_long_text_is_compared_in_linear_time() {
    let each = |count: usize, pattern: &str| (0..count).map(|n| pattern.replace('N', &n.to_string())).collect::<String>();
    let check = |what: &str, texts: &dyn Fn(usize) -> (String, String)| {
        let places = assert_linear(what, 4_000, |count| {
            let (from, to) = texts(count);
            compare(&from, &to, DiffMode::Rendered).places
        });
        assert!(places > 0, "{what}");
    };
    check("split", &|count| (each(count, "aN bN "), each(count, "aN bN\n\n")));
    check("reversed", &|count| {
        (each(count, "aN bN cN x\n\n"), each(count, "aN bN cN y\n\n").rsplit("\n\n").collect::<Vec<_>>().join("\n\n"))
    });
    check("columns to rows", &|count| {
        (format!("{0}|\n{1}|\n{0}|\n", each(count, "|aN"), each(count, "|-")), format!("|a0|\n|-|\n{}", each(count, "|aN|\n")))
    });
}

#[test]
fn joined_lines_are_marked_in_code_that_is_split_in_two() {
    let code = "```\nopen the file\nread the file\n# note\ncheck the caller\nclose the file\n```\n";
    let split = code.replace("read the file\n", "read the file\n```\n\n```\n");
    let places = |to: &str| Marks::between(code, to).html.matches("<del").count();
    assert!(places(&split.replace("note\n", "note ")) > places(&split));
}
