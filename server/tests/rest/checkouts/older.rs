//! Which text a file descends from.

use sqlx::PgPool;

use super::{Checkout, FILE, SECTION, TEXT};
use crate::common::picture;
use crate::rest::fixture::World;

/// Plays steps that are parted by `; `. `they` and `I` replace `old>new` or add the section, and `save` writes the first text again.
/// `vim` edits like `I`, but into a new file.
pub(super) async fn play(checkout: &Checkout<'_>, steps: &str) {
    let change = |text: String, change: &str| match change.split_once('>') {
        Some((old, new)) => text.replacen(old, new, 1),
        None if change == "add" => text + SECTION,
        None => text.replace(SECTION, ""),
    };
    for step in steps.split("; ") {
        match step.split_once(' ').unwrap_or((step, "")) {
            ("git", command) => assert!(checkout.git(command), "{step} in {steps}"),
            ("commit", _) => assert!(checkout.git("commit -am Next"), "{steps}"),
            ("clone", _) => checkout.clone_anew("--quiet"),
            ("shallow", _) => checkout.clone_anew("--depth=1"),
            ("they", words) => checkout.write_live(|text| change(text, words)).await,
            ("I", words) => checkout.laptop.write(FILE, change(checkout.laptop.read(FILE), words)),
            ("vim", words) => checkout.replace(&change(checkout.laptop.read(FILE), words)),
            ("save", _) => checkout.laptop.write(FILE, TEXT),
            ("format", _) => checkout.laptop.write(FILE, format!("\u{feff}{}", checkout.laptop.read(FILE).replace('\n', "\r\n"))),
            _ => assert!(checkout.quorum(step).await["changed"].is_boolean(), "{step} in {steps}"),
        }
    }
}

