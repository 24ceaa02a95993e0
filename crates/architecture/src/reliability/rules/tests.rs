//! Tests of what each rule finds and what it must not report.

use std::collections::BTreeSet;

use super::*;
use crate::finding::Finding;
use crate::parse::parse_model;

mod further_cases;

/// (rule id, a block with a finding, its element and message, a block without a finding)
const CASES: &[(&str, &str, &str, &str)] = &[
    ("F001", "service a 3", "a: “3” is read as the technology. Did you mean the property “replicas 3”?", "service a axum"),
    (
        "F002",
        "system S\nzone a b availability 99%\nservice web replicas 5000 in a b availability 99%\nflow \"Buy\" web",
        "S: Too large to compute: the availability of “Buy” is given only as a range.",
        "zone a b availability 99%\nservice web replicas 50 in a b availability 99%\nflow \"Buy\" web",
    ),
    (
        "F110",
        "database db backup daily restore 12h\nflow \"Buy\" db slo 99.9%",
        "db: Restoring “db” stops “Buy” for 12h, which is more than 99.9% allows in a whole year.",
        "database db backup daily restore 8h\nflow \"Buy\" db slo 99.9%",
    ),
    (
        "F111",
        "database db backup hourly restore 1h",
        "db: “db” has a backup. A restore takes 1h. It loses at most an hour of changes. No test is recorded.",
        "database db backup hourly restore 1h tested 2026-11",
    ),
    (
        "F112",
        "service a\ncache c\ndatabase db\na -> c, db",
        "c (question): Without “c”, or while it is empty after a restart, every request reaches “db”.",
        "service a\ncache c\ndatabase db\na -> db\na -> c fallback \"no search\"",
    ),
    (
        "F113",
        "service a\nservice b\nqueue q\ndatabase db\na -> db\nq ~> b\nb -> db\nflow \"Buy\" a",
        "q ~> b: After an outage, “b” works off the backlog of “q” at full speed. That strains “db”, and with it “Buy”.",
        "service a\nservice b\nqueue q\ndatabase db\nq ~> b\nb -> db\nflow \"Buy\" a",
    ),
    (
        "F114",
        "flow \"Buy\" gate -> shop -> db\nflow \"Read\" gate -> blog\nblog -> db",
        "db: Every flow needs “db”.",
        "flow \"Buy\" gate -> shop -> db\nflow \"Read\" gate -> blog",
    ),
    (
        "F115",
        "flow \"Buy\" shop -> dns\nflow \"Read\" blog\nflow \"Roll back\" tools -> dns used-for operations",
        "dns: If “dns” fails, “Buy” stops, and “Roll back” fails with it.",
        "service probe prometheus\nprobe -> shop, db\nflow \"Buy\" shop -> db\nflow \"Read a page\" shop",
    ),
    (
        "F116",
        "service b on a on-crash with-host\nflow \"Buy\" a",
        "b: “b” runs inside “a”. If a message or request crashes it or uses up its memory, one replica after another goes down, and “Buy” stops.",
        "service b on a on-crash alone\nflow \"Buy\" a",
    ),
    (
        "F117",
        "database db on-overload fail\nreport -> db\nflow \"Buy\" a -> db",
        "db: If “report” runs slow queries or a burst of work, it can overload “db”. Then “Buy” stops.",
        "database db on-overload limit\nreport -> db\nflow \"Buy\" a -> db",
    ),
    (
        "F118",
        "queue q on-failure retry\nq ~> a",
        "q: A message that “q” retries forever blocks or crashes “a” again and again, while other work piles up.",
        "queue q on-failure drop\nq ~> a",
    ),
    (
        "F119",
        "flow \"Buy\" edge\nflow \"Push rules\" ci ~> edge rolled-out at-once",
        "Push rules: If “Push rules” brings a bad change to every instance of “edge” at once, “Buy” stops.",
        "flow \"Buy\" edge\nflow \"Push rules\" ci ~> edge rolled-out gradually",
    ),
    (
        "F209",
        "service a dual-writes unguarded\ndatabase db\nqueue q\na -> db writes\nflow \"Buy\" a ~> q",
        "a: If “a” fails between writing to “db” and sending to “q”, only one of the two happens.",
        "service a dual-writes outbox\ndatabase db\nqueue q\na -> db writes\nflow \"Buy\" a ~> q",
    ),
    (
        "F208",
        "service a\ndatabase db\ndatabase copy from db\na -> any of (db copy) writes",
        "a -> any of (copy, db) (question): If “copy” takes over, the last writes to “db” may be lost.",
        "service a\ndatabase db\ndatabase copy from db\na -> any of (db copy)",
    ),
    (
        "F101",
        "service web replicas 2\ndatabase db replicas 1\nweb -> db\nflow \"Buy\" web",
        "db: “db” has only one replica. If it fails, “Buy” stops.",
        "service web replicas 2\ndatabase db\nweb -> db fallback \"the catalogue as a file\"\nflow \"Buy\" web",
    ),
    (
        "F102",
        "zone a b\nservice web replicas 2 in a\nservice api in a b\napi -> web\nflow \"Buy\" api",
        "a: If “a” fails, “Buy” stops, because “web” has all its replicas there.",
        "zone a b\nservice web replicas 2 in a b\nservice mail replicas 2 in a\nweb ~> mail\nflow \"Buy\" web ~> mail",
    ),
    (
        "F103",
        "service web
external psp
web -> psp
flow \"Buy\" web",
        "web -> psp: If the external service “psp” fails, “Buy” stops.",
        "service web
service mailer
queue q
external psp
external post
web -> psp fallback wait
web ~> q
q ~> mailer
mailer -> post
flow \"Buy\" web",
    ),
    (
        "F104",
        "database db backup none\ndatabase index from db\ndatabase part on db",
        "db: “db” says that it has no backup, so its data can be lost for good.",
        "database db backup daily\ncache copies\ndatabase index from db\ndatabase copy\nindex ~> copy\ndatabase theirs see Books",
    ),
    (
        "F109",
        "zone x\nservice a in x\nservice b\na -> b\nflow \"Buy\" a",
        "b: “b” does not say which zones it runs in.",
        "zone x\nservice a in x\nservice b\nexternal c\na -> b fallback plan\na -> c\nflow \"Buy\" a",
    ),
    (
        "F105",
        "service a\nservice b\na -> b",
        "a -> b: a -> b names no timeout.",
        "client a\nservice b\nservice c\na -> b\nb -> c timeout 1s\nb ~> c",
    ),
    (
        "F106",
        "service a\nservice b\nservice c\na -> b timeout 2s\nb -> c timeout 1s retries 2",
        "b -> c: b -> c may take 3s (3 attempts of 1s), but “a” gives up after 2s.",
        "service a\nservice b\nservice c\na -> b timeout 2s\nb -> c timeout 1s retries 1",
    ),
    (
        "F107",
        "client a\nservice b\nservice c\na -> b\nb -> c timeout 1s retries 2\nflow \"Buy\" a -> b -> c within 2s",
        "Buy: “Buy” must finish within 2s, but b -> c may take 3s (3 attempts of 1s).",
        "service a\nservice b\nservice c\na -> b timeout 1s\nb ~> c\nflow \"Buy\" a -> b ~> c within 1s",
    ),
    (
        "F108",
        "service a\nservice b\nservice c\na -> b retries 3\nb -> c retries 2",
        "a: One request from “a” can become 12 through retries: a -> b -> c.",
        "service a\nservice b\nservice c\na -> b retries 20\nb -> c",
    ),
    (
        "F201",
        "queue q\ndatabase db consistency strong",
        "q: “q” does not say which delivery guarantee it offers.",
        "queue q delivery at-most-once\ndatabase db consistency eventual\ncache c",
    ),
    (
        "F202",
        "service a\ndatabase copy consistency eventual\na -> copy consistency strong",
        "a -> copy: “a” needs the latest data, which “copy” cannot guarantee.",
        "service a\ndatabase db consistency strong\ndatabase copy consistency eventual\na -> db consistency strong\na -> copy",
    ),
    (
        "F203",
        "queue q delivery at-least-once\nservice mail idempotent none\nexternal post\nq ~> mail\nmail -> post",
        "q ~> mail: “q” may deliver a message twice, and “mail” is not marked idempotent, so “post” may get it twice.",
        "queue q delivery at-least-once\nservice mail idempotent\nq ~> mail\nservice a\na ~> q",
    ),
    (
        "F204",
        "service a\nservice b\ndatabase db\na -> db writes\nb -> db writes",
        "db: “a” and “b” write to “db”.",
        "service a\nservice b\nservice c from a\ndatabase db\na -> db writes\na ~> db writes\nb -> db\nc -> db writes",
    ),
    (
        "F205",
        "zone x y\nservice a in x y\ndatabase db consistency strong in x y\na -> db\nflow \"Buy\" a",
        "db (question): “db” is strongly consistent, so without a takeover it needs both of its replicas. If one fails, “Buy” stops.",
        "zone x y z\nservice a in x y\ndatabase db consistency strong in x y z\na -> db\nflow \"Buy\" a",
    ),
    (
        "F206",
        "system S slo 99.9%\nservice a availability 99.9%\nexternal b availability 99.8%\na -> b\nflow \"Buy\" a",
        "Buy: “Buy” can be available at most 99.7002% of the time, but its objective is 99.9%. That is 129.5 minutes a month without it, \
         where 43.2 are allowed. The largest part, 86.3, comes from “b”.",
        "system S slo 99.9%\nservice a availability 99% replicas 2\nflow \"Buy\" a",
    ),
    (
        "F207",
        "service a availability 99.9%\nservice b\na -> b\nflow \"Buy\" a slo 99%",
        "Buy: Whether “Buy” meets its objective depends on the availability of “b”.",
        "service a\nservice b\na -> b\nflow \"Buy\" a",
    ),
    (
        "F301",
        "service a\nservice b\na -> b http",
        "a -> b: a -> b uses http, which is not encrypted.",
        "service a\nservice b\nservice c\na -> b https\na -> c http tls",
    ),
    (
        "F302",
        "client app\nservice web\napp -> web",
        "web (question): Clients call “web”, which does not say how they authenticate.",
        "client app\nservice web auth oidc\nservice orders\napp -> web\nweb -> orders",
    ),
    (
        "F303",
        "service a\ndatabase db\na -> db",
        "a: “a” does not say where its secrets are stored.",
        "service a secrets vault\nservice b\ndatabase db\na -> db\na -> b",
    ),
    ("F304", "database db", "db: “db” does not say what classes of data it stores.", "database db data public\ncache c"),
    (
        "F305",
        "system S\nservice a\nservice b",
        "S: No component says what runs it.",
        "system S on kubernetes\nservice a\nservice b\ndatabase db",
    ),
    (
        "F401",
        "service a\nservice b\nservice c\na -> b\nb -> c\nc -> a",
        "a: “a”, “b” and “c” wait for each other in a cycle, within one request.",
        "service a\nservice b\nservice c\na -> b\nb -> c\nc ~> a",
    ),
    (
        "F402",
        "service a\nservice b\nservice c\nservice d\nservice e\nservice f\na -> b\nb -> c\nc -> d\nd -> e\ne -> f",
        "a: One request waits for 5 calls in a row: a -> b -> c -> d -> e -> f.",
        "service a\nservice b\nservice c\nservice d\nservice e\nservice f\na -> b\nb -> c\nc -> d\nd -> e\ne ~> f",
    ),
    (
        "F403",
        "service a\nservice b\nservice c\nservice d\nservice e\nservice f\nservice g\nservice h\nservice i\
         \na -> b\na -> c\na -> d\na -> e\na -> f\na -> g\na -> h\na -> i",
        "a: “a” goes down if any of its 8 dependencies does.",
        "service a\nservice b\nservice c\nservice d\nservice e\nservice f\nservice g\nservice h\nservice i\
         \na -> b\na -> c\na -> d\na -> e\na -> f\na -> g\na -> h\na -> i fallback cache",
    ),
    (
        "F404",
        "service a owner @x\nservice b owner @y\ndatabase db\na -> db\nb -> db",
        "db: Components owned by “@x” and “@y” use “db” directly.",
        "system S owner @x\nservice a\nservice b\ndatabase db\na -> db\nb -> db",
    ),
    ("F405", "service a owner @x\nservice b", "b: “b” does not say who owns it.", "service a owner @x\nexternal b\nclient c"),
    (
        "F406",
        "service a\nservice old deprecated\na -> old",
        "a -> old: “a” depends on “old”, which is deprecated.",
        "service a\nservice old deprecated\nservice older deprecated\nold -> a\nold -> older",
    ),
    (
        "F501",
        "service a\nflow \"Buy\" a",
        "a: “a” does not say which metrics it has.",
        "service a metrics errors\nservice b\nexternal c\na -> c\nflow \"Buy\" a -> c",
    ),
    ("F502", "service a alerts none\nflow \"Buy\" a", "a: “a” states: alerts none.", "service a alerts errors\nservice b\nflow \"Buy\" a"),
    ("F503", "service a\nflow \"Buy\" a", "Buy: “Buy” has no availability objective.", "system S slo 99%\nservice a\nflow \"Buy\" a"),
    ("F504", "system S\nservice a", "S: The model does not describe any flows.", "service a\nflow \"Buy\" a"),
];

