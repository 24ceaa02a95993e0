//! A pushed file keeps its design through renames and clones, until it is unlinked.

use std::fs;

use serde_json::Value;
use sqlx::PgPool;

use super::older::play;
use super::{Checkout, FILE, SECTION, TEXT};
use crate::common::picture;
use crate::rest::fixture::World;

#[testkit::test(slow)]
async fn a_renamed_or_cloned_file_is_the_same_design_and_removes_nothing(db: PgPool) {
    let world = World::new(db).await;
    for (steps, file) in [
        ("they add; shallow", FILE),
        ("they add; git mv plan.md new.md", "new.md"),
        ("they add; git mv plan.md new.md; git reset", "new.md"),
        ("they add; pull; clone", FILE),
        ("I night>noon; push; I entries>rows; commit; they add; clone; format", FILE),
        ("they add; I Ledger>Journal; I One table>One\u{a0}table; git mv plan.md new.md; commit; clone", "new.md"),
    ] {
        let mut checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, steps).await;
        checkout.file = file.into();
        checkout.edit("twice", "once");
        let pushed = checkout.quorum("push").await;
        assert_eq!(pushed["proposal"]["id"], checkout.proposal, "{steps}: {pushed}");
        assert_eq!(checkout.live().await, checkout.laptop.read(file).replace(['\r', '\u{feff}'], "") + SECTION, "{steps}");
    }
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "I twice>once; commit; push; git switch old; I add; commit; push; git switch main; clone").await;
    assert_eq!(checkout.quorum("push").await["kept"], Value::Null, "the other branch's push has not undone this one's");

    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "I \nOne table holds the entries.\n>; commit; they night.>night.\n\nBackups run daily.; pull; push; clone; push").await;
    assert!(checkout.live().await.contains("Backups run daily."), "no commit had these words, so nobody has deleted them");
}

#[testkit::test(slow)]
async fn a_clone_keeps_what_the_first_push_had_beyond_the_commit(db: PgPool) {
    let world = World::new(db).await;
    let pushed = TEXT.replace("holds", "keeps") + SECTION;
    for (steps, is_merged, kept) in [
        ("clone", false, pushed.clone()),
        ("clone", true, pushed.clone()),
        ("git restore .; I night>noon; commit; clone", false, pushed.replace("night", "noon")),
        ("commit; I delete; commit; clone", false, pushed.replace(SECTION, "")),
    ] {
        let checkout = Checkout::new(&world, &[("spec.md", "# Spec\n\nMoney moves at once.\n")]).await;
        checkout.laptop.write(FILE, TEXT);
        assert!(checkout.git("add --all") && checkout.git_with(&["GIT_COMMITTER_DATE=2020-01-01T12:00:00Z"], "commit --amend --no-edit"));
        checkout.laptop.write(FILE, &pushed);
        let proposal = checkout.laptop.push(&[FILE]).await;
        if is_merged {
            world.approve_and_merge(&proposal).await;
        }
        play(&checkout, steps).await;
        checkout.edit("twice", "once");
        assert_eq!(checkout.proposed("push").await, kept.replace("twice", "once"), "{steps}");
    }
}

#[testkit::test(slow)]
async fn a_file_that_went_back_and_was_renamed_removes_nothing(db: PgPool) {
    let world = World::new(db).await;
    for steps in [
        "they add; they night>noon; pull; git restore .; I night>noon; git mv plan.md new.md",
        "they add; I night>noon; commit; pull; push; commit; clone; pull; git reset --hard HEAD~; git mv plan.md new.md",
        "I add; push; git restore .; git mv plan.md new.md; git reset",
    ] {
        let mut checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, steps).await;
        checkout.file = "new.md".into();
        checkout.edit("twice", "once");
        assert_eq!(checkout.quorum("push").await["behind"], true, "{steps}");
        assert_eq!(checkout.live().await, checkout.laptop.read("new.md") + SECTION, "{steps}");
    }
}

#[testkit::test(slow)]
async fn a_file_stays_left_out_through_a_committed_and_a_staged_rename(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[("docs/plan.md", TEXT)]).await;
    checkout.laptop.write("docs/notes.md", "# Notes of a meeting\n");
    checkout.laptop.write(".skips", r#"{ "docs/notes.md": { "action": "skip" } }"#);
    play(&checkout, "git add --all; commit").await;
    checkout.laptop.run(0, &["import", "payments", "docs", "--yes", "--corrections", ".skips"]).await;
    play(&checkout, "git mv docs plans; commit; git mv plans designs").await;
    checkout.laptop.run(0, &["import", "payments", "designs", "--yes"]).await;
    assert_eq!(checkout.designs().await.len(), 1);
}

