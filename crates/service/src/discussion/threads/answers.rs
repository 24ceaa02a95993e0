//! "Done", "Won't do" and "Not yet": replies that also say where a point stands.

use api::points::Posted;
use api::threads::{AnswerPoint, PostReply};
use async_trait::async_trait;
use db::comments::NewComment;
use model::account::Caller;
use model::ids::{CommentId, ThreadId};
use model::role::Permission;
use model::thread::Outcome;
use platform::clock::fresh_id;

use super::assign::require_unresolved;
use super::chosen_ids::repeated_reply;
use super::disagree::require_no_disagreement;
use super::drafts::{add_draft, tell_viewers};
use super::repeats::{Repeats, find_same_reply};
use super::replies::{apply_reply, check_comment_limit, notify_of_reply};
use super::resolve::require_decided;
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AnswerPoint> for Service {
    async fn handle(&self, caller: &Caller, AnswerPoint { id, thread, outcome, body, shared, changes }: AnswerPoint) -> Result<CommentId> {
        if outcome == Outcome::Disagree {
            return Ok(CommentId(self.disagree(caller, thread, id, &body).await?.id));
        }
        let permission = if outcome == Outcome::NotYet { Permission::Judge } else { Permission::Write };
        let (grant, _) = self.authorize_thread(caller, thread, permission).await?;
        if outcome.is_from_meeting() {
            return Err(Error::invalid("outcome", "Choose done, wont_do, not_yet or disagree."));
        }
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_answer(grant.team, Some(outcome), &body).await?;
        let changes = if outcome == Outcome::Done { self.chosen_changes(caller, thread, &changes).await? } else { Vec::new() };
        let (mut change, context, row) = self.change_thread_in_any_state(grant, thread).await?;
        if let Some(id) = repeated_reply(&mut *change.tx, caller.account, thread, id).await? {
            return Ok(id);
        }
        require_open(context.state)?;
        if outcome != Outcome::NotYet {
            require_unresolved(&row)?;
        } else if row.by.id != Some(caller.account) {
            return Err(Error::forbidden("Only the person who raised this comment can say that it is not settled. Reply instead."));
        }
        require_no_disagreement(&mut change, &row).await?;
        require_decided(&mut change, thread).await?;
        db::drafts::delete_answer(&mut change.tx, thread, caller.account, None).await?;
        add_draft(&mut change, context.proposal).await?;
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = id.unwrap_or_else(|| CommentId(fresh_id()));
        let new = NewComment { id, thread, by: caller.account, body, at: change.at };
        db::drafts::insert_reply(&mut change.tx, context.proposal, new, Some(outcome)).await?;
        if !changes.is_empty() {
            db::answer_changes::set_in_draft(&mut change.tx, thread, caller.account, &changes).await?;
        }
        if shared
            && outcome != Outcome::NotYet
            && caller.token.is_none()
            && authors(&mut *change.tx, &context, i64::MAX).await?.contains(&caller.account)
        {
            db::drafts::share(&mut change.tx, id).await?;
            tell_viewers(&mut change, context.proposal, ThreadId(id.0)).await?;
        }
        change.commit().await?;
        Ok(id)
    }
}

#[async_trait]
impl Handle<PostReply> for Service {
    /// A program has no drafts, so its answer is posted at once. An open suggestion stays open.
    async fn handle(&self, caller: &Caller, PostReply { thread, body, outcome, once, changes }: PostReply) -> Result<Posted> {
        if !changes.is_empty() && outcome != Some(Outcome::Done) {
            self.authorize_thread(caller, thread, Permission::Discuss).await?;
            return Err(Error::invalid("changes", "Only an answer with the outcome done carries changes."));
        }
        let repeats = if once { Repeats::Skip } else { Repeats::Post };
        let Some(outcome) = outcome else { return self.post_reply(caller, thread, None, &body, repeats).await };
        if outcome == Outcome::Done
            && changes.is_empty()
            && self.authorize_thread(caller, thread, Permission::Read).await?.1.is_accepted_follow_up()
        {
            return self.answer_follow_up(caller, thread, &body, repeats).await;
        }
        if outcome == Outcome::Disagree {
            return self.disagree(caller, thread, None, &body).await;
        }
        let grant = self.authorize_answer(caller, thread).await?;
        if !matches!(outcome, Outcome::Done | Outcome::WontDo) {
            return Err(Error::invalid("outcome", "Choose done, wont_do or disagree."));
        }
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_answer(grant.team, Some(outcome), &body).await?;
        let changes = self.quoted_changes(caller, thread, &changes).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        require_open(context.state)?;
        require_unresolved(&row)?;
        if repeats == Repeats::Skip
            && let Some(earlier) = find_same_reply(&mut change, &row, (body, Some(outcome))).await?
            && (changes.is_empty() || db::answer_changes::find_in_comment(&mut *change.tx, earlier).await? == changes)
        {
            return Ok(Posted { id: earlier.0, repeated: true });
        }
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = CommentId(fresh_id());
        let new = NewComment { id, thread, by: caller.account, body, at: change.at };
        db::comments::insert_with_outcome(&mut change.tx, new, outcome).await?;
        if !changes.is_empty() {
            db::answer_changes::set_in_comment(&mut change.tx, id, &changes).await?;
        }
        let reply = apply_reply(&mut change, &context, thread, Some(outcome)).await?;
        notify_of_reply(&mut change, context.proposal, reply, &[]).await?;
        change.commit().await?;
        Ok(Posted { id: id.0, repeated: false })
    }
}
