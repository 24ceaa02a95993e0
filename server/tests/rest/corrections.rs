//! A second `quorum import` corrects the designs of the first.

use serde_json::json;
use sqlx::PgPool;

use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

#[testkit::test(slow)]
async fn a_second_import_shows_and_applies_corrections_once(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    for (number, status) in [(1, "Accepted"), (2, "Frobbed"), (3, "Accepted"), (4, "Accepted"), (5, "Accepted")] {
        laptop.write(&format!("old/{number}-x.md"), format!("\u{feff}# Plan\r\n\r\nStatus:\u{a0}{status}\r\n\r\nStep {number}.\r\n"));
    }
    laptop.run(0, &["import", "payments", "old", "--yes"]).await;
    laptop.write("old/6-x.md", "# Later\n\nStatus: Accepted\n");
    let fixes =
        json!({ "1-x.md": { "title": "Books", "state": "rejected" }, "3-x.md": { "undo": true }, "4-x.md": { "successor": "6-x.md" } });
    laptop.write("fix.json", format!("\u{feff}{fixes}\r\n"));
    let command = ["import", "payments", "old", "--corrections", "fix.json", "--status", "frobbed=accepted", "--yes"];

    let preview = laptop.run(0, &command[..7]).await;
    for words in ["from accepted to rejected", "from draft to accepted", "from none to D-6", "undone", "Corrections: 4."] {
        assert!(preview.contains(words), "{preview}");
    }
    assert_eq!(world.design("1").await["title"], "Plan");
    laptop.run(0, &command).await;
    for (design, code) in [("D-1", 1), ("D-2", 0), ("D-3", 1), ("D-4", 1), ("D-5", 0)] {
        laptop.run(code, &["gate", &format!("payments/{design}")]).await;
    }
    let again = laptop.run(0, &command).await;
    assert!(again.contains("Unchanged: 6.") && !again.contains("orrect"), "{again}");
    laptop.run(0, &["export", "payments", "new"]).await;
    let index = laptop.read("new/README.md");
    assert!(index.contains("[Books](1-x.md) | Rejected |  |") && index.contains("(3-x.md) | Archived | [v1]"), "{index}");

    world.propose(5).await;
    laptop.write("fix.json", json!({ "5-x.md": { "state": "rejected" }, "1-x.md": { "number": 9, "title": "Journal" } }).to_string());
    let refused = Laptop::new(&world).await;
    refused.write("old/1-x.md", laptop.read("old/1-x.md"));
    refused.write("fix.json", r#"{"1-x.md": {"state": "accepted"}}"#);
    assert!(refused.run(0, &command[..5]).await.contains("an admin's token"));
    let said = laptop.run(1, &command).await;
    assert!(said.contains("It has a later proposal") && said.contains("keeps its number"), "{said}");
    assert_eq!((&world.design("5").await["state"], &world.design("1").await["title"]), (&json!("accepted"), &json!("Journal")));
}

#[testkit::test(slow)]
async fn a_repeated_answer_accepts_nothing_that_people_have_sent_or_reopened_since(db: PgPool) {
    let world = World::new(db).await;
    let (laptop, colleague) = (Laptop::with_token(&world, &world.admin().await.token).await, Laptop::new(&world).await);
    let command = ["import", "payments", "old", "--yes", "--status", "none=accepted"];
    laptop.write("old/1-x.md", "# Books\n\nOne table.\n");
    laptop.run(0, &["import", "payments", "old", "--yes", "--status", "none=rejected"]).await;
    world.ada.post(&format!("/proposals/{}/reopen", world.newest(1).await), json!({})).await;
    laptop.write("old/2-y.md", "# Cache\n\nIt forgets.\n");
    colleague.write("old/2-y.md", laptop.read("old/2-y.md"));
    colleague.run(0, &command[..4]).await;
    let said = laptop.run(1, &command).await;
    assert!(said.contains("was set in Quorum") && said.contains("Another account") && said.contains("Not corrected: 2."), "{said}");
}
