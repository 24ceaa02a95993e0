//! Fuzz check that a sequence diagram gives a block that parses, adds one flow and changes no component of its text.

use architecture::parse::parse_model;
use architecture::sequence::{Conversion, Refusal, convert, find_diagram, lead};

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
        let end = find_diagram(&fenced, diagram).map(|place| place.end);
        assert!(end == Some(fenced.len()) || diagram.contains("```"), "{diagram}");
        match convert(diagram, "Buy", &text) {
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
    assert!(lead(&after.model, flow).first().is_some_and(|first| first.contains(flow.as_str())), "{text}");
}
