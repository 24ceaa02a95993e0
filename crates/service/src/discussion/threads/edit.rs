//! Edits comments and lists their versions.

use api::threads::{EditComment, ListCommentVersions};
use async_trait::async_trait;
use db::comment_versions::CommentVersionRow;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::ThreadId;
use model::role::Permission;
use model::thread::{CommentVersion, Outcome};
use model::token::Scope;
use render::Targets;

use super::drafts::tell_viewers;
use super::mentions::notify_edit_mentions;
use crate::access::require_scope;
use crate::blocking::run_cpu;
use crate::library::references::references_in;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// Earlier versions per comment. No one would read more, and an unbounded list could be used to overload a page.
const MAX_VERSIONS: i64 = 100;

#[async_trait]
impl Handle<EditComment> for Service {
    async fn handle(&self, caller: &Caller, EditComment { comment, body }: EditComment) -> Result<()> {
        let (draft, outcome) = (ThreadId(comment.0), db::comments::find_outcome(&self.db, comment).await?);
        if let Some((grant, proposal)) = self.authorize_draft(caller, draft).await? {
            self.charge(caller, Cost::Comment)?;
            let body = self.prepare_answer(grant.team, outcome, &body).await?;
            let mut change = self.change_team(grant, TeamLock::Shared).await?;
            // A draft that was published just now is a comment by now.
            if db::drafts::update_body(&mut change.tx, draft, caller.account, &body).await? {
                tell_viewers(&mut change, proposal, draft).await?;
                return change.commit().await;
            }
        }
        let (grant, thread, author) = self.authorize_comment(caller, comment, Permission::Discuss).await?;
        if author != Some(caller.account) {
            return Err(Error::forbidden("You can only edit your own comments. Reply instead."));
        }
        if caller.token.is_some() && !db::comments::is_by_token(&self.db, comment).await? {
            return Err(Error::forbidden("A token cannot edit a comment that was written in a browser. Reply instead."));
        }
        if outcome == Some(Outcome::Disagree) {
            require_scope(caller, Scope::Write)?;
        }
        let body = &self.prepare_answer(grant.team, outcome, &body).await?;
        let (mut change, context, _) = self.change_thread(grant, thread).await?;
        if db::comment_versions::count(&mut *change.tx, comment).await? >= MAX_VERSIONS {
            return Err(Error::conflict("too-many-edits", "This comment has reached the limit of 100 edits. Reply instead."));
        }
        notify_edit_mentions(&mut change, context.proposal, thread, comment, body).await?;
        db::comment_versions::update_body(&mut change.tx, comment, body, change.at).await?;
        db::request_notes::follow_edit(&mut change.tx, comment, body).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<ListCommentVersions> for Service {
    async fn handle(&self, caller: &Caller, ListCommentVersions { comment }: ListCommentVersions) -> Result<Vec<CommentVersion>> {
        let grant = self.authorize_comment(caller, comment, Permission::Read).await?.0;
        let mut rows = db::comment_versions::list(&self.db, comment).await?;
        if let Some(outcome) = db::comments::find_outcome(&self.db, comment).await? {
            // A version without words would show as nothing.
            for row in rows.iter_mut().filter(|row| row.body.is_empty()) {
                row.body = outcome.label().into();
            }
        }
        let length = rows.iter().map(|row| row.body.len()).sum();
        let targets = self.find_targets(grant.team, grant.design, references_in(rows.iter().map(|row| row.body.as_str()))).await?;
        run_cpu(length, move || render_versions(&rows, &targets)).await
    }
}

/// Renders each version as a diff against the previous one. Takes them oldest first, and returns them newest first.
fn render_versions(rows: &[CommentVersionRow], targets: &Targets) -> Vec<CommentVersion> {
    let html = |index: usize| match index.checked_sub(1) {
        Some(before) => render::compare_comments(&rows[before].body, &rows[index].body, targets),
        None => render::comment_with_links(&rows[index].body, targets),
    };
    rows.iter().enumerate().rev().map(|(index, row)| CommentVersion { at: row.at, html: html(index) }).collect()
}
