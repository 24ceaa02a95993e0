//! `quorum sync`: keeps a git checkout and its designs in step.
//!
//! It keeps no state in the checkout. Each run works out from git's history and the accepted versions which side has changed, so a run that
//! was killed needs no repair.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use archive::export::default_path;
use archive::{Action, Inventory, Row, StoredDesign, decode};
use clap::Args;
use model::file_path::{self, FileKind};
use serde::Serialize;
use serde_json::json;

use self::commit::Committer;
use self::folders::Folders;
use super::git::Git;
use super::past::{Base, LEFT_OUT, Past, Restricted};
use super::progress::Progress;
use super::recognise::{self, Recognised};
use super::remarks::{self, HAS_REMARKS};
use super::send::Sender;
use crate::cli::checkout::Checkout;
use crate::cli::connection::Connection;
use crate::cli::identity::site::Site;
use crate::cli::identity::{Trail, load_inventory};
use crate::cli::markers;
use crate::cli::output::{Exit, Output};
use crate::io::warn;
use crate::{Error, Result};

mod commit;
mod design;
mod folders;
mod new_files;
mod states;
mod versions;
mod write;

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct Syncing {
    /// The folder in the checkout that contains the designs. Default: the folders that an import or an earlier sync used
    path: Option<PathBuf>,
    /// Say what would be done, and change nothing
    #[arg(long)]
    dry_run: bool,
    /// The team's slug. Default: the token's team
    #[arg(long, value_name = "SLUG", value_parser = super::team)]
    team: Option<String>,
    /// Make a commit for each decision
    #[arg(long)]
    commit: bool,
    /// Skip git's hooks when committing, such as a formatter that would alter an approved text
    #[arg(long, requires = "commit")]
    no_hooks: bool,
    /// Send this file even though it shares text with a restricted design. Give its path from the repository's root
    #[arg(long, value_name = "PATH")]
    allow_copy: Vec<String>,
    /// Send a checkout's files even though they have remarks between `%%`, which Obsidian hides and Quorum shows
    #[arg(long)]
    allow_remarks: bool,
}

/// What a run did with one file.
#[derive(Serialize)]
struct Step {
    path: String,
    outcome: Outcome,
    detail: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Outcome {
    Written,
    Proposed,
    Moved,
    /// Its changes were undone in git, and taken out of their proposal.
    Reverted,
    Superseded,
    /// Only a dry run names the files that stay left out.
    Skipped,
    /// A template was sent.
    Kept,
    Warning,
    /// Somebody must act before the two sides can agree.
    Conflict,
}

struct Run<'a> {
    sender: Sender<'a>,
    git: &'a Git,
    head: Option<String>,
    past: Past<'a>,
    restricted: Restricted,
    allows_remarks: bool,
    uncommitted: HashSet<String>,
    /// The hash of each text in the working tree, by its path.
    hashes: HashMap<String, String>,
    /// `None` if the run makes no commits.
    committer: Option<Committer<'a>>,
    is_dry: bool,
    steps: Vec<Step>,
}

