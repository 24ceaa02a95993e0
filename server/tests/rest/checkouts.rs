//! `push` and `pull` in a real git checkout, where a file can go back to an older text.

use std::fs;
use std::process::Command;

use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

mod clones;
mod copies;
mod earlier_links;
mod histories;
mod older;
mod proofs;
mod refusals;

const FILE: &str = "plan.md";
const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n\nReports are made at night.\n";
const SECTION: &str = "\n## Risks\n\nA full disk stops all payments until somebody notices.\n";

/// Returns a text as it is, with CRLF, and with a byte order mark too.
fn forms(text: &str) -> [String; 3] {
    let windows = text.replace('\n', "\r\n");
    [text.into(), windows.clone(), format!("\u{feff}{windows}")]
}

/// A checkout whose files are committed on the branches `main` and `old`, and pushed as one design.
struct Checkout<'a> {
    world: &'a World,
    laptop: Laptop,
    proposal: String,
    /// The path that the commands name.
    file: String,
}

impl<'a> Checkout<'a> {
    async fn new(world: &'a World, files: &[(&str, &str)]) -> Self {
        Self::with_token(world, &world.ada_with(Scope::Agent).await.token, files).await
    }

    /// A long run shares one token, because an account may have only 100.
    async fn with_token(world: &'a World, token: &str, files: &[(&str, &str)]) -> Self {
        let mut checkout = Self { world, laptop: Laptop::with_token(world, token).await, proposal: String::new(), file: FILE.into() };
        checkout.laptop.write(".gitconfig", "[user]\nname = Ada\nemail = ada@example.org\n");
        checkout.laptop.write(".gitignore", "/.*\n");
        for (file, text) in files {
            checkout.laptop.write(file, text);
        }
        // Repositories with the same first commit are clones of each other.
        let first = format!("commit -m {}", checkout.laptop.0.path().display());
        for command in ["init --initial-branch=main", "add --all", &first, "branch old"] {
            assert!(checkout.git(command), "{command}");
        }
        checkout.proposal = checkout.laptop.push(&files.iter().map(|file| file.0).collect::<Vec<_>>()).await;
        checkout
    }

    /// Returns whether git succeeded.
    fn git(&self, command: &str) -> bool {
        self.git_with(&[], command)
    }

    /// `settings` are environment variables, such as `NAME=value`.
    fn git_with(&self, settings: &[&str], command: &str) -> bool {
        let home = self.laptop.0.path();
        // To search a PATH of the child's own, Rust would fork this large process, which takes longer than git.
        let mut git = Command::new("/usr/bin/env");
        git.args(settings)
            .arg("git")
            .args(command.split(' '))
            .current_dir(home)
            .env_clear()
            .env("HOME", home)
            .env("PATH", std::env::var_os("PATH").unwrap());
        git.output().unwrap().status.success()
    }

    /// Puts a fresh clone in its place.
    fn clone_anew(&self, options: &str) {
        let home = self.laptop.0.path();
        assert!(self.git("reset --hard") && self.git(&format!("clone --bare {options} file://{} .clone", home.display())));
        fs::remove_dir_all(home.join(".git")).unwrap();
        fs::rename(home.join(".clone"), home.join(".git")).unwrap();
        assert!(["config core.bare false", "reset --hard", "clean -fdx .quorum"].iter().all(|command| self.git(command)));
    }

    async fn designs(&self) -> Vec<Value> {
        self.world.reader.get("/teams/payments/designs").await.json::<Value>()["items"].as_array().unwrap().clone()
    }

    /// Runs a command on the file, and returns its JSON whatever the exit code.
    async fn quorum(&self, command: &str) -> Value {
        let arguments: Vec<&str> = command.split(' ').chain([&self.file, "--json"]).collect();
        let output = self.laptop.command(&arguments).output().await.unwrap();
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| json!({ "error": String::from_utf8_lossy(&output.stderr) }))
    }

    fn edit(&self, old: &str, new: &str) {
        let text = self.laptop.read(&self.file);
        assert!(text.contains(old), "{old:?} is not in {text:?}");
        self.laptop.write(&self.file, text.replacen(old, new, 1));
    }

    /// Saves as many editors do, by putting a new file in the place of the old one.
    fn replace(&self, text: &str) {
        let home = self.laptop.0.path();
        self.laptop.write(".saved", text);
        fs::rename(home.join(".saved"), home.join(&self.file)).unwrap();
    }

    async fn live(&self) -> String {
        self.world.text(&self.proposal).await
    }

    /// Makes a text the next version of the accepted design.
    async fn amend(&self, design: u64, text: &str) {
        let proposal = self.world.propose(design.try_into().unwrap()).await;
        self.world.write(&proposal, text).await;
        self.world.approve_and_merge(&proposal).await;
    }

    /// Runs a push that must succeed, and returns the text of its proposal.
    async fn proposed(&self, command: &str) -> String {
        let pushed = self.quorum(command).await;
        self.world.text(pushed["proposal"]["id"].as_str().unwrap_or_else(|| panic!("{pushed}"))).await
    }

    /// Changes the text as a colleague does in a browser.
    async fn write_live(&self, change: impl FnOnce(String) -> String) {
        self.world.write(&self.proposal, &change(self.live().await)).await;
    }
}

#[testkit::test(slow)]
async fn a_push_prints_what_it_changed(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    checkout.write_live(|text| text + SECTION).await;
    checkout.edit("twice", "once");
    let printed = checkout.laptop.run(0, &["push", FILE]).await;
    assert!(printed.contains("\n-Every payment is written twice.\n+Every payment is written once.\n"), "{printed}");
    checkout.edit("\nOne table holds the entries.\n", "");
    let pushed = checkout.quorum("push").await;
    assert_eq!((&pushed["added"], &pushed["removed"], &pushed["behind"]), (&json!(0), &json!(2), &json!(false)));
    assert!(pushed["diff"].as_str().unwrap().contains("\n-One table"));
}

#[testkit::test(slow)]
async fn the_state_of_the_first_release_still_works_and_stays_small(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    let (proposal, files) = (json!({ "id": checkout.proposal, "number": 1 }), json!([{ "path": FILE, "has_gap": true }]));
    let link = json!({
        "files": files, "server": world.server.url, "team": "payments", "design": 1, "proposal": proposal, "base": TEXT,
        "unconfirmed": null, "pictures": {},
    });
    checkout.laptop.write(".quorum/state.json", json!({ "links": [link], "points": [], "seen": [] }).to_string());
    let size = || fs::metadata(checkout.laptop.0.path().join(".quorum/state.json")).unwrap().len();
    let mut sizes = Vec::new();
    for number in 10..46 {
        checkout.write_live(|_| format!("{TEXT}{SECTION}\nThis is draft {number}.\n")).await;
        checkout.laptop.run(0, &["pull", FILE]).await;
        sizes.push(size());
    }
    assert!(sizes[35] < sizes[33] + 50, "{sizes:?}");
    checkout.git("restore .");
    checkout.edit("twice", "once");
    checkout.laptop.push(&[FILE]).await;
    assert_eq!(checkout.live().await, format!("{}{SECTION}\nThis is draft 45.\n", TEXT.replace("twice", "once")));
}
