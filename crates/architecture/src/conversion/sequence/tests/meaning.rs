//! What participants and messages mean, given what the author has ticked.

use super::{BUY, Choice, Conversion, convert, converted, route};

fn ticking(ids: &str, statements: &str, markdown: &str) -> Conversion {
    let ids: Vec<String> = ids.split(' ').map(str::to_owned).collect();
    convert(&format!("sequenceDiagram\n{statements}"), Choice { separate: Some(&ids), ..BUY }, markdown).unwrap()
}

fn lines(ids: &str, statements: &str, markdown: &str) -> String {
    ticking(ids, statements, markdown).block.unwrap().lines().filter(|line| !line.starts_with("```")).collect::<Vec<_>>().join("; ")
}

#[test]
fn only_what_is_ticked_can_fail() {
    let diagram = "actor Ben; Ann->>shop: a; shop->>price: c; price->>tax: d; tax->>price: e; price->>stock: f; shop->>Ben: g";
    let expected = "client Ben; client Ann; service shop; service tax; service stock; flow \"Buy\" Ann -> shop -> tax, stock, Ben";
    assert_eq!(lines("shop tax stock", diagram, ""), expected);
    assert_eq!(
        ticking("shop tax stock", diagram, "").left_out[0],
        "what does not fail separately, whose calls count for its caller (“price”)"
    );
    assert_eq!(lines("bank", "actor bank; a->>bank: x", ""), "service bank; client a; flow \"Buy\" a -> bank");
}

#[test]
fn what_is_not_ticked_is_part_of_each_caller() {
    assert_eq!(lines("db", "user->>a: x; a->>b: x; b->>db: x", ""), "client user; service db; flow \"Buy\" user -> db");
    assert!(lines("a b c", "a->>SDK: x; a->>b: x; b->>SDK: x; SDK->>c: x", "").ends_with("\"Buy\" a -> b -> c"));
}

#[test]
fn a_component_of_the_text_stays_as_it_is() {
    assert_eq!(lines("a", "a->>parser: x", "```architecture\nservice parser\n```"), "service a; flow \"Buy\" a -> parser");
}

#[test]
fn only_a_symbol_or_the_text_ticks_a_participant_beforehand() {
    let diagram = "actor a; participant idle; participant d@{ type: database } as Orders; a->>web: x; web->>d: x; web->>Job queue: x";
    let offered = converted(diagram, "```architecture\nservice web\n```").candidates;
    let offered: Vec<_> = offered.iter().map(|one| (one.title.as_str(), one.can_fail, one.is_in_model)).collect();
    assert_eq!(offered, [("a", false, false), ("Orders", true, false), ("web", true, true), ("Job queue", false, false)]);
}

#[test]
fn a_call_that_another_sets_off_stays_out_of_the_flow() {
    let (own, other) = ("actor user; user->>api: buy; api->>orders: put", "cron->>api: report; api->>archive: put");
    for diagram in [format!("{own};{other}"), format!("{other};{own}")] {
        assert_eq!(route(&diagram), "user -> api -> orders");
        assert_eq!(converted(&diagram, "").left_out[0], "what others start on their own, which needs its own diagram (“cron”)");
    }
    assert_eq!(route("a->>api: x; b->>api: x; api-->>a: ok; api-->>b: no"), "a -> api");
}

#[test]
fn a_dotted_message_that_is_answered_is_a_call_unless_a_queue_sends_it() {
    for (diagram, flow) in [
        ("a-->>b: ask; b-->>c: get event; c-->>b: ok; b->>a: ok", "a -> b -> c"),
        ("a-->>b: tell; b-->>c: ask; c-->>b: ok", "a ~> b -> c"),
        ("a-->>b: notify; b->>a: read", "a -> b"),
        ("participant q@{ type: queue }; a->>q: put; q-->>b: job; b-->>q: ack", "a -> q ~> b"),
        ("participant q@{ type: queue }; b->>q: subscribe; a->>q: put; q-->>b: job; b->>c: post", "a -> q ~> b -> c"),
    ] {
        assert_eq!(route(diagram), flow, "{diagram}");
    }
}
