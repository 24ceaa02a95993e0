//! Drafts that a merge overtook. Their writers are told, and can post them as questions about the accepted text.

use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::revision::ComparisonSide;
use model::sentence::truncate_quote;

use super::ask::ask;
use super::drafts::no_draft;
use super::locate::{LocatedPassage, MAX_PASSAGE_UNITS};
use super::replies::{apply_reply, check_comment_limit, notify_of_reply};
use crate::access::Grant;
use crate::change::Change;
use crate::{Result, Service};

/// Enough to recognise a passage that the accepted text no longer has.
const MAX_QUOTE_CHARS: usize = 300;

impl Service {
    /// Posts one of the caller's drafts in a proposal that became `version`.
    pub(super) async fn publish_late(&self, grant: Grant, context: &ProposalContext, version: i32, draft: ThreadId) -> Result<()> {
        let (proposal, me) = (context.proposal, grant.account);
        let (threads, comments) = db::drafts::list(&self.db, proposal, me).await?;
        let comment = comments.into_iter().find(|comment| comment.id.0 == draft.0);
        // An outcome is only said, because nothing may reopen what the merge has settled.
        let mut paragraphs: Vec<String> = comment.iter().map(db::comments::CommentRow::words).collect();
        let mut located: Option<LocatedPassage> = None;
        if let Some(row) = threads.into_iter().find(|row| row.id == draft && row.resolved.is_none()) {
            let quote = truncate_quote(&row.passage.quote, MAX_QUOTE_CHARS);
            let place = self.place_in(proposal, vec![row], ComparisonSide::Version(version)).await?.remove(&draft);
            let place = place.filter(|(from, to)| from < to && to - from <= MAX_PASSAGE_UNITS);
            let found = self.locate_accepted(proposal, version, place).await?;
            let suggested = db::drafts::list_suggestions(&self.db, proposal, me).await?.into_iter().find(|(row, _)| row.thread == draft);
            if let Some((_, edits)) = suggested {
                paragraphs.splice(0..0, edits.iter().map(|edit| describe_edit(&edit.passage.quote, &edit.replacement)));
            } else if !quote.is_empty() && quote != truncate_quote(&found.passage.quote, MAX_QUOTE_CHARS) {
                paragraphs.insert(0, format!("> {quote}"));
            }
            located = Some(found);
        }
        let body = &self.prepare_comment(grant.team, &paragraphs.join("\n\n")).await?;
        let (mut change, _) = self.change_design(grant, context.design).await?;
        if !db::drafts::delete(&mut change.tx, draft, me).await? {
            return Err(no_draft());
        }
        match (located, comment) {
            (Some(located), _) => _ = ask(&mut change, context, located, body).await?,
            (None, Some(comment)) => reply(&mut change, context, (comment.id, comment.thread), body).await?,
            (None, None) => return Err(no_draft()),
        }
        change.end_unsent(proposal).await?;
        change.commit().await
    }
}

async fn reply(change: &mut Change, context: &ProposalContext, (id, thread): (CommentId, ThreadId), body: &str) -> Result<()> {
    check_comment_limit(&mut *change.tx, thread).await?;
    db::comments::insert(&mut change.tx, NewComment { id, thread, by: change.by.account, body, at: change.at }).await?;
    let reply = apply_reply(change, context, thread, None).await?;
    change.broadcast(Hint::Threads { team: context.team, id: context.proposal });
    notify_of_reply(change, context.proposal, reply, &[]).await
}

/// An accepted text takes no suggestions, so the question says what was suggested.
fn describe_edit(original: &str, replacement: &str) -> String {
    let quoted = |text: &str| text.lines().map(|line| format!("> {line}")).collect::<Vec<_>>().join("\n");
    if replacement.trim().is_empty() {
        return format!("Suggested removing:\n\n{}", quoted(&truncate_quote(original, MAX_QUOTE_CHARS)));
    }
    format!("Suggested instead of “{}”:\n\n{}", truncate_quote(original, MAX_QUOTE_CHARS), quoted(replacement))
}

impl Change {
    /// Tells everyone who has drafts that the merge came first.
    pub async fn announce_unsent(&mut self, proposal: ProposalId, revision: i32) -> Result<()> {
        for (account, count) in db::drafts::count_unsent(&mut *self.tx, proposal).await? {
            let detail = InboxDetail { revision: Some(revision), unsent: Some(count), ..InboxDetail::default() };
            // The checks show no entry of this reason to other people, who must not learn of drafts.
            self.notify(&[account], self.notification(proposal, InboxReason::DesignChanged, &detail)).await?;
        }
        Ok(())
    }

    /// Ends that turn once the caller's last draft in a merged proposal is posted or discarded.
    pub async fn end_unsent(&mut self, proposal: ProposalId) -> Result<()> {
        let me = self.by.account;
        if db::drafts::count_unsent(&mut *self.tx, proposal).await?.iter().all(|(account, _)| *account != me) {
            let reason = Some(InboxReason::DesignChanged);
            self.clear_notifications(DoneFilter { account: Some(me), reason, proposal: Some(proposal), ..DoneFilter::default() }).await?;
        }
        Ok(())
    }
}
