//! A push deletes only from a base that it can prove.

use std::fs;

use sqlx::PgPool;

use super::older::play;
use super::{Checkout, FILE, SECTION, TEXT};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const SIGNED: &str = "# Ledger\n\nAll entries are signed.\n";
const AHEAD: &str = "2099-01-01T12:00:00Z";
const BEHIND: &str = "2001-01-01T12:00:00Z";

/// Returns a checkout in which the file is committed at `date`, and not pushed yet.
async fn committed<'a>(world: &'a World, date: &str) -> Checkout<'a> {
    let checkout = Checkout::new(world, &[("spec.md", "# Spec\n\nMoney moves at once.\n")]).await;
    checkout.laptop.write(FILE, TEXT);
    commit_at(&checkout, date);
    checkout
}

fn commit_at(checkout: &Checkout<'_>, date: &str) {
    let settings = ["AUTHOR", "COMMITTER"].map(|who| format!("GIT_{who}_DATE={date}"));
    assert!(checkout.git("add --all") && checkout.git_with(&[&settings[0], &settings[1]], "commit -m Plan"));
}

#[testkit::test(slow)]
async fn a_clone_keeps_what_was_pushed_without_a_commit_whatever_became_of_the_commits(db: PgPool) {
    let world = World::new(db).await;
    for (date, steps, file) in [
        (AHEAD, "git status", FILE),
        (BEHIND, "git rebase --force-rebase HEAD~", FILE),
        (BEHIND, "git commit --amend -m Again", FILE),
        (BEHIND, "git commit --allow-empty -m More; git reset --soft HEAD~2; commit", FILE),
        (BEHIND, "git mv plan.md new.md; commit", "new.md"),
    ] {
        let mut checkout = committed(&world, date).await;
        play(&checkout, "I add").await;
        checkout.proposal = checkout.laptop.push(&[FILE]).await;
        play(&checkout, &format!("git restore .; {steps}; clone")).await;
        checkout.file = file.into();
        checkout.edit("twice", "once");
        assert_eq!(checkout.proposed("push").await, TEXT.replace("twice", "once") + SECTION, "{steps}");
    }
}

#[testkit::test(slow)]
async fn a_commit_from_a_slow_clock_is_pushed(db: PgPool) {
    let world = World::new(db).await;
    let mut checkout = committed(&world, BEHIND).await;
    play(&checkout, "I add").await;
    checkout.proposal = checkout.laptop.push(&[FILE]).await;
    checkout.laptop.write(FILE, TEXT.replace("# Ledger\n", SIGNED));
    commit_at(&checkout, BEHIND);
    play(&checkout, "clone; push").await;
    assert_eq!(checkout.live().await, TEXT.replace("# Ledger\n", SIGNED) + SECTION);
}

/// Returns a clone with a new commit of a file that was imported with an uncommitted section.
async fn imported(world: &World) -> Checkout<'_> {
    let mut checkout = committed(world, BEHIND).await;
    play(&checkout, "I add").await;
    checkout.laptop.run(0, &["import", "payments", ".", "--yes"]).await;
    checkout.proposal = world.newest(2).await;
    play(&checkout, "clone; I twice>once; commit").await;
    checkout
}

#[testkit::test(slow)]
async fn a_push_keeps_what_was_imported_without_a_commit(db: PgPool) {
    let world = World::new(db).await;
    assert_eq!(imported(&world).await.proposed("push").await, TEXT.replace("twice", "once") + SECTION);
}

#[testkit::test(slow)]
async fn sync_keeps_what_was_imported_without_a_commit(db: PgPool) {
    let world = World::new(db).await;
    let checkout = imported(&world).await;
    assert!(checkout.laptop.run(0, &["sync", "."]).await.contains("quorum push"));
    assert_eq!(checkout.live().await, TEXT.to_owned() + SECTION);
}

#[testkit::test(slow)]
async fn a_pull_records_the_commit_only_if_the_server_has_its_changes(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "I night>noon; commit; they add; pull; clone; push").await;
    assert_eq!(checkout.live().await, TEXT.replace("night", "noon") + SECTION);

    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "I night>noon; commit; they night>dawn; pull; pull --keep theirs; clone; I twice>once; push").await;
    assert_eq!(checkout.live().await, TEXT.replace("night", "dawn").replace("twice", "once"), "that conflict was settled");
}

/// Returns a clone whose only commit of the file was amended, so that no commit is known. The server also has the section.
async fn amended<'a>(world: &'a World, text: &str) -> Checkout<'a> {
    let mut checkout = committed(world, BEHIND).await;
    play(&checkout, "I add").await;
    checkout.proposal = checkout.laptop.push(&[FILE]).await;
    checkout.laptop.write(FILE, text);
    play(&checkout, "git commit -a --amend -m Again; clone").await;
    checkout
}

