//! Each part's name and source.

use mermaid::{MAX_CHARS, scan};

/// Checks each part as "name = source", with both kinds of line end.
fn assert_parts(source: &str, expected: &[&str]) {
    for source in [source.to_owned(), source.replace('\n', "\r\n")] {
        let diagram = scan(&source).unwrap();
        let parts: Vec<_> =
            diagram.parts().map(|part| format!("{} = {}", diagram.name(part), source[part.span.clone()].replace('\r', ""))).collect();
        assert_eq!(parts, expected);
        assert_eq!(diagram.unread, 0);
    }
}

#[test]
fn a_box_is_its_declaration_or_else_its_first_mention() {
    assert_parts("graph TD;a-->b\n  b{Paid?}\n  b{Paid?};a\n", &["a = a", "Paid? = b{Paid?}", "a → Paid? = a-->b"]);
    assert_parts("graph\na[One]\na(Two):::big", &["Two = a(Two):::big"]);
}

#[test]
fn every_shape_has_its_label() {
    let shapes = [
        "[L]",
        "(L)",
        "((L))",
        "(((L)))",
        "([L])",
        "[[L]]",
        "[(L)]",
        "{L}",
        "{{L}}",
        ">L]",
        "[/L\\]",
        "[\\L\\]",
        "@{ shape: cyl, label: \"L\" }",
    ];
    for shape in shapes {
        assert_parts(&format!("flowchart LR\nä-1.x{shape}"), &[&format!("L = ä-1.x{shape}")]);
    }
    let quoted = "a[\"<b>f(x]</b><br/>#quot;; -->\n<y>\"]";
    assert_parts(&format!("graph\n{quoted}"), &[&format!("f(x] \"; --> <y> = {quoted}")]);
}

#[test]
fn every_link_has_its_ends_and_its_label() {
    let links = [
        ("-->", "a → b"),
        ("---", "a – b"),
        (" <==> ", "a ↔ b"),
        ("-..->", "a → b"),
        (" e1@--> ", "a → b"),
        ("\n  --x ", "a → b"),
        ("--> |\"x | y\"| ", "a → b: x | y"),
        ("-- re-try -->", "a → b: re-try"),
        (" -. no .-> ", "a → b: no"),
        (" == yes === ", "a – b: yes"),
    ];
    for (link, name) in links {
        assert_parts(&format!("graph LR\na{link}b\n"), &["a = a", "b = b", &format!("{name} = a{link}b")]);
    }
}

#[test]
fn each_arrow_of_a_chain_has_its_own_range() {
    let arrows = ["a → b = a --> b", "a → c = a --> b & c", "b → a = b & c --> a", "c → a = c --> a"];
    assert_parts("graph\na --> b & c --> a ~~~ b", &[&["a = a", "b = b", "c = c"][..], &arrows].concat());
}

#[test]
fn groups_comments_and_settings_are_no_parts() {
    let source = "---\ntitle: x --> y\n---\n%%{init: {\n}}%%\ngraph\n%% p --> q\naccTitle: r; s\nsubgraph g [Group]\ndirection LR\na\nend\na --> g\nstyle g fill:#eee";
    assert_parts(source, &["a = a", "a → g = a --> g"]);
}

#[test]
fn a_message_is_its_statement() {
    assert_parts(
        "sequenceDiagram\nactor U as The user\nNote over N: a->>b\nloop x\n  U->>+tax-xml: one#59; 2 # why\nend\ntax-xml--)-U: ok;U//-N: back",
        &[
            "The user = actor U as The user",
            "N = N",
            "tax-xml = tax-xml",
            "The user → tax-xml: one; 2 # why = U->>+tax-xml: one#59; 2 # why",
            "tax-xml → The user: ok = tax-xml--)-U: ok",
            "The user ← N: back = U//-N: back",
        ],
    );
}

#[test]
fn what_cannot_be_read_is_counted() {
    let many = "a & ".repeat(40);
    for source in [
        "graph\na --> b[open",
        "graph\na b",
        "graph\nend",
        "graph\nsubgraph g",
        "sequenceDiagram\nhello",
        &format!("graph\n{many}a --> {many}b"),
    ] {
        assert_eq!(scan(source).unwrap().unread, 1, "{source}");
    }
    assert!(scan("pie\n\"a\": 1").is_none() && scan(&format!("graph\n{}", "a".repeat(MAX_CHARS))).is_none());
}
