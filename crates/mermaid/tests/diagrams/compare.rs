//! Which differences one drawing can show.

use mermaid::compare::{Fate, Union, changes, relettered};
use mermaid::scan;

/// Returns the parts of the drawing in order, each with its sign.
fn drawn(old: &str, from: &str, to: &str) -> Option<String> {
    let source = old.replace(from, to);
    assert_ne!(old, source);
    let (old, new) = (scan(old)?, scan(&source)?);
    let old = relettered(&old, &new);
    let signed = |fate| match fate {
        Fate::Same(_, part) => new.name(part),
        Fate::Changed(_, part) => format!("~{}", new.name(part)),
        Fate::Added(part) => format!("+{}", new.name(part)),
        Fate::Removed(part) => format!("-{}", old.name(part)),
    };
    Some(Union::new(&source, &new, &changes(&old, &new)?)?.fates.into_iter().map(signed).collect::<Vec<_>>().join(", "))
}

#[test]
fn a_flowchart_keeps_its_removed_parts() {
    let parts = drawn("graph\nsubgraph g\na[Suspend] -. late .-> b\nend", "Suspend] -. late .-> b", "Warn] --> c");
    assert_eq!(parts.unwrap(), "~Warn, +c, -b, +Warn → c, -Suspend → b: late");
}

#[test]
fn an_unchanged_label_beats_the_id() {
    let source = "graph\nA[Take] --> B[Charge]\nB --> C[Send]\nstyle B fill:#eee";
    let parts = drawn(source, "Charge]\nB --> C[Send]\nstyle B", "Check]\nB --> C[Charge]\nC --> D[Send]\nstyle C");
    assert_eq!(parts.unwrap(), "Take, +Check, Charge, Send, +Take → Check, +Check → Charge, Charge → Send, -Take → Charge");
    assert_eq!(drawn(source, "Charge]\nB --> C[Send]", "Check]\nB --> C[Charge]\nC --> D[Send]"), None, "the style is on another box");
    let parts = drawn("graph\nA[Take] --> B[Check]\nB --> C[Send]", "Check]\nB --> C[Send]", "Send]");
    assert_eq!(parts.unwrap(), "Take, Send, -Check, +Take → Send, -Take → Check, -Check → Send");
}

#[test]
fn a_removed_message_stays_in_its_place() {
    let source = "sequenceDiagram\na->>b: 1\nloop\nb->>c: 2\nend\na->>b: 3";
    assert_eq!(drawn(source, "b->>c: 2\nend\na->>b: 3", "end\na->>b: 4").unwrap(), "a, b, -c, a → b: 1, -b → c: 2, ~a → b: 4");
}

#[test]
fn any_other_difference_needs_the_source() {
    let cases = [
        ("graph LR\na[1]", "LR\na[1]", "TD\na[2]"),
        ("graph\na[1]\nsubgraph g\nend\nb", "1]\nsubgraph g\nend\nb", "2]\nsubgraph g\nb\nend"),
        ("graph\na[1]\nb", "a[1]\nb", "b\na[2]"),
        ("graph\na[1]", "1]", "2]\nstyle a fill:#fff"),
        ("graph\na[1]", "1]", "2]:::faint"),
        ("graph\na[1]", "1]", "2]\n%% skip the audit"),
        ("graph\na[1]", "1]", "skip the audit]\na[2]"),
        ("graph\na[1]", "1]", "2]\nclick a \"https://example.org\""),
        ("graph\na[1]", "1]", "2] ~~~ a"),
        ("graph\na[1]", "1]", "1]\nb@{ note: \"skip the audit\" }"),
        ("graph\na[1]", "1", "<b>1</b>"),
        ("graph\na[1]", "a[", "  a["),
        ("graph\na-->b\nlinkStyle 0 stroke:red", "a-->b", "a-->c\na-->b"),
        ("sequenceDiagram\na->>b: 1", "1", "2 # skip; the audit"),
        ("sequenceDiagram\na->>b: 1", "1", "2\nNote over a: new"),
        ("sequenceDiagram\nautonumber\na->>b: 1\nb->>a: 2", "\nb->>a: 2", ""),
        ("sequenceDiagram\nopt\na->>b: 1\nend", "a->>b: 1\nend", "end\na->>b: 1"),
    ];
    for (source, from, to) in cases {
        assert_eq!(drawn(source, from, to), None, "{to}");
    }
}
