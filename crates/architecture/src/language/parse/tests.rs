//! Tests of the parser and its error messages.

use proptest::prelude::*;

use super::*;
use crate::property::Value;
use crate::{Element, arbitrary, format::format};

/// A complete example model.
const CHECKOUT: &str = r#"# Checkout

```architecture
system Checkout
  slo 99.95% owner @shop
zone eu-1, eu-2

orders -> ledger sql timeout 500ms writes  # declared below
service web "Web shop" replicas 3 in eu-1 eu-2 metrics latency errors
service orders "Orders API" axum replicas 2 in eu-1
# accept F104: it is copied from elsewhere
database ledger postgres
  consistency strong
  backup none
```

Later in the text:

```architecture
external psp "Card processor" availability 99.9%
web -> orders https timeout 1.5s retries 1
orders ~> psp fallback "queue the charge"
web -> any of (psp, ledger)
flow "Pay" web -> orders -> psp within 2s
```
"#;

fn parse_valid(text: &str) -> Model {
    let ParsedModel { model, problems } = parse_model(text);
    assert_eq!(problems, []);
    model
}

/// Returns the parse errors of one block, each with its line and column.
fn errors_of(block: &str) -> Vec<String> {
    let problems = parse_model(&format!("```architecture\n{block}\n```")).problems;
    problems.iter().map(|problem| format!("{}:{} {problem}", problem.place.line - 1, problem.place.column)).collect()
}

#[test]
fn several_blocks_make_one_model() {
    let model = parse_valid(CHECKOUT);
    let names: Vec<String> = model.elements().map(|element| model.name(element)).collect();
    assert_eq!(
        names,
        [
            "Checkout",
            "eu-1",
            "eu-2",
            "web",
            "orders",
            "ledger",
            "psp",
            "orders -> ledger",
            "web -> orders",
            "orders ~> psp",
            "web -> any of (ledger, psp)",
            "Pay",
        ]
    );
    let [web, orders, ledger, psp] = &model.components[..] else { panic!("four components") };
    assert_eq!((web.title(), web.technology.as_deref(), web.notes.count(Property::Replicas)), ("Web shop", None, Some(3)));
    assert_eq!((orders.kind, orders.technology.as_deref()), (ComponentKind::Service, Some("axum")));
    assert_eq!(web.notes.words(Property::Metrics), ["latency", "errors"]);
    assert_eq!(ledger.notes.word(Property::Consistency), Some("strong"));
    assert!(
        ledger.notes.values.contains_key(&Property::Backup) && !ledger.notes.is_set(Property::Backup),
        "“none” says that there is none"
    );
    assert_eq!(ledger.notes.accepted[0].reason, "it is copied from elsewhere");
    assert_eq!(psp.notes.values[&Property::Availability], Value::Percent(99.9));
    assert_eq!(model.dependencies[1].notes.time(Property::Timeout), Some(std::time::Duration::from_millis(1500)));
    assert_eq!(model.flows[0].steps, [0, 1, 3]);
}

#[test]
fn every_element_has_its_position() {
    let model = parse_valid(CHECKOUT);
    let at = |element| {
        let span = model.notes(element).span;
        (span.line, span.column, &CHECKOUT[span.from..span.to])
    };
    assert_eq!(at(Element::System), (4, 1, "system Checkout\n  slo 99.95% owner @shop"));
    assert_eq!(at(Element::Zone(1)), (6, 12, "eu-2"));
    assert_eq!(at(Element::Dependency(0)), (8, 1, "orders -> ledger sql timeout 500ms writes"));
    assert_eq!(at(Element::Flow(0)), (24, 1, "flow \"Pay\" web -> orders -> psp within 2s"));
}

