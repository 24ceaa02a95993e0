//! People stay in charge: what an `agent` token can do in its own proposal, and how everything by token says so.

use api::threads::DiffPoints;
use model::policy::Policy;
use model::revision::ComparisonSide;
use model::role::Role;
use model::thread::CarriedChange;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::set_policy;

use crate::common::yjs::Client;
use crate::common::{TestResponse, mcp};
use crate::rest::fixture::{ApiClient, World};

mod rounds;

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n";

#[testkit::test]
async fn an_agent_answers_and_sends_but_never_resolves_approves_or_merges(db: PgPool) {
    let world = World::new(db).await;
    let (agent, (_, id)) = (world.ada_with(Scope::Agent).await, world.create_design(TEXT).await);
    let of = |rest: &str| format!("/proposals/{id}/{rest}");
    assert_eq!(world.ada_with(Scope::Draft).await.post(&of("revisions"), json!({})).await.status, 403);
    agent.post(&of("revisions"), json!({ "reviewers": ["bo@example.org"] })).await.assert_ok();
    let point = world.object(&id, "twice").await;
    let suggestion: Value = world.bo.post(&of("suggestions"), json!({ "old": "One table", "new": "A log" })).await.json();
    let suggestion = suggestion["id"].as_str().unwrap();
    let edition = world.threads(&id).await[1]["suggestion"]["edition"].clone();

    assert_eq!(agent.post(&format!("/threads/{suggestion}/reject"), json!({ "edition": edition })).await.status, 403);
    mcp::call(&world.server, &agent.token, "answer", json!({ "thread": suggestion, "accept": edition })).await.unwrap();
    mcp::call(&world.server, &agent.token, "answer", json!({ "thread": point, "outcome": "done" })).await.unwrap();
    assert_eq!(agent.post(&format!("/threads/{point}/comments"), json!({ "outcome": "agreed" })).await.status, 422);
    for author in [&agent, &world.ada] {
        assert_eq!(author.post(&format!("/threads/{point}/resolve"), json!({ "resolved": true })).await.status, 403);
    }
    agent.post(&of("revisions"), json!({})).await.assert_ok();
    assert_eq!(world.text(&id).await, TEXT.replace("One table", "A log"));
    assert_eq!(world.threads(&id).await.iter().map(|thread| thread["state"].clone()).collect::<Vec<_>>(), ["answered", "answered"]);

    let reviewer = ApiClient::new(&world.server, world.team, "di", Role::Admin, Scope::Agent).await;
    assert_eq!(reviewer.post(&of("reviews"), json!({ "revision": 2, "verdict": "approve" })).await.status, 403);
    world.bo.post(&of("reviews"), json!({ "revision": 2, "verdict": "approve", "resolve_own": true })).await.assert_ok();
    assert_eq!(agent.get(&of("gate")).await.json::<Value>()["met"], true);
    for client in [&agent, &reviewer] {
        assert_eq!(client.post(&of("merge"), json!({ "revision": 2 })).await.status, 403);
        let page = world.server.browser().request_without_origin(Method::POST, "/rpc/proposals/merge").bearer_auth(&client.token);
        assert_eq!(TestResponse::send(page.form(&[("proposal", id.as_str()), ("revision", "2")])).await.status, 401);
    }
    world.merge(&id, 2).await.assert_ok();
}

#[testkit::test]
async fn an_agent_names_the_changes_of_its_answer_and_reads_who_is_awaited(db: PgPool) {
    let world = World::new(db).await;
    let (agent, (design, id)) = (world.ada_with(Scope::Agent).await, world.create_design(TEXT).await);
    let call = async |tool, arguments| mcp::call(&world.server, &agent.token, tool, arguments).await;
    world.send(&id).await;
    let (point, name) = (world.object(&id, "twice").await, format!("D-{design}/P-1"));
    let edits = json!([{ "old": "the entries.", "new": "the entries. Each zone has a copy. A zone is a building." }]);
    call("edit", json!({ "proposal": name, "edits": edits })).await.unwrap();

    let refused = call("answer", json!({ "thread": point, "outcome": "done", "changes": ["zone"] })).await.unwrap_err();
    assert!(refused.contains("“Each zone has a copy.”, “A zone is a building.”"), "{refused}");
    for quote in ["has a copy", "Each zone"] {
        call("answer", json!({ "thread": point, "outcome": "done", "changes": [quote] })).await.unwrap();
    }
    assert_eq!(world.threads(&id).await[0]["comments"].as_array().unwrap().len(), 2, "the same answer is posted once");
    let di = ApiClient::new(&world.server, world.team, "di", Role::Editor, Scope::Write).await;
    call("send", json!({ "proposal": name, "to": ["bo@example.org", "di@example.org"] })).await.unwrap();
    let diffs = DiffPoints { proposal: id.parse().unwrap(), to: ComparisonSide::Revision(2), threads: vec![point.parse().unwrap()] };
    let diff = world.server.service.call(&world.bo.person.caller(), diffs).await.unwrap().remove(0);
    assert!(matches!(&diff.carried[..], [CarriedChange::Shown { html, .. }] if html == "<ins>Each zone has a copy.</ins>"), "{diff:?}");

    world
        .bo
        .post(&format!("/proposals/{id}/reviews"), json!({ "revision": 2, "verdict": "approve", "resolve_own": true }))
        .await
        .assert_ok();
    let proposal: Value = agent.get(&format!("/proposals/{id}")).await.json();
    assert_eq!((&proposal["status"], &proposal["awaited"][0]["id"]), (&json!("ready"), &json!(di.person.account)));
    let turn = call("turn", json!({ "proposal": name })).await.unwrap();
    assert!(turn.contains("ready, revision 2. Still awaited: di."), "{turn}");
    world.merge(&id, 2).await.assert_ok();
}

