//! The links that the client of format 0090 left in `.quorum`.

use serde_json::{Value, json};
use sqlx::PgPool;

use super::older::play;
use super::{Checkout, FILE, SECTION, TEXT};
use crate::rest::fixture::World;

const STATE: &str = ".quorum/state.json";

/// Puts the link into that client's form, after `change`. That client recorded no commits.
async fn downgrade(checkout: &Checkout<'_>, change: impl FnOnce(&mut Value)) {
    let mut state: Value = serde_json::from_str(&checkout.laptop.read(STATE)).unwrap();
    let link = state["links"].as_array_mut().unwrap().last_mut().unwrap();
    change(link);
    let Value::Object(old) = link["history"].take() else { panic!("no history") };
    let describe =
        |version: &Value| json!({ "files": version["files"], "base": version["base"], "pulls": 1, "proposal": version["proposal"] });
    link["history"] = json!({
        "versions": old["versions"].as_array().unwrap().iter().map(describe).collect::<Vec<_>>(),
        "ahead": old["ahead"], "creation_times": old["creation_times"], "first_commit": old["mark"]["head"],
        "mark": { "entries": old["mark"]["entries"], "stamp": old["mark"]["stamp"], "moves": old["mark"]["moves"] },
    });
    checkout.laptop.write(STATE, state.to_string());
    sqlx::query("delete from committed_files").execute(&checkout.world.server.db).await.unwrap();
}

#[testkit::test(slow)]
async fn an_earlier_exchange_is_still_a_base(db: PgPool) {
    let world = World::new(db).await;
    for (steps, text) in
        [("vim stops>delays", SECTION.replace("stops", "delays")), ("git stash", SECTION.into()), ("I delete", String::new())]
    {
        let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, "I add; push").await;
        downgrade(&checkout, |_| {}).await;
        play(&checkout, &format!("{steps}; I twice>once; push")).await;
        assert_eq!(checkout.live().await, TEXT.replace("twice", "once") + &text, "{steps}");
    }
}

#[testkit::test(slow)]
async fn a_base_that_was_only_guessed_is_none(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "I add; push; clone").await;
    checkout.quorum("status").await;
    let guess = json!(TEXT.to_owned() + SECTION);
    downgrade(&checkout, |link| (link["base"], link["history"]["versions"][0]["base"]) = (guess.clone(), guess)).await;
    play(&checkout, "I twice>once; push").await;
    assert_eq!(checkout.live().await, TEXT.replace("twice", "once") + SECTION);
}
