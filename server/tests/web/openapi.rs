//! The API contract: `/api/v1/openapi.json` must match the `openapi.json` next to this file, so that it changes only on purpose.

use std::collections::BTreeSet;

use serde_json::{Map, Value};
use server::web::rest::description;
use sqlx::PgPool;

use crate::common::Server;

/// The last accepted description.
const ACCEPTED: &str = include_str!("openapi.json");

/// The command that accepts a new description.
const ACCEPT: &str = "cargo test --test server -- --ignored openapi::accept";

/// Formats JSON with sorted keys and one item per line, so that diffs are readable.
fn format_json(value: &Value) -> String {
    format!("{}\n", serde_json::to_string_pretty(&sorted(value)).expect("JSON"))
}

/// Sorts object keys, whose order otherwise depends on the types and on serde's features.
fn sorted(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let mut names: Vec<&String> = fields.keys().collect();
            names.sort();
            Value::Object(names.into_iter().map(|name| (name.clone(), sorted(&fields[name]))).collect())
        }
        Value::Array(items) => items.iter().map(sorted).collect(),
        other => other.clone(),
    }
}

/// Returns every operation with a name for messages.
fn operations(description: &Value) -> Vec<(String, Value)> {
    let of = |(path, verbs): (&String, &Value)| {
        let verbs = verbs.as_object().expect("verbs");
        verbs.iter().map(|(verb, operation)| (format!("{verb} {path}"), operation.clone())).collect::<Vec<_>>()
    };
    description["paths"].as_object().expect("paths").iter().flat_map(of).collect()
}

fn responses(operation: &Value) -> &Map<String, Value> {
    operation["responses"].as_object().expect("responses")
}

#[test]
fn the_description_matches_the_snapshot() {
    let now = format_json(&description());
    let line = now.lines().zip(ACCEPTED.lines()).position(|(now, then)| now != then).map_or(0, |line| line + 1);
    assert!(
        now == ACCEPTED,
        "The REST description has changed, first at line {line} of server/tests/web/openapi.json. API clients rely on it: \
         you may add fields and operations, but not rename or remove them. If the change is intended, accept it with\n\n    {ACCEPT}\n"
    );
}

#[test]
#[ignore = "accepts a new description, see above"]
fn accept() {
    std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/web/openapi.json"), format_json(&description())).expect("written");
}

#[testkit::test]
async fn the_server_serves_the_description(db: PgPool) {
    let server = Server::start(db).await;
    let answer = server.browser().get("/api/v1/openapi.json").await;
    assert_eq!(answer.header("content-type"), "application/json");
    assert_eq!(answer.json::<Value>(), description());
}

#[test]
fn every_operation_parameter_and_response_is_documented() {
    let description = description();
    let operations = operations(&description);
    assert!(operations.len() > 10, "{}", operations.len());
    // Generated clients use the ids as method names.
    let ids: BTreeSet<&str> = operations.iter().filter_map(|(_, operation)| operation["operationId"].as_str()).collect();
    assert_eq!(ids.len(), operations.len(), "each has an id of its own: {ids:?}");
    for (name, operation) in operations {
        assert!(operation["tags"].as_array().is_some_and(|tags| tags.len() == 1), "{name} belongs to no noun");
        assert!(operation["summary"].as_str().is_some_and(|summary| !summary.is_empty()), "{name} has no summary");
        for parameter in operation["parameters"].as_array().into_iter().flatten() {
            assert!(parameter["description"].as_str().is_some_and(|text| !text.is_empty()), "{name}: {} says nothing", parameter["name"]);
        }
        for (status, response) in responses(&operation) {
            assert!(response["description"].as_str().is_some_and(|text| !text.is_empty()), "{name}: {status} says nothing");
        }
        assert_eq!(responses(&operation).keys().filter(|status| status.starts_with('2')).count(), 1, "{name}");
    }
}

#[test]
fn every_operation_documents_its_errors_as_problem_details() {
    for (name, operation) in operations(&description()) {
        let mut wanted = vec!["401", "503"];
        if name.contains('{') {
            wanted.push("404");
        }
        if name.contains("{slug}/designs") && name.starts_with("get") && !name.ends_with("/text") && !name.ends_with("/gate") {
            wanted.push("422");
        }
        if operation["requestBody"].is_object() {
            wanted.extend(["403", "413", "422"]);
        }
        if operation["requestBody"]["content"]["application/json"].is_object() {
            wanted.extend(["400", "415"]);
        }
        for status in wanted {
            assert!(responses(&operation).contains_key(status), "{name} does not say what {status} means");
        }
        for (status, response) in responses(&operation).iter().filter(|(status, _)| !status.starts_with('2')) {
            let schema = &response["content"]["application/problem+json"]["schema"]["$ref"];
            assert_eq!(schema, "#/components/schemas/ProblemDetails", "{name}: {status} is no problem's details");
        }
    }
}
