//! What `--corrections` and `--status` change in the designs that an earlier import made.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Write;

use archive::{Action, CorrectImport, ImportState, ImportedDesign, ImportedDesigns, Inventory, Row, correction};
use serde::Serialize;
use serde_json::json;

use super::super::preview::Correction;
use super::super::send::Sender;
use super::statuses::Answer;
use crate::Result;
use crate::io::warn;

#[derive(Default, Serialize)]
pub struct Corrections(Vec<Planned>);

#[derive(Default, Serialize)]
struct Planned {
    path: String,
    number: i32,
    changes: Vec<String>,
    /// Why they are not made.
    refusal: Option<String>,
    #[serde(skip)]
    request: CorrectImport,
    /// The path of its successor, if this run creates that.
    #[serde(skip)]
    awaits: Option<String>,
}

impl Corrections {
    pub async fn plan(
        sender: &Sender<'_>,
        inventory: &Inventory,
        rows: &[Row],
        file: &BTreeMap<String, Correction>,
        answers: &[Answer],
    ) -> Result<Self> {
        let known = rows.iter().filter(|row| matches!(row.action, Action::Same | Action::Change));
        let is_named = |row: &&Row| file.get(&row.path).is_some_and(|fields| fields.corrects(row)) || answered(row, answers).is_some();
        let named: Vec<(&Row, i32)> = known.filter(is_named).filter_map(|row| Some((row, row.number?))).collect();
        if named.is_empty() {
            return Ok(Self::default());
        }
        if !inventory.may_accept {
            warn("The designs that were imported earlier are not corrected. That needs an admin's token with the scope “admin”.");
            return Ok(Self::default());
        }
        let imported: ImportedDesigns = sender.api.get(&format!("/teams/{}/archive/designs", sender.team)).await?;
        let imported: HashMap<i32, ImportedDesign> = imported.items.into_iter().map(|design| (design.number, design)).collect();
        let (mut all, none) = (Vec::new(), Correction::default());
        for (row, number) in named {
            let fields = file.get(&row.path).unwrap_or(&none);
            let refused = |why: &str| Planned { path: row.path.clone(), number, refusal: Some(why.into()), ..Planned::default() };
            match imported.get(&number) {
                Some(design) => all.extend(plan_one(row, design, fields, answered(row, answers), rows)),
                None if fields.corrects(row) => all.push(refused("It was written in Quorum, so it has no import to correct.")),
                None => {}
            }
            if fields.number.is_some_and(|wanted| wanted != number) {
                all.push(refused("A design keeps its number, because links and the record use it."));
            }
            if fields.action == Some(Action::Keep) {
                all.push(refused("A design cannot be turned into a kept file. To archive it, use \"undo\": true."));
            }
        }
        Ok(Self(all))
    }

    /// Sends those that wait for a new design, or the others. Each goes before a file's changes, whose proposal would prevent them.
    pub async fn send(&mut self, sender: &Sender<'_>, rows: &[Row], waiting: bool) -> Result<()> {
        for planned in self.0.iter_mut().filter(|planned| planned.refusal.is_none() && planned.awaits.is_some() == waiting) {
            let CorrectImport { title, state, date, authors, mut successor, undo, .. } = planned.request.clone();
            if let Some(path) = &planned.awaits {
                successor = rows.iter().find(|row| row.path == *path && row.action == Action::Create).and_then(|row| row.number);
                if successor.is_none() {
                    planned.refusal = Some("The design that supersedes it was not imported.".into());
                    continue;
                }
            }
            let body = json!({ "title": title, "state": state, "date": date, "authors": authors, "successor": successor, "undo": undo });
            match sender.api.post(&format!("/teams/{}/designs/{}/corrections", sender.team, planned.number), body).await {
                Err(error) if error.is_about_input() => {
                    warn(&format!("{} was not corrected. {error}", planned.path));
                    planned.refusal = Some(error.detail);
                }
                sent => sent?,
            }
        }
        Ok(())
    }

    /// Returns whether a file's changes must wait, because its correction does.
    pub fn delays(&self, row: &Row) -> bool {
        row.action == Action::Change && self.0.iter().any(|planned| planned.awaits.is_some() && planned.path == row.path)
    }

    pub fn refused(&self) -> usize {
        self.0.iter().filter(|planned| planned.refusal.is_some()).count()
    }

    /// Returns lines that continue the table of the rows.
    pub fn table(&self) -> String {
        let mut out = String::new();
        for Planned { path, number, changes, refusal, .. } in &self.0 {
            let _ = writeln!(out, "D-{number:<6}{:<25}{path}", if refusal.is_some() { "cannot be corrected" } else { "corrected" });
            for line in changes.iter().cloned().chain(refusal.iter().map(|why| format!("! {why}"))) {
                let _ = writeln!(out, "{:33}{line}", "");
            }
        }
        out
    }

    /// Returns sentences to follow the counts of the rows.
    pub fn summary(&self) -> String {
        let counts = [("Corrections", self.0.len() - self.refused()), ("Not corrected", self.refused())];
        counts.map(|(words, count)| if count > 0 { format!(" {words}: {count}.") } else { String::new() }).concat()
    }
}

/// A changed file's word says nothing of the text that was imported.
fn answered(row: &Row, answers: &[Answer]) -> Option<ImportState> {
    answers.iter().rfind(|answer| row.action == Action::Same && answer.is_for(row)).map(|answer| answer.state)
}

/// Returns `None` if the design is as it should be.
fn plan_one(row: &Row, before: &ImportedDesign, fields: &Correction, answer: Option<ImportState>, rows: &[Row]) -> Option<Planned> {
    // An answer for many files leaves alone a design that was archived, or that went on from being accepted.
    let answer = answer.filter(|state| !(before.archived || (*state == ImportState::Accepted && before.state.has_accepted_text())));
    let state = fields.state.or(fields.successor.as_ref().map(|_| ImportState::Superseded)).or(answer);
    let own = row.successor.as_ref().filter(|_| state == Some(ImportState::Superseded) && before.successor.is_none());
    let successor =
        fields.successor.as_ref().or(own).and_then(|path| rows.iter().find(|other| other.path == *path && other.action != Action::Skip));
    let request = CorrectImport {
        title: fields.title.clone(),
        state,
        date: fields.date.clone(),
        authors: fields.authors.clone(),
        successor: successor.and_then(|other| other.number),
        undo: fields.undo,
        ..CorrectImport::default()
    };
    let after = correction::apply(before, &request);
    let mut changes = correction::changes(before, &after);
    changes.extend((after.archived != before.archived).then(|| "its import is undone, which archives it".to_owned()));
    // A repeated command must neither undo what people have decided, nor accept a draft that somebody else has sent.
    let caution = if (after.state, after.successor) == (before.state, before.successor) {
        None
    } else if before.has_moved_on {
        Some("Its state was set in Quorum after the import. Correct it on its page.")
    } else if !before.is_own && fields.state.is_none() && fields.successor.is_none() {
        Some("Another account sent this file. Name it in --corrections to change its state.")
    } else {
        None
    };
    let refusal = correction::refusal(before, &after).map(|(_, why)| why).or(caution.map(str::to_owned));
    let awaits = successor.filter(|other| other.action == Action::Create).map(|other| other.path.clone());
    (after != *before).then(|| Planned { path: row.path.clone(), number: before.number, changes, refusal, request, awaits })
}
