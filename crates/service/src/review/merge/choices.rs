//! The points that the person who merges has to sort.

use api::proposals::GetMergeChoices;
use async_trait::async_trait;
use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::account::Caller;
use model::decision::{Fate, MergeChoices, OpenPoint, ThreadOutcome};
use model::ids::ThreadId;
use model::role::Permission;
use model::thread::{Kind, Outcome};
use rooms::document::Document;
use time::{Date, Duration};

use super::conclusions::{Conclusions, plain_words};
use super::{later_threads, objections};
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::library::designs::describes_what_was_built;
use crate::review::decisions::follow_ups::MAX_PEOPLE;
use crate::review::decisions::words::FirstWords;
use crate::writing::pictures::{changed, shown_in};
use crate::{Handle, Result, Service};

/// How far ahead the date lies that a new follow-up is offered.
const FOLLOW_UP_TIME: Duration = Duration::weeks(2);

#[async_trait]
impl Handle<GetMergeChoices> for Service {
    async fn handle(&self, caller: &Caller, GetMergeChoices { proposal }: GetMergeChoices) -> Result<MergeChoices> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let rows = db::threads::list_by_proposal(&self.db, proposal, MAX_OPEN_THREADS).await?;
        let conclusions = Conclusions::load(&self.db, proposal).await?;
        let context = self.proposal_context(proposal).await?;
        let (later, needs_later_edits) = self.list_later_threads(&context).await?;
        // The others are drafts, which are private.
        let moving = later.iter().copied().filter(|id| rows.iter().any(|row| row.id == *id)).collect();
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
        let design = context.design;
        let summary = db::decisions::list_summaries(&self.db, design).await?.pop().map(|summary| summary.words);
        let risks = self.list_risks(design, None).await?.into_iter().filter(|risk| risk.retired.is_none()).collect();
        let standing = self.find_standing(caller.account, design).await?;
        let mut disagreements = self.list_open_disagreements(proposal).await?;
        disagreements.retain(|one| one.thread.is_none_or(|thread| !later.contains(&thread)));
        let describes_built = describes_what_was_built(&self.db, proposal).await?;
        Ok(MergeChoices {
            points,
            people,
            summary,
            risks,
            asks_built: standing.built.is_some() || describes_built,
            describes_built,
            moving,
            needs_later_edits,
            disagreements,
            tasks: self.offer_tasks(&context, caller.account, due).await?,
            review_by: standing.recheck.map(|recheck| recheck.by),
        })
    }
}

impl Service {
    /// Lists the threads that a merge would move to a new proposal with the later edits, and says if one of them rules that merge out.
    async fn list_later_threads(&self, context: &ProposalContext) -> Result<(Vec<ThreadId>, Option<String>)> {
        let Some(newest) = db::revisions::find_latest(&self.db, context.proposal).await? else { return Ok(Default::default()) };
        let live = self.rooms.read(context.proposal).await?;
        let pictures = shown_in(&live.text, &context.pictures).await?;
        if live.text == newest.text && changed(&newest.pictures, &pictures).is_empty() {
            return Ok(Default::default());
        }
        let mut db = self.db.acquire().await?;
        let later = later_threads::find(&mut db, context.proposal, &newest, Document::dormant(live.state)?, pictures).await?;
        let obstacle = objections::find_obstacle(&mut db, context, newest.number, &later).await?;
        Ok((later.into_iter().map(|thread| thread.id).collect(), obstacle))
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
