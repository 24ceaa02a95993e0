//! The points that the person who merges has to sort.

use api::proposals::GetMergeChoices;
use async_trait::async_trait;
use db::threads::ThreadRow;
use model::account::Caller;
use model::decision::{Fate, MergeChoices, OpenPoint, ThreadOutcome};
use model::ids::{ProposalId, ThreadId};
use model::role::Permission;
use model::thread::{Kind, Outcome};
use rooms::document::Document;
use time::{Date, Duration};

use super::conclusions::{Conclusions, plain_words};
use super::later_threads;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::library::designs::describes_what_was_built;
use crate::review::decisions::follow_ups::MAX_PEOPLE;
use crate::review::decisions::words::FirstWords;
use crate::{Handle, Result, Service};

/// How far ahead the date lies that a new follow-up is offered.
const FOLLOW_UP_TIME: Duration = Duration::weeks(2);

#[async_trait]
impl Handle<GetMergeChoices> for Service {
    async fn handle(&self, caller: &Caller, GetMergeChoices { proposal }: GetMergeChoices) -> Result<MergeChoices> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let rows = db::threads::list_by_proposal(&self.db, proposal, MAX_OPEN_THREADS).await?;
        let conclusions = Conclusions::load(&self.db, proposal).await?;
        let later = self.list_later_threads(proposal).await?;
        let mut rows: Vec<ThreadRow> = rows.into_iter().filter(|row| conclusions.is_sorted(row) && !later.contains(&row.id)).collect();
        rows.sort_by_key(|row| (conclusions.meeting(row.id).map_or(Date::MAX, |meeting| meeting.day), row.created, row.id));
        let threads: Vec<ThreadId> = rows.iter().map(|row| row.id).collect();
        let words = FirstWords::load(&self.db, &threads, self.clock.now()).await?;
        let agreed = db::decisions::list_agreed_follow_ups(&self.db, proposal).await?;
        let people = db::decisions::list_assignable(&self.db, proposal, MAX_PEOPLE).await?;
        let due = db::review_requests::find_today(&self.db, grant.team, self.clock.now()).await? + FOLLOW_UP_TIME;
        let point = |row: ThreadRow| {
            let assignee = row.assignee.as_ref().filter(|assignee| people.contains(assignee)).and_then(|assignee| assignee.id);
            let mut point = offer(row, &conclusions, &agreed, &words);
            point.outcome.person.get_or_insert(assignee.unwrap_or(caller.account));
            point.outcome.due.get_or_insert_with(|| due.to_string());
            point
        };
        let points = rows.into_iter().map(point).collect();
        let design = self.proposal_context(proposal).await?.design;
        let summary = db::decisions::list_summaries(&self.db, design).await?.pop().map(|summary| summary.words);
        let risks = self.list_risks(design, None).await?.into_iter().filter(|risk| risk.retired.is_none()).collect();
        let is_built = self.find_standing(caller.account, design).await?.built.is_some();
        let describes_built = describes_what_was_built(&self.db, proposal).await?;
        Ok(MergeChoices { points, people, summary, risks, asks_built: is_built || describes_built, describes_built })
    }
}

impl Service {
    /// Lists the threads that a merge would move to a new proposal with the later edits.
    async fn list_later_threads(&self, proposal: ProposalId) -> Result<Vec<ThreadId>> {
        let newest = db::revisions::find_latest(&self.db, proposal).await?;
        let Some(newest) = newest.filter(|newest| newest.has_later_edits) else { return Ok(Vec::new()) };
        let live = self.rooms.read(proposal).await?;
        if live.text == newest.text {
            return Ok(Vec::new());
        }
        let later = later_threads::find(&mut *self.db.acquire().await?, proposal, newest.number, Document::dormant(live.state)?).await?;
        Ok(later.into_iter().map(|thread| thread.id).collect())
    }
}

fn offer(row: ThreadRow, conclusions: &Conclusions, agreed: &[ThreadOutcome], words: &FirstWords) -> OpenPoint {
    let (meeting, wont_do) = (conclusions.meeting(row.id), conclusions.wont_do(row.id));
    let mut outcome = agreed_or(Fate::default_for(row.kind), row.id, agreed);
    let chosen = match meeting.map(|meeting| meeting.outcome) {
        Some(Outcome::Risk) => Some(Fate::Risk),
        Some(Outcome::Agreed) => Some(Fate::Dropped),
        _ if outcome.fate == Fate::FollowUp => Some(Fate::FollowUp),
        // Its person has left, so it needs another.
        Some(Outcome::FollowUp) if row.resolved.is_none() => None,
        _ => (row.resolved.is_some() || row.kind == Kind::Nit).then_some(Fate::Dropped),
    };
    outcome.fate = chosen.unwrap_or(outcome.fate);
    if let Some(meeting) = meeting.filter(|_| outcome.fate != Fate::FollowUp) {
        outcome.words = plain_words(meeting);
    }
    OpenPoint {
        outcome,
        needs_choice: chosen.is_none(),
        meeting: meeting.map(|meeting| meeting.day.to_string()),
        wont_do: wont_do.is_some(),
        said: meeting.or(wont_do).map_or_default(plain_words),
        words: words.beginning(row.id),
        kind: row.kind,
        by: row.by,
    }
}

/// A follow-up that was agreed earlier stays one.
pub(super) fn agreed_or(fate: Fate, thread: ThreadId, agreed: &[ThreadOutcome]) -> ThreadOutcome {
    let unsorted = || ThreadOutcome { thread, fate, words: String::new(), person: None, due: None };
    agreed.iter().find(|outcome| outcome.thread == thread).cloned().unwrap_or_else(unsorted)
}
