//! The commands on local files, run as the built binary. A browser test plays a whole round.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n";

#[testkit::test(slow)]
async fn the_same_sentence_changed_on_both_sides_loses_neither(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    laptop.write("a.md", TEXT);
    let id = laptop.push(&["a.md"]).await;
    let (mine, theirs) = (TEXT.replace("twice", "once"), TEXT.replace("twice", "thrice").replace("One table", "A log"));
    laptop.write("a.md", &mine);
    world.write(&id, &theirs).await;
    for command in ["push", "pull"] {
        let printed = laptop.run(1, &[command, "a.md"]).await;
        assert!(["## a.md:3", "written once.", "written thrice."].iter().all(|words| printed.contains(words)), "{printed}");
        assert_eq!((laptop.read("a.md"), world.text(&id).await), (mine.clone(), theirs.clone()));
    }
    assert!(laptop.run(2, &["send", "a.md"]).await.contains("Run “quorum push a.md” first."));
    laptop.run(0, &["pull", "a.md", "--keep", "mine"]).await;
    laptop.push(&["a.md"]).await;
    assert_eq!([laptop.read("a.md"), world.text(&id).await], [(); 2].map(|()| mine.replace("One table", "A log")));

    laptop.write("a.md", laptop.read("a.md").replace("once", "never"));
    world.write(&id, &theirs).await;
    laptop.run(1, &["pull", "a.md"]).await;
    laptop.run(0, &["pull", "a.md", "--keep", "theirs"]).await;
    assert_eq!(laptop.read("a.md"), theirs);
}

#[testkit::test(slow)]
async fn files_keep_their_format_and_make_no_false_changes(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    laptop.write("spec.md", TEXT);
    laptop.write("plan.md", "# Plan\n\nFirst this.\n");
    let id = laptop.push(&["spec.md", "plan.md"]).await;
    laptop.write("spec.md", format!("\u{feff}{}", TEXT.trim_end().replace('\n', "\r\n")));
    laptop.write("plan.md", "# Plan\n\nFirst this.");
    assert!(laptop.run(0, &["push", "plan.md"]).await.starts_with("Nothing to push."));
    world.write(&id, &format!("{}\n# Plan\n\nFirst that.\n", TEXT.replace("twice", "once"))).await;
    laptop.run(0, &["pull", "spec.md"]).await;
    assert_eq!(laptop.read("spec.md"), format!("\u{feff}{}", TEXT.replace("twice", "once").replace('\n', "\r\n")));
    assert_eq!(laptop.read("plan.md"), "# Plan\n\nFirst that.\n");
    assert!(laptop.run(0, &["push", "spec.md"]).await.starts_with("Nothing to push."));

    fs::write(laptop.0.path().join("plan.md"), b"caf\xe9").unwrap();
    assert!(laptop.run(2, &["push", "spec.md"]).await.contains("plan.md cannot be read: The file is not UTF-8"));
}

#[testkit::test(slow)]
async fn a_change_to_an_accepted_design_is_a_proposal_that_code_can_wait_for(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    world.approve_and_merge(&world.create_design(TEXT).await.1).await;
    laptop.write("other.md", "# Mine\n");
    laptop.run(2, &["pull", "other.md", "--from", "D-1"]).await;
    assert_eq!(laptop.read("other.md"), "# Mine\n");
    laptop.run(0, &["pull", "docs/a.md", "--from", "D-1"]).await;
    laptop.write("docs/a.md", TEXT.replace("twice", "once"));
    let id = laptop.push(&["docs/a.md"]).await;
    for (name, code) in [("D-1", 0), ("payments/D-1@v1", 0), ("D-1@v2", 1), ("D-1/P-1", 0), ("D-1/P-2", 1), ("D-1/P-3", 2)] {
        laptop.run(code, &["gate", name]).await;
    }
    laptop.run(3, &["wait", "docs/a.md", "--until", "merged", "--timeout", "1"]).await;
    world.approve_and_merge(&id).await;
    assert!(laptop.run(0, &["wait", "docs/a.md", "--until", "merged"]).await.contains("accepted as D-1@v2"));
    for (name, code) in [("D-1@v1", 1), ("D-1@v2", 0), ("D-1/P-2", 0)] {
        laptop.run(code, &["gate", name]).await;
    }
    assert_eq!(laptop.run_apart(&["show", "D-1@v1"]).await.0, TEXT);

    laptop.write("docs/a.md", TEXT.replace("twice", "never"));
    let id = laptop.push(&["docs/a.md"]).await;
    world.ada.post(&format!("/proposals/{id}/close"), json!({ "reason": "No." })).await.assert_ok();
    laptop.run(1, &["wait", "docs/a.md"]).await;
    laptop.write("docs/a.md", TEXT.replace("twice", "seldom"));
    assert!(laptop.run(2, &["push", "docs/a.md"]).await.contains("--design D-1"));
    let other: Value = world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "A log" })).await.json();
    world.write(other["id"].as_str().unwrap(), &TEXT.replace("twice", "once").replace("One table", "A log")).await;
    world.approve_and_merge(other["id"].as_str().unwrap()).await;
    let id = laptop.push(&["docs/a.md", "--design", "D-1"]).await;
    assert_eq!(world.text(&id).await, TEXT.replace("twice", "seldom").replace("One table", "A log"), "it undoes nothing accepted since");
    assert_eq!(laptop.push(&["docs/a.md", "--design", "D-1"]).await, id);
}

