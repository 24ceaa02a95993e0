//! Restores an earlier text as an ordinary edit by the caller. The replaced text is stored with the edit, so it can be restored too.

use api::proposals::RestoreRevision;
use api::timelines::RestoreText;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::timeline::RestoreResult;
use rooms::TextChange;

use crate::change::edit::EditWithRows;
use crate::library::designs::title::{RestoredTitle, find_heading};
use crate::library::history::{Event, RestorePoint};
use crate::writing::pictures::PictureChanges;
use crate::writing::proposals::SideText;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<RestoreText> for Service {
    async fn handle(&self, caller: &Caller, RestoreText { proposal, text }: RestoreText) -> Result<RestoreResult> {
        Ok(RestoreResult { before: self.restore_side(caller, proposal, text).await? })
    }
}

#[async_trait]
impl Handle<RestoreRevision> for Service {
    async fn handle(&self, caller: &Caller, RestoreRevision { proposal, revision }: RestoreRevision) -> Result<()> {
        self.restore_side(caller, proposal, ComparisonSide::Revision(revision)).await.map(drop)
    }
}

impl Service {
    /// Replaces the live text with an earlier one, and its pictures with a revision's or a version's. The newest revision also brings back
    /// its title, so that it can be merged. Returns the text that was replaced, or `None` if the two are equal.
    async fn restore_side(&self, caller: &Caller, proposal: ProposalId, to: ComparisonSide) -> Result<Option<ComparisonSide>> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.require_editable(proposal).await?;
        let (to, context) = (self.restore_point(proposal, to).await?, self.proposal_context(proposal).await?);
        let SideText { markdown: text, pictures, .. } = self.load_shown_side(proposal, to.side()).await?;
        let pictures = PictureChanges::back_to(&text, &pictures, &context).await?;
        let newest = db::revisions::find_latest(&self.db, proposal).await?;
        // With another base, the design's title may come from the version that has arrived since.
        let newest = newest.filter(|newest| to.side() == ComparisonSide::Revision(newest.number) && newest.base == context.base);
        let title = RestoredTitle { heading: find_heading(&text).await?, title: newest.map(|newest| newest.title) };
        let has_rows = !pictures.is_empty() || title.title.as_ref().is_some_and(|title| *title != context.title);
        if self.rooms.read(proposal).await?.text == text {
            if has_rows {
                self.edit_text(grant, proposal, EditWithRows::without_words().with(pictures).with(title)).await?;
            }
            return Ok(None);
        }
        let entry = Event::TextRestored { to, before: None }.entry(grant.team, (&context).into(), Some(grant.account), self.clock.now());
        let edit = EditWithRows::new(TextChange::Restore(text, entry));
        let edit = if has_rows { edit.with(pictures).with(title) } else { edit.followed_by(title) };
        let before = self.edit_text(grant, proposal, edit).await? - 1;
        // Someone else may have restored the same text at the same moment.
        Ok(db::checkpoints::is_replaced(&self.db, proposal, before).await?.then_some(ComparisonSide::At(before)))
    }

    /// Converts a side into a reference that will mean the same text later.
    async fn restore_point(&self, proposal: ProposalId, to: ComparisonSide) -> Result<RestorePoint> {
        Ok(match to {
            ComparisonSide::Revision(revision) => RestorePoint::Revision { revision },
            ComparisonSide::Version(version) => RestorePoint::Version { version },
            ComparisonSide::Accepted => {
                let context = db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
                RestorePoint::Version { version: context.base }
            }
            ComparisonSide::At(seq) => {
                let session = db::checkpoints::find_session(&self.db, proposal, Some(seq)).await?;
                RestorePoint::Seq { seq, at: session.map(|session| session.ended) }
            }
            ComparisonSide::Live | ComparisonSide::Suggested => {
                return Err(Error::invalid("text", "Choose an earlier text to restore."));
            }
        })
    }
}
