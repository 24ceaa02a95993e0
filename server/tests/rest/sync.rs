//! `quorum sync` with real git.

use std::fs;
use std::process::Command;

use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{Person, picture};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

mod authors;
mod hooks;
mod identity;
mod killed;
mod pictures;
mod remarks;
mod restricted;
mod states;
mod writers;

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n\n![Flow](flow.png)\n";
const FILE: &str = "docs/0001-ledger.md";
const QUIET: &str = "Nothing has changed since the last run.\n";

/// For scripts: `by NAME` commits everything, and `text WORD` prints a design that shares no five words with another.
const FUNCTIONS: &str = r#"
by() { who=$1; shift; git add --all; git -c user.name=$who -c user.email=$who@example.org commit --quiet --message Change "$@"; }
text() { printf '# Plan %s\n\n' $1; for line in $(seq 12); do echo "Step $line needs $1-$line before it starts $1."; done; }
mkdir -p drafts
"#;

/// A checkout whose one design, D-1, was imported as accepted. Ada's agent runs `sync`.
struct Repository {
    world: World,
    laptop: Laptop,
    admin: String,
    /// The admin, who owns what was imported.
    owner: Person,
}

impl Repository {
    async fn new(db: PgPool) -> Self {
        let world = World::new(db).await;
        sqlx::query("update accounts set email_confirmed_at = now()").execute(&world.server.db).await.unwrap();
        let admin = world.admin().await;
        let repository = Self { laptop: Laptop::new(&world).await, admin: admin.token, owner: admin.person, world };
        repository.laptop.write(".gitconfig", "[user]\nname = Pipeline\nemail = pipeline@example.org\n");
        repository.laptop.write(".gitignore", "/.*\n/shim\n");
        repository.git(&["init", "--quiet", "--initial-branch=main"]);
        repository.laptop.write("docs/flow.png", picture(1));
        repository.commit("cy", FILE, TEXT);
        repository.import("docs").await;
        repository
    }

    async fn import(&self, folder: &str) {
        self.laptop.run(0, &["import", "payments", folder, "--yes", "--status", "none=accepted", "--token", &self.admin]).await;
    }

