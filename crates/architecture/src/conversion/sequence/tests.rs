use proptest::prelude::*;

use super::*;

mod meaning;

const BUY: Choice = Choice { flow: "Buy", separate: None };

fn converted(statements: &str, markdown: &str) -> Conversion {
    convert(&format!("sequenceDiagram\n{statements}"), BUY, markdown).unwrap()
}

/// The block without its fences.
fn lines(statements: &str, markdown: &str) -> String {
    converted(statements, markdown).block.unwrap().replace("```architecture\n", "").replace("\n```", "")
}

/// The arrows of the flow.
fn route(statements: &str) -> String {
    lines(statements, "").split_once("flow \"Buy\" ").unwrap().1.into()
}

#[test]
fn a_diagram_is_one_flow() {
    let diagram =
        "participant O as Orders\napp->>+O: buy\nO->>ledger: book\nledger-->>O: ok\nO->>stock: take\nO-)mail: send\nO-->>-app: done";
    assert_eq!(route(diagram), "app -> Orders -> ledger, stock, Orders ~> mail");
    assert_eq!(converted(diagram, "").left_out, ["2 replies", "the words on the arrows"]);
}

#[test]
fn labels_and_kinds_are_declared() {
    let diagram = "actor A as Ann\nparticipant W as Web<br/>\"shop\"\nparticipant D@{ \"type\": \"database\", \"alias\": \"orders\" }\n\
                   create participant Q@{ type: queue } as events\nA->>W: a; W->>D: b; W-)Q: c; Q-)data: d; data->>Old mailer: e";
    let expected = "client Ann\nservice W \"Web shop\"\ndatabase orders\nqueue events\nservice data-2 \"data\"\n\
                    service old-mailer \"Old mailer\"\nflow \"Buy\" Ann -> W -> orders, W ~> events ~> data-2 -> old-mailer";
    assert_eq!(lines(diagram, ""), expected);
}

#[test]
fn every_kind_of_arrow_is_read() {
    for (arrows, expected) in [
        ("-> ->> -x -X <<->> -|\\ -|/ -\\\\ -// ->>+ ->>- ()->>()", "a-1 -> b-2"),
        ("-) --) --> -->> --x <<-->> --|\\ --|/ --\\\\ --//", "a-1 ~> b-2"),
        ("/|- \\|- //- \\\\-", "b-2 -> a-1"),
        ("/|-- \\|-- //-- \\\\--", "b-2 ~> a-1"),
    ] {
        for arrow in arrows.split(' ') {
            assert_eq!(route(&format!("a-1{arrow}b-2: x->>y")), expected, "{arrow}");
        }
    }
}

#[test]
fn a_reply_is_no_dependency_however_it_is_drawn() {
    assert_eq!(route("a->>b: ask\nb->>c: ask\nc->>b: answer\nc-->>a: answer\nb--)a: answer"), "a -> b -> c");
    assert_eq!(
        lines("actor user\nuser->>b: ask\nb-)c: tell\nc->>user: show", ""),
        "client user\nservice b\nservice c\nflow \"Buy\" user -> b ~> c"
    );
}

#[test]
fn what_the_block_cannot_say_is_listed() {
    let diagram = "autonumber\n%% a->>z: no\nbox Aqua Ours\nparticipant idle\nend\nrect rgb(0,0,0)\nloop daily\nALT new\na->>b: one#59; two # c;d\n\
                   else old\nactivate a\na->>a: think\nend\nend\nend\nNote over a,b: x->>y\naccDescr {\nq->>r: no\n}\nnonsense";
    assert_eq!(route(diagram), "a -> b");
    let expected = [
        "conditions and repetition (loop, alt), so every call counts as needed",
        "1 message of a participant to itself",
        "1 note",
        "participants without an arrow (“idle”)",
        "1 statement that was not understood",
        "the words on the arrows",
    ];
    assert_eq!(converted(diagram, "").left_out, expected);
}

#[test]
fn the_author_or_else_the_title_names_the_flow() {
    for (start, flow, name) in [
        ("---\nconfig:\n  title: no\ntitle: \"Pay\"\n---\n%%{init: {\n}}%%\nsequenceDiagram", "", "Pay"),
        ("sequenceDiagram\ntitle: Say \"pay\"", " ", "Say pay"),
        ("sequenceDiagram\ntitle: Pay", "Buy\n\"now\"", "Buy now"),
        ("sequenceDiagram", "", "Flow"),
    ] {
        let block = convert(&format!("{start};a->>b: x"), Choice { flow, separate: None }, "").unwrap().block.unwrap();
        assert_eq!(block, format!("```architecture\nservice a\nservice b\nflow \"{name}\" a -> b\n```"));
    }
}

#[test]
fn the_block_joins_the_model_of_its_text() {
    let text = "```architecture\nservice web \"Web shop\"\ndatabase orders\nweb ~> orders\nflow \"Buy\" web\n```\n";
    let diagram = "participant W as Web shop\nparticipant O@{ type: database } as Orders\nW->>O: a\nO->>order: b";
    assert_eq!(lines(diagram, text), "service order\nflow \"Buy 2\" web ~> orders -> order");
}