#[testkit::test(slow)]
async fn another_file_with_the_same_name_is_another_design(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[("spec.md", SECTION)]).await;
    // Colleagues each keep a plan that git does not have.
    for text in [TEXT, "# Ledger\n\nAn index finds each word.\n"] {
        checkout.laptop.write(FILE, text);
        checkout.laptop.push(&[FILE]).await;
        checkout.git("clean -fdx .quorum");
    }
    checkout.laptop.write(FILE, TEXT.replace("twice", "once"));
    assert!(checkout.laptop.run(2, &["push", FILE]).await.contains("looks like D-2"));
    assert_eq!(checkout.quorum("push --design D-2").await["unproven"], true);
    assert_eq!(checkout.quorum("push --design D-2 --force").await["proposal"]["design"], 2);
    checkout.git("clean -fdx .quorum");
    assert_eq!(checkout.quorum("push --new").await["proposal"]["design"], 4);

    play(&checkout, "git add plan.md; commit; git mv plan.md done.md; commit").await;
    checkout.laptop.write(FILE, "# Ledger\n\nThe next plan begins here.\n");
    assert_eq!(checkout.quorum("push").await["proposal"]["design"], 5);
    assert!(checkout.laptop.run(0, &["push", "done.md"]).await.contains("D-4"));
}

#[testkit::test(slow)]
async fn joined_files_are_found_together_and_come_back_when_deleted(db: PgPool) {
    let (world, spec) = (World::new(db).await, "# Spec\n\nMoney moves at once.\n");
    let checkout = Checkout::new(&world, &[("spec.md", spec), (FILE, TEXT)]).await;
    play(&checkout, "git mv spec.md what.md; commit; clone; I twice>once; push; git mv what.md why.md; I once>never; push").await;
    assert_eq!(checkout.live().await, format!("{spec}\n{}", TEXT.replace("twice", "never")));
    fs::remove_file(checkout.laptop.0.path().join("why.md")).unwrap();
    checkout.laptop.run(0, &["pull", "why.md"]).await;
    assert_eq!(checkout.laptop.read("why.md"), spec);
    play(&checkout, "commit; clone").await;
    assert!(checkout.laptop.run(0, &["sync", "."]).await.contains("one of several files of D-1"));
    assert_eq!(checkout.designs().await.len(), 1);

    checkout.laptop.write("why.md", "PASSWORD=1234\n");
    assert_eq!(checkout.quorum("push").await["error"]["code"], "ambiguous", "a path from the server alone sends no file");
}

#[testkit::test(slow)]
async fn a_deleted_file_is_pulled_again_and_an_unlinked_one_is_free(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    for steps in ["they add; git rm plan.md; pull", "git clean -f plan.md; commit; clone; pull"] {
        play(&checkout, steps).await;
        assert_eq!(checkout.laptop.read(FILE), format!("{TEXT}{SECTION}"), "{steps}");
    }
    play(&checkout, "save; git add plan.md; commit").await;
    checkout.laptop.run(0, &["sync", "."]).await;
    checkout.laptop.run(0, &["unlink", FILE]).await;
    checkout.laptop.run(0, &["sync", "."]).await;
    assert_eq!(checkout.designs().await.len(), 1);
    assert_eq!(checkout.quorum("push").await["proposal"]["design"], 2);
    checkout.clone_anew("--quiet");
    assert!(checkout.laptop.run(0, &["sync", "."]).await.contains("It is now the file of D-2."));
}

#[testkit::test(slow)]
async fn a_push_takes_a_title_and_a_picture_but_no_conflict_markers(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    assert_eq!(checkout.quorum("push --title Books").await["changed"], true);
    world.approve_and_merge(&checkout.proposal).await;
    checkout.laptop.write("flow.png", picture(1));
    play(&checkout, "I night.>night. ![Flow](flow.png); push").await;
    assert_eq!(checkout.quorum("push --title Flow").await["proposal"]["title"], "Flow");
    assert_eq!(world.design("1").await["title"], "Books");

    checkout.laptop.write("flow.png", picture(2));
    assert_eq!(checkout.quorum("status").await["unpushed"], true);
    assert_eq!(checkout.quorum("send").await["error"]["code"], "unpushed");
    play(&checkout, "push; git add flow.png; commit; clone").await;
    assert_eq!(checkout.quorum("status").await["unpushed"], false);

    play(&checkout, "git switch old; I night>noon; commit; git switch main").await;
    assert!(!checkout.git("merge old"));
    let refused: Value = checkout.quorum("push").await;
    assert!(refused["error"]["detail"].as_str().unwrap().starts_with("plan.md:7 contains git conflict markers"), "{refused}");
}

#[testkit::test(slow)]
async fn a_clone_knows_the_design_of_a_long_file(db: PgPool) {
    let world = World::new(db).await;
    let text = format!("{TEXT}\n{}\n", "Nothing is lost. ".repeat(5_000).trim());
    let checkout = Checkout::new(&world, &[(FILE, &text)]).await;
    play(&checkout, "they add; clone").await;
    checkout.edit("twice", "once");
    let pushed = checkout.quorum("push").await;
    assert_eq!(pushed["proposal"]["id"], checkout.proposal, "{pushed}");
    assert_eq!(checkout.live().await, checkout.laptop.read(FILE) + SECTION);
}