#[testkit::test]
async fn a_review_by_an_agent_resolves_none_of_its_persons_points(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    world.send(&id).await;
    world.object(&id, "twice").await;
    let token = world.server.create_token(&world.bo.person, world.team, Scope::Agent).await;
    let request =
        world.server.browser().request_without_origin(Method::POST, &format!("/api/v1/proposals/{id}/reviews")).bearer_auth(token);
    TestResponse::send(request.json(&json!({ "revision": 1, "verdict": "comment", "summary": "Fine.", "resolve_own": true }))).await;
    assert_eq!(world.threads(&id).await[0]["state"], "open");
}

#[testkit::test]
async fn what_came_by_a_token_says_so(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    world.send(&id).await;
    let point = world.object(&id, "twice").await;
    world.ada.person.rpc("threads/reply", &[("thread", &point), ("body", "By hand.")]).await.assert_ok();
    let comments = world.threads(&id).await[0]["comments"].clone();
    assert_eq!([&comments[0]["by"]["via"], &comments[1]["by"]["via"]], [&json!("test"), &Value::Null]);
    let edit = async |client: &ApiClient, comment: &Value| {
        let path = format!("/comments/{}", comment["id"].as_str().unwrap());
        TestResponse::send(client.request(Method::PATCH, &path).json(&json!({ "body": "Other words." }))).await.status
    };
    assert_eq!([edit(&world.bo, &comments[0]).await, edit(&world.ada, &comments[1]).await], [204, 403]);

    world.bo.post(&format!("/threads/{point}/resolve"), json!({ "resolved": true })).await.assert_ok();
    world.approve_and_merge(&id).await;
    for (path, person) in [
        (format!("/proposals/{id}"), "/revisions/0/by"),
        ("/teams/payments/designs/1/history".into(), "/items/0/by"),
        ("/teams/payments/designs/1/decisions/1".into(), "/by"),
        ("/teams/payments/designs/1/decisions/1".into(), "/votes/0/by"),
        ("/teams/payments/designs/1/decisions/1".into(), "/authors/0"),
    ] {
        assert_eq!(world.reader.get(&path).await.json::<Value>().pointer(person).unwrap()["via"], "test", "{path}{person}");
    }
}

#[testkit::test]
async fn a_team_can_require_approvals_from_a_browser(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    let revision = world.send(&id).await;
    world.review(&id, revision, "approve").await.assert_ok();
    let admin = world.server.create_member(world.team, "root", Role::Admin).await;
    let policy = Policy { browser_approvals: Some(true), ..Policy::default() };
    world.server.service.call(&admin.caller(), set_policy("payments", policy)).await.unwrap();
    assert_eq!(world.merge(&id, revision).await.problem_code(), "gate-not-met", "an earlier approval by token no longer counts");
    assert_eq!(world.review(&id, revision, "approve").await.problem_code(), "needs-browser");
    let approval = [("proposal", id.as_str()), ("revision", "1"), ("verdict", "approve"), ("summary", "")];
    world.bo.person.rpc("reviews/submit", &approval).await.assert_ok();
    world.merge(&id, revision).await.assert_ok();
}

#[testkit::test]
async fn a_machines_approval_counts_only_once_an_admin_allows_it(db: PgPool) {
    let world = World::new(db).await;
    sqlx::query("update accounts set kind = 'machine' where name = 'bo'").execute(&world.server.db).await.unwrap();
    let (_, id) = world.create_design(TEXT).await;
    let revision = world.send(&id).await;
    world.review(&id, revision, "approve").await.assert_ok();
    assert_eq!(world.merge(&id, revision).await.problem_code(), "gate-not-met");
    let admin = world.server.create_member(world.team, "root", Role::Admin).await;
    admin.rpc("teams/change_policy", &[("team", "payments"), ("machine_approvals", "true")]).await.assert_ok();
    assert_eq!(world.reader.get("/teams/payments/rules").await.json::<Value>()["machine_approvals"], true);
    world.merge(&id, revision).await.assert_ok();
}

#[testkit::test]
async fn an_admin_token_is_only_for_an_admin_and_ends_with_the_role(db: PgPool) {
    let world = World::new(db).await;
    assert!(world.server.service.issue_token(world.ada.person.account, world.team, "mine", Scope::Admin, None).await.is_err());
    let admin = ApiClient::new(&world.server, world.team, "root", Role::Admin, Scope::Admin).await;
    admin.get("/me").await.assert_ok();
    sqlx::query("update members set role = 'editor'").execute(&world.server.db).await.unwrap();
    assert_eq!(admin.get("/me").await.status, 401);
}

