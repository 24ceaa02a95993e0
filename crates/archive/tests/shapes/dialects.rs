//! The Markdown of Notion, Obsidian and Outline.

use archive::dialect::{Paths, convert};

const NOTION: &str = "Routing 5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f.md";

/// Returns the text, and the warnings after the one that says that it was converted.
fn converted(path: &str, text: &str) -> (String, Vec<String>) {
    let all = [NOTION, "plans/Depot plan.md", "a/Notes.md", "b/Notes.md", "files/map (1).png", "files/rules.pdf"].map(String::from);
    let [unix, windows] = [text.to_owned(), text.replace('\n', "\r\n")].map(|text| convert(path, &text, &Paths::new(&all)));
    let Some(unix) = unix else { return (text.into(), Vec::new()) };
    assert_eq!(windows.unwrap().text.replace("\r\n", "\n"), unix.text);
    let skipped = usize::from(unix.text != text);
    (unix.text, unix.warnings[skipped..].to_vec())
}

#[test]
fn a_link_by_name_leads_to_the_one_file_with_that_name() {
    for (written, standard) in [
        ("[[depot plan]]", "[depot plan](../plans/Depot%20plan.md)"),
        ("[[Depot plan#Open risks|risks]]", "[risks](../plans/Depot%20plan.md#open-risks)"),
        ("[[Notes#^block]] [[b/Notes]]", "[Notes](Notes.md) [b/Notes](../b/Notes.md)"),
        ("[[#Own part]]", "[Own part](#own-part)"),
        ("| ![[map (1).png\\|300]] |", "| ![](../files/map%20%281%29.png) |"),
        (
            "[r](https://www.notion.so/Routing-5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f?pvs=21)",
            "[r](../Routing%205f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f.md)",
        ),
    ] {
        assert_eq!(converted("a/One.md", written), (standard.into(), vec![]));
    }
    let warnings = ["Links that name no single file, and stay as typed: [[Gone page]].", "Embedded files that became links: rules.pdf."];
    let (text, found) = converted("One.md", "[[Gone page]] [[Notes]] ![[rules.pdf]]");
    assert_eq!((&*text, found), ("[[Gone page]] [[Notes]] [rules.pdf](files/rules.pdf)", warnings.map(String::from).to_vec()));
}

#[test]
fn callouts_become_alerts_and_properties_a_list() {
    for (written, standard) in [
        (":::warning\nSlow.\n\n:::\n\n\\\n\nNext.\n", "> [!WARNING]\n> Slow.\n\nNext.\n"),
        (":::tip Try it\n\n```\n:::\n\na\n```\n:::\nNext.\n", "> [!TIP]\n> **Try it**\n>\n> ```\n> :::\n> \n> a\n> ```\n\nNext.\n"),
        ("> [!bug]- Known\n> It leaks.\n", "> [!CAUTION]\n> **Known**\n>\n> It leaks.\n"),
        (
            "# Routing\n\nStatus: Draft\nAreas: north, south\n\n<aside>\n🚚 Roads **close**.\n\n</aside>\n",
            "# Routing\n\n- Status: Draft\n- Areas: north, south\n\n> [!NOTE]\n> 🚚 Roads **close**.\n",
        ),
    ] {
        assert_eq!(converted(NOTION, written).0, standard);
    }
}

