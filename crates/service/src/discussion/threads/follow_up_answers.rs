//! Answers a follow-up of the accepted text. The answer is a Done in its thread, which it resolves.

use std::collections::HashMap;

use api::points::Posted;
use api::standing::AnswerFollowUp;
use async_trait::async_trait;
use db::comments::NewComment;
use model::account::Caller;
use model::decision::{CommentExcerpt, MAX_WORDS};
use model::ids::{CommentId, ThreadId};
use model::role::Permission;
use model::sentence::truncate_quote;
use model::thread::Outcome;
use platform::clock::fresh_id;

use super::repeats::{Repeats, find_last_reply};
use super::replies::{apply_reply, check_comment_limit, notify_of_reply};
use super::resolve::resolve_if_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AnswerFollowUp> for Service {
    async fn handle(&self, caller: &Caller, AnswerFollowUp { thread, body }: AnswerFollowUp) -> Result<()> {
        self.answer_follow_up(caller, thread, &body, Repeats::Post).await.map(drop)
    }
}

impl Service {
    /// Whoever may tick a follow-up off may answer it, also after the tick.
    pub(super) async fn answer_follow_up(&self, caller: &Caller, thread: ThreadId, body: &str, repeats: Repeats) -> Result<Posted> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let body = &self.prepare_reply(caller, grant.team, body).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        if !row.is_accepted_follow_up() {
            return Err(Error::conflict("no-follow-up", "This comment is not a follow-up of an accepted text."));
        }
        if repeats == Repeats::Skip
            && row.resolved.is_some()
            && let Some(earlier) = find_last_reply(&mut change, thread, (body, Some(Outcome::Done))).await?
        {
            return Ok(Posted { id: earlier.0, repeated: true });
        }
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = CommentId(fresh_id());
        let comment = NewComment { id, thread, by: caller.account, body, at: change.at };
        db::comments::insert_with_outcome(&mut change.tx, comment, Outcome::Done).await?;
        resolve_if_open(&mut change, thread).await?;
        // Nobody has to check this Done, so people hear of it as of any reply.
        let reply = apply_reply(&mut change, &context, thread, None).await?;
        notify_of_reply(&mut change, context.proposal, reply, &[]).await?;
        change.commit().await?;
        Ok(Posted { id: id.0, repeated: false })
    }

    /// Returns the answers of those threads that are answered follow-ups, as plain text.
    pub(crate) async fn load_follow_up_answers(&self, threads: &[ThreadId]) -> sqlx::Result<HashMap<ThreadId, CommentExcerpt>> {
        if threads.is_empty() {
            return Ok(HashMap::new());
        }
        let mut answers = db::decisions::list_follow_up_answers(&self.db, threads).await?;
        for (_, answer) in &mut answers {
            answer.body = truncate_quote(&render::strip_markup(&answer.body), MAX_WORDS);
        }
        Ok(answers.into_iter().collect())
    }
}
