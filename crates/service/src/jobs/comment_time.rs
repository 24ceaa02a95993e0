//! The job that tells a proposal's authors, once, that the time for comments has passed.

use db::inbox::{DoneFilter, Notification};
use model::ids::{ProposalId, TeamId};
use model::inbox::{InboxDetail, InboxReason};
use model::proposal::ProposalState;

use super::Job;
use crate::change::Change;
use crate::review::gate_input::gate_input_as_revised;
use crate::review::reviews::authors;
use crate::{Result, Service};

impl<By> Change<By> {
    /// Queues the job if the proposal may have a time for comments.
    pub async fn check_comment_time(&mut self, proposal: ProposalId) -> Result<()> {
        for proposal in db::comment_times::list_affected(&mut *self.tx, None, Some(proposal)).await? {
            self.queue(Job::CommentTime { proposal });
        }
        Ok(())
    }

    /// Does the same for each proposal of a team, after a change of rules.
    pub async fn check_comment_times(&mut self, team: TeamId) -> Result<()> {
        for proposal in db::comment_times::list_affected(&mut *self.tx, Some(team), None).await? {
            self.queue(Job::CommentTime { proposal });
        }
        Ok(())
    }
}

impl Service {
    pub(super) async fn announce_comment_time(&self, proposal: ProposalId) -> Result<()> {
        let Some((mut change, context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?;
        let Some(newest) = newest.filter(|_| context.state == ProposalState::InReview) else { return Ok(()) };
        let (reason, team, at) = (InboxReason::CommentTime, context.team, change.at);
        let facts = gate_input_as_revised(&mut change.tx, &context, &newest, at).await?.facts;
        let end = facts.comment_time_end();
        let Some(passed) = end.filter(|end| *end <= at) else {
            // An earlier notice is no longer true.
            change.clear_notifications(DoneFilter { proposal: Some(proposal), reason: Some(reason), ..DoneFilter::default() }).await?;
            if let Some(end) = end {
                change.schedule(Job::CommentTime { proposal }, end);
            }
            return change.commit().await;
        };
        if !db::comment_times::mark_told(&mut change.tx, proposal, passed).await? {
            return Ok(());
        }
        let authors = authors(&mut *change.tx, &context, i64::MAX).await?;
        // It comes from the last approver if there is one, because nobody is e-mailed about their own actions.
        let approval = facts.last_approval().map(|index| &facts.verdicts[index]);
        let sender = db::revisions::find_sender(&mut *change.tx, proposal, newest.number).await?.and_then(|(sender, _)| sender.id);
        if let Some(actor) = approval.and_then(|approval| approval.by.id).or(sender).or(context.by.id) {
            let verdict = approval.map(|approval| approval.verdict);
            let detail = &InboxDetail { revision: Some(newest.number), verdict, ..InboxDetail::default() };
            change.notify(&authors, Notification { reason, team, proposal, thread: None, actor, detail, at }).await?;
        }
        change.commit().await
    }
}