pub async fn run(connection: &Connection, sync: Syncing) -> Result<Output> {
    let api = connection.open(None, sync.team.as_deref())?;
    let git = Git::around(sync.path.iter().flat_map(|path| path.ancestors()).find(|folder| folder.is_dir()).unwrap_or(Path::new(".")))?;
    if git.is_shallow()? {
        return Err(Error::usage("This clone is shallow, so it cannot tell who changed a file. Run “git fetch --unshallow” first."));
    }
    // While the checkout is open, other runs wait.
    let checkout = Checkout::around(&git.root)?;
    let (team, repository) = (api.team(sync.team.as_deref()).await?, git.first_commit());
    let mut inventory = load_inventory(&api, &team, repository.as_deref()).await?;
    let linked = Site::of(&checkout).add_links(&checkout, &api, &team, &mut inventory);
    let folders = Folders::choose(&git, sync.path.as_deref(), &inventory)?;
    let (source, entries, mut history) = folders.read(&git, repository.as_deref(), &inventory)?;
    let (mut sender, mut trail) = (Sender::new(&api, &team, &source), Trail::new(Some(&git), &history, repository.as_deref())?);
    (sender.notifies, trail.linked) = (true, linked);
    let plan = recognise::plan(&sender, &entries, &trail, &mut inventory, |path, inventory| folders.admits(path, inventory)).await?;
    if sync.path.is_some() && !sync.dry_run {
        sender.remember(&inventory, &[]).await?;
    }
    history.join(&plan.moves);
    let (rows, home) = (&plan.rows, folders.home(&inventory));
    let mut run = Run {
        sender,
        git: &git,
        head: git.head(),
        past: Past::new(&git, &source, &history, rows, |_| true),
        restricted: Restricted::new(&inventory, rows, &sync.allow_copy),
        allows_remarks: sync.allow_remarks,
        uncommitted: git.uncommitted()?,
        hashes: entries.iter().filter_map(|entry| Some((entry.path.clone(), entry.facts.as_ref()?.text_hash.clone()))).collect(),
        committer: sync.commit.then(|| Committer { git: &git, runs_hooks: !sync.no_hooks, designs: design_files(&inventory, rows, &home) }),
        is_dry: sync.dry_run,
        steps: Vec::new(),
    };
    run.compare(rows, &inventory, &home).await?;
    run.name_left_out(&plan, &folders);
    let lines: Vec<String> = run.steps.iter().map(|step| format!("{}: {}", step.path, step.detail)).collect();
    let text = if lines.is_empty() { "Nothing has changed since the last run.".into() } else { lines.join("\n") };
    let exit = if run.steps.iter().any(|step| step.outcome == Outcome::Conflict) { Exit::No } else { Exit::Done };
    Ok(Output::new(text, json!({ "steps": run.steps, "dry_run": sync.dry_run })).exit(exit))
}