#[test]
fn the_remarks_that_obsidian_hides_are_left_out() {
    for (written, shown) in [
        ("We ship. %%Or not.%%\n", "We ship.\n"),
        ("We %%may%% ship%%ped%%. %%a%% %%b%%", "We ship."),
        ("%%First.%% We ship.\n%%A line.%%\nSoon.\n", "We ship.\nSoon.\n"),
        ("\u{feff}%%\nDräft\n%%\n\n# Plan\n", "\u{feff}# Plan\n"),
        ("One.\n\n%%\nAsk Bo.\n\n- [[Gone]] ![](pay.png)\n%%\n\nTwo.\n", "One.\n\nTwo.\n"),
        ("One. %%Ask Bo.\n\nAnd Cy.%% Two.\n", "One. Two.\n"),
        ("One.\n\n%%\n```mermaid\n%% why\ngraph\n```\nAsk Bo.\n%%\n\nTwo.\n", "One.\n\nTwo.\n"),
        ("One.\n\n%% Never closed.\n\nAsk Bo.\n", "One.\n\n"),
        ("- One\n\n    %%Ask Bo.%%\n- Two\n", "- One\n\n- Two\n"),
        ("| a | b %%c%% |\n|-|-|\n", "| a | b |\n|-|-|\n"),
        ("It is US$5 %%really US$3%% now.", "It is US$5 now."),
        ("%%A ` sign.%% `a` %%Ask Bo.%% `%%b%%`", "`a` `%%b%%`"),
        ("Up 50%% today.\n\nWe ship. %%Or not.%%", "Up 50%% today.\n\nWe ship."),
        ("```\n%% a\n```\n%%Ask Bo.%%\n```\n%% b\n```\n", "```\n%% a\n```\n```\n%% b\n```\n"),
    ] {
        for written in [written.to_owned(), written.replace('\n', "\r\n")] {
            let found = convert("One.md", &written, &Paths::new(&[])).unwrap();
            assert_eq!((&*found.text, found.warnings.len()), (shown, 1), "{written}");
        }
    }
    let found = convert("One.md", "%%a%%\n\n%%\nb\n%%\n", &Paths::new(&[])).unwrap();
    assert_eq!(found.warnings, ["Remarks that Obsidian hides between %% and %% were left out: line 1 and lines 3 to 5."]);
}

#[test]
fn percent_signs_in_code_diagrams_and_formulas_are_no_remark() {
    for text in [
        "```mermaid\n%%{init: {}}%%\n%% a\ngraph\n%% b\n```\n",
        "> ~~~\n> %%time\n> %%bash\n> ~~~\n",
        "Run\n\n    printf %%a%%\n",
        "Write `%%a%%`, or `%%` and `%%`.",
        "Write <code>%%a%%</code>.\n\n<pre class=\"mermaid\">\n%% a\n\n%% b\n</pre>\n",
        "$$\n%% a\nx\n%% b\n$$\n",
        "\u{feff}---\nname: '%%a%%'\n---\n",
        "Write %% for one sign.\n\n```\n%%\n```\n",
        "Write \\%%a\\%% or %\\%b%\\%.",
    ] {
        assert!(convert("One.md", text, &Paths::new(&[])).is_none(), "{text}");
    }
}

#[test]
fn standard_markdown_and_code_stay_byte_for_byte() {
    let text = "[![a](b.png)](c) [[1]](https://example.org) `[[Notes]]` [[bin]]\r\n\r\n> [!NOTE]\r\n> a\\\r\n\\\r\nb\r\n\r\n```\r\n:::tip\r\n:::\r\n```\r\n:::note\r\n";
    assert!(convert("a/One.md", text, &Paths::new(&["a/Notes.md".to_owned()])).is_none());
}

#[test]
fn every_word_tick_link_and_picture_stays() {
    let pieces = [
        ":::info w1\n- [x] w2\n:::",
        "<aside>\n- [ ] w3\n\n<aside>\nw4\n</aside>\n</aside>",
        "> [!faq] w5\n> [w6](https://example.org/w7)",
        "\\",
        "w8: w9\nw10: w11",
        "[[Depot plan|w12]] ![w13](w14.png) [[w15]]",
        "- w16\n\n  :::tip\n  w17\n  :::",
    ];
    for (first, second) in pieces.iter().flat_map(|first| pieces.iter().map(move |second| (first, second))) {
        let source = format!("# Routing\n\n{first}\n\n{second}\n");
        let text = converted(NOTION, &source).0;
        let marks = |text: &str| -> Vec<String> {
            let words =
                text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| word.starts_with('w') && word[1..].parse::<u8>().is_ok());
            words.map(String::from).chain(["[x] ", "[ ] ", "](w14.png)"].map(|sign| text.matches(sign).count().to_string())).collect()
        };
        assert_eq!(marks(&text), marks(&source), "{source}\n{text}");
        assert!(!text.contains(":::") && !text.contains("aside"), "{text}");
    }
}
