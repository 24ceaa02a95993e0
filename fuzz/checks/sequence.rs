//! Fuzz check that a sequence diagram gives a block that parses, adds one flow and changes no component of its text.

use architecture::parse::parse_model;
use architecture::sequence::{Choice, Conversion, Refusal, convert, diagram_end};

const START: &str = "```architecture\ndatabase orders\nservice web \"Web shop\"\nweb -> orders, stock\nweb ~> mailer\n```\n";

/// A zero byte ends each diagram, and all are added to one text.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let mut text = START.to_owned();
    // So few stay far below the limits of a model.
    for diagram in String::from_utf8_lossy(bytes).split('\0').take(3) {
        let fenced = format!("```mermaid\n{diagram}\n```");
        let end = diagram_end(&fenced, diagram);
        assert!(end == Some(fenced.len()) || diagram.contains("```"), "{diagram}");
        let as_drawn = Choice { flow: "Buy", separate: None };
        let chosen = convert(diagram, as_drawn, &text).and_then(|Conversion { candidates, .. }| {
            // The length decides the ticks, so that the fuzzer varies them too.
            let ticked: Vec<String> = candidates.into_iter().rev().step_by(1 + diagram.len() % 3).map(|one| one.id).collect();
            convert(diagram, Choice { separate: Some(ticked.as_slice()), ..as_drawn }, &text)
        });
        match chosen {
            Ok(conversion) => add(&mut text, &conversion),
            Err(refusal) => assert_ne!(refusal, Refusal::DoesNotFit, "{text}{diagram}"),
        }
    }
}

fn add(text: &mut String, Conversion { block, flow, .. }: &Conversion) {
    let before = parse_model(text).model;
    text.extend([block.as_deref().unwrap_or_default(), "\n"]);
    let after = parse_model(text);
    assert!(after.problems.is_empty(), "{text}{:?}", after.problems);
    assert_eq!(after.model.flows.len(), before.flows.len() + usize::from(block.is_some()), "{text}");
    for old in &before.components {
        assert!(after.model.components.iter().any(|new| (&new.name, new.kind, &new.label) == (&old.name, old.kind, &old.label)), "{text}");
    }
    assert!(after.model.elements().all(|one| after.model.notes(one).values.is_empty()), "a name became a property: {text}");
    assert!(after.model.flows.iter().any(|one| one.name == *flow), "{text}");
}
