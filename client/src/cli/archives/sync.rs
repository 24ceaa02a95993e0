//! `quorum sync`: keeps a git checkout and its designs in step.
//!
//! It keeps no state of its own. Each run works out from git's history and the accepted versions which side has changed, so a run that
//! was killed needs no repair.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use archive::export::default_path;
use archive::{Action, ImportState, Inventory, Row, StoredDesign};
use clap::Args;
use serde::Serialize;
use serde_json::json;

use self::commit::Committer;
use super::git::Git;
use super::history::History;
use super::past::{Base, LEFT_OUT, Past, Restricted};
use super::progress::Progress;
use super::send::Sender;
use super::source::Source;
use crate::cli::checkout::Checkout;
use crate::cli::connection::Connection;
use crate::cli::output::{Exit, Output};
use crate::io::warn;
use crate::{Error, Result};

mod commit;
mod design;
mod moves;
mod versions;
mod write;

#[derive(Args, Debug)]
pub struct Syncing {
    /// The folder in the checkout that has the designs
    #[arg(default_value = ".")]
    path: PathBuf,
    /// By default the token's
    #[arg(long, value_name = "SLUG", value_parser = super::team)]
    team: Option<String>,
    /// Make a commit for each decision
    #[arg(long)]
    commit: bool,
    /// Run none of git's hooks for those commits, such as a formatter that would alter an approved text
    #[arg(long, requires = "commit")]
    no_hooks: bool,
    /// Send this file, named from the repository's root, although it shares text with a restricted design
    #[arg(long, value_name = "PATH")]
    allow_copy: Vec<String>,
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
    uncommitted: HashSet<String>,
    /// The hash of each text in the working tree, by its path.
    hashes: HashMap<String, String>,
    /// `None` if the run makes no commits.
    committer: Option<Committer<'a>>,
    steps: Vec<Step>,
}