#[testkit::test(slow)]
async fn a_file_leaves_its_design_only_once_it_is_deleted(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    for name in ["a", "b", "c", "d"] {
        laptop.write(&format!("{name}.md"), format!("# {name}\n"));
    }
    let id = laptop.push(&["a.md", "b.md", "c.md"]).await;
    laptop.push(&["b.md", "a.md"]).await;
    assert!(laptop.run(2, &["push", "a.md", "d.md"]).await.contains("b.md belongs to this design too."));
    fs::remove_file(laptop.0.path().join("b.md")).unwrap();
    assert!(laptop.run(2, &["push", "a.md"]).await.contains("b.md cannot be read"));
    assert_eq!(world.text(&id).await, "# a\n\n# b\n\n# c\n");
    laptop.push(&["a.md", "c.md", "d.md"]).await;
    assert_eq!(world.text(&id).await, "# a\n\n# c\n\n# d\n");
}

#[testkit::test(slow)]
async fn a_push_that_got_no_answer_is_neither_lost_nor_repeated(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    for (file, has_arrived) in [("a.md", true), ("b.md", false)] {
        laptop.write(file, TEXT);
        let (id, first, second) =
            (laptop.push(&[file]).await, format!("{TEXT}\nIt starts in May.\n"), format!("{TEXT}\nNo date is set.\n"));
        if has_arrived {
            world.write(&id, &first).await;
        }
        let mut state: Value = serde_json::from_str(&laptop.read(".quorum/state.json")).unwrap();
        state["links"].as_array_mut().unwrap().last_mut().unwrap()["unconfirmed"] = json!(first);
        laptop.write(".quorum/state.json", state.to_string());
        laptop.run(2, &["send", file]).await;
        laptop.write(file, &second);
        laptop.push(&[file]).await;
        assert_eq!(world.text(&id).await, second);
    }
}

#[testkit::test(slow)]
async fn wait_returns_only_while_there_is_something_to_do(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    let (_, id) = world.create_design(TEXT).await;
    let wait = async |code| laptop.run(code, &["wait", "D-1/P-1", "--timeout", if code == 3 { "1" } else { "60" }]).await;
    world.send(&id).await;
    laptop.run(0, &["comment", "D-1", "A note of my own."]).await;
    wait(3).await;
    world.review(&id, 1, "comment").await.assert_ok();
    assert!(wait(0).await.contains("bo, via test commented on revision 1:\n> I looked."));
    wait(3).await;
    world.object(&id, "twice").await;
    world.review(&id, 1, "request_changes").await.assert_ok();
    assert!(wait(0).await.contains("## Point 1 · blocking · line 3"));
    laptop.run(0, &["reply", "1", "--wont-do", "It must be."]).await;
    wait(0).await;
    laptop.run(0, &["send", "D-1", "--to", "bo@example.org"]).await;
    wait(3).await;
}

#[testkit::test(slow)]
async fn points_have_their_line_in_the_file_and_stay_text(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    laptop.write("a.md", format!("{TEXT}\n![Flow](img/flow.png)\n"));
    assert!(laptop.run(0, &["push", "a.md"]).await.contains("The picture img/flow.png is not in this checkout"));
    laptop.run(0, &["comment", "a.md", "--quote", "One table", "Really \u{1b}[2J one?"]).await;
    laptop.run(0, &["suggest", "D-1", "--old", "twice", "--new", "once"]).await;
    laptop.write("a.md", format!("Two more\nlines.\n{}", laptop.read("a.md")));
    let printed = laptop.run(0, &["threads", "a.md"]).await;
    assert!(
        ["Point 1 · suggestion · a.md:5", "> + once", "Point 2 · question · a.md:7", "ada, via test"]
            .iter()
            .all(|words| printed.contains(words)),
        "{printed}"
    );
    assert!(!printed.contains('\u{1b}'));
    assert!(laptop.run(0, &["status", "a.md"]).await.ends_with("You have changes to push.\n"));
    assert!(laptop.run(0, &["search", "ledger"]).await.starts_with("- D-1 “Ledger” (proposed)"));
    assert_eq!(laptop.run(0, &["conflicts", "a.md"]).await, "There are no conflicts.\n");
    assert_eq!(serde_json::from_str::<Value>(&laptop.run(2, &["reply", "3", "Yes.", "--json"]).await).unwrap()["error"]["code"], "usage");
}

#[testkit::test(slow)]
async fn a_token_is_private_and_goes_only_to_its_own_server(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    assert_eq!(fs::metadata(laptop.0.path().join(".config/quorum/credentials.json")).unwrap().permissions().mode() & 0o777, 0o600);
    laptop.write("a.md", TEXT);
    laptop.push(&["a.md"]).await;
    // The same test server under another name stands in for a stranger's.
    laptop.write(".quorum/state.json", laptop.read(".quorum/state.json").replace("127.0.0.1", "localhost"));
    assert!(laptop.run(2, &["pull", "a.md", "--token", &world.ada.token]).await.contains("You are not logged in."));
    laptop.run(0, &["logout"]).await;
    assert!(laptop.run(2, &["list"]).await.contains("You are not logged in."));
    assert!(laptop.run(0, &["completions", "zsh"]).await.starts_with("#compdef quorum"));
}