#[testkit::test]
async fn a_repeated_request_with_its_key_creates_nothing(db: PgPool) {
    let world = World::new(db).await;
    let create = async |markdown: &str| {
        let request = world.ada.request(Method::POST, "/teams/payments/designs").header("idempotency-key", "one");
        TestResponse::send(request.json(&json!({ "markdown": markdown }))).await
    };
    assert_eq!(create("\0").await.status, 422, "a refusal leaves the key free");
    let (first, second) = (create(TEXT).await, create(TEXT).await);
    assert_eq!((second.status, second.text), (201, first.text));
    assert_eq!(create("# Other\n").await.status, 422);
    assert_eq!(world.server.count_rows("designs").await, 1);
}

#[testkit::test]
async fn an_agents_words_are_marked_by_rest_and_by_socket(db: PgPool) {
    use tokio_tungstenite::tungstenite::client::IntoClientRequest;

    let world = World::new(db).await;
    let (design, id) = world.create_design(TEXT).await;
    let (by_rest, by_socket) = (world.ada_with(Scope::Agent).await, world.ada_with(Scope::Agent).await);
    let name = async |token: &str, name: &str| {
        let rename = sqlx::query("update tokens set name = $2 where token_hash = sha256($1)").bind(token.as_bytes()).bind(name);
        assert_eq!(rename.execute(&world.server.db).await.unwrap().rows_affected(), 1);
    };
    name(&by_rest.token, "script").await;
    name(&by_socket.token, "co-writer").await;
    let edits = json!({ "edits": [{ "old": "twice", "new": "three times" }] });
    TestResponse::send(by_rest.request(Method::PATCH, &format!("/proposals/{id}/text")).json(&edits)).await.assert_ok();
    let mut request = format!("{}/sync/{id}?acks=1", world.server.url.replace("http", "ws")).into_client_request().unwrap();
    request.headers_mut().insert("authorization", format!("Bearer {}", by_socket.token).parse().unwrap());
    let mut writer = Client::connect(request, yrs::Doc::with_client_id(77)).await;
    for words in ["One. ", "Two. "] {
        writer.insert(0, words).await;
        writer.wait_saved().await;
    }

    let clients: Vec<i64> =
        sqlx::query_scalar("select client from contributions order by first_seq").fetch_all(&world.server.db).await.unwrap();
    let passage: Vec<Value> = clients[1..].iter().map(|client| json!({ "client": client, "units": 1 })).collect();
    let browser = world.server.signed_in_browser(world.bo.person.account).await;
    let asked = browser.request(Method::POST, "/rpc/timeline/who_wrote").json(&json!({ "proposal": id, "passage": passage }));
    let authors: Vec<Value> = TestResponse::send(asked).await.json();
    assert_eq!(authors.iter().map(|part| &part["who"]["via"]).collect::<Vec<_>>(), ["script", "co-writer"]);
    let history: Value = world.reader.get(&format!("/teams/payments/designs/{design}/history")).await.json();
    let edits = history["items"].as_array().unwrap().iter().filter(|item| item["what"] == "changed the text");
    assert_eq!(edits.map(|item| &item["by"]["via"]).collect::<Vec<_>>(), ["co-writer", "script"]);
}

#[testkit::test]
async fn an_agent_that_reads_a_withdrawn_design_learns_that_first(db: PgPool) {
    let world = World::new(db).await;
    let (design, id) = world.create_design(TEXT).await;
    world.approve_and_merge(&id).await;
    let amendment = world.propose(design).await;
    let path = format!("/teams/payments/designs/{design}");
    world.ada.post(&format!("{path}/state"), json!({ "state": "withdrawn", "reason": "Events were lost." })).await.assert_ok();

    for rest in ["", "/standing", "/decisions/1"] {
        let standing = world.reader.get(&format!("{path}{rest}")).await.json::<Value>()["standing"].take();
        assert_eq!((&standing["label"], &standing["end"]["reason"]), (&json!("Withdrawn"), &json!("Events were lost.")), "{rest}");
    }
    assert_eq!(world.reader.get(&format!("/proposals/{amendment}")).await.json::<Value>()["paused"], true);
    let call = async |tool, arguments| mcp::call(&world.server, &world.reader.token, tool, arguments).await.unwrap();
    for (tool, arguments, start) in [
        ("read", json!({ "name": "D-1" }), "D-1 “Ledger” is withdrawn"),
        ("decision", json!({ "name": "D-1@v1" }), "D-1 no longer holds"),
        ("find", json!({ "query": "payment" }), "- D-1 “Ledger” (withdrawn)\n  > no longer holds: Withdrawn on "),
    ] {
        let text = call(tool, arguments).await;
        assert!(text.starts_with(start) && text.contains("Events were lost."), "{text}");
    }
    let turn = call("turn", json!({ "proposal": "D-1/P-2", "until_merged": true, "wait": 50 })).await;
    assert!(turn.starts_with("The review is paused"), "{turn}");
}