pub async fn run(connection: &Connection, sync: Syncing) -> Result<Output> {
    let api = connection.open(None, sync.team.as_deref())?;
    let git = Git::around(sync.path.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new(".")))?;
    if git.is_shallow()? {
        return Err(Error::usage("This clone is shallow, so it cannot tell who changed a file. Run “git fetch --unshallow” first."));
    }
    let _one_at_a_time = Checkout::around(&git.root)?;
    let (team, source) = (api.team(sync.team.as_deref()).await?, Source::checkout(&git, &sync.path)?);
    let (entries, head) = (source.describe(), git.head());
    let history = head.as_ref().map(|_| History::read(&git, &source, &entries)).transpose()?.unwrap_or_default();
    let sender = Sender::new(&api, &team, &source);
    let mut inventory = sender.inventory().await?;
    let steps = moves::follow_all(&sender, &history, &mut inventory).await?;
    let rows = archive::plan(&entries, &inventory).rows;
    let mut run = Run {
        sender,
        git: &git,
        head,
        past: Past::new(&git, &source, &history, &rows, |_| true),
        restricted: Restricted::new(&inventory, &rows, &sync.allow_copy),
        uncommitted: git.uncommitted()?,
        hashes: entries.iter().filter_map(|entry| Some((entry.path.clone(), entry.facts.as_ref()?.text_hash.clone()))).collect(),
        committer: sync.commit.then(|| Committer {
            git: &git,
            runs_hooks: !sync.no_hooks,
            designs: design_files(&inventory, &rows, &source.scope),
        }),
        steps,
    };
    run.compare(&rows, &inventory).await?;
    let lines: Vec<String> = run.steps.iter().map(|step| format!("{}: {}", step.path, step.detail)).collect();
    let text = if lines.is_empty() { "Nothing has changed since the last run.".into() } else { lines.join("\n") };
    let exit = if run.steps.iter().any(|step| step.outcome == Outcome::Conflict) { Exit::No } else { Exit::Done };
    Ok(Output::new(text, json!({ "steps": run.steps })).exit(exit))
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

    async fn compare(&mut self, rows: &[Row], inventory: &Inventory) -> Result<()> {
        let known = rows.iter().filter(|row| matches!(row.action, Action::Same | Action::Change));
        let known: HashMap<i32, &Row> = known.filter_map(|row| Some((row.number?, row))).collect();
        let (scope, mut elsewhere) = (&self.sender.source.scope, 0);
        let mut progress = Progress::new("Comparing design", Some(inventory.designs.len()));
        for design in &inventory.designs {
            let row = known.get(&design.number).copied();
            let path = row.map_or_else(|| path_of(design, scope), |row| row.path.clone());
            if path.starts_with(scope) {
                let synced = self.sync_design(design, &path, row).await;
                self.settle(&path, synced)?;
            } else {
                elsewhere += 1;
            }
            progress.advance();
        }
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

    async fn propose_design(&mut self, row: &Row) -> Result<()> {
        if !self.is_committed(row) {
            self.note(&row.path, Outcome::Warning, "It becomes a design once it is committed.".into());
            return Ok(());
        }
        if self.past.would_leak(row, &Base::default(), &self.restricted)? {
            self.note(&row.path, Outcome::Warning, LEFT_OUT.into());
            return Ok(());
        }
        let mut by = self.past.authorship(row, &Base::default())?;
        by.add_addresses(&row.authors);
        let draft = Row { state: ImportState::Proposed, successor: None, ..row.clone() };
        let number = match self.sender.create(&draft, self.last_commit(row), &by).await {
            Err(error) if error.code == "restricted-copy" => {
                self.note(&row.path, Outcome::Warning, format!("It was not sent. {error}"));
                return Ok(());
            }
            created => created?,
        };
        self.note(&row.path, Outcome::Proposed, format!("It is new, and became {}", self.to_review(number, 1)));
        Ok(())
    }

    /// The plan keeps files only for an admin's token with the scope `admin`.
    async fn keep_template(&mut self, row: &Row) -> Result<()> {
        if !self.is_committed(row) {
            self.note(&row.path, Outcome::Warning, "This template is sent once it is committed.".into());
        } else if self.past.would_leak(row, &Base::default(), &self.restricted)? {
            self.note(&row.path, Outcome::Warning, LEFT_OUT.into());
        } else {
            self.sender.keep(row).await?;
            self.note(&row.path, Outcome::Kept, "It was sent as a template for new designs.".into());
        }
        Ok(())
    }

    fn to_review(&self, design: i32, proposal: i32) -> String {
        let (server, team) = (&self.sender.api.server, self.sender.team);
        format!("D-{design}/P-{proposal}. Send that for review at {server}/teams/{team}/designs/{design}/proposals/{proposal}")
    }

    fn last_commit(&self, row: &Row) -> Option<&str> {
        self.past.history.of(row).last().map(|(commit, _)| commit.id.as_str())
    }

    fn is_committed(&self, row: &Row) -> bool {
        !row.pictures.values().map(|picture| &picture.path).chain([&row.path]).any(|path| self.uncommitted.contains(path))
    }
}

/// Returns the paths of all designs' texts and pictures.
fn design_files(inventory: &Inventory, rows: &[Row], scope: &str) -> HashSet<String> {
    let known = rows.iter().filter(|row| row.number.is_some() && row.action != Action::Create);
    let files = known.flat_map(|row| row.pictures.values().map(|picture| &picture.path).chain([&row.path])).cloned();
    files.chain(inventory.designs.iter().map(|design| path_of(design, scope))).collect()
}

/// A design that came from no file gets one in the folder that is kept in step.
fn path_of(design: &StoredDesign, scope: &str) -> String {
    let own = default_path(design.number, &design.title);
    match &design.source {
        Some(source) => source.path.clone(),
        None if scope.is_empty() => own,
        None => format!("{scope}{}", model::file_path::name(&own)),
    }
}
