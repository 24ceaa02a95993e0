//! Suggesting while reading: a selection names the passage, and the person edits its source.

use api::suggestions::{QuoteSource, SuggestReplacement};
use async_trait::async_trait;
use bus::Hint;
use db::comments::NewComment;
use db::suggestions::EditRow;
use model::account::Caller;
use model::ids::{CommentId, ThreadId};
use model::inbox::InboxDetail;
use model::role::Permission;
use model::thread::{Kind, NewThread};
use platform::clock::fresh_id;

use super::validate::validate_edit;
use crate::discussion::threads::drafts::add_draft;
use crate::discussion::threads::locate::select_again;
use crate::discussion::threads::mentions::notify_new_mentions;
use crate::discussion::threads::start::{check_thread_limit, new_row, notify_authors};
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<QuoteSource> for Service {
    async fn handle(&self, caller: &Caller, QuoteSource { proposal, place, quote }: QuoteSource) -> Result<String> {
        self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Placement)?;
        Ok(self.locate(proposal, &place, &quote).await?.passage.quote)
    }
}

#[async_trait]
impl Handle<SuggestReplacement> for Service {
    /// One on a revision is stored even if the live text has changed there, as its author cannot see that. It is then outdated.
    async fn handle(&self, caller: &Caller, SuggestReplacement { thread, original, replacement }: SuggestReplacement) -> Result<ThreadId> {
        let NewThread { proposal, place, body, draft, .. } = thread;
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        // Forms send line breaks as CRLF.
        let (original, replacement) = (original.replace("\r\n", "\n"), replacement.replace("\r\n", "\n"));
        validate_edit("replacement", &original, &replacement)?;
        let body = if body.trim().is_empty() { None } else { Some(self.prepare_comment(grant.team, &body).await?) };
        let located = self.locate(proposal, &place, &original).await?;
        let range = located.range.clone().ok_or_else(|| Error::invalid("place", "Select the text that you want to replace."))?;
        if located.passage.quote != original {
            return Err(select_again());
        }
        let edits = [EditRow { range, passage: located.passage.clone(), replacement }];
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let id = ThreadId(fresh_id());
        let row = new_row(&mut change, &context, id, Kind::Suggestion, &located).await?;
        if draft {
            add_draft(&mut change, proposal).await?;
            db::drafts::upsert_suggestion(&mut change.tx, row, 1, &edits).await?;
            if let Some(body) = &body {
                db::drafts::update_body(&mut change.tx, id, caller.account, body).await?;
            }
        } else {
            check_thread_limit(&mut change.tx, proposal, 1).await?;
            db::threads::insert(&mut change.tx, row).await?;
            db::suggestions::insert(&mut change.tx, id, 1, &edits).await?;
            if let Some(body) = &body {
                let comment = NewComment { id: CommentId(fresh_id()), thread: id, by: caller.account, body, at: change.at };
                db::comments::insert(&mut change.tx, comment).await?;
            }
            let mentioned = notify_new_mentions(&mut change, proposal, id, &[]).await?;
            notify_authors(&mut change, &context, id, &InboxDetail { suggested: true, ..InboxDetail::default() }, &mentioned).await?;
            change.broadcast(Hint::Threads { team: grant.team, id: proposal });
        }
        change.commit().await?;
        Ok(id)
    }
}