#[test]
fn an_error_has_a_position_and_a_suggestion() {
    for (block, expected) in [
        (
            "databse a",
            "1:1 A line cannot start with “databse”. Declare a component (service web) or a dependency (web -> orders). \
             Did you mean “database”?",
        ),
        ("service a\nservice a", "2:9 The component “a” is already declared on line 2."),
        ("service web\nweb -> ordes\nservice orders", "2:8 There is no component “ordes”. Did you mean “orders”?"),
        ("service a replica 3", "1:11 “replica” is not a property of a component. Did you mean “replicas”?"),
        ("service a timeout 2s", "1:11 “timeout” applies to a dependency, not to a component."),
        ("service a replicas many", "1:11 “replicas” needs a number from 1."),
        ("service a replicas", "1:11 “replicas” needs a number from 1."),
        ("service a availability 0.5%", "1:11 “availability” needs a percentage from 1% to 100%, such as 99.9%."),
        ("database a consistency causal", "1:12 “consistency” needs strong or eventual."),
        ("service a in eu-1", "1:14 There is no zone “eu-1”."),
        ("service a owner x owner y", "1:19 “owner” is set twice. The last value is used."),
        ("service a \"A", "1:11 This quote is not closed."),
        ("service a # accept F101", "1:11 Add a reason: # accept F101: your reason"),
        ("service a\nservice b\nservice c\na -> b -> c", "4:8 Only a flow can have several arrows. Put this dependency on its own line."),
        ("service orders\nflow \"F\" a -> ordes", "2:15 There is no component “ordes”. Did you mean “orders”?"),
        ("database db\nweb -> DB", "2:8 There is no component “DB”. Did you mean “db”?"),
        ("flow \"F\" a -> a", "1:15 A component cannot depend on itself."),
        ("service a\nflow a", "2:6 Name the flow in quotes, for example: flow \"Pay\" web -> orders"),
        ("service a\na -> a", "2:1 A component cannot depend on itself or on more than 20 alternatives."),
        ("service ü\nü ->", "2:5 A name is missing here."),
        ("service a\nservice b\nservice c\na -> b timeout 1s, c", "4:20 “c” is a component. Name all targets first, as in a -> b, c"),
        ("database a from ordrs\ndatabase orders", "1:17 There is no component “ordrs”. Did you mean “orders”?"),
        ("service a\nservice b\na -> b for \"Pay\"", "3:12 There is no flow “Pay”."),
        ("database a tested yesterday", "1:12 “tested” needs a month or a day, such as 2026-11 or 2026-11-30."),
        ("zone a in b c\nzone c", "1:1 A zone can be in only one other zone. The first is used."),
        ("service a )", "1:11 ) is not expected here."),
        ("service a\n# accept F101: nothing follows", "2:1 Put this comment on or above the line that has the finding."),
    ] {
        assert_eq!(errors_of(block), [expected], "{block}");
    }
}

#[test]
fn a_missing_name_after_an_unclosed_quote_is_reported_at_its_end() {
    assert_eq!(errors_of("flow \"Pay"), ["1:6 This quote is not closed.", "1:10 A name is missing here."]);
}

#[test]
fn parsing_continues_after_an_error() {
    let model =
        parse_model("```architecture\nservice a replica 3 owner @x\nnonsense\nservice b\na -> A\na -> b timeout soon retries 2").model;
    assert_eq!(model.components.len(), 2);
    assert_eq!(model.components[0].notes.word(Property::Owner), Some("@x"));
    assert_eq!(model.dependencies.len(), 1);
    assert_eq!(model.dependencies[0].notes.count(Property::Retries), Some(2));
}

#[test]
fn arrows_declare_what_has_no_line() {
    let model = parse_valid(
        "```architecture\nshop -> stock, cdn\ndatabase orders from stock\nflow \"Buy\" app -> shop -> orders, cdn, shop ~> mail",
    );
    let names = |is_implied| {
        model.elements().skip(1).filter(|one| model.notes(*one).is_implied == is_implied).map(|one| model.name(one)).collect::<Vec<_>>()
    };
    assert_eq!(names(true), ["shop", "stock", "app", "cdn", "mail", "app -> shop", "shop -> orders", "shop ~> mail"]);
    assert_eq!(names(false), ["orders", "shop -> stock", "shop -> cdn", "Buy"]);
}

#[test]
fn a_component_may_have_the_name_of_a_property() {
    let model =
        parse_valid("```architecture\nservice auth replicas 2\nflow \"Sign in\" app -> auth -> data, metrics, auth ~> alerts slo 99%");
    assert_eq!((model.components.len(), model.dependencies.len(), model.doubts), (5, 4, Vec::new()));
}

#[test]
fn each_zone_may_have_a_label() {
    let model = parse_valid("```architecture\nzone eu-1 \"Frankfurt, DE\", eu-2 in eu availability 99%");
    assert_eq!(model.zones.iter().map(Zone::title).collect::<Vec<_>>(), ["Frankfurt, DE", "eu-2", "eu"]);
}