    fn git(&self, arguments: &[&str]) -> String {
        let home = self.laptop.0.path();
        let output = Command::new("git").args(arguments).current_dir(home).env("HOME", home).output().unwrap();
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn shell(&self, script: &str) {
        let (home, mut shell) = (self.laptop.0.path(), Command::new("sh"));
        let output = shell.args(["-ec", &format!("{FUNCTIONS}{script}")]).current_dir(home).env("HOME", home).output().unwrap();
        assert!(output.status.success(), "{script}: {output:?}");
    }

    fn commit(&self, author: &str, path: &str, content: impl AsRef<[u8]>) {
        self.laptop.write(path, content);
        self.git(&["add", "--all"]);
        self.git(&["commit", "--message", "A change", "--author", &format!("{author} <{author}@example.org>")]);
    }

    async fn sync(&self, code: i32) -> String {
        self.laptop.run(code, &["sync", "docs", "--commit"]).await
    }

    /// Merges a new text for a design in Quorum.
    async fn decide(&self, design: i64, text: &str) {
        let proposal = self.world.propose(design).await;
        self.world.write(&proposal, text).await;
        self.world.approve_and_merge(&proposal).await;
    }

    async fn numbers(&self) -> Value {
        self.world.reader.get("/teams/payments/archive").await.json::<Value>()["taken"].take()
    }

    async fn proposals(&self, design: i64) -> usize {
        self.world.design(&format!("{design}/proposals")).await["items"].as_array().unwrap().len()
    }

    /// Has Bo approve a design's newest proposal, and Ada merge it. Returns the first refusal.
    async fn bo_approves(&self, design: i64) -> Result<(), String> {
        let id = self.world.newest(design).await;
        self.world.ada.post(&format!("/proposals/{id}/revisions"), json!({})).await.assert_ok();
        for answer in [self.world.review(&id, 1, "approve").await, self.world.merge(&id, 1).await] {
            if answer.status >= 300 {
                return Err(answer.text);
            }
        }
        Ok(())
    }
}

#[testkit::test(slow)]
async fn each_merge_becomes_a_commit_at_the_files_own_path(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    repository.commit("cy", FILE, TEXT.replace('\n', "\r\n"));
    assert_eq!(repository.sync(0).await, QUIET);
    repository.decide(1, &TEXT.replace("twice", "thrice")).await;
    world.replace_picture(1, None, "flow.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&world.newest(1).await).await;
    let (_, cache) = world.create_design("# New cache\n").await;
    world.review(&cache, world.send(&cache).await, "approve").await.assert_ok();
    world.ada.post(&format!("/proposals/{cache}/merge"), json!({ "revision": 1, "summary": "We cache." })).await.assert_ok();
    laptop.write("unrelated.txt", "Mine.");
    repository.git(&["add", "unrelated.txt"]);

    repository.sync(0).await;
    assert_eq!(laptop.read(FILE), TEXT.replace("twice", "thrice").replace('\n', "\r\n"));
    assert_eq!(image::load_from_memory(&laptop.bytes("docs/flow.png")).unwrap().to_luma8().as_raw(), &[2, 2]);
    assert_eq!(laptop.read("docs/0002-new-cache.md"), "# New cache\n");
    let trailers = |name: &str| {
        format!(
            "Design: {name}\nDecision: {}/teams/payments/designs/{}\nApproved-by: bo\n\n",
            world.server.url,
            name[2..].replace("@v", "/decisions/")
        )
    };
    assert_eq!(repository.git(&["log", "-3", "--format=%(trailers)"]), ["D-2@v1", "D-1@v3", "D-1@v2"].map(trailers).concat());
    assert!(
        repository.git(&["log", "-1", "--format=%b"]).starts_with("Decided in P-1. The summary, which no approval covers: We cache.\n")
    );
    assert_eq!(repository.git(&["log", "-3", "--format=%s"]), "D-2: New cache\nD-1: Replace flow.png\nD-1: A change\n");
    assert_eq!(repository.git(&["status", "--porcelain"]), "A  unrelated.txt\n");
    assert_eq!(repository.sync(0).await, QUIET);
}

#[testkit::test(slow)]
async fn a_picture_that_was_replaced_in_git_and_in_quorum_is_a_conflict(db: PgPool) {
    let repository = Repository::new(db).await;
    let world = &repository.world;
    world.replace_picture(1, None, "flow.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&world.newest(1).await).await;
    repository.commit("cy", "docs/flow.png", picture(3));
    repository.sync(1).await;
    let proposal = model::ids::ProposalId(world.newest(1).await.parse().unwrap());
    let conflicts = db::conflicts::list_open(&world.server.db, proposal).await.unwrap();
    assert_eq!(conflicts.iter().map(|conflict| (conflict.picture(), conflict.version)).collect::<Vec<_>>(), [(Some("flow.png"), 2)]);
}

#[testkit::test(slow)]
async fn a_removed_picture_is_left_out_and_does_not_count_as_a_change(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    world.replace_picture(1, None, "flow.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&world.newest(1).await).await;
    let url = world.design("1/decisions/2").await["pictures"]["flow.png"]["url"].take();
    let name = model::picture::PictureName::from_url(url.as_str().unwrap()).unwrap();
    world.server.service.remove_team_picture("payments", &name).await.unwrap();

    assert!(repository.sync(0).await.contains("removed in Quorum"));
    assert_eq!((repository.git(&["ls-files", "docs"]).trim(), repository.git(&["status", "--porcelain"]).as_str()), (FILE, ""));
    assert_eq!((repository.sync(0).await.as_str(), repository.proposals(1).await), (QUIET, 2));
    laptop.run(0, &["export", "payments", "out"]).await;
    assert!(world.server.service.audit_verify(None, None).await.unwrap().iter().all(|report| report.error.is_none()));
}

#[testkit::test(slow)]
async fn without_commits_it_writes_the_latest_text_but_never_over_somebodys_work(db: PgPool) {
    let repository = Repository::new(db).await;
    for word in ["thrice", "once"] {
        repository.decide(1, &TEXT.replace("twice", word)).await;
        repository.laptop.run(0, &["sync", "docs"]).await;
        assert_eq!(repository.laptop.read(FILE), TEXT.replace("twice", word));
    }
    assert_eq!(repository.laptop.run(0, &["sync", "docs"]).await, QUIET);
    repository.laptop.write(FILE, "# Mine\n");
    assert!(repository.sync(1).await.contains("has changes that Quorum lacks"));
    assert_eq!((repository.laptop.read(FILE).as_str(), repository.proposals(1).await), ("# Mine\n", 3));
}

#[testkit::test(slow)]
async fn commits_become_one_proposal_which_needs_its_review(db: PgPool) {
    let repository = Repository::new(db).await;
    let (world, second) = (&repository.world, TEXT.replace("twice", "thrice").replace("One table", "A log"));
    repository.commit("cy", FILE, TEXT.replace("twice", "thrice"));
    assert!(repository.sync(0).await.contains("D-1/P-2"));
    repository.commit("cy", FILE, &second);
    repository.commit("cy", "docs/flow.png", picture(2));
    repository.sync(0).await;
    assert_eq!(repository.sync(0).await, QUIET);
    let id = world.newest(1).await;
    assert_eq!((world.text(&id).await, repository.proposals(1).await, &world.design("1").await["version"]), (second.clone(), 2, &json!(1)));
    let proposal = world.ada.person.browser.get("/teams/payments/designs/1/proposals/2").await.text;
    assert!(proposal.contains(&format!("commit {}, by cy", &repository.git(&["rev-parse", "HEAD"])[..10])), "{proposal}");

    // What the review changes comes back to git.
    world.write(&id, &second.replace("A log", "A journal")).await;
    repository.bo_approves(1).await.unwrap();
    repository.sync(0).await;
    assert_eq!(
        (repository.laptop.read(FILE), repository.laptop.bytes("docs/flow.png")),
        (second.replace("A log", "A journal"), picture(2))
    );

    // Going back to an older text is a change like any other.
    repository.commit("cy", FILE, TEXT);
    repository.sync(0).await;
    assert_eq!((repository.laptop.read(FILE), world.text(&world.newest(1).await).await), (TEXT.into(), TEXT.into()));
}

#[testkit::test(slow)]
async fn nobody_approves_what_they_wrote_in_git(db: PgPool) {
    let repository = Repository::new(db).await;
    let close = async || {
        let path = format!("/proposals/{}/close", repository.world.newest(1).await);
        repository.world.ada.post(&path, json!({ "reason": "No." })).await.assert_ok();
        assert!(repository.sync(0).await.contains("was closed"));
        repository.commit("cy", FILE, TEXT);
    };
    for (index, (author, trailer)) in [("bo", ""), ("cy", "Co-authored-by: B <BO@example.org>"), ("stranger", "")].into_iter().enumerate() {
        repository.commit(author, FILE, format!("{TEXT}\nEdit {index}.\n"));
        repository.git(&["commit", "--amend", "--message", &format!("A change\n\n{trailer}")]);
        repository.commit("cy", FILE, format!("{TEXT}\nEdit {index}!\n"));
        repository.sync(0).await;
        let refusal = repository.bo_approves(1).await.unwrap_err();
        assert!(
            refusal.contains(if author == "stranger" { "stranger" } else { "an author's approval does not count" }),
            "{author} {trailer}: {refusal}"
        );
        close().await;
    }

    // Bo's branch is older than the last run, and is merged after it.
    repository.git(&["switch", "--create", "side"]);
    repository.commit("bo", FILE, TEXT.replace("One table", "A log"));
    repository.git(&["switch", "main"]);
    repository.decide(1, &TEXT.replace("twice", "thrice")).await;
    repository.sync(0).await;
    repository.git(&["-c", "user.email=cy@example.org", "merge", "side", "--message", "Merge"]);
    repository.sync(0).await;
    assert!(repository.bo_approves(1).await.unwrap_err().contains("an author's approval does not count"));
}

#[testkit::test(slow)]
async fn a_change_on_both_sides_leaves_the_file_alone_and_shows_its_conflict(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.decide(1, &TEXT.replace("twice", "thrice")).await;
    repository.commit("cy", FILE, TEXT.replace("twice", "once"));
    for _ in 0..2 {
        assert!(repository.sync(1).await.contains("The file and D-1 have both changed"));
        assert_eq!((repository.laptop.read(FILE), repository.proposals(1).await), (TEXT.replace("twice", "once"), 3));
    }
    let conflicts = repository.world.reader.get(&format!("/proposals/{}/conflicts", repository.world.newest(1).await)).await.text;
    assert!(conflicts.contains("once") && conflicts.contains("thrice"), "{conflicts}");
}

#[testkit::test(slow)]
async fn a_new_file_is_proposed_a_moved_one_followed_and_a_deleted_one_only_named(db: PgPool) {
    let repository = Repository::new(db).await;
    let (world, changed) = (&repository.world, TEXT.replace("twice", "thrice"));
    repository.commit("cy", "docs/0005-cache.md", "# Cache\n\nStatus: Accepted\n");
    repository.laptop.run(0, &["sync", "docs", "--token", &repository.admin]).await;
    assert_eq!(world.design("5").await["state"], "proposed");

    repository.git(&["mv", FILE, "docs/0001-journal.md"]);
    repository.commit("cy", "docs/0001-journal.md", &changed);
    assert!(repository.sync(0).await.contains("It is now the file of D-1."));
    assert_eq!(world.text(&world.newest(1).await).await, changed);
    repository.bo_approves(1).await.unwrap();
    repository.decide(1, TEXT).await;
    repository.sync(0).await;
    assert_eq!(repository.laptop.read("docs/0001-journal.md"), TEXT);

    repository.git(&["rm", "docs/0001-journal.md"]);
    repository.git(&["commit", "--message", "Gone"]);
    assert_eq!(repository.sync(0).await, "docs/0001-journal.md: It was deleted. D-1 stays in Quorum.\n");
    assert_eq!(world.reader.get("/teams/payments/archive").await.json::<Value>()["taken"], json!([1, 5]));
}

#[testkit::test(slow)]
async fn it_writes_no_restricted_design_and_through_no_link_and_refuses_a_shallow_clone(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    let with_picture = format!("{TEXT}\n![More](out/a.png)\n");
    fs::create_dir(laptop.0.path().join(".elsewhere")).unwrap();
    std::os::unix::fs::symlink("../.elsewhere", laptop.0.path().join("docs/out")).unwrap();
    let proposal = world.propose(1).await;
    world.write(&proposal, &with_picture).await;
    world.replace_picture(1, Some(&proposal), "out/a.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&proposal).await;
    assert!(repository.sync(1).await.contains("behind a symbolic link"));
    assert_eq!(fs::read_dir(laptop.0.path().join(".elsewhere")).unwrap().count(), 0);

    fs::remove_file(laptop.0.path().join("docs/out")).unwrap();
    let readers = api::readers::SetRestricted { team: "payments".into(), number: 1, restricted: true };
    world.server.service.call(&world.ada.person.caller(), readers).await.unwrap();
    for token in [&world.ada_with(Scope::Agent).await.token, &world.reader.token] {
        assert_eq!(laptop.run(0, &["sync", "docs", "--token", token]).await, QUIET);
    }
    assert_eq!(laptop.read(FILE), TEXT);

    repository.commit("cy", "docs/note.txt", "A second commit.");
    repository.git(&["clone", "--depth=1", &format!("file://{}", laptop.0.path().display()), ".shallow"]);
    assert!(laptop.run(2, &["sync", ".shallow"]).await.contains("git fetch --unshallow"));
}

#[testkit::test(slow)]
async fn only_an_admins_sync_offers_a_template_and_only_once(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.commit("cy", "docs/0000-template.md", "# Title\n\n## Why\n");
    let (laptop, as_admin) = (&repository.laptop, ["sync", "docs", "--token", &repository.admin]);
    assert_eq!(laptop.run(0, &["sync", "docs"]).await, QUIET);
    assert!(!laptop.run(0, &["templates"]).await.contains("Imported template"));
    assert!(laptop.run(0, &as_admin).await.contains("sent as a template"));
    assert_eq!(laptop.run(0, &as_admin).await, QUIET);
    repository.import("docs").await;
    assert_eq!(laptop.run(0, &["templates"]).await.matches("Imported template").count(), 1);
}

#[testkit::test(slow)]
async fn it_writes_no_discussion_and_takes_no_exported_revision_for_a_design(db: PgPool) {
    let repository = Repository::new(db).await;
    let lines: Vec<String> = (1..20).map(|step| format!("Step {step} waits for entry {step} of the ledger.\n")).collect();
    repository.decide(1, &format!("{TEXT}\n{}", lines.concat())).await;
    repository.sync(0).await;
    assert_eq!(repository.git(&["ls-files", "docs"]), format!("{FILE}\ndocs/flow.png\n"));

    repository.laptop.run(0, &["export", "payments", ".out"]).await;
    repository.shell("cp -r .out/quorum docs/; by cy");
    assert_eq!(repository.sync(0).await, QUIET);
    // Git takes this for a rename of the design's file to a revision's.
    repository.shell(&format!("git reset --hard HEAD~; cp -r .out/quorum docs/; rm {FILE}; by cy"));
    repository.laptop.command(&["sync", "docs", "--commit"]).output().await.unwrap();
    repository.import("docs/quorum/0001").await;
    let inventory: Value = repository.world.reader.get("/teams/payments/archive").await.json();
    assert_eq!((&inventory["taken"], &inventory["designs"][0]["source"]["path"]), (&json!([1]), &json!(FILE)));
    assert_eq!(repository.proposals(1).await, 2);
    repository.shell("diff -r .out/quorum docs/quorum");
}
