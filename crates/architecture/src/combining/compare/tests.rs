//! Tests of comparisons, on changes to a small shop.

use proptest::prelude::*;

use super::*;
use crate::{arbitrary, format::format, parse::parse_model};

const BEFORE: &str = "```architecture
system Shop
service web replicas 1 availability 99%
service orders replicas 2 availability 90%
database redis replicas 1 availability 90%
web -> orders https timeout 2s
orders -> redis timeout 1s
flow \"Buy\" web -> orders
";

fn compared(after: &str) -> ModelComparison {
    ModelComparison::new(&parse_model(BEFORE).model, &parse_model(after).model)
}

#[test]
fn the_same_model_elsewhere_in_the_text_has_not_changed() {
    assert!(compared(&format!("# Shop\n\n{BEFORE}  # a remark")).is_empty());
}

#[test]
fn changes_are_reported_property_by_property() {
    let after = BEFORE
        .replace("system Shop", "system Store")
        .replace("timeout 2s", "timeout 1s retries 1")
        .replace("database redis", "database redis valkey");
    let told: Vec<_> = compared(&format!("{after}external psp\n"))
        .changes
        .into_iter()
        .map(|change| (change.element, change.property, change.before, change.after))
        .collect();
    let text = |text: &str| Some(text.to_owned());
    assert_eq!(
        told,
        [
            ("psp".into(), None, None, text("psp")),
            ("redis".into(), Some("technology"), None, text("valkey")),
            ("web -> orders".into(), Some("retries"), None, text("1")),
            ("web -> orders".into(), Some("timeout"), text("2s"), text("1s")),
            (String::new(), Some("name"), text("Shop"), text("Store")),
        ]
    );
}

#[test]
fn the_effects_of_a_change_are_reported() {
    let told = compared(&BEFORE.replace("orders -> redis timeout 1s", "orders -> redis timeout 1s fallback \"ask again\""));
    assert_eq!(told.blast_radius, [Difference { element: "redis".into(), before: 2, after: 0 }]);
    assert_eq!(told.vanished.iter().map(|finding| (finding.id, &finding.element[..])).collect::<Vec<_>>(), [("F101", "redis")]);
    assert_eq!(told.appeared, []);
    let [Difference { element, before, after }] = &told.availability[..] else { panic!("one flow") };
    assert!(element == "Buy" && (before.0 - 0.99 * 0.99 * 0.9).abs() < 1e-9 && (after.0 - 0.99 * 0.99).abs() < 1e-9);
}

#[test]
fn a_change_is_rehearsed_under_every_failure() {
    let before = "```architecture\nzone a b\nservice web in a b\ndatabase db in a b\nqueue jobs in a b\nservice mail in a b\n\
                  web -> db\nweb ~> jobs\njobs ~> mail\nflow \"Pay\" web -> db\nflow \"Thank\" web ~> jobs ~> mail\n";
    for (from, to, expected) in [
        ("db in a b", "db in b", &["“Pay” stops when zone “b” fails; before, it did not."][..]),
        ("mail in a b", "mail in a", &["“Thank” is delayed when zone “a” fails; before, it was not."]),
        ("web -> db\n", "web -> db fallback later\n", &["“Pay” goes on when “db” fails; before, it stopped."]),
        (
            "web -> db\n",
            "web -> db, x, y\nexternal x\nexternal y\n",
            &["“Pay” and “Thank” stop when any of “x” and “y” fails; before, they did not."],
        ),
        ("web -> db\n", "web -> db timeout 1s\n", &[]),
    ] {
        let told = ModelComparison::new(&parse_model(before).model, &parse_model(&before.replacen(from, to, 1)).model);
        let sentences: Vec<String> = describe_failure_changes(&told.failures).into_iter().map(|(_, sentence)| sentence).collect();
        assert_eq!(sentences, expected.iter().map(|rest| format!("With this change, {rest}")).collect::<Vec<_>>());
    }
}