#[test]
fn only_architecture_blocks_are_read() {
    for other in
        ["```mermaid\nservice a\n```", "service a", "````markdown\n```architecture\nservice a\n```\n````", "```architecture ` \nservice a"]
    {
        assert_eq!(parse_model(other).model, Model::default(), "{other}");
    }
    for ours in [
        "~~~architecture\nservice a\n~~~",
        "* in a list\n\n  ```architecture\n  service a\n    owner @x\n  ```",
        "```architecture title\nservice a",
    ] {
        assert_eq!(parse_valid(ours).components.len(), 1, "{ours}");
    }
}

#[test]
fn formatting_changes_only_the_blocks() {
    let before =
        "a   b\n\n```architecture\n\n\nservice   a  ,b\n\n\n     owner @x#no\n#remark\na->b   # why\na -> any of(b ,c )\n\n```\nc   d";
    let after = "a   b\n\n```architecture\nservice a, b\n\n  owner @x#no\n# remark\na -> b  # why\na -> any of (b, c)\n```\nc   d";
    assert_eq!(format(before), after);
}

#[test]
fn the_manual_has_an_example_of_every_property_and_its_model_is_valid() {
    let page = include_str!("../../../../../docs/architecture-language.md");
    assert_eq!(parse_valid(page).doubts, []);
    for property in Property::all() {
        assert_eq!(Property::from_name(property.name()), Some(property), "the table is in the order of the properties");
        let has_row = [' ', '`'].iter().any(|end| page.contains(&format!("\n| `{}{end}", property.name())));
        assert!(has_row, "docs/architecture-language.md has no row for {}", property.name());
    }
}

/// Parses a block that comes after the components a, b, c and redis.
fn with_components(block: &str) -> Model {
    parse_valid(&format!("```architecture\nzone eu-1 eu-2\nservice a\nservice b\nservice c\ncache redis\n{block}"))
}

#[test]
fn a_component_after_a_comma_is_another_target() {
    for (block, expected) in [
        ("a -> b, c timeout 2s", "a calls b, timeout 2s; a calls c, timeout 2s"),
        ("a ~> b, any of (c, redis), https", "a sends to b, https; a sends to any of (c, redis), https"),
        ("a -> b, auth\nservice auth", "a calls b; a calls auth"),
        ("a -> b, https, timeout 2s", "a calls b, https, timeout 2s"),
        ("a -> redis, redis", "a calls redis, redis"),
        ("a -> b, writes\nservice writes", "a calls b, writes yes"),
        ("a -> b, c timeout 2s\na -> c timeout 1s", "a calls b, timeout 2s; a calls c, timeout 1s"),
    ] {
        let model = with_components(block);
        let described: Vec<String> = (0..model.dependencies.len()).map(|one| crate::diagram::describe_dependency(&model, one)).collect();
        assert_eq!(described.join("; "), expected);
    }
}

