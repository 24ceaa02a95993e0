//! "Settled", "Risk" and "Follow-up": what a meeting concludes about a point, posted at once as a reply.

use api::threads::ConcludePoint;
use async_trait::async_trait;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::decisions::NewFollowUp;
use model::account::Caller;
use model::decision::MAX_WORDS;
use model::ids::{AccountId, CommentId, ThreadId};
use model::inbox::ThreadHandover;
use model::role::Permission;
use model::sentence::truncate_quote;
use model::thread::Outcome;
use platform::clock::fresh_id;
use time::Date;

use super::assign::{pass_turn, require_unresolved};
use super::replies::{apply_reply, check_comment_limit, notify_of_reply};
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<ConcludePoint> for Service {
    async fn handle(&self, caller: &Caller, ConcludePoint { thread, outcome, body: words, to, due }: ConcludePoint) -> Result<CommentId> {
        let permission = if outcome == Outcome::FollowUp { Permission::Write } else { Permission::Judge };
        let (grant, _) = self.authorize_thread(caller, thread, permission).await?;
        let follow_up = person_and_date(outcome, to, due)?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_answer(grant.team, Some(outcome), &words).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        require_open(context.state)?;
        require_unresolved(&row)?;
        check_comment_limit(&mut *change.tx, thread).await?;
        if let Some((person, due)) = follow_up {
            // The ellipsis counts too.
            let words = &truncate_quote(&render::strip_markup(&words), MAX_WORDS - 1);
            assign_follow_up(&mut change, &context, thread, NewFollowUp { person, due, words }).await?;
        }
        let id = CommentId(fresh_id());
        let comment = NewComment { id, thread, by: caller.account, body, at: change.at };
        db::comments::insert_with_outcome(&mut change.tx, comment, outcome).await?;
        let reply = apply_reply(&mut change, &context, thread, Some(outcome)).await?;
        let assigned = follow_up.map(|(person, _)| person);
        notify_of_reply(&mut change, context.proposal, reply, assigned.as_slice()).await?;
        change.commit().await?;
        Ok(id)
    }
}

/// Only a follow-up has them, and it needs both.
fn person_and_date(outcome: Outcome, to: Option<AccountId>, due: Option<Date>) -> Result<Option<(AccountId, Date)>> {
    match (outcome, to, due) {
        (Outcome::Agreed | Outcome::Risk | Outcome::Parked, ..) => Ok(None),
        (Outcome::FollowUp, Some(to), Some(due)) => Ok(Some((to, due))),
        (Outcome::FollowUp, None, _) => Err(Error::invalid("to", "Choose who follows this up.")),
        (Outcome::FollowUp, _, None) => Err(Error::invalid("due", "Choose a date for the follow-up.")),
        (Outcome::Done | Outcome::WontDo | Outcome::NotYet | Outcome::Disagree, ..) => {
            Err(Error::invalid("outcome", "Choose agreed, risk, follow_up or parked."))
        }
    }
}

async fn assign_follow_up(change: &mut Change, context: &ProposalContext, thread: ThreadId, new: NewFollowUp<'_>) -> Result<()> {
    if db::context::filter_eligible_reviewers(&mut *change.tx, context.proposal, &[new.person]).await?.is_empty() {
        return Err(Error::invalid("to", "Choose a team member who can comment."));
    }
    if db::review_requests::resolve_due_day(&mut *change.tx, context.team, new.due, change.at).await?.past {
        return Err(Error::invalid("due", "That date is in the past. Choose today or later."));
    }
    db::decisions::save_follow_up(&mut change.tx, thread, new, change.at).await?;
    let authors = authors(&mut *change.tx, context, i64::MAX).await?;
    pass_turn(change, context.proposal, thread, &authors, ThreadHandover::Assigned).await
}
