//! Random edits on both sides, among git's commands, imports and syncs. Every word is written once, so its fate can be followed.

use std::collections::BTreeSet;
use std::fs;

use model::token::Scope;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::random::cases;

use super::{Checkout, FILE, forms};
use crate::rest::fixture::World;

const STEPS: usize = 60;

#[derive(Clone, Copy, Debug)]
enum Step {
    Edit,
    ColleagueEdits,
    Push,
    Pull,
    /// An editor saves the text that it had before a pull, which was the last to change the file.
    SaveStaleBuffer,
    Revert,
    Amend,
    Squash,
    /// Onto this branch.
    Rebase(&'static str),
    /// Later commits have this date.
    SetClock(&'static str),
    RenameFile,
    RenameFolder,
    Clone,
    Import,
    /// With or without the folder's name.
    Sync(bool),
    Git(&'static str),
}

/// Each step and its weight.
const CHOICES: [(Step, u32); 25] = [
    (Step::Edit, 6),
    (Step::ColleagueEdits, 4),
    (Step::Push, 5),
    (Step::Pull, 5),
    (Step::SaveStaleBuffer, 1),
    (Step::Git("commit -am Next"), 3),
    (Step::Git("stash"), 1),
    (Step::Git("stash pop"), 2),
    (Step::Git("switch main"), 1),
    (Step::Git("switch old"), 1),
    (Step::Git("restore ."), 1),
    (Step::Git("reset --hard HEAD~"), 1),
    (Step::Revert, 1),
    (Step::Amend, 2),
    (Step::Squash, 2),
    (Step::Rebase("main"), 1),
    (Step::Rebase("old"), 1),
    (Step::SetClock("2099-01-01T12:00:00Z"), 1),
    (Step::SetClock("2001-01-01T12:00:00Z"), 1),
    (Step::RenameFile, 2),
    (Step::RenameFolder, 1),
    (Step::Clone, 2),
    (Step::Import, 1),
    (Step::Sync(true), 1),
    (Step::Sync(false), 1),
];

#[testkit::test(slow)]
async fn no_words_vanish_from_a_checkout_unless_somebody_deleted_them(db: PgPool) {
    let (count, first) = cases("QUORUM_CHECKOUTS", 1);
    let world = World::new(db).await;
    let admin = world.admin().await.person;
    let token = world.ada_with(Scope::Agent).await.token;
    for seed in first..first + count {
        let mut writer = Writer { random: StdRng::seed_from_u64(seed), written: Vec::new(), deleted: BTreeSet::new() };
        let text = format!("# Plan\n\n{}\n", [(); 6].map(|()| writer.paragraph()).join("\n\n"));
        let file = format!("docs{seed}/plan.md");
        let checkout = Checkout { file: file.clone(), ..Checkout::with_token(&world, &token, &[(&file, &text)]).await };
        let (seen, log) = (words(&text), format!("seed {seed}"));
        let mut history = History { checkout, writer, buffer: None, overwritten: BTreeSet::new(), clock: Vec::new(), seen, log };
        history.add_other_files().await;
        for round in 0..STEPS {
            let step = CHOICES.choose_weighted(&mut history.writer.random, |choice| choice.1).unwrap().0;
            history.take(step).await;
            if matches!(step, Step::Push | Step::Pull) {
                history.overwrite(round).await;
            }
        }
        history.finish().await;
        let number = history.checkout.designs().await[0]["number"].as_i64().unwrap().try_into().unwrap();
        let deletion = api::designs::DeleteDesign { team: "payments".into(), number, title: "Plan".into() };
        world.server.service.call(&admin.caller(), deletion).await.unwrap();
        history.checkout.git("commit -am Last");
        history.checkout.laptop.run(0, &["sync", &history.folder()]).await;
        assert!(history.checkout.designs().await.is_empty(), "a deleted design came back\n{}", history.log);
    }
}

#[testkit::test(slow)]
async fn no_words_vanish_from_a_checkout_of_an_old_copy(db: PgPool) {
    let (count, first) = cases("QUORUM_CHECKOUTS", 3);
    let world = World::new(db).await;
    let token = world.ada_with(Scope::Agent).await.token;
    for seed in first..first + count {
        let mut writer = Writer { random: StdRng::seed_from_u64(seed), written: Vec::new(), deleted: BTreeSet::new() };
        let mut versions = vec![format!("# Plan {seed}\n\n{}\n", [(); 6].map(|()| writer.paragraph()).join("\n\n"))];
        let (mut checkout, design) = (Checkout::with_token(&world, &token, &[(FILE, &versions[0])]).await, seed - first + 1);
        world.approve_and_merge(&checkout.proposal).await;
        for last in 0..2 {
            versions.push(writer.edit(&versions[last]));
            checkout.amend(design, &versions[last + 1]).await;
        }
        let push = format!("push --design D-{design}");
        for (index, version) in versions.iter().enumerate() {
            let (is_committed, form) = (writer.random.random_bool(0.5), writer.random.random_range(0..3_usize));
            let edit = |text: &str| text.replacen("# Plan", &format!("# Copy {index} of plan"), 1);
            checkout.file = format!("copy{index}.md");
            checkout.laptop.write(&checkout.file, &forms(version)[form]);
            assert!(!is_committed || (checkout.git("add --all") && checkout.git("commit -m Copy")));
            checkout.laptop.write(&checkout.file, &forms(&edit(version))[form]);
            if is_committed {
                assert_eq!(checkout.proposed(&push).await, edit(&versions[2]), "seed {seed}, copy {index}");
            } else {
                assert_eq!(checkout.quorum(&push).await["unproven"], true, "seed {seed}, copy {index}");
            }
        }
    }
}

/// Writes for both sides, and knows what was deleted on purpose.
struct Writer {
    random: StdRng,
    /// Words such as `p3x17`: the 17th word written, in paragraph 3.
    written: Vec<String>,
    deleted: BTreeSet<String>,
}

impl Writer {
    fn word(&mut self, paragraph: &str) -> String {
        let word = format!("{paragraph}x{}", self.written.len());
        self.written.push(word.clone());
        word
    }

    fn paragraph(&mut self) -> String {
        let name = format!("p{}", self.written.len());
        format!("Part {name} keeps {} in {name} for good.", self.word(&name))
    }

    /// Adds a paragraph, deletes one, or replaces its word.
    fn edit(&mut self, text: &str) -> String {
        let mut paragraphs: Vec<String> = text.trim_end().split("\n\n").map(str::to_owned).collect();
        let (at, kind) = (self.random.random_range(1..=paragraphs.len()), self.random.random_range(0..5));
        match paragraphs.get(at).and_then(|paragraph| words(paragraph).pop_first()).filter(|_| kind > 1 && paragraphs.len() > 4) {
            None => paragraphs.insert(at, self.paragraph()),
            Some(word) => {
                // No text can tell whether the writer replaced this word or another that has stood in its place.
                let name = word.split_once('x').unwrap().0;
                self.deleted.extend(self.written.iter().filter(|other| other.starts_with(&format!("{name}x"))).cloned());
                // Nor can it tell a deletion that was pulled from the same deletion made again.
                if kind == 2 && self.deleted.insert(name.into()) {
                    paragraphs.remove(at);
                } else {
                    paragraphs[at] = paragraphs[at].replace(&word, &self.word(name));
                }
            }
        }
        paragraphs.join("\n\n") + "\n"
    }
}

fn words(text: &str) -> BTreeSet<String> {
    text.split_whitespace().filter(|word| word.contains('x')).map(str::to_owned).collect()
}

struct History<'a> {
    checkout: Checkout<'a>,
    writer: Writer,
    buffer: Option<String>,
    /// The committed words that a stale buffer has removed.
    overwritten: BTreeSet<String>,
    /// The environment variables that date git's commits.
    clock: Vec<String>,
    /// Every word that the file has had.
    seen: BTreeSet<String>,
    log: String,
}

impl History<'_> {
    fn folder(&self) -> String {
        self.checkout.file.split_once('/').unwrap().0.into()
    }

    /// Commits a file outside the folder, and one inside that an import leaves out. Neither may become a design.
    async fn add_other_files(&self) {
        let (laptop, notes) = (&self.checkout.laptop, format!("{}/notes.md", self.folder()));
        laptop.write("src/NOTES.md", "# How to build\n");
        laptop.write(&notes, "# Notes of a meeting\n");
        laptop.write(".skips", json!({ notes: { "action": "skip" } }).to_string());
        assert!(self.checkout.git("add --all") && self.checkout.git("commit -m Notes"));
        laptop.run(0, &["import", "payments", &self.folder(), "--yes", "--corrections", ".skips"]).await;
    }

    /// Returns the paths at which the plan is now.
    fn plans(&self) -> Vec<String> {
        let home = self.checkout.laptop.0.path();
        let files = fs::read_dir(home).unwrap().filter_map(|folder| fs::read_dir(folder.unwrap().path()).ok()).flatten();
        files
            .map(|file| file.unwrap().path().strip_prefix(home).unwrap().display().to_string())
            .filter(|path| path.contains("/plan"))
            .collect()
    }

    /// Git may refuse, as it does for people. What does not apply is given up.
    fn git(&mut self, command: &str) {
        let is_refused = !self.checkout.git_with(&self.clock.iter().map(String::as_str).collect::<Vec<_>>(), command);
        if is_refused && command.starts_with("rebase") {
            self.checkout.git("rebase --abort");
        }
        if (is_refused && !self.checkout.git("diff --quiet --cached --diff-filter=U")) || self.plans().len() != 1 {
            assert!(self.checkout.git("reset --hard"));
            self.checkout.git("stash drop");
        }
        // Renamed notes that reach a branch without the old ones are a new file there, which may well become a design.
        if !self.checkout.git("diff --quiet --cached -M --diff-filter=A -- */notes.md") {
            assert!(self.checkout.git("rm --force */notes.md"));
        }
        self.checkout.file = self.plans().remove(0);
    }

    /// Another first commit would make another repository, and the notes stay left out only while a commit has their first path.
    fn may_rewrite(&self, commits: usize) -> bool {
        self.checkout.git(&format!("diff --quiet -M --diff-filter=A HEAD~{commits} HEAD -- */notes.md"))
    }

    /// These commands take an older file for a change, but may remove no word that the file never had.
    async fn send_folder(&mut self, arguments: &[&str]) {
        let before = words(&self.checkout.live().await);
        let output = self.checkout.laptop.command(arguments).output().await.unwrap();
        let removed = &(&before - &words(&self.checkout.live().await)) - &self.writer.deleted;
        self.log = format!("{}\n  {output:?}", self.log);
        assert!(matches!(output.status.code(), Some(0 | 1)) && removed.is_subset(&self.seen), "{removed:?}\n{}", self.log);
        self.writer.deleted.extend(removed);
    }

    async fn take(&mut self, step: Step) {
        let file = self.checkout.laptop.read(&self.checkout.file);
        let (folder, mark) = (self.folder(), self.writer.random.random_range(0..1000));
        match step {
            Step::Edit if mark % 2 == 0 => self.checkout.replace(&self.writer.edit(&file)),
            Step::Edit => self.checkout.laptop.write(&self.checkout.file, self.writer.edit(&file)),
            Step::ColleagueEdits => self.checkout.write_live(|text| self.writer.edit(&text)).await,
            Step::Push => drop(self.exchange("push").await),
            Step::Pull => self.pull().await,
            Step::SaveStaleBuffer => self.save_stale_buffer(&file),
            Step::Git(command) => self.git(command),
            // Reverting the first commit would delete the file.
            Step::Revert if !self.checkout.git("rev-parse HEAD~") => {}
            Step::Amend if !self.may_rewrite(1) => {}
            Step::Squash if !self.may_rewrite(2) => {}
            Step::Amend => self.git("commit -a --amend -m Again"),
            Step::Squash => ["reset --soft HEAD~2", "commit -m Squashed"].into_iter().for_each(|command| self.git(command)),
            Step::Rebase(branch) => self.git(&format!("rebase --force-rebase {branch}")),
            Step::SetClock(date) => self.clock = ["AUTHOR", "COMMITTER"].map(|who| format!("GIT_{who}_DATE={date}")).into(),
            Step::Revert => {
                self.git("revert --no-edit HEAD");
                self.writer.deleted.extend(&words(&file) - &words(&self.checkout.laptop.read(&self.checkout.file)));
            }
            Step::RenameFile => self.git(&format!("mv {} {folder}/plan{mark}.md", self.checkout.file)),
            Step::RenameFolder => self.git(&format!("mv {folder} {folder}-{mark}")),
            Step::Clone => {
                self.git("reset --hard");
                self.checkout.clone_anew("--quiet");
                self.buffer = None;
                // For a clone, a commit that drops committed words has deleted them.
                let dropped = self.overwritten.iter().filter(|word| !self.checkout.git(&format!("grep -qw {word} HEAD")));
                self.writer.deleted.extend(dropped.cloned());
            }
            Step::Import => self.send_folder(&["import", "payments", &folder, "--yes"]).await,
            Step::Sync(true) => self.send_folder(&["sync", &folder]).await,
            Step::Sync(false) => self.send_folder(&["sync"]).await,
        }
        let now = self.checkout.laptop.read(&self.checkout.file);
        self.log = format!("{}\n{step:?}: {:?}", self.log, words(&now));
        self.seen.extend(words(&now));
        assert_eq!(self.checkout.designs().await.len(), 1, "{}", self.log);
        if now != file {
            self.buffer = matches!(step, Step::Pull).then_some(file);
        }
    }

    fn save_stale_buffer(&mut self, file: &str) {
        let Some(buffer) = &self.buffer else { return };
        let removed = (&words(file) - &words(buffer)).into_iter();
        self.overwritten.extend(removed.filter(|word| self.checkout.git(&format!("grep -qw {word} HEAD"))));
        self.checkout.laptop.write(&self.checkout.file, buffer);
    }

    /// An agent writes another plan into the file. Its push must stop, and then the file is put back.
    async fn overwrite(&mut self, round: usize) {
        let (checkout, other) = (&self.checkout, format!("# Plan\n\nTask {round} is to rebuild the search on Sundays.\n"));
        let (file, live) = (checkout.laptop.read(&checkout.file), checkout.live().await);
        checkout.laptop.write(&checkout.file, &forms(&other)[round % 3]);
        let answer = checkout.quorum("push").await;
        self.log = format!("{}\nOverwrite: {answer}", self.log);
        assert!(answer["error"]["detail"].as_str().is_some_and(|detail| detail.contains("--new")), "{}", self.log);
        assert_eq!(checkout.live().await, live, "{}", self.log);
        checkout.laptop.write(&checkout.file, file);
    }

    /// Runs a command, and checks that neither side lost a word and that the other side got each new one.
    async fn exchange(&mut self, command: &str) -> Value {
        let before = [words(&self.checkout.laptop.read(&self.checkout.file)), words(&self.checkout.live().await)];
        let answer = self.checkout.quorum(command).await;
        let after = [words(&self.checkout.laptop.read(&self.checkout.file)), words(&self.checkout.live().await)];
        self.log = format!("{}\n  {command}: conflicts {}, live {:?}", self.log, answer["conflicts"], after[1]);
        assert!(answer["error"].is_null(), "{answer}\n{}", self.log);
        let (from, to) = if command.starts_with("push") { (0, 1) } else { (1, 0) };
        assert_eq!(before[from], after[from], "{}", self.log);
        let is_done = answer["conflicts"].is_null() && answer["unproven"].is_null();
        let expected = if is_done { &before[from] | &before[to] } else { before[to].clone() };
        let lost = &(&expected - &after[to]) - &self.writer.deleted;
        assert!(lost.is_empty(), "{command} lost {lost:?}\n{}", self.log);
        answer
    }

    /// Settles any conflicts for one side, which deletes the words that were shown for the other.
    async fn pull(&mut self) {
        let answer = self.exchange("pull").await;
        let Some(conflicts) = answer["conflicts"].as_array() else { return };
        let [kept, dropped] = if self.writer.random.random() { ["mine", "theirs"] } else { ["theirs", "mine"] };
        self.writer.deleted.extend(conflicts.iter().flat_map(|conflict| words(conflict[dropped].as_str().unwrap())));
        assert!(self.exchange(&format!("pull --keep {kept}")).await["conflicts"].is_null(), "{}", self.log);
    }

    /// Whatever has happened, a pull and a push make both sides the same.
    async fn finish(&mut self) {
        self.pull().await;
        assert_eq!(self.exchange("push").await["behind"], false, "{}", self.log);
        assert_eq!(self.checkout.laptop.read(&self.checkout.file), self.checkout.live().await, "{}", self.log);
    }
}