#[testkit::test(slow)]
async fn a_file_that_went_back_removes_nothing(db: PgPool) {
    let (world, mut failed) = (World::new(db).await, Vec::new());
    for (steps, kept) in [
        ("they add; pull; git restore .", SECTION),
        ("they add; pull; git stash", SECTION),
        ("they add; pull; commit; git switch old", SECTION),
        ("they add; pull; commit; git reset --hard HEAD~", SECTION),
        ("they add; pull; commit; git restore --source old .", SECTION),
        ("they add; pull; save; format", SECTION),
        ("they add; pull; git restore .; push; pull; git restore .", SECTION),
        ("they add; they night>noon; pull; git restore .; I night>noon", SECTION),
        ("they add; pull; commit; I Ledger>Journal; push; git stash; git switch old; git stash pop; commit", SECTION),
        ("they add; pull; commit; I Ledger>Journal; commit; push; git rebase --onto old HEAD~", SECTION),
        ("they add; they ## Risks>## Costs\n\n## Risks; pull; save; I # Ledger\n># Ledger\n\n## Costs\n", SECTION),
        ("they add; pull; git restore .; I # Ledger\n># Ledger\n\n## Risks\n; commit", SECTION),
        (
            "I Every>Reports show each; push; commit; they Reports>No cache in any region holds the entries.\n\nReports; pull; \
             git restore .; I # Ledger\n># Ledger\n\nWe sign all entries.\n; commit",
            "No cache",
        ),
        ("they night.>night?; pull; save", "night?"),
        ("I add; push; git stash", SECTION),
        ("I night>noon; commit; push; git revert --no-edit HEAD; clone; they holds>keeps; pull; git reset --hard HEAD~", "keeps"),
        ("I night>noon; commit; I add; push; git restore .; I Ledger>Journal; commit", SECTION),
    ] {
        let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, steps).await;
        checkout.edit("twice", "once");
        let (pushed, live) = (checkout.quorum("push").await, checkout.live().await);
        checkout.quorum("pull").await;
        let is_pulled = checkout.laptop.read(FILE).replace(['\r', '\u{feff}'], "") == live;
        if !(live.contains(kept) && live.contains("once") && pushed["behind"] == true && is_pulled) {
            failed.push(format!("{steps}: {live:?}"));
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
}

#[testkit::test(slow)]
async fn a_deliberate_change_arrives(db: PgPool) {
    let (world, mut failed) = (World::new(db).await, Vec::new());
    let histories = [
        "I twice>once; push; I once>twice; push",
        "I add; push; I delete; push",
        "I add; commit; push; git revert --no-edit HEAD; push",
        "I add; I twice>once; push; git stash; git stash pop; I night>noon; push",
        "I add; I twice>once; push; git stash; git stash pop; I once>never; push; push --force",
        "I twice>once; commit; push; I once>never; git commit -a --amend -m Again; git switch old; git switch main; push",
        "I twice>once; commit; push; vim once>never; git commit -a --amend -m Again; push",
        "I add; push; vim stops>delays; push; vim delete; push",
        "they add; pull; vim twice>once; commit; push",
        "I add; commit; push; clone; I delete; push",
        "I add; commit; push; I delete; I twice>once; commit; clone; push",
        "they twice>once; pull; I once>never; push",
        "they add; pull; I A full disk stops all payments until>Nothing works before; push",
        "they add; they twice>once; pull; I delete; push",
        "they add; pull; I twice>once; push; I delete; commit; push",
        "they add; pull; I delete; push --force",
        "they add; pull; I delete; I twice>once; push; push --force; pull; push",
        "they add; pull; I A full disk stops all payments until somebody notices>None; push",
    ];
    // Only the time of a file's creation tells these from a `git restore` before the commit.
    let with_commits = [
        "I add; push; I delete; I twice>once; commit; push",
        "I twice>once; git add .; push; I once>twice; git add .; push",
        "they add; pull; commit; I A full disk stops all payments until somebody notices>None; push",
    ];
    let has_times = cfg!(unix) && tempfile::tempfile().unwrap().metadata().unwrap().created().is_ok();
    for steps in histories.into_iter().chain(with_commits.into_iter().filter(|_| has_times)) {
        let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, steps).await;
        let live = checkout.live().await;
        if live != checkout.laptop.read(FILE) || steps.contains("delete") && live.contains(SECTION) {
            failed.push(format!("{steps}: {live:?}"));
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
}

#[testkit::test(slow)]
async fn a_commit_that_was_never_pushed_does_not_undo_its_pushed_correction(db: PgPool) {
    let world = World::new(db).await;
    for steps in ["git clean -fdx .quorum; push; git restore .", "clone"] {
        let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        play(&checkout, &format!("I add; commit; I stops>delays; push; {steps}")).await;
        assert_eq!(checkout.quorum("push").await["behind"], true, "{steps}");
        assert_eq!(checkout.live().await, TEXT.to_owned() + &SECTION.replace("stops", "delays"), "{steps}");
    }
}

#[testkit::test(slow)]
async fn a_branch_from_before_the_first_pull_removes_nothing(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    play(&checkout, "they add; pull; commit; git clean -fdx .quorum; pull --from D-1; git switch old; I twice>once").await;
    assert_eq!(checkout.quorum("status").await["unpulled"], true);
    let printed = checkout.laptop.run(0, &["push", FILE]).await;
    assert_eq!(checkout.live().await, TEXT.replace("twice", "once") + SECTION);
    assert!(printed.contains("quorum pull plan.md") && printed.contains("quorum push plan.md --force"), "{printed}");
}

#[testkit::test(slow)]
async fn one_of_several_files_or_a_picture_can_go_back_alone(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[("spec.md", "# Spec\n\nMoney moves at once.\n"), (FILE, TEXT)]).await;
    checkout.laptop.write("spec.md", checkout.laptop.read("spec.md") + "\n![Flow](flow.png)\n");
    checkout.laptop.write("flow.png", picture(1));
    play(&checkout, "git add flow.png; commit; push; they add; they at once>in batches; pull; save; I twice>once; push").await;
    assert!(checkout.live().await.ends_with(&(TEXT.replace("twice", "once") + SECTION)));

    let shown = async || world.reader.get(&format!("/proposals/{}/pictures", checkout.proposal)).await.text;
    let first = shown().await;
    checkout.laptop.write("flow.png", picture(2));
    assert_eq!(checkout.quorum("push").await["pictures"][0], "flow.png");
    play(&checkout, "git restore flow.png; push").await;
    assert_ne!(shown().await, first);
    play(&checkout, "pull; push --force").await;
    assert_eq!(shown().await, first);
}
