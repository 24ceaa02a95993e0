//! `quorum import`: from a folder, a checkout or a zip to the server.

use std::io::{IsTerminal, stdin};
use std::path::PathBuf;

use archive::{Action, Entry, ImportState, Inventory, Row};
use clap::Args;
use futures::{StreamExt, stream};
use serde_json::json;

use self::checkout::Checkout;
use self::corrections::Corrections;
use super::git::Git;
use super::history::History;
use super::past::{Authorship, Base, LEFT_OUT, Past, Restricted};
use super::progress::Progress;
use super::remarks::{self, HAS_REMARKS};
use super::send::Sender;
use super::source::Source;
use super::{preview, recognise};
use crate::api::network::Network;
use crate::cli::connection::Connection;
use crate::cli::identity::site::Site;
use crate::cli::identity::{Trail, load_inventory};
use crate::cli::output::{Exit, Output};
use crate::io::{printable, warn};
use crate::{Error, Result};

mod attachments;
mod checkout;
mod corrections;
mod statuses;

/// The server reads one text while it stores another. More would only wait.
const AT_ONCE: usize = 3;

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct Import {
    /// The team's slug
    #[arg(value_parser = super::team)]
    team: String,
    /// A folder, a git checkout, a folder inside a checkout, or a zip file
    path: PathBuf,
    /// Import without asking
    #[arg(long)]
    yes: bool,
    /// Set the state of all files that have a status word. The preview lists the words. For example, `publish=accepted`. Files without a
    /// status have the word `none`, and are proposed by default. Can be repeated
    #[arg(long, value_name = "WORD=STATE", value_parser = statuses::parse)]
    status: Vec<statuses::Answer>,
    /// A JSON file that corrects the preview, such as `{"0012-x.md": {"title": "Ledger", "state": "rejected"}}`
    ///
    /// The fields are `action` (create, keep or skip), `number`, `title`, `state`, `date`, `authors` and `successor` (a path).
    /// `--corrections` and `--status` also correct designs that were imported earlier. `"undo": true` archives an imported design.
    #[arg(long, value_name = "FILE")]
    corrections: Option<PathBuf>,
    /// Download the pictures that are on other hosts. Otherwise they show as links
    #[arg(long)]
    fetch_pictures: bool,
    /// Restrict the new designs, so that only you can read them until you add readers
    #[arg(long)]
    restricted: bool,
    /// Send this file even though it shares text with a restricted design. Give its path from the repository's root
    #[arg(long, value_name = "PATH")]
    allow_copy: Vec<String>,
    /// Send a checkout's files even though they have remarks between `%%`, which Obsidian hides and Quorum shows
    #[arg(long)]
    allow_remarks: bool,
}

struct Run<'a> {
    sender: Sender<'a>,
    inventory: Inventory,
    checkout: Option<(&'a Checkout, Past<'a>)>,
}