#[testkit::test(slow)]
async fn without_proof_a_push_only_adds_and_a_pull_keeps_both_sides(db: PgPool) {
    let (world, own) = (World::new(db).await, TEXT.replace("# Ledger\n", SIGNED));
    let checkout = amended(&world, &(own.clone() + SECTION)).await;
    play(&checkout, "they twice>once; push").await;
    assert_eq!(checkout.live().await, own.replace("twice", "once") + SECTION);

    let checkout = amended(&world, &own).await;
    for _ in 0..2 {
        let refusal = checkout.laptop.run(1, &["push", FILE]).await;
        assert!(["\n-A full disk", "quorum pull plan.md", "--force"].iter().all(|words| refusal.contains(words)), "{refusal}");
        assert_eq!(checkout.live().await, TEXT.to_owned() + SECTION);
    }
    assert_eq!(checkout.quorum("status").await["unpulled"], true);
    play(&checkout, "pull; push").await;
    assert_eq!([checkout.laptop.read(FILE), checkout.live().await], [(); 2].map(|()| own.clone() + SECTION));
    play(&checkout, "I \nOne table holds the entries.\n>; push").await;
    assert!(!checkout.live().await.contains("One table"), "the pull has established a base");

    let checkout = amended(&world, &own).await;
    assert_eq!(checkout.proposed("push --force").await, own);
}

#[testkit::test(slow)]
async fn without_proof_a_reworded_sentence_is_a_conflict(db: PgPool) {
    let (world, own) = (World::new(db).await, TEXT.replace("night", "noon") + "\nBackups run daily.\n");
    let checkout = amended(&world, &own).await;
    let printed = checkout.laptop.run(1, &["pull", FILE]).await;
    assert!(printed.contains("at noon") && printed.contains("at night"), "{printed}");
    assert_eq!(checkout.laptop.read(FILE), own);
    play(&checkout, "pull --keep mine; push").await;
    assert_eq!(checkout.live().await, own + SECTION);
}

#[testkit::test(slow)]
async fn a_folder_without_git_deletes_only_after_an_exchange(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    laptop.write(FILE, TEXT.to_owned() + SECTION);
    let proposal = laptop.push(&[FILE]).await;
    fs::remove_file(laptop.0.path().join(FILE)).unwrap();
    let own = TEXT.replace("# Ledger\n", SIGNED);
    laptop.write(FILE, own.clone() + &SECTION.replace("stops", "delays"));
    laptop.push(&[FILE]).await;
    assert_eq!(world.text(&proposal).await, laptop.read(FILE));

    let other = Laptop::new(&world).await;
    other.write(FILE, format!("{TEXT}\nBackups run daily.\n"));
    assert!(other.run(1, &["push", FILE, "--design", "D-1"]).await.contains("\n-A full disk delays"));
    other.run(0, &["pull", FILE]).await;
    assert_eq!(other.push(&[FILE]).await, proposal);
    let live = world.text(&proposal).await;
    assert!(["are signed", "disk delays", "Backups run"].iter().all(|words| live.contains(words)), "{live}");
    assert_eq!(other.read(FILE), live);
}

#[testkit::test(slow)]
async fn a_file_that_git_never_had_needs_no_other_proof(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[("spec.md", "# Spec\n\nMoney moves at once.\n")]).await;
    checkout.laptop.write(FILE, TEXT);
    play(&checkout, "push; vim twice>once; git switch -c plan; git add plan.md; commit").await;
    assert_eq!(checkout.proposed("push").await, TEXT.replace("twice", "once"));
}

#[testkit::test(slow)]
async fn sync_does_not_put_a_committed_word_over_a_pushed_one(db: PgPool) {
    let world = World::new(db).await;
    let mut checkout = committed(&world, BEHIND).await;
    play(&checkout, "I holds>keeps").await;
    checkout.proposal = checkout.laptop.push(&[FILE]).await;
    for steps in ["clone; I twice>once; commit", "git reset --hard HEAD~"] {
        play(&checkout, steps).await;
        checkout.laptop.run(0, &["sync", "."]).await;
        assert_eq!(checkout.live().await, TEXT.replace("holds", "keeps"), "{steps}");
    }
}

#[testkit::test(slow)]
async fn words_that_a_restore_has_lost_stay_in_the_file_and_are_pushed_again(db: PgPool) {
    let world = World::new(db.clone()).await;
    for steps in ["pull", "git status", "commit; pull"] {
        let mut checkout = committed(&world, BEHIND).await;
        checkout.proposal = checkout.laptop.push(&[FILE]).await;
        play(&checkout, "I add; push").await;
        checkout.write_live(|_| TEXT.into()).await;
        sqlx::query("delete from exchanged_texts where text like '%Risks%'").execute(&db).await.unwrap();
        sqlx::query("delete from committed_files").execute(&db).await.unwrap();
        world.server.service.declare_restore().await.unwrap();
        world.server.service.open_server(service::Actor::default()).await.unwrap();
        play(&checkout, steps).await;
        assert_eq!(checkout.laptop.read(FILE), TEXT.to_owned() + SECTION, "{steps}");
        assert_eq!(checkout.proposed("push").await, TEXT.to_owned() + SECTION, "{steps}");
    }
}