/// Returns a rule's findings in a block, which must parse without errors. A severity is added if it is not the rule's own, and a question is marked.
fn rule_messages(id: &str, block: &str) -> Vec<String> {
    let parsed = parse_model(&format!("```architecture\n{block}"));
    assert_eq!(parsed.problems, [], "{block}");
    let rule = all().find(|rule| rule.id == id).expect("a rule");
    let findings = rule.findings(&RuleInput::new(&parsed.model));
    let severity = |finding: &Finding| match finding.question() {
        Some(_) => " (question)".into(),
        None if finding.severity == rule.severity => String::new(),
        None => format!(" ({})", finding.severity.as_str()),
    };
    findings.iter().map(|finding| format!("{}{}: {}", parsed.model.name(finding.element), severity(finding), finding.message)).collect()
}

#[test]
fn each_rule_reports_its_example() {
    for (id, block, expected, _) in CASES {
        assert_eq!(rule_messages(id, block), [*expected], "{id}");
    }
}

#[test]
fn no_rule_reports_its_counterexamples() {
    for (id, _, _, block) in CASES {
        assert_eq!(rule_messages(id, block), [""; 0], "{id}");
    }
}

#[test]
fn every_rule_has_a_case_and_a_line_in_the_reference_page() {
    let ids: BTreeSet<&str> = all().map(|rule| rule.id).collect();
    assert_eq!(ids, CASES.iter().map(|(id, ..)| *id).collect());
    assert_eq!(ids.len(), all().count(), "ids are unique");
    let page = include_str!("../../../../../docs/architecture-findings.md");
    let row = |rule: &Rule| {
        format!("| {} | {} | {} | {} {} | {} |", rule.id, rule.severity.as_str(), rule.title, rule.why, rule.fix, rule.source)
    };
    let missing: Vec<String> = all().map(row).filter(|row| !page.contains(row)).collect();
    assert!(missing.is_empty(), "docs/architecture-findings.md misses these lines:\n{}", missing.join("\n"));
}
