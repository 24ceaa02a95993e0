//! The points that the person who merges has to sort.

use api::proposals::GetMergeChoices;
use async_trait::async_trait;
use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::account::{Caller, Person};
use model::decision::{Fate, MergeChoices, OpenPoint};
use model::ids::{ProposalId, ThreadId};
use model::role::Permission;
use model::thread::{Conclusion, Ending, Outcome};
use rooms::document::Document;
use time::Duration;

use super::conclusions::{Conclusions, is_listed};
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
        let context = self.proposal_context(proposal).await?;
        let (later, needs_later_edits) = self.list_later_threads(&context).await?;
        // The others are drafts, which are private.
        let moving = later.iter().copied().filter(|id| rows.iter().any(|row| row.id == *id)).collect();
        let people = db::decisions::list_assignable(&self.db, proposal, MAX_PEOPLE).await?;
        let due = db::review_requests::find_today(&self.db, grant.team, self.clock.now()).await? + FOLLOW_UP_TIME;
        let mut points = self.list_points(proposal, &later, &people).await?;
        for OpenPoint { outcome, .. } in &mut points {
            outcome.person.get_or_insert(caller.account);
            outcome.due.get_or_insert_with(|| due.to_string());
        }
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
    /// Lists the points to sort, apart from the `later` ones. A point's assignee is offered for its follow-up if they are one of `people`.
    async fn list_points(&self, proposal: ProposalId, later: &[ThreadId], people: &[Person]) -> Result<Vec<OpenPoint>> {
        let conclusions = Conclusions::load(&mut *self.db.acquire().await?, proposal).await?;
        let listed = || conclusions.points.iter().filter(|(row, conclusion)| is_listed(row, conclusion) && !later.contains(&row.id));
        let threads: Vec<ThreadId> = listed().map(|(row, _)| row.id).collect();
        let words = FirstWords::load(&self.db, &threads, self.clock.now()).await?;
        let days = db::decisions::list_meeting_days(&self.db, proposal).await?;
        let point = |(row, conclusion): &(ThreadRow, Conclusion)| {
            let mut outcome = conclusions.default_outcome(row.id, conclusion);
            let assignee = row.assignee.as_ref().filter(|assignee| people.contains(assignee));
            outcome.person = outcome.person.or(assignee.and_then(|assignee| assignee.id));
            if conclusion.was_in_meeting && conclusion.fate != Fate::FollowUp {
                outcome.words.clone_from(&conclusion.answer);
            }
            OpenPoint {
                kind: row.kind,
                by: row.by.clone(),
                words: words.beginning(row.id),
                // A follow-up whose person has left needs another.
                needs_choice: conclusion.needs_choice || outcome.fate != conclusion.fate,
                outcome,
                meeting: days.get(&row.id).filter(|_| conclusion.was_in_meeting).map(ToString::to_string),
                tag: tag(conclusion.ending).map(Into::into),
                said: conclusion.answer.clone(),
            }
        };
        let mut points: Vec<OpenPoint> = listed().map(point).collect();
        points.sort_by_key(|point| (point.meeting.is_none(), point.meeting.clone()));
        Ok(points)
    }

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

fn tag(ending: Ending) -> Option<&'static str> {
    match ending {
        Ending::Done | Ending::Changed => Some(Outcome::Done.label()),
        Ending::Declined => Some(Outcome::WontDo.label()),
        Ending::Overruled => Some("Dismissed"),
        _ => None,
    }
}
