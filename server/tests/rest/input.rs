//! Unusual input from API clients: other encodings, whole files and unknown fields.

use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{TestResponse, mcp};
use crate::rest::fixture::World;

const DESIGNS: &str = "/teams/payments/designs";
const WINDOWS_1252: &[u8] = b"# Caf\xe9\n";

async fn import(world: &World, kind: &str, body: impl Into<reqwest::Body>) -> TestResponse {
    TestResponse::send(world.ada.request(Method::POST, DESIGNS).header("content-type", kind).body(body)).await
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[testkit::test]
async fn a_file_is_decoded_in_its_detected_or_declared_encoding(db: PgPool) {
    let world = World::new(db).await;
    for (kind, body) in [
        ("text/markdown", "# Café\n".into()),
        ("text/markdown; charset=windows-1252", WINDOWS_1252.to_vec()),
        ("text/markdown", utf16("# Café\n")),
        ("application/json", "\u{feff}{\"markdown\": \"# Café\\n\"}".into()),
    ] {
        let made: Value = import(&world, kind, body).await.json();
        let text = world.ada.get(&format!("/proposals/{}/text", made["proposal"]["id"].as_str().unwrap())).await.text;
        assert_eq!((text.as_str(), &made["warnings"]), ("# Café\n", &json!([])), "{kind}");
    }
}

#[testkit::test]
async fn unreadable_encodings_and_damaged_characters_are_reported(db: PgPool) {
    let world = World::new(db).await;
    for (kind, body, cause) in [
        ("text/markdown", WINDOWS_1252.to_vec(), "Windows-1252"),
        ("text/markdown; charset=klingon", WINDOWS_1252.to_vec(), "klingon"),
        ("application/json", b"{\"markdown\": \"Caf\xe9\"}".to_vec(), "Windows-1252"),
        ("application/json", utf16("{\"markdown\": \"Café\"}"), "UTF-16"),
    ] {
        let answer = import(&world, kind, body).await;
        assert!((400..500).contains(&answer.status) && answer.text.contains(cause), "{kind}: {}", answer.text);
    }
    let made: Value = world.ada.post(DESIGNS, json!({ "markdown": "# Ledger\n\nCaf\u{fffd}\n" })).await.json();
    assert!(made["warnings"][0].as_str().unwrap().contains("line 3"), "{made}");
}

#[testkit::test]
async fn the_size_limit_applies_to_the_text_and_not_its_json(db: PgPool) {
    let world = World::new(db).await;
    let body = format!("{{\"markdown\": \"{}\"}}", "\\u00e9".repeat(1 << 20));
    assert_eq!(import(&world, "application/json", body).await.status, 201);
}

#[testkit::test]
async fn unknown_parameters_are_reported_and_newer_endpoints_reject_them(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# Ledger\n").await;
    let made =
        world.ada.post(&format!("/proposals/{proposal}/close?dry"), json!({ "reason": "Later.", "titel": "Books", "a\r\nb": 1 })).await;
    let mut named: Vec<&str> = made.header("quorum-ignored").split(", ").collect();
    named.sort_unstable();
    assert_eq!((made.status, named), (204, vec!["a%0D%0Ab", "dry", "titel"]));
    assert_eq!(world.ada.get(&format!("{DESIGNS}?stat=accepted&search=a")).await.header("quorum-ignored"), "stat");
    assert_eq!(world.ada.get(&format!("{DESIGNS}?search=a")).await.header("quorum-ignored"), "");
    assert_eq!(world.ada.get(&format!("{DESIGNS}/1/proposals?stat=draft")).await.problem_code(), "invalid");
}

fn assert_refuses(answer: &TestResponse, name: &str) {
    assert_eq!(answer.status, 422, "{name}: {}", answer.text);
    assert_eq!(serde_json::from_str::<Value>(&answer.text).unwrap()["field"], name);
    assert_eq!(answer.header("quorum-ignored"), "");
}

#[testkit::test]
async fn an_unknown_name_creates_no_design(db: PgPool) {
    let world = World::new(db).await;
    let file = json!({ "path": "pay.md", "text": "# Pay\n", "fingerprint": "", "title": "Pay", "state": "proposed" });
    for name in ["restriced", "private"] {
        for (path, body) in [(DESIGNS, json!({ "markdown": "# Pay\n" })), ("/teams/payments/archive/designs", file.clone())] {
            assert_refuses(&world.ada.post(&format!("{path}?{name}=true"), body.clone()).await, name);
            let mut misspelt = body;
            misspelt[name] = true.into();
            assert_refuses(&world.ada.post(path, misspelt).await, name);
        }
        let raw = world.ada.request(Method::POST, &format!("{DESIGNS}?{name}=true")).header("content-type", "text/markdown");
        assert_refuses(&TestResponse::send(raw.body("# Pay\n")).await, name);
        let by_agent = mcp::call(&world.server, &world.ada.token, "create", json!({ "markdown": "# Pay\n", name: true })).await;
        assert!(by_agent.unwrap_err().contains(name));
    }
    assert_refuses(&world.ada.post("/teams/payments/archive/designs?restricted=true", file).await, "restricted");
    assert_eq!(world.ada.get(DESIGNS).await.json::<Value>()["items"], json!([]));

    let known = world.ada.post(&format!("{DESIGNS}?title=Other&restricted=true"), json!({ "markdown": "# Pay\n" })).await;
    assert_eq!((known.status, known.header("quorum-ignored")), (201, "title"));
    assert_eq!(known.json::<Value>()["restricted"], true);
}

#[testkit::test]
async fn an_unknown_name_passes_neither_gate(db: PgPool) {
    let world = World::new(db).await;
    world.approve_and_merge(&world.create_design("# Ledger\n").await.1).await;
    assert_eq!(world.design("1/gate?proposal=1").await["passes"], true);
    assert_refuses(&world.reader.get(&format!("{DESIGNS}/1/gate?proposals=2")).await, "proposals");
    let by_agent = mcp::call(&world.server, &world.reader.token, "gate", json!({ "name": "D-1", "proposal": 2 })).await;
    assert!(by_agent.unwrap_err().contains("proposal"));

    let texts = json!({ "title": "Fix a typo" });
    let ask = async |query: &str, body| world.reader.post(&format!("/teams/payments/gate{query}"), body).await;
    assert_eq!(ask("", json!({ "texts": texts, "requires_design": true })).await.json::<Value>()["passes"], false);
    assert_refuses(&ask("", json!({ "texts": texts, "require_design": true })).await, "require_design");
    assert_refuses(&ask("?requires_design=true", json!({ "texts": texts })).await, "requires_design");
    assert_refuses(&ask("", json!({ "texts": { "description": "Design: D-2" } })).await, "texts.description");
}

#[testkit::test]
async fn a_client_can_find_the_id_of_someone_elses_proposal(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n").await;
    world.send(&id).await;
    let listed: Value = world.reader.get(&format!("{DESIGNS}/1/proposals")).await.json();
    let item = &listed["items"][0];
    assert_eq!((&item["id"], &item["state"], &item["revision"]), (&json!(id), &json!("in_review"), &json!(1)));
    assert_eq!(world.reader.get(&format!("{DESIGNS}/1/gate")).await.json::<Value>()["proposals"][0]["id"], id);
}

#[testkit::test]
async fn the_body_cannot_replace_a_part_of_the_path(db: PgPool) {
    let world = World::new(db).await;
    let ((_, named), (_, other)) = (world.create_design("# One\n").await, world.create_design("# Two\n").await);
    let closed = world.ada.post(&format!("/proposals/{named}/close"), json!({ "proposal": other, "reason": "Later." })).await;
    assert_eq!((closed.status, closed.header("quorum-ignored")), (204, "proposal"));
    let reopen = async |id: &str| TestResponse::send(world.ada.request(Method::POST, &format!("/proposals/{id}/reopen"))).await.status;
    assert_eq!((reopen(&other).await, reopen(&named).await), (409, 204));
}

#[testkit::test]
async fn a_review_can_name_the_time_of_its_revision(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# One\n").await;
    let review = json!({ "revision": world.send(&proposal).await, "verdict": "approve", "sent": 1 });
    let refused = world.bo.post(&format!("/proposals/{proposal}/reviews"), review).await;
    assert!(refused.status == 409 && refused.text.contains("revision-lost"), "{}", refused.text);
}