pub async fn run(connection: &Connection, import: Import) -> Result<Output> {
    let (api, (mut source, git)) = (connection.open(None, Some(&import.team))?, Source::open(&import.path)?);
    let repository = git.as_ref().and_then(Git::first_commit);
    let mut inventory = load_inventory(&api, &import.team, repository.as_deref()).await?;
    source.expect(&inventory, repository.as_deref());
    let mut sender = Sender::new(&api, &import.team, &source);
    let entries = source.describe();
    let mut checkout = git.map(|git| Checkout::read(git, &source, &entries)).transpose()?.flatten();
    let mut rows = plan(&sender, &entries, checkout.as_mut(), repository.as_deref(), &mut inventory).await?;
    if rows.is_empty() {
        return Err(Error::usage(format!(
            "{} has no Markdown files. Export the pages as Markdown, or as HTML for the import on the team's page.",
            import.path.display()
        )));
    }
    let project = checkout.as_ref().and_then(|checkout| checkout.git.project());
    archive::link_files(&mut rows, &source.with_linked(&entries), &inventory, project.as_deref());
    answer_statuses(&mut rows, &import, &inventory)?;
    if let Some(checkout) = &mut checkout {
        sender.repository = checkout.git.web_address(&checkout.head);
        checkout.complete(&mut rows);
    }
    let corrected = import.corrections.as_ref().map(|file| preview::correct(&mut rows, file)).transpose()?.unwrap_or_default();
    let restricted = Restricted::new(&inventory, &rows, &import.allow_copy);
    let checkout = checkout.as_ref().map(|checkout| (checkout, checkout.past(&source, &rows, &restricted)));
    sender.restricts = import.restricted;
    let mut run = Run { sender, inventory, checkout };
    run.hold_back(&mut rows, &restricted, import.allow_remarks)?;
    if !run.inventory.may_accept && rows.iter().any(|row| row.action == Action::Create) {
        warn("Every design is imported as a proposal. To keep the designs' states, use an admin's token with the scope “admin”.");
    }
    let mut corrections = Corrections::plan(&run.sender, &run.inventory, &rows, &corrected, &import.status).await?;
    let (table, summary) = report(&rows, &corrections);
    if !import.yes && !agrees(&format!("{table}\n{summary}")) {
        let shown = if stdin().is_terminal() { String::new() } else { format!("{table}\n{summary}\n") };
        let data = json!({ "imported": false, "rows": rows, "corrections": corrections, "advice": statuses::advice(&rows) });
        return Ok(Output::new(format!("{shown}Nothing was imported. Add --yes to import."), data));
    }
    let skipped: Vec<String> = corrected.iter().filter(|(_, one)| one.action == Some(Action::Skip)).map(|(path, _)| path.clone()).collect();
    run.sender.remember(&run.inventory, &skipped).await?;
    run.sender.network = import.fetch_pictures.then(Network::new);
    corrections.send(&run.sender, &rows, false).await?;
    let mut failed = run.send_all(&mut rows, |row| !corrections.delays(row)).await?;
    corrections.send(&run.sender, &rows, true).await?;
    failed += run.send_all(&mut rows, |row| corrections.delays(row)).await?;
    attachments::send_all(&run.sender, &mut rows).await?;
    let ((table, summary), failed) = (report(&rows, &corrections), failed + corrections.refused());
    let table = if import.yes { table + "\n" } else { String::new() };
    let text = format!("{table}{summary}\nThe import is finished: {}/teams/{}", api.server, import.team);
    let data = json!({ "imported": true, "failed": failed, "rows": rows, "corrections": corrections, "advice": statuses::advice(&rows) });
    Ok(Output::new(text, data).exit(if failed > 0 { Exit::No } else { Exit::Done }))
}

/// Returns the table and its summary.
fn report(rows: &[Row], corrections: &Corrections) -> (String, String) {
    let table =
        [preview::table(rows), corrections.table(), attachments::table(rows), preview::cut_titles(rows), statuses::table(rows)].concat();
    let advice = statuses::advice(rows).map_or_default(|advice| format!("\n{advice}"));
    (table, [preview::summary(rows), attachments::summary(rows), corrections.summary(), advice].concat())
}

async fn plan(
    sender: &Sender<'_>,
    entries: &[Entry],
    checkout: Option<&mut Checkout>,
    repository: Option<&str>,
    inventory: &mut Inventory,
) -> Result<Vec<Row>> {
    let (git, unknown) = (checkout.as_ref().map(|checkout| &checkout.git), History::default());
    let mut trail = Trail::new(git, checkout.as_ref().map_or(&unknown, |checkout| &checkout.history), repository)?;
    if let Some(links) = git.map(|git| crate::cli::checkout::Checkout::existing(&git.root)).transpose()?.flatten() {
        trail.linked = Site::of(&links).add_links(&links, sender.api, sender.team, inventory);
    }
    let plan = recognise::plan(sender, entries, &trail, inventory, |_, _| true).await?;
    if let Some(checkout) = checkout {
        checkout.history.join(&plan.moves);
    }
    Ok(plan.rows)
}

fn answer_statuses(rows: &mut [Row], import: &Import, inventory: &Inventory) -> Result<()> {
    if !inventory.may_accept && import.status.iter().any(|answer| answer.state != ImportState::Proposed) {
        return Err(Error::usage(
            "This token can import designs only as proposals. --status needs an admin's token with the scope “admin”.",
        ));
    }
    statuses::apply(rows, &import.status)?;
    if !import.yes && stdin().is_terminal() {
        statuses::ask(rows, stdin().lock());
    }
    Ok(())
}

fn agrees(plan: &str) -> bool {
    let mut answer = String::new();
    if stdin().is_terminal() {
        eprint!("{}\nImport? [y/N] ", printable(plan));
        let _ = stdin().read_line(&mut answer);
    }
    matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
}