#[test]
fn a_change_is_rehearsed_for_the_systems_that_rely_on_it() {
    let books = "```architecture\nsystem Books\nzone a b\ndatabase ledger in a b\nflow \"Book\" ledger\n";
    let shop = parse_model("```architecture\nsystem Shop\nservice web\ndatabase ledger see Books\nweb -> ledger\nflow \"Pay\" web").model;
    let changed = parse_model(&format!("{}service web\n", books.replace("ledger in a b", "ledger in b"))).model;
    let effects = effects_on_others(&[crate::joined::Design { id: "D-1", model: &shop }], "D-2", &parse_model(books).model, &changed);
    assert_eq!(
        describe_failure_changes(&effects),
        [(true, "With this change, “Pay (Shop)” stops when zone “b” fails; before, it did not.".into())]
    );
}

#[test]
fn silence_is_not_counted_among_new_findings_until_it_is_answered() {
    let compare = |before: &str, after: &str| ModelComparison::new(&parse_model(before).model, &parse_model(after).model);
    let text = "```architecture\nflow \"Buy\" app -> shop -> stock -> orders\n";
    let first = compare("", text);
    assert_eq!(first.summary(), "8 changes");
    let questions = |text: &str| compare("", text).lines().iter().filter(|line| line.starts_with("new question: ")).count();
    assert_eq!([questions(text), questions(&format!("{text}external orders"))], [0, 2]);
    assert_eq!(compare(text, &format!("{text}service shop replicas 1")).summary(), "1 change, 1 new finding");
}

#[test]
fn a_change_causes_what_is_new_or_worse_or_on_its_own_lines() {
    let text = "```architecture\nservice a replicas 1\nservice b replicas 1\nservice c replicas 1\nflow \"A\" a\nflow \"B\" b\nflow \"C\" c\nservice x replicas 2\n";
    let (before, after) =
        (parse_model(text).model, parse_model(&format!("{}flow \"D\" c", text.replace("service b", "service b axum"))).model);
    let (cause, findings) = (Cause::new(&before, &after), Analysis::new(&after).findings);
    let caused = findings.iter().filter(|finding| finding.is_open_error() && cause.causes(finding));
    assert_eq!(caused.map(|finding| after.name(finding.element)).collect::<Vec<_>>(), ["c", "b"]);
}

#[test]
fn a_comparison_has_lines_and_a_summary() {
    let after = BEFORE
        .replace("database redis replicas 1 availability 90%", "database redis replicas 2 availability 90%")
        .replace("orders -> redis timeout 1s\n", "");
    let told = compared(&after.replace("1 availability 99%", "1 availability 99%  # accept F101: it is a small shop"));
    let lines = told.lines();
    for line in [
        "~ component redis: replicas 1 → 2",
        "− dependency orders -> redis",
        "accepted: F101 web: it is a small shop",
        "availability of Buy: 88.209% → 98.01%",
        "blast radius of redis: 2 → 0 other components",
    ] {
        assert!(lines.iter().any(|told| told == line), "{line}\n{lines:#?}");
    }
    assert_eq!(told.summary(), "2 changes, 1 finding fixed, 1 finding accepted");
    assert_eq!(compared(BEFORE).summary(), "");
}

#[test]
fn an_owner_is_affected_by_changes_to_their_component_or_its_dependencies() {
    let text = "```architecture\nservice web owner @shop\nservice orders owner @orders\ndatabase ledger owner @payments\nqueue events\n\
                web -> orders\norders -> ledger timeout 1s\n";
    for (from, to, expected) in [
        ("", "", &[][..]),
        ("service web", "service web \"Shop\"", &["@shop web"]),
        ("timeout 1s", "timeout 2s", &["@orders orders", "@payments ledger"]),
        ("database ledger owner @payments", "database ledger owner @books", &["@books ledger", "@payments ledger"]),
        ("queue events", "queue events nats", &[]),
        ("web -> orders\n", "", &["@orders orders", "@shop web"]),
    ] {
        let concerned = affected_owners(&parse_model(text).model, &parse_model(&text.replace(from, to)).model);
        assert_eq!(concerned.iter().map(|(owner, component)| format!("{owner} {component}")).collect::<Vec<_>>(), expected, "{to}");
    }
    let new = affected_owners(&Model::default(), &parse_model("```architecture\nsystem Shop owner @shop\nservice web\n").model);
    assert_eq!(new.len(), 1, "the system's owner owns each component");
}

proptest! {
    #[test]
    fn formatting_changes_nothing(text in arbitrary::nonsense()) {
        prop_assert!(ModelComparison::new(&parse_model(&text).model, &parse_model(&format(&text)).model).is_empty());
    }
}
