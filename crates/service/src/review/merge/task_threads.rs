//! Starts a thread on each task that a merge makes a follow-up. From there on, it is a follow-up like any other.

use api::input::parse_date;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::threads::{NewThreadRow, ThreadRow};
use model::anchor::{AnchorRange, IndexedText, Passage};
use model::decision::{Fate, TaskFollowUp, ThreadOutcome};
use model::ids::{CommentId, ThreadId};
use model::thread::Kind;
use platform::clock::fresh_id;
use rooms::document::{Damaged, Document};

use super::PreparedMerge;
use super::outcomes::check_follow_up;
use super::tasks::{self, OpenTask};
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::{Error, Result};

/// Starts them in the version with this `state`. They join the `open` threads, which are newest first, and the `outcomes`.
pub(super) async fn start(
    change: &mut Change,
    merge: &PreparedMerge,
    state: Vec<u8>,
    given: &[TaskFollowUp],
    (open, outcomes): (&mut Vec<ThreadRow>, &mut Vec<ThreadOutcome>),
) -> Result<()> {
    if given.is_empty() {
        return Ok(());
    }
    if i64::try_from(open.len() + given.len()).is_ok_and(|count| count > MAX_OPEN_THREADS) {
        return Err(Error::invalid("tasks", "A text can have at most 500 open comments and follow-ups. Choose fewer tasks."));
    }
    let text = merge.newest.text.clone();
    let all = tasks::list(&mut change.tx, merge.context.design, text.clone(), change.at).await?;
    let chosen = given.iter().map(|one| tasks::named(&all, one)).collect::<Result<Vec<&OpenTask>>>()?;
    let ranges: Vec<(u32, u32)> = chosen.iter().map(|task| task.range).collect();
    if ranges.iter().enumerate().any(|(at, range)| ranges[..at].contains(range)) {
        return Err(Error::invalid("tasks", "Name each task only once."));
    }
    let places = run_cpu(text.len(), move || locate(&text, state, &ranges)).await??;
    for ((given, task), (range, passage)) in given.iter().zip(chosen).zip(places) {
        let due = Some(validate(change, &merge.context, given).await?);
        let thread = insert(change, merge, task, range.as_ref(), &passage).await?;
        outcomes.push(ThreadOutcome { thread: thread.id, fate: Fate::FollowUp, words: task.words.clone(), person: given.person, due });
        open.insert(0, thread);
    }
    Ok(())
}

fn locate(text: &str, state: Vec<u8>, ranges: &[(u32, u32)]) -> Result<Vec<(Option<AnchorRange>, Passage)>, Damaged> {
    let (anchors, text) = (Document::dormant(state)?.anchor(ranges)?, IndexedText::new(text));
    Ok(anchors.into_iter().zip(ranges.iter().map(|(from, to)| text.passage_at(*from, *to))).collect())
}

/// Returns the date as a decision stores it.
async fn validate(change: &mut Change, context: &ProposalContext, given: &TaskFollowUp) -> Result<String> {
    let Some((person, due)) = given.person.zip(parse_date("tasks", &given.due)?) else {
        return Err(Error::invalid("tasks", "Choose a person and a date for each follow-up."));
    };
    check_follow_up(change, context, "tasks", person, Some(due)).await?;
    Ok(due.to_string())
}

/// The person who merges starts the thread, by quoting the task.
async fn insert(
    change: &mut Change,
    PreparedMerge { context, newest, .. }: &PreparedMerge,
    task: &OpenTask,
    range: Option<&AnchorRange>,
    passage: &Passage,
) -> Result<ThreadRow> {
    let ProposalContext { team, design, proposal, .. } = *context;
    let (id, by, at) = (ThreadId(fresh_id()), change.by.account, change.at);
    let row = NewThreadRow { id, team, design, proposal, kind: Kind::Question, range, passage, revision: Some(newest.number), by, at };
    db::threads::insert(&mut change.tx, row).await?;
    db::threads::move_to_accepted(&mut change.tx, id, range, range.is_none()).await?;
    let lines: Vec<&str> = task.markdown.lines().map(|line| line.trim_start_matches([' ', '\t', '>'])).collect();
    let comment = NewComment { id: CommentId(fresh_id()), thread: id, by, body: &format!("> {}", lines.join("\n> ")), at };
    db::comments::insert(&mut change.tx, comment).await?;
    db::threads::find(&mut *change.tx, id).await?.ok_or_else(|| Error::not_found("thread"))
}
