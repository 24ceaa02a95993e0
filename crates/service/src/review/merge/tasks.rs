//! The unticked tasks of the revision that is merged: which of them are offered, and which one a quote names.

use std::cell::LazyCell;
use std::collections::HashMap;

use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::anchor::IndexedText;
use model::decision::{MAX_WORDS, TaskFollowUp};
use model::ids::{AccountId, DesignId, ThreadId};
use model::sentence::truncate_quote;
use render::Task;
use sqlx::PgConnection;
use time::{Date, OffsetDateTime};

use crate::blocking::run_cpu;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::discussion::threads::locate::MAX_PASSAGE_UNITS;
use crate::{Error, Result, Service};

/// Each can become a thread, and no more of those can be open.
const MAX_TASKS: usize = 500;

pub(super) struct OpenTask {
    /// Plain text that a follow-up can hold.
    pub words: String,
    pub markdown: String,
    /// In UTF-16 units.
    pub range: (u32, u32),
    /// Whether an earlier merge made it a follow-up, which may be done by now.
    has_follow_up: bool,
}

/// Lists the tasks of a text of this design, in order.
pub(super) async fn list(db: &mut PgConnection, design: DesignId, text: String, now: OffsetDateTime) -> Result<Vec<OpenTask>> {
    let earlier = db::decisions::list_follow_ups(&mut *db, design, None, now, MAX_OPEN_THREADS).await?;
    let words: HashMap<ThreadId, String> = earlier.into_iter().map(|follow_up| (follow_up.thread, follow_up.words)).collect();
    let threads = db::threads::list_by_ids(db, &words.keys().copied().collect::<Vec<_>>()).await?;
    run_cpu(text.len(), move || find(&text, &threads, &words)).await
}

/// A task that was reworded is a new one. Among tasks with the same words, a follow-up's place decides, as long as it can be found.
fn find(text: &str, follow_ups: &[ThreadRow], their_words: &HashMap<ThreadId, String>) -> Vec<OpenTask> {
    let index = IndexedText::new(text);
    // Hundreds of tasks can have the same words, so each follow-up is looked for only once.
    let places: Vec<_> = follow_ups.iter().map(|row| LazyCell::new(|| index.place(None, &row.passage).range())).collect();
    let open_task = |Task { words, bytes }| {
        // The ellipsis counts too.
        let words = truncate_quote(&words, MAX_WORDS - 1);
        let bytes = bytes.start..text.floor_char_boundary(bytes.end.min(bytes.start + MAX_PASSAGE_UNITS as usize));
        let (markdown, range) = (text[bytes.clone()].to_owned(), index.range_of(bytes));
        // An erasure changes a follow-up's words, and wrapping changes the Markdown.
        let is_alike = |row: &ThreadRow| row.passage.quote == markdown || their_words.get(&row.id) == Some(&words);
        let is_here = |place: Option<(u32, u32)>| place.is_none_or(|(from, to)| from < range.1 && range.0 < to);
        let has_follow_up = follow_ups.iter().zip(&places).any(|(row, place)| is_alike(row) && is_here(**place));
        OpenTask { words, markdown, range, has_follow_up }
    };
    render::open_tasks(text).into_iter().take(MAX_TASKS).map(open_task).collect()
}

impl Service {
    /// Returns the newest revision's tasks that have no follow-up, each named so that [`named`] finds it.
    pub(super) async fn offer_tasks(&self, context: &ProposalContext, person: AccountId, due: Date) -> Result<Vec<TaskFollowUp>> {
        let text = db::revisions::find_latest(&self.db, context.proposal).await?.map_or_default(|newest| newest.text);
        let mut db = self.db.acquire().await?;
        Ok(offer(&list(&mut db, context.design, text, self.clock.now()).await?, person, due))
    }
}

fn offer(tasks: &[OpenTask], person: AccountId, due: Date) -> Vec<TaskFollowUp> {
    let offer = |(at, task): (usize, &OpenTask)| TaskFollowUp {
        quote: task.words.clone(),
        occurrence: Some(tasks[..=at].iter().filter(|other| other.words == task.words).count()),
        person: Some(person),
        due: due.to_string(),
    };
    tasks.iter().enumerate().filter(|(_, task)| !task.has_follow_up).map(offer).collect()
}

/// Returns the task that has exactly the quoted words, or else the one that contains them.
pub(super) fn named<'a>(tasks: &'a [OpenTask], TaskFollowUp { quote, occurrence, .. }: &TaskFollowUp) -> Result<&'a OpenTask> {
    let words = truncate_quote(quote, MAX_WORDS - 1);
    let mut found: Vec<&OpenTask> = tasks.iter().filter(|task| task.words == words).collect();
    if found.is_empty() && !words.is_empty() {
        found.extend(tasks.iter().filter(|task| task.words.contains(&words) || task.markdown.contains(quote.trim())));
    }
    let problem = match occurrence.unwrap_or(1).checked_sub(1).and_then(|nth| found.get(nth).copied()) {
        None => format!("This revision has no such unticked task: “{words}”."),
        Some(_) if occurrence.is_none() && found.len() > 1 => {
            format!("{} tasks have the words “{words}”. Quote more, or say which in occurrence.", found.len())
        }
        Some(task) if task.has_follow_up => format!("The task “{words}” already has a follow-up."),
        Some(task) => return Ok(task),
    };
    Err(Error::invalid("tasks", problem))
}