#[test]
fn a_diagram_without_a_flow_is_refused() {
    assert_eq!(convert("flowchart LR\na --> b", BUY, ""), Err(Refusal::NotASequence));
    assert_eq!(convert("sequenceDiagram\na->>a: think", BUY, ""), Err(Refusal::NoMessages));
    assert_eq!(convert(&"sequenceDiagram\n".repeat(4_000), BUY, ""), Err(Refusal::TooLong));
    assert_eq!(convert("sequenceDiagram\na->>b: x", Choice { separate: Some(&[]), ..BUY }, ""), Err(Refusal::NothingSeparate));
    let flows: Vec<String> = (0..100).map(|flow| format!("flow \"{flow}\" web\n")).collect();
    let full = format!("```architecture\nservice web\n{}```", flows.concat());
    assert_eq!(convert("sequenceDiagram\na->>b: x", BUY, &full), Err(Refusal::DoesNotFit));
}

#[test]
fn a_long_diagram_is_cut_at_the_limit_of_a_flow() {
    let calls: Vec<String> = (0..60).map(|step| format!("step{step}->>step{}: x\n", step + 1)).collect();
    let Conversion { block, left_out, .. } = converted(&calls.concat(), "");
    assert_eq!(parse_model(&block.unwrap()).model.flows[0].steps.len(), 50);
    assert!(left_out.contains(&"11 arrows beyond the limit of a flow".to_owned()), "{left_out:?}");
}

#[test]
fn the_main_story_is_found_among_as_many_participants_as_a_diagram_holds() {
    let pairs: String = ('一'..).zip('가'..).take(9_900).flat_map(|(from, to)| [from, '-', '>', to, ';']).collect();
    assert_eq!(route(&format!("{pairs}a->>b;b->>c")), "a -> b -> c");
}

#[test]
fn a_diagram_is_found_also_in_a_list() {
    let text = "- One\n\n  ```mermaid\n  sequenceDiagram\n    a->>b: x\n  ```\n- Two";
    let end = diagram_end(text, "sequenceDiagram\n  a->>b: x\n").unwrap();
    assert_eq!(&text[end..], "\n- Two");
    assert!(diagram_end(text, "sequenceDiagram").is_none());
    assert!(diagram_end("```mermaid\nsequenceDiagram\n", "sequenceDiagram").is_none(), "nothing can follow an unclosed block");
}

fn diagram() -> impl Strategy<Value = String> {
    let id = "(order|orders|Orders|border|a|b|D|any|slo|in|flow|zone|service|my db|user|queue|a\\.py|a\\.csv|program|é|store[1-3]|\\$)";
    let alias = "(Orders|Web shop|of|[a-c \"“`(),→~>#]{0,6}|x{1001})";
    let statement = prop_oneof![
        4 => (id, "(->>|-->>|-\\)|--\\)|-x|//-)", id, "(x|poll|event|GET)").prop_map(|(from, arrow, to, text)| format!("{from}{arrow}{to}: {text}")),
        1 => ("(actor|participant)", id, alias).prop_map(|(keyword, id, alias)| format!("{keyword} {id} as {alias}")),
        1 => alias.prop_map(|title| format!("title {title}")),
    ];
    prop::collection::vec(statement, 0..20)
        .prop_map(|statements| format!("sequenceDiagram\nfirst->>second: x\nfirst->>order: x\n{}", statements.join("\n")))
}

proptest! {
    #[test]
    fn blocks_parse_beside_each_other(diagrams in prop::collection::vec(diagram(), 1..4), ticks: u32) {
        let mut text = "```architecture\ndatabase store1\nservice web \"Web shop\"\nweb -> store1, borders\n```\n".to_owned();
        for diagram in diagrams {
            let (before, mut read) = (parse_model(&text).model, syntax::read(&diagram).unwrap());
            let is_ticked = |index: &usize| *index == 1 || ticks >> (index % 32) & 1 == 1;
            let ticked: Vec<String> = (0..read.participants.len()).filter(is_ticked).map(|one| read.participants[one].id.clone()).collect();
            let choice = Choice { separate: Some(&ticked), ..BUY };
            let mut kinds = choice.kinds(&read, &choice::known_kinds(&read, &before));
            fold::fold(&mut read.messages, &mut kinds);
            let flows = before.flows.len();
            let Some(block) = convert(&diagram, choice, &text).unwrap().block else { continue };
            text = format!("{text}{block}\n");
            let parsed = parse_model(&text);
            prop_assert_eq!(parsed.problems, [], "{}", text);
            prop_assert_eq!(parsed.model.flows.len(), flows + 1);
            let flow = &parsed.model.flows[flows];
            prop_assert_eq!(flow.hops.len(), arrows::select(&read, &kinds).0.len(), "{}", text);
            prop_assert!(flow.name.starts_with("Buy"));
        }
    }

    #[test]
    fn a_flow_is_not_added_twice(calls in prop::collection::vec(("[a-d]", "(->>|-\\)|-->>)", "(b|c|The shop|data)"), 0..12)) {
        let calls: Vec<String> = calls.iter().map(|(from, arrow, to)| format!("{from}{arrow}{to}: x\n")).collect();
        let diagram = format!("user->>a: x\n{}", calls.concat());
        let block = converted(&diagram, "").block.unwrap();
        prop_assert_eq!(converted(&diagram, &block).block, None);
    }

    #[test]
    fn any_source_gives_a_valid_block_or_a_refusal(source in "(->>|--\\)|participant |create | as |@\\{|%%\\{|[ab:;#}\n é🦀\"-]){0,40}") {
        if let Ok(Conversion { block: Some(block), .. }) = convert(&format!("sequenceDiagram\n{source}"), Choice { flow: &source, separate: None }, "") {
            prop_assert_eq!(parse_model(&block).problems, []);
        }
    }
}