impl Run<'_> {
    /// Leaves out the files that would show a restricted text to the whole team, or hidden remarks to their readers.
    fn hold_back(&self, rows: &mut [Row], restricted: &Restricted, allows_remarks: bool) -> Result<()> {
        if self.sender.restricts {
            archive::withhold_attachments(rows, &self.inventory, true);
        }
        // The appendices of these designs share their fate.
        let (mut withheld, mut arriving_restricted) = (Vec::new(), Vec::new());
        for keeps in [false, true] {
            for row in rows.iter_mut().filter(|row| !matches!(row.action, Action::Same | Action::Skip)) {
                let is_under = |designs: &[String]| row.parent.as_ref().is_some_and(|parent| designs.contains(parent));
                if keeps != (row.action == Action::Keep) {
                    continue;
                }
                let known = || self.checkout.as_ref().map_or_default(|(_, past)| past.known_texts(row, &self.base(row)));
                let why = match (row.action, &self.checkout) {
                    _ if !allows_remarks && remarks::would_publish(self.sender.source, row, known) => HAS_REMARKS,
                    _ if is_under(&arriving_restricted) => continue,
                    (Action::Create, _) if self.sender.restricts => {
                        arriving_restricted.push(row.path.clone());
                        continue;
                    }
                    (Action::Keep, _) if self.sender.restricts && !row.parent.as_ref().is_some_and(|parent| restricted.has(parent)) => {
                        "It belongs to no restricted design, so the whole team could read it."
                    }
                    _ if is_under(&withheld) => "Its design was left out.",
                    (_, Some((_, past))) if past.would_leak(row, &self.base(row), restricted)? => LEFT_OUT,
                    _ => continue,
                };
                withheld.push(row.path.clone());
                (row.action, row.number, row.moved, row.why) = (Action::Skip, None, false, why.into());
            }
        }
        Ok(())
    }

    fn base(&self, row: &Row) -> Base<'_> {
        let design = self.inventory.designs.iter().find(|design| row.action == Action::Change && Some(design.number) == row.number);
        Base {
            commit: design.and_then(|design| design.source.as_ref()?.commit.as_deref()),
            accepted: design.and_then(|design| design.accepted.as_ref()),
            texts: Vec::new(),
        }
    }

    /// Returns how many files the server refused. Their rows then say why.
    async fn send_all(&self, rows: &mut [Row], is_chosen: impl Fn(&Row) -> bool) -> Result<usize> {
        let is_due = |row: &Row| is_chosen(row) && row.action != Action::Skip && (row.action != Action::Same || row.moved);
        let (mut progress, mut failed) = (Progress::new("Importing file", Some(rows.iter().filter(|row| is_due(row)).count())), 0);
        // A successor comes before the design that it supersedes, and a design before its appendices.
        let turn = |row: &Row| match row.action {
            Action::Create if row.number.is_some() && row.successor.is_none() => 0,
            Action::Keep => 2,
            _ => 1,
        };
        for (now, at_once) in [(0, AT_ONCE), (1, 1), (2, AT_ONCE)] {
            let due = rows.iter_mut().filter(|row| is_due(row) && turn(row) == now);
            let mut sent = stream::iter(due).map(|row| self.send_or_skip(row)).buffer_unordered(at_once);
            while let Some(has_arrived) = sent.next().await {
                let advise = |error: Error| Error { detail: format!("{error} Run the same command again to continue."), ..error };
                failed += usize::from(!has_arrived.map_err(advise)?);
                progress.advance();
            }
        }
        Ok(failed)
    }

    async fn send_or_skip(&self, row: &mut Row) -> Result<bool> {
        match self.send(row).await {
            Err(error) if error.is_about_input() => {
                warn(&format!("{} was not imported. {error}", row.path));
                (row.action, row.why) = (Action::Skip, error.detail);
                Ok(false)
            }
            sent => sent.map(|()| true),
        }
    }

    async fn send(&self, row: &mut Row) -> Result<()> {
        let clean = self.checkout.as_ref().filter(|(checkout, _)| !checkout.uncommitted.contains(&row.path));
        let commit = clean.map(|(checkout, _)| checkout.head.as_str());
        let mut by = match &self.checkout {
            Some((checkout, past)) if checkout.traces(row) => past.authorship(row, &self.base(row))?,
            _ => Authorship::default(),
        };
        by.show(&row.authors);
        // A new design may show only some of git's authors, and the others must still be known.
        let goes_by_git = match row.action {
            Action::Create => row.authors.iter().all(|author| by.authors.contains(author)),
            _ => clean.is_some() && !by.authors.is_empty(),
        };
        // Whatever the text or a correction says, the members among git's authors count by their addresses.
        if !goes_by_git {
            by.authors.clone_from(&row.authors);
        }
        if let Some(design) = row.number.filter(|_| row.moved) {
            self.sender.place(design, &row.path).await?;
        }
        let past = self.checkout.as_ref().map(|(_, past)| past);
        match (row.action, row.number) {
            (Action::Create, _) => row.number = Some(self.sender.create(row, commit, &by, past).await?),
            (Action::Keep, _) => self.sender.keep(row).await?,
            (Action::Change, Some(number)) => {
                self.sender.change(number, row, commit, &by, None, past).await?;
            }
            _ => {}
        }
        Ok(())
    }
}
