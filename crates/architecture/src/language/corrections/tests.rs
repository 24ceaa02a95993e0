//! Tests of what the parser guesses, and that no guess blocks a merge.

use crate::analysis::Analysis;
use crate::diagram::describe_dependency;
use crate::finding::Severity;
use crate::occurrences::name_occurrences;
use crate::parse::parse_model;
use crate::{ComponentKind, Model};

fn block(lines: &str) -> String {
    format!("```architecture\n{}\n```", lines.replace("; ", "\n"))
}

fn valid(lines: &str) -> Model {
    let parsed = parse_model(&block(lines));
    assert_eq!(parsed.problems, [], "{lines}");
    assert_eq!(crate::format::format(&block(lines)), block(lines));
    parsed.model
}

#[test]
fn an_undeclared_word_after_a_comma_is_a_target_unless_it_is_something_else() {
    for (lines, expected) in [
        ("web -> orders, stock", "web calls orders; web calls stock"),
        ("a ~> b, c, any of (d, e), f amqp", "a sends to b, amqp; a sends to c, amqp; a sends to any of (d, e), amqp; a sends to f, amqp"),
        ("a -> b, auth, entries, c", "a calls b; a calls auth; a calls entries; a calls c"),
        ("a -> b, auth https", "a calls b, https; a calls auth, https"),
        ("a -> b, c, timeout 2s", "a calls b, timeout 2s; a calls c, timeout 2s"),
        ("a -> b, fallback; service fallback", "a calls b; a calls fallback"),
        ("a -> b, redis", "a calls b, redis"),
        ("a -> b, GraphQL", "a calls b, GraphQL"),
        ("a -> b, HTTP/2", "a calls b, HTTP/2"),
        ("a -> b, async", "a calls b, async"),
        ("a -> b, 2s", "a calls b, 2s"),
        ("a -> b, ledgr; database ledger", "a calls b, ledgr"),
    ] {
        let model = valid(lines);
        let described: Vec<String> = (0..model.dependencies.len()).map(|one| describe_dependency(&model, one)).collect();
        assert_eq!(described.join("; "), expected);
    }
}

#[test]
fn a_wrong_property_is_still_reported() {
    for (lines, expected) in [
        ("a -> b, timout 2s", "Did you mean “timeout”?"),
        ("a -> b, timeout", "“timeout” needs"),
        ("a -> b, replicas 3", "“replicas” applies to a component"),
        ("a -> b, idempotent", "“idempotent” applies to a component"),
        ("service auth; service a owner auth oidc", "“owner” needs"),
        ("cache keys from auth", "There is no component “auth”. Declare it, for example: service auth"),
        ("flow \"X\" a -> any of (b, c) -> d", "A branch ends at “any of”."),
    ] {
        let problems = parse_model(&block(lines)).problems;
        assert!(matches!(&problems[..], [only] if only.to_string().contains(expected)), "{lines}: {problems:?}");
    }
}

#[test]
fn a_name_may_be_spelt_like_a_property_and_is_renamed_only_as_a_name() {
    for (rest, expected, mentions) in [
        ("from auth", "from=auth", 1),
        ("from auth web", "from=auth web", 1),
        ("from auth auth oidc", "auth=oidc from=auth", 1),
        ("from web auth oidc", "auth=oidc from=web", 0),
        ("from web auth shards 2", "shards=2 from=web auth", 1),
        ("from data, auth, web", "from=data auth web", 1),
        ("in eu backup from auth", "in=eu backup from=auth", 1),
        ("in eu backup daily", "in=eu backup=daily", 0),
        ("on auth singleton", "on=auth singleton=yes", 1),
        ("on web auth none", "on=web auth=none", 0),
        ("shares backup", "shares=backup", 0),
        ("see metrics", "see=metrics", 0),
    ] {
        let lines = format!("cache keys {rest}; zone eu backup; web -> data, auth");
        let model = valid(&lines);
        let values: Vec<String> = model.components[0].notes.values.iter().map(|(one, value)| format!("{}={value}", one.name())).collect();
        assert_eq!((values.join(" ").as_str(), &model.components[0].technology, model.doubts), (expected, &None, Vec::new()));
        assert_eq!(name_occurrences(&block(&lines)).iter().filter(|one| one.name == "auth").count(), mentions + 1, "{rest}");
    }
}

#[test]
fn an_undeclared_person_is_a_client_and_is_asked_nothing() {
    for (lines, expected) in [
        ("flow \"Buy\" user -> shop -> orders", "user"),
        ("Customers -> a; end-user -> a; mobile-app -> a; user-api -> a; app -> a", "Customers end-user mobile-app"),
        ("flow \"Buy\" user -> browser -> shop", "user browser"),
        ("flow \"Buy\" user -> shop -> mailer ~> user; shop ~> admin", "user admin"),
        ("flow \"Buy\" api -> user; events ~> customers", ""),
        ("flow \"A\" customer -> billing; billing -> customer", ""),
        ("admin -> db; database db", ""),
        ("admin -> a; service jobs on admin", ""),
        ("service user; user -> a", ""),
    ] {
        let model = valid(lines);
        let clients = model.components.iter().filter(|one| one.kind == ComponentKind::Client);
        assert_eq!(clients.map(|one| one.name.as_str()).collect::<Vec<_>>().join(" "), expected);
    }
    let findings = Analysis::new(&valid("flow \"Buy\" user -> shop -> orders")).findings;
    assert!(findings.iter().filter_map(|finding| finding.question()).all(|question| !question.asks.contains("“user”")));
}

#[test]
fn an_error_that_only_a_correction_causes_is_a_warning() {
    let severities = |lines: &str| {
        let findings = Analysis::new(&valid(&format!("{lines}; database old backup none; flow \"F\" web"))).findings;
        ["F101", "F104"].map(|id| findings.iter().find(|finding| finding.rule.id == id).map(|finding| finding.severity))
    };
    for (guessed, certain) in [
        ("service db replicas 1; web -> a, b, db", "service db replicas 1; service b; web -> a, b, db"),
        ("service auth replicas 1; service web on auth", "service auth replicas 1; service web on \"auth\""),
    ] {
        assert_eq!(severities(guessed), [Some(Severity::Warning), Some(Severity::Error)], "{guessed}");
        assert_eq!(severities(certain), [Some(Severity::Error); 2], "{certain}");
    }
}

#[test]
fn a_full_model_stays_valid() {
    let services = (0..2_000).map(|number| format!("service s{number}; ")).collect::<Vec<_>>().concat();
    assert_eq!(valid(&(services + "s1 -> s2, pigeon")).dependencies[0].protocol.as_deref(), Some("pigeon"));
}

#[test]
fn a_branch_of_a_flow_may_end_with_alternatives() {
    for more in ["", "; a -> any of (c, b) timeout 1s; a -> b"] {
        let model = valid(&format!("flow \"X\" a -> any of (b, c), d; flow \"Y\" a -> b{more}"));
        let impacts = Analysis::new(&model).components;
        assert_eq!(impacts.iter().map(|impact| &impact.stops[..]).collect::<Vec<_>>(), [&[0, 1][..], &[1], &[], &[0]]);
        assert_eq!(model.dependencies.len(), 3);
    }
}
