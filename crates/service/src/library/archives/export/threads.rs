//! A design's published threads, as its exported discussion shows them.

use std::collections::HashMap;

use archive::export::Discussion;
use db::comments::CommentRow;
use db::suggestions::{EditRow, SuggestionRow};
use db::threads::ThreadRow;
use model::ids::{DesignId, ProposalId, ThreadId};
use model::thread::{Conclusion, Kind, Outcome};

use crate::discussion::threads::endings::load_endings;
use crate::{Result, Service};

pub(super) struct ExportedThread {
    pub row: ThreadRow,
    comments: Vec<CommentRow>,
    suggestion: Option<SuggestionRow>,
    edits: Vec<EditRow>,
    /// What is to be done, if it is a follow-up.
    task: Option<String>,
    conclusion: Option<Conclusion>,
}

impl Service {
    /// Returns them oldest first. The number of queries does not grow with the threads.
    pub(super) async fn load_exported_threads(&self, design: DesignId) -> Result<Vec<ExportedThread>> {
        let mut tasks: HashMap<ThreadId, Option<String>> = db::exports::list_threads(&self.db, design).await?.into_iter().collect();
        let ids: Vec<ThreadId> = tasks.keys().copied().collect();
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let mut db = self.db.acquire().await?;
        let mut conclusions = load_endings(&mut db, &ids).await?;
        let mut comments = by_thread(db::comments::list_by_threads(&mut *db, &ids).await?.into_iter().map(|row| (row.thread, row)));
        let mut suggestions = by_thread(db::suggestions::list_by_threads(&mut *db, &ids).await?.into_iter().map(|row| (row.thread, row)));
        let mut edits = by_thread(db::suggestions::list_edits(&mut *db, &ids).await?);
        let threads = db::threads::list_by_ids(&mut *db, &ids).await?.into_iter().rev().map(|row| ExportedThread {
            comments: comments.remove(&row.id).unwrap_or_default(),
            suggestion: suggestions.remove(&row.id).unwrap_or_default().pop(),
            edits: edits.remove(&row.id).unwrap_or_default(),
            task: tasks.remove(&row.id).flatten(),
            conclusion: conclusions.remove(&row.id).filter(|_| row.kind.is_point()),
            row,
        });
        Ok(threads.collect())
    }
}

fn by_thread<T>(rows: impl IntoIterator<Item = (ThreadId, T)>) -> HashMap<ThreadId, Vec<T>> {
    let mut threads: HashMap<ThreadId, Vec<T>> = HashMap::new();
    for (thread, row) in rows {
        threads.entry(thread).or_default().push(row);
    }
    threads
}

impl ExportedThread {
    pub fn proposal(&self) -> Option<ProposalId> {
        self.row.proposal.or(self.row.origin)
    }

    pub fn bytes(&self) -> usize {
        self.comments.iter().map(|comment| comment.body.len()).sum()
    }

    /// `is_merged` tells whether its outcome is final.
    pub fn write(&self, file: &mut Discussion, level: usize, is_merged: bool) {
        file.heading(level, &self.heading());
        if let Some(suggestion) = &self.suggestion {
            file.speaker(&suggestion.by, &format!("Suggestion, {}", suggestion.state.as_str()), self.row.created);
            for edit in &self.edits {
                file.edit(&edit.passage.quote, &edit.replacement);
            }
        } else {
            file.words(self.row.passage.subject());
        }
        for CommentRow { by, body, outcome, at, edited, .. } in &self.comments {
            let labels: Vec<&str> = outcome.map(Outcome::label).into_iter().chain(edited.map(|_| "edited")).collect();
            file.speaker(by, &labels.join(", "), *at);
            file.words(body);
        }
        self.write_end(file, is_merged);
    }

    fn heading(&self) -> String {
        let kind = match self.row.kind {
            Kind::Blocking => "Blocking comment",
            Kind::Question | Kind::Praise => "Comment",
            Kind::Suggestion => "Suggestion",
            Kind::Nit => "Nit",
            Kind::Note => "Note to reviewers",
        };
        let text = self.row.revision.map_or_else(|| "the text".into(), |number| format!("revision {number}"));
        format!("{kind} on {}{text}", if self.row.passage.subject().is_empty() { "" } else { "a passage of " })
    }

    fn write_end(&self, file: &mut Discussion, is_merged: bool) {
        if let Some(dismissal) = &self.row.dismissed {
            file.speaker(&dismissal.by, "dismissed this comment", dismissal.at);
            file.words(&dismissal.reason);
        }
        if let Some(conclusion) = &self.conclusion {
            file.sentence(&format!("Outcome{}: {}.", if is_merged { "" } else { " so far" }, conclusion.label()));
        }
        if let Some(due) = self.row.due {
            match &self.row.assignee {
                Some(person) => file.statement(&format!("It is a follow-up, due on {due}, for"), person),
                None => file.sentence(&format!("It is a follow-up, due on {due}.")),
            }
            file.words(self.task.as_deref().unwrap_or_default());
        }
        // Who resolved a point says nothing about how it ended. It matters only for what was open after the review.
        let was_open = self.row.kind.is_point() && self.conclusion.as_ref().is_none_or(|conclusion| conclusion.ending.is_unsettled());
        if let Some((by, at)) = self.row.resolved.as_ref().filter(|_| was_open) {
            file.speaker(by, "resolved it", *at);
        }
    }
}
