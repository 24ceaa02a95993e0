//! What `openapi.json` allows, the server accepts: requests with every field, variant and choice of each operation.

mod samples;

use serde_json::{Map, Value, json};
use server::web::rest::description;
use sqlx::PgPool;
use url::form_urlencoded;

use self::samples::Sampler;
use crate::common::{Server, ServerOptions, TestResponse};
use crate::integrations::fixture::{KEY, Receiver, integrations};
use crate::rest::fixture::{ApiClient, World};

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\n![Flow](flow.svg)\n";
const PICTURE: &str = r#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>"#;

/// By operation, the values that differ from those of the scene.
const VALUES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rest/schemas/values.json");

/// Makes a design in review, or an accepted one with a proposal, and returns the values that name its parts.
async fn scene(world: &World, admin: &ApiClient, is_accepted: bool) -> Value {
    let (number, mut proposal) = world.create_design(TEXT).await;
    if is_accepted {
        world.approve_and_merge(&proposal).await;
        proposal = world.propose(number).await;
    } else {
        world.send(&proposal).await;
    }
    let made = async |path: String, body: Value| admin.post(&path, body).await.json::<Value>()["id"].take();
    let thread = made(format!("/proposals/{proposal}/suggestions"), json!({ "old": "Every", "new": "Each" })).await;
    let comment = made(format!("/threads/{}/comments", plain(&thread)), json!({ "body": "Why?" })).await;
    let picture: Value = TestResponse::send(admin.request(reqwest::Method::POST, "/teams/payments/pictures").body(PICTURE)).await.json();
    let template = admin.get("/teams/payments/templates").await.json::<Value>()["items"][0].take();
    json!({
        "slug": "payments", "number": number, "id": proposal, "proposal": proposal, "thread": thread, "comment": comment,
        "reviewers": "bo@example.org", "who": "bo@example.org", "email": "bo@example.org", "person": world.ada.person.account,
        "address": "flow.svg", "picture": picture["address"], "url": picture["address"], "path": format!("docs/{number}.md"),
        "template": template["key"], "checklist": "api_change", "new": "once", "replacement": "once", "wait": 0, "due": "2099-01-31",
    })
}

/// Makes a design with a checklist, and returns the values that name its first question.
async fn question(admin: &ApiClient) -> Value {
    let made: Value = admin.post("/teams/payments/designs", json!({ "markdown": TEXT, "checklist": "api_change" })).await.json();
    let id = plain(&made["proposal"]["id"]);
    let asked: Value = admin.get(&format!("/proposals/{id}/questions")).await.json();
    json!({ "id": id, "question": asked["items"][0]["id"], "evidence": "Ledger" })
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Returns the schema of a whole request. It has no cursor, which only an answer can give.
fn request_schema(operation: &Value) -> Value {
    let parameters = |place: &str| {
        let here = operation["parameters"].as_array().into_iter().flatten().filter(|one| one["in"] == place && one["name"] != "after");
        json!({ "type": "object", "properties": here.map(|one| (plain(&one["name"]), one["schema"].clone())).collect::<Map<_, _>>() })
    };
    let body = operation.pointer("/requestBody/content/application~1json/schema").cloned().unwrap_or(json!({ "type": "null" }));
    json!({ "type": "object", "properties": { "path": parameters("path"), "query": parameters("query"), "body": body } })
}

/// Splits a request whose fields exclude each other, which only their descriptions say.
fn without_rivals(sample: Value) -> Vec<Value> {
    let without = |place: &str, name: &str| {
        let mut sample = sample.clone();
        sample[place].as_object_mut().unwrap().remove(name);
        sample
    };
    let mut rivals = [["query", "search"], ["version", "proposal"]].into_iter();
    match rivals.find(|pair| pair.iter().all(|name| sample["query"].get(name).is_some())) {
        Some(pair) => pair.map(|name| without("query", name)).into(),
        None if sample["body"].get("resolution").is_some_and(|choice| choice != "new") => vec![without("body", "text")],
        None if sample["body"].get("changes").is_some() && sample["body"]["outcome"] != "done" => vec![without("body", "changes")],
        // The scene has no risk to retire, and that answer would hide a refusal of the other fields.
        None if sample["body"].get("retire").is_some() => vec![without("body", "retire"), sample],
        None => vec![sample],
    }
}

async fn send(client: &ApiClient, (verb, path): (&str, &str), operation: &Value, sample: &Value) -> TestResponse {
    let pairs = |place: &str| sample[place].as_object().unwrap().iter().map(|(name, value)| (name, plain(value)));
    let path = pairs("path").fold(path.replace("/api/v1", ""), |path, (name, value)| path.replace(&format!("{{{name}}}"), &value));
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs("query")).finish();
    let request = client.request(verb.to_uppercase().parse().unwrap(), &format!("{path}?{query}"));
    let content = &operation["requestBody"]["content"];
    let request = if !sample["body"].is_null() {
        request.json(&sample["body"])
    } else if content["text/markdown"].is_object() {
        request.header("content-type", "text/markdown").header("if-match", client.get(&path).await.header("etag")).body(TEXT)
    } else if let Some(file) = content.get("application/octet-stream") {
        assert_eq!(file["schema"]["format"], "binary", "{path}");
        request.body(PICTURE)
    } else {
        request
    };
    TestResponse::send(request).await
}

#[testkit::test]
async fn a_request_made_from_each_schema_is_accepted(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() }).await;
    let (world, description, mut refused) = (World::on(server).await, description(), Vec::new());
    let (admin, receiver) = (world.admin().await, Receiver::start().await);
    let unchanged = scene(&world, &admin, true).await;
    let mut values: Value = serde_json::from_slice(&std::fs::read(VALUES).unwrap()).unwrap();
    values["add_hook"] = json!({ "url": receiver.url, "authorization": "" });
    let file = json!({ "path": "0012-ledger.md", "title": "Ledger", "state": "accepted", "text": TEXT, "fingerprint": "1" });
    admin.post("/teams/payments/archive/designs", file).await.assert_ok();
    values["answer_question"] = question(&admin).await;
    for (path, verbs) in description["paths"].as_object().unwrap() {
        for (verb, operation) in verbs.as_object().unwrap() {
            let is_shared = verb == "get" || path.contains("{slug}") && !path.contains("{number}");
            let mut known = if is_shared { unchanged.clone() } else { scene(&world, &admin, path.contains("{number}")).await };
            known.as_object_mut().unwrap().extend(values[plain(&operation["operationId"])].as_object().cloned().unwrap_or_default());
            let samples = Sampler { description: &description, known: &known }.samples("", &request_schema(operation));
            for sample in samples.into_iter().flat_map(without_rivals) {
                let answer = send(&admin, (verb, path), operation, &sample).await;
                // The request was understood if only the state of things stands against it.
                let is_documented = operation["responses"][answer.status.to_string()].is_object();
                if !is_documented || !matches!(answer.status, 200..300 | 404 | 409) {
                    refused.push(format!("{verb} {path} {sample}: {} {}", answer.status, answer.text));
                }
            }
        }
    }
    assert!(refused.is_empty(), "Give the field an enum or an example, or a value in schemas/values.json:\n{}", refused.join("\n"));
}