impl Run<'_> {
    fn note(&mut self, path: &str, outcome: Outcome, detail: String) {
        self.steps.push(Step { path: path.into(), outcome, detail });
    }

    /// Turns a failure that concerns one file into a step, so that the other files are still handled.
    fn settle(&mut self, path: &str, result: Result<()>) -> Result<()> {
        match result {
            Err(error) if error.is_about_input() => self.note(path, Outcome::Conflict, error.detail),
            other => other?,
        }
        Ok(())
    }

    async fn compare(&mut self, rows: &[Row], inventory: &Inventory, home: &str) -> Result<()> {
        let known = rows.iter().filter(|row| matches!(row.action, Action::Same | Action::Change));
        let known: HashMap<i32, &Row> = known.filter_map(|row| Some((row.number?, row))).collect();
        let (scope, mut elsewhere, mut followed) = (&self.sender.source.scope, 0, Vec::new());
        let mut progress = Progress::new("Comparing design", Some(inventory.designs.len()));
        for design in &inventory.designs {
            let row = known.get(&design.number).copied();
            let path = row.map_or_else(|| self.pushed_path(design, home).unwrap_or_else(|| path_of(design, home)), |row| row.path.clone());
            if row.is_none() && design.ties.unlinked {
                continue;
            }
            if row.is_some() || path.starts_with(scope) {
                let synced = self.sync_design(design, &path, row).await;
                self.settle(&path, synced)?;
                self.follow_status(design, &path).await?;
                followed.push((design, path));
            } else {
                elsewhere += 1;
            }
            progress.advance();
        }
        let list = format!("{home}{}", states::LIST);
        let listed = self.write_states(&list, &followed);
        self.settle(&list, listed)?;
        for row in rows.iter().filter(|row| row.action == Action::Create) {
            let proposed = self.propose_design(row).await;
            self.settle(&row.path, proposed)?;
        }
        for row in rows.iter().filter(|row| row.action == Action::Keep && archive::template::name(&row.path).is_some()) {
            let kept = self.keep_template(row).await;
            self.settle(&row.path, kept)?;
        }
        if elsewhere > 0 {
            warn(&format!("Designs whose files are outside {scope} were left alone: {elsewhere}."));
        }
        Ok(())
    }

    /// Returns the free path in the folder from which a design without a file was pushed, because a branch may bring that file.
    fn pushed_path(&self, design: &StoredDesign, home: &str) -> Option<String> {
        let names = design.ties.names.iter().filter(|name| design.source.is_none() && name.repository.is_some() && name.paths.len() == 1);
        let is_free = |path: &str| !self.git.root.join(path).exists() && !self.past.history.knows(path);
        let is_usable = |path: &&String| {
            path.starts_with(home) && file_path::is_safe(path) && FileKind::of(path) == FileKind::Markdown && is_free(path)
        };
        names.flat_map(|name| &name.paths).find(is_usable).cloned()
    }

    fn name_left_out(&mut self, plan: &Recognised, folders: &Folders) {
        let strays: HashSet<&String> = plan.strays.iter().collect();
        for row in &plan.rows {
            if plan.doubts.contains_key(&row.path) {
                self.note(&row.path, Outcome::Warning, row.why.clone());
            } else if self.is_dry && row.can_create && !strays.contains(&row.path) {
                self.note(&row.path, Outcome::Skipped, format!("{} “quorum push” makes it a design.", row.why));
            }
        }
        if let Some(first) = plan.strays.first().filter(|_| folders.is_guessed()) {
            warn(&format!("Files such as {first} were left alone. To create designs from new files, run “quorum sync FOLDER”."));
        }
    }

    /// Returns whether the file must not be sent because it would publish something, and says so.
    fn holds_back(&mut self, row: &Row, base: &Base<'_>) -> Result<bool> {
        let why = if self.past.would_leak(row, base, &self.restricted)? {
            LEFT_OUT
        } else if !self.allows_remarks && remarks::would_publish(self.sender.source, row, || self.past.known_texts(row, base)) {
            HAS_REMARKS
        } else {
            return Ok(false);
        };
        self.note(&row.path, Outcome::Warning, why.into());
        Ok(true)
    }

    fn warn_of_markers(&mut self, row: &Row, base: &str) {
        if markers::find(&decode::text(&self.sender.source.read(&row.path).unwrap_or_default()).0, base).is_some() {
            self.note(&row.path, Outcome::Warning, "It contains git conflict markers.".into());
        }
    }

    fn to_review(&self, design: i32, proposal: i32) -> String {
        let (server, team) = (&self.sender.api.server, self.sender.team);
        format!("D-{design}/P-{proposal}. Send the proposal for review at {server}/teams/{team}/designs/{design}/proposals/{proposal}")
    }

    fn last_commit(&self, row: &Row) -> Option<&str> {
        self.past.history.of(row).last().map(|(commit, _)| commit.id.as_str())
    }

    fn is_committed(&self, row: &Row) -> bool {
        !row.pictures.values().map(|picture| &picture.path).chain([&row.path]).any(|path| self.uncommitted.contains(path))
    }
}

/// Returns the paths of all designs' texts and pictures.
fn design_files(inventory: &Inventory, rows: &[Row], home: &str) -> HashSet<String> {
    let known = rows.iter().filter(|row| row.number.is_some() && row.action != Action::Create);
    let files = known.flat_map(|row| row.pictures.values().map(|picture| &picture.path).chain([&row.path])).cloned();
    files.chain(inventory.designs.iter().map(|design| path_of(design, home))).collect()
}

/// A design that came from no file gets one in the folder that is kept in step.
fn path_of(design: &StoredDesign, home: &str) -> String {
    let own = default_path(design.number, &design.title);
    match &design.source {
        Some(source) => source.path.clone(),
        None => format!("{home}{}", file_path::name(&own)),
    }
}
