//! The parts of diagrams in a text: their ranges, where they go in another text, and how their changes are told.

use model::anchor::{slice, utf16_len};
use model::diff::DiffMode;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use render::{Diagrams, Targets, TextMap};
use serde_json::Value;

const FLOW: &str =
    "# Flow 🙂\n\nWe retry.\n\n```mermaid\nflowchart LR\n  a{Paid?} -->|no| b[Suspend account]\n  b --> c[Delete data];\n```\n\nDone.\n";

fn attribute(html: &str, name: &str) -> Option<Value> {
    let (value, _) = html.split_once(&format!(" {name}=\""))?.1.split_once('"')?;
    serde_json::from_str(&value.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")).ok()
}

/// Returns each part of the first diagram as "name = source".
fn parts(text: &str) -> Vec<String> {
    let describe = |part: &Value| {
        let (from, to) = serde_json::from_value(part["span"].clone()).unwrap();
        format!("{} = {}", part["name"].as_str().unwrap(), slice(text, from, to).unwrap())
    };
    attribute(&render::document_for_review(text, &Targets::default()).html, "data-parts")
        .unwrap()
        .as_array()
        .unwrap()
        .iter()
        .map(describe)
        .collect()
}

fn range(text: &str, quote: &str) -> (u32, u32) {
    let from = utf16_len(&text[..text.find(quote).unwrap()]);
    (from, from + utf16_len(quote))
}

fn excerpt(new: &str, quote: &str) -> render::Excerpt {
    let old = range(FLOW, quote);
    render::excerpts(FLOW, new, &[(old, TextMap::between(FLOW, new).carry(old))], &Targets::default()).remove(0)
}

#[test]
fn a_part_leads_to_its_source_wherever_the_diagram_stands() {
    let expected = [
        "Paid? = a{Paid?}",
        "Suspend account = b[Suspend account]",
        "Delete data = c[Delete data]",
        "Paid? → Suspend account: no = a{Paid?} -->|no| b[Suspend account]",
        "Suspend account → Delete data = b --> c[Delete data]",
    ];
    for (first, line_end) in [("", "\n"), ("\u{feff}", "\r\n"), ("> ", "\n> "), ("* ", "\n  "), ("* ", "\n\t")] {
        assert_eq!(parts(&format!("{first}{}", FLOW.replace('\n', line_end))), expected, "{line_end:?}");
    }
}

#[test]
fn no_two_parts_of_an_architecture_share_a_range() {
    let found = parts("```architecture\nservice web \"Shop\"\nweb -> db, cache timeout 1s\nflow \"Buy\" app -> web -> db\n```\n");
    let arrows = ["Shop → db = web -> db", "Shop → cache = web -> db, cache timeout 1s", "app → Shop = app -> web"];
    for part in ["Shop = service web \"Shop\"", "db = db", "app = app"].iter().chain(&arrows) {
        assert!(found.iter().any(|one| one == part), "{part} in {found:?}");
    }
}

#[test]
fn a_range_is_named_after_the_smallest_part_around_it() {
    let diagrams = Diagrams::of(FLOW);
    let name = |quote: &str| FLOW.find(quote).and_then(|start| diagrams.name_at(&(start..start + quote.len())));
    assert_eq!(name("account"), Some("Suspend account"));
    assert_eq!(name("  b --> c[Delete data];\n"), Some("Suspend account → Delete data"));
    assert_eq!((name("account]\n  b"), name("flowchart"), name("retry")), (Some("Diagram"), Some("Diagram"), None));
}

#[test]
fn a_thread_stays_on_its_box_when_that_is_relabelled_or_its_line_moves() {
    let text = |lines: &[String]| format!("# Flow\n\nBefore.\n\n```mermaid\nflowchart TD\n{}\n```\n\nAfter.\n", lines.join("\n"));
    for seed in 0..100 {
        let random = &mut StdRng::seed_from_u64(seed);
        let mut boxes = || -> Vec<String> {
            (0..6).map(|id| format!("n{id}[{}]", ["Pay", "Warn the customer", "Stop", "Pay again"][random.random_range(0..4)])).collect()
        };
        // A label that another box had would say more than the id.
        let before = boxes();
        let after: Vec<String> =
            boxes().iter().zip(&before).map(|(is, was)| if is == was { is.clone() } else { is.replace(']', " now]") }).collect();
        let [old, new] = [&before, &after].map(|boxes| {
            let mut lines: Vec<String> = boxes.iter().enumerate().map(|(id, one)| format!("{one} --> n{}", (id + 1) % 6)).collect();
            lines.shuffle(random);
            text(&lines)
        });
        let map = TextMap::between(&old, &new);
        for (was, is) in before.iter().zip(&after).map(|(was, is)| (range(&old, was), range(&new, is))) {
            assert_eq!((map.carry(was), map.carry_back(is)), (is, was), "seed {seed}:\n{old}{new}");
        }
    }
}

#[test]
fn a_thread_stays_on_its_box_when_the_boxes_are_lettered_anew() {
    let text = |lines: &str| format!("```mermaid\nflowchart LR\nA[Pack] --> {lines}\n```\n");
    let (old, new) = (text("B[Weigh]\nB --> C[Ship]"), text("B[Seal]\nB --> C[Weigh]\nC --> D[Ship]"));
    let map = TextMap::between(&old, &new);
    for (was, is) in [("B[Weigh]", "C[Weigh]"), ("C[Ship]", "D[Ship]"), ("B --> C[Ship]", "C --> D[Ship]")] {
        assert_eq!(map.carry(range(&old, was)), range(&new, is), "{was}");
    }
    let change = attribute(&render::compare(&old, &new, DiffMode::Rendered).html, "data-change").unwrap();
    let boxes = change["parts"].as_array().unwrap().iter().filter(|part| part["target"].is_null() && !part["sign"].is_null());
    assert_eq!(boxes.map(|part| part["name"].as_str().unwrap()).collect::<Vec<_>>(), ["Seal"]);
}

#[test]
fn a_comparison_adds_one_drawing_only_to_a_change_that_is_wholly_understood() {
    let new = FLOW.replace("Suspend account", "\"Warn <img src=x>\"").replace("b --> c[Delete data]", "a --> d[Receipt]");
    let comparison = render::compare(FLOW, &new, DiffMode::Rendered);
    let change = attribute(&comparison.html, "data-change").unwrap();
    let lines: Vec<_> = change["lines"].as_array().unwrap().iter().map(|line| line["html"].as_str().unwrap()).collect();
    assert_eq!(
        lines,
        [
            "<del>Suspend account</del><ins>Warn &lt;img src=x&gt;</ins>",
            "<del>Delete data</del>, with its arrow",
            "<ins>Receipt</ins>, with its arrow"
        ]
    );
    assert_eq!((comparison.places, comparison.html.matches("<pre").count()), (1, 3));

    let [short, reworded] = ["Pay", "Ask the bank once more tomorrow morning"].map(|label| format!("```mermaid\ngraph\na[{label}]\n```"));
    assert!(render::compare(&short, &reworded, DiffMode::Rendered).html.contains("data-change"));

    let hiding = |text: &str| text.replace(";\n", "\nstyle b opacity:0\n");
    for (old, new) in [(FLOW.to_owned(), new.replace(" LR", " TD")), (hiding(FLOW), hiding(&new))] {
        let html = render::compare(&old, &new, DiffMode::Rendered).html;
        assert!(html.contains("before-after") && !html.contains("data-change"), "{html}");
    }
}

#[test]
fn a_card_names_its_part_and_each_changed_part_is_a_change_of_its_own() {
    let new = FLOW.replace("Suspend", "Warn").replace("  b --> c[Delete data];\n", "");
    let (relabelled, removed) = ("<del>Suspend</del><ins>Warn</ins> account", "<del>Delete data</del>, with its arrow");
    for (quote, own) in [("b[Suspend account]", relabelled), ("c[Delete data]", removed)] {
        assert_eq!(excerpt(&new, quote).html, format!("<span class=\"part-name\">{own}</span>"));
    }
    for quote in ["a{Paid?}", "We retry."] {
        assert!(!excerpt(&new, quote).changed);
    }
    let listed: Vec<String> =
        render::list_changes(FLOW, &new, &[], &[], &Targets::default()).into_iter().map(|change| change.html).collect();
    assert_eq!(listed, [relabelled, removed].map(|part| format!("<span class=\"part-name\">{part}</span>")));
    let turned = render::list_changes(FLOW, &new.replace(" LR", " TD"), &[], &[], &Targets::default());
    assert!(turned[0].html.contains("<ins>TD</ins>"), "any other change shows its source");
}