#[test]
fn a_comma_in_a_flow_starts_a_branch() {
    for (route, expected) in [
        ("a -> b, c", &[(None, "a -> b"), (None, "a -> c")][..]),
        ("a -> b, c ~> redis", &[(None, "a -> b"), (None, "a -> c"), (Some(1), "c ~> redis")]),
        (
            "a -> b -> c ~> redis,\n  b -> redis, within 2s",
            &[(None, "a -> b"), (Some(0), "b -> c"), (Some(1), "c ~> redis"), (Some(0), "b -> redis")],
        ),
    ] {
        let model = with_components(&format!("a -> b, c\nb -> c, redis\nc ~> redis\nflow \"F\" {route}"));
        let hops: Vec<_> = model.flows[0].hops.iter().map(|hop| (hop.previous, model.name(Element::Dependency(hop.dependency)))).collect();
        assert_eq!(hops.iter().map(|(previous, name)| (*previous, name.as_str())).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn unreserved_properties_are_plain_words_without_a_fitting_value() {
    let model = with_components(
        "service d prom metrics shards restore from grafana alerts failover takeover 1m replicas 2\na -> b fallback failover",
    );
    let component = &model.components[4];
    assert_eq!(component.technology.as_deref(), Some("prom"));
    assert_eq!(component.notes.words(Property::Metrics), ["shards", "restore", "from", "grafana"]);
    assert!(component.notes.words(Property::Alerts) == ["failover"] && component.notes.is_set(Property::Takeover));
    assert_eq!(model.dependencies[0].notes.word(Property::Fallback), Some("failover"));
}

#[test]
fn a_word_that_means_nothing_where_it_stands_is_doubted() {
    for (block, expected) in [
        ("a -> b c", "“c” is read as the protocol. If it is another target, put a comma before it."),
        ("a -> b, ledgr\nservice ledger", "“ledgr” is read as the protocol, because no component has that name. Did you mean “ledger”?"),
        ("a -> b 2s", "“2s” is read as the protocol. Did you mean the property “timeout 2s”?"),
        ("service d 3", "“3” is read as the technology. Did you mean the property “replicas 3”?"),
        ("database d strong", "“strong” is read as the technology. Did you mean the property “consistency strong”?"),
        ("service d singelton", "“singelton” is read as the technology. Did you mean the property “singleton”?"),
        ("service d eu-1", "“eu-1” is read as the technology. If it is the zone, write: in eu-1."),
        ("database d data personal replica 3", "“replica 3” is read as part of “data”. Did you mean “replicas”?"),
        ("service d delivery at-least-once", "“delivery” has no effect on “d”, because it is not a queue."),
        ("service d takeover 1m", "“takeover” has no effect on “d”, because it has only one replica."),
        ("service d replicas 1 in eu-1 eu-2", "“d” has too few replicas to run in “eu-2”."),
        ("a -> b takeover 1m", "“takeover” has no effect on “a -> b”, because there is no alternative."),
        ("a ~> b\nflow \"F\" a -> b", "This flow's arrow from “a” to “b” is read as ~>, as declared."),
        ("zone x 99%", "“99%” is read as the name of a zone. Put availability before it."),
        ("service data\nservice d from a data b", "“data” is read as a property. If it is a name, put a comma after it."),
        ("system data slo 99%\nzone backup\nservice data\nservice d from a in backup", ""),
        ("a -> b redis\na -> c, grpc\nservice d s3 singleton in eu-1 metrics latency errors", ""),
    ] {
        assert_eq!(with_components(block).doubts.into_iter().map(|(_, message)| message).collect::<String>(), expected, "{block}");
    }
}

/// Parses a model and clears all positions.
fn without_positions(text: &str) -> Model {
    let mut model = Model { uncorrected: None, ..parse_model(text).model };
    let Model { system, zones, components, dependencies, flows, .. } = &mut model;
    let notes = std::iter::once(&mut system.notes)
        .chain(zones.iter_mut().map(|zone| &mut zone.notes))
        .chain(components.iter_mut().map(|component| &mut component.notes))
        .chain(dependencies.iter_mut().map(|dependency| &mut dependency.notes))
        .chain(flows.iter_mut().map(|flow| &mut flow.notes));
    for notes in notes {
        notes.span = Span::default();
        notes.accepted.iter_mut().for_each(|accepted| accepted.span = Span::default());
    }
    model
}

proptest! {
    #[test]
    fn parsing_never_panics(text in any::<String>()) {
        parse_model(&text);
        parse_model(&format!("```architecture\n{text}"));
    }

    #[test]
    fn spans_are_inside_the_text(text in arbitrary::nonsense()) {
        let ParsedModel { model, problems } = parse_model(&text);
        let spans = model.elements().map(|element| model.notes(element).span).chain(problems.iter().map(|problem| problem.place));
        for span in spans {
            prop_assert!(text.get(span.from..span.to).is_some(), "{:?}", span);
        }
    }

    #[test]
    fn formatting_preserves_the_model_and_is_idempotent(text in arbitrary::nonsense()) {
        let formatted = format(&text);
        prop_assert_eq!(without_positions(&formatted), without_positions(&text));
        prop_assert_eq!(parse_model(&formatted).problems.len(), parse_model(&text).problems.len());
        prop_assert_eq!(format(&formatted), formatted);
    }
}

#[test]
fn quotes_and_arrows_of_a_word_processor_are_understood() {
    let model = parse_valid("```architecture\nservice web “Web shop”\ndatabase db\ncache hot\nweb → db\nweb-->hot\n```");
    assert_eq!(model.components[0].label.as_deref(), Some("Web shop"));
    assert_eq!(model.dependencies.iter().map(|arrow| (arrow.from, arrow.to[0])).collect::<Vec<_>>(), [(0, 1), (0, 2)]);
}
