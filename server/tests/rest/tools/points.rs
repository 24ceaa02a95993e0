//! A program's comments: together, once, and taken back.

use api::threads::React;
use model::inbox::{InboxDetail, InboxReason};
use model::reaction::Reaction;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;
use sqlx::types::Json;

use super::{TEXT, assert_says};
use crate::common::mcp::call;
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

fn review() -> Value {
    json!([{ "quote": "twice", "body": "Why\r\nso?" }, { "quote": "One table", "replacement": "A log" }, { "body": "Short.", "kind": "praise" }])
}

async fn adas_notifications(world: &World) -> Vec<String> {
    let query = sqlx::query_as("select reason, detail from inbox where account = $1 and done_at is null and reason <> 'watched'");
    let rows: Vec<(String, Json<InboxDetail>)> = query.bind(world.ada.person.account.0).fetch_all(&world.server.db).await.unwrap();
    rows.iter().map(|(reason, detail)| detail.sentence(reason.parse::<InboxReason>().unwrap())).collect()
}

async fn withdraw(world: &World, who: &ApiClient, id: &str) -> Result<String, String> {
    call(&world.server, &who.token, "withdraw", json!({ "id": id })).await
}

#[testkit::test(slow)]
async fn several_comments_are_posted_all_or_none_and_once_with_one_notification(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    world.send(&id).await;
    let post = async |comments| call(&world.server, &world.bo.token, "comment", json!({ "proposal": "D-1", "comments": comments })).await;
    let refused = post(json!([review()[0], { "quote": "falcon", "body": "Why?" }])).await.unwrap_err();
    assert_says(&refused, &["Nothing was posted. Comment 2 of 2"]);
    assert_eq!(world.server.count_rows("threads").await, 0);

    let (one, other) = tokio::join!(post(review()), post(review()));
    assert_eq!((one.unwrap() + &other.unwrap()).matches("Posted before").count(), 3);
    let laptop = Laptop::with_token(&world, &world.bo.token).await;
    laptop.write("review.json", format!("\u{feff}{}\r\n", review()));
    assert_eq!(laptop.run(0, &["review", "D-1", "review.json"]).await.matches("Posted before").count(), 3);
    assert_says(&laptop.run(0, &["comment", "D-1", "--quote", "twice", "Why\nso?"]).await, &["Posted before"]);
    assert_eq!([world.server.count_rows("threads").await, world.server.count_rows("reviews").await], [3, 0]);
    assert_eq!(adas_notifications(&world).await, ["responded with 2 comments and 1 suggestion"]);

    let first = world.threads(&id).await.into_iter().find(|thread| thread["quote"] == "twice").unwrap();
    laptop.run(0, &["withdraw", "D-1", first["id"].as_str().unwrap()]).await;
    assert_eq!(adas_notifications(&world).await, ["responded with 1 comment and 1 suggestion"]);
    world.review(&id, 1, "approve").await.assert_ok();
    assert_eq!(adas_notifications(&world).await, ["approved revision 1 with 1 comment and 1 suggestion"]);
    let others = json!([{ "quote": "One table", "replacement": "A file" }, { "quote": "entries", "body": "Short.", "kind": "praise" }]);
    assert_eq!(post(others).await.unwrap().matches("Started").count(), 2);
}

#[testkit::test]
async fn a_reply_is_posted_once_and_taking_it_back_returns_the_turn(db: PgPool) {
    let world = World::new(db).await;
    let (agent, (_, id)) = (world.ada_with(Scope::Agent).await, world.create_design(TEXT).await);
    let thread = world.object(&id, "twice").await;
    let reply = async |who: &ApiClient, mut words: Value| {
        words["once"] = json!(true);
        let path = format!("/threads/{thread}/comments");
        let first: Value = who.post(&path, words.clone()).await.json();
        assert_eq!(who.post(&path, words).await.json::<Value>(), json!({ "id": first["id"], "repeated": true }));
        first["id"].as_str().unwrap().to_owned()
    };
    let (done, doubt) = (reply(&agent, json!({ "outcome": "done" })).await, reply(&world.bo, json!({ "body": "Where?" })).await);
    assert_says(&withdraw(&world, &agent, &done).await.unwrap_err(), &["you cannot take it back"]);
    for (who, reply, state) in [(&world.bo, &doubt, "answered"), (&agent, &done, "open")] {
        withdraw(&world, who, reply).await.unwrap();
        withdraw(&world, who, reply).await.unwrap_err();
        assert_eq!(world.threads(&id).await[0]["state"], state);
    }
    assert_eq!(world.server.count_rows("comments").await, 1);
    assert_says(&world.reader.get("/teams/payments/events").await.text, &["withdrawn"]);
}

#[testkit::test]
async fn what_a_person_has_taken_up_cannot_be_taken_back(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    for (who, action, field) in [
        (&world.ada, "threads/reply", ("body", "Because.")),
        (&world.ada, "threads/keep_reply", ("body", "Not sent yet.")),
        (&world.bo, "threads/reply", ("body", "I agree with my agent.")),
        (&world.bo, "threads/change_kind", ("kind", "blocking")),
        (&world.bo, "threads/resolve", ("resolved", "true")),
    ] {
        let thread: Value = world.bo.post(&format!("/proposals/{id}/threads"), json!({ "body": field.1 })).await.json();
        let thread = thread["id"].as_str().unwrap();
        assert_says(&withdraw(&world, &world.ada, thread).await.unwrap_err(), &["can only take back"]);
        who.person.rpc(action, &[("thread", thread), field]).await.assert_ok();
        assert_says(&withdraw(&world, &world.bo, thread).await.expect_err(action), &["already acted on this comment"]);
    }
    let objection = world.object(&id, "small").await;
    assert_says(&withdraw(&world, &world.bo, "1").await.unwrap_err(), &["id: copy the whole id from an earlier result."]);
    let lesser = world.server.create_token(&world.bo.person, world.team, Scope::Draft).await;
    assert_says(&call(&world.server, &lesser, "withdraw", json!({ "id": objection })).await.unwrap_err(), &["“write” scope"]);
    let thread = world.threads(&id).await.into_iter().find(|thread| thread["id"] == objection).unwrap();
    let comment = thread["comments"][0]["id"].as_str().unwrap().parse().unwrap();
    world.server.service.call(&world.ada.person.caller(), React { comment, reaction: Reaction::ThumbsUp, on: true }).await.unwrap();
    assert_says(&withdraw(&world, &world.bo, &objection).await.unwrap_err(), &["already acted on this comment"]);
    let old = world.object(&id, "twice").await;
    sqlx::query("update threads set created_at = created_at - interval '8 days'").execute(&world.server.db).await.unwrap();
    assert_says(&withdraw(&world, &world.bo, &old).await.unwrap_err(), &["over a week ago"]);
}

#[testkit::test(slow)]
async fn a_point_names_its_section_and_shows_its_paragraph(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(&format!("{TEXT}\r\n{0} middle {0}\r\n", "語".repeat(500))).await;
    for quote in ["One table", "middle"] {
        world.object(&id, quote).await;
    }
    let expected = ["line 8, in “The store”", "Paragraph:\n> It is small.\n> One table holds\n> the entries.\n\n", "> …語", "語…\n"];
    assert_says(&call(&world.server, &world.ada.token, "points", json!({ "proposal": "D-1" })).await.unwrap(), &expected);
    assert_says(&Laptop::new(&world).await.run(0, &["threads", "D-1"]).await, &expected);
}
