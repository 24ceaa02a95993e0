//! Fuzz check that observed calls give a block that parses, has every call of its file, and takes no name for a statement.

use architecture::parse::parse_model;
use serde_json::{Value, json};

const OTHER_DESIGN: &str = "```architecture\ndatabase orders postgres\nqueue events\nflow \"GET /\" web -> orders, web ~> events ~> mailer";

/// Few mutations leave JSON valid, so the input is also read as a span on each line.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    check_file(bytes);
    check_file(String::from_utf8_lossy(bytes).lines().filter_map(batch).collect::<String>().as_bytes());
}

/// Reads `1213|web|GET /|key=value`. The digits are the ids of its trace, itself and its parent, and its kind.
fn batch(line: &str) -> Option<String> {
    let mut fields = line.split('|');
    let (&[trace, id, parent, kind], service, name) = (fields.next()?.as_bytes().first_chunk::<4>()?, fields.next()?, fields.next()?);
    let [trace, id, parent] = [trace, id, parent].map(char::from);
    let attribute = |(key, text): (&str, &str)| json!({ "key": key, "value": { "stringValue": text } });
    let attributes: Value = fields.filter_map(|field| field.split_once('=')).map(attribute).collect();
    let span = json!({ "traceId": trace, "spanId": id, "parentSpanId": parent, "kind": kind % 6, "name": name, "attributes": attributes });
    let resource = json!({ "attributes": [attribute(("service.name", service))] });
    Some(json!({ "resourceSpans": [{ "resource": resource, "scopeSpans": [{ "spans": [span] }] }] }).to_string())
}

fn check_file(file: &[u8]) {
    let Ok(seen) = observed::read(file) else { return };
    let block = observed::to_block(&seen).expect("so short a file fits in a model");
    let is_unsafe = |letter: char| letter == '<' || letter.is_control() && letter != '\n';
    assert!(block.matches('`').count() == 6 && !block.contains(is_unsafe), "{block}");
    let parsed = parse_model(&block);
    assert!(parsed.problems.is_empty(), "{block}{:?}", parsed.problems);
    assert!(parsed.model.components.iter().all(|one| !one.notes.is_implied && one.notes.values.is_empty()), "{block}");
    let verdict = observed::check(&parsed.model, &seen, &[]);
    assert!(verdict.findings.is_empty() && verdict.unpaired_names.is_empty(), "{block}{verdict:?}");
    for finding in observed::check(&parse_model(OTHER_DESIGN).model, &seen, &[]).findings {
        assert!(finding.traces.is_none_or(|traces| (1..=traces).contains(&finding.count)), "{finding:?}");
    }
}
