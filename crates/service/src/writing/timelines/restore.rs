//! Restores an earlier text as an ordinary edit by the caller. The replaced text is stored with the edit, so it can be restored too.

use api::proposals::RestoreRevision;
use api::timelines::RestoreText;
use async_trait::async_trait;
use bus::Hint;
use model::account::Caller;
use model::ids::{AccountId, ProposalId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::timeline::RestoreResult;
use rooms::ServerEdit;

use crate::access::Grant;
use crate::library::history::{Event, RestorePoint, Subject};
use crate::writing::pictures;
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
    /// Replaces the live text with an earlier one, and its pictures with a revision's or a version's. Returns the text that was replaced, or `None` if the two are equal.
    pub(crate) async fn restore_side(&self, caller: &Caller, proposal: ProposalId, to: ComparisonSide) -> Result<Option<ComparisonSide>> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.require_editable(proposal).await?;
        let to = self.restore_point(proposal, to).await?.side();
        self.restore_pictures(grant, proposal, to).await?;
        self.restore_words(grant, proposal, to, Some(caller.account)).await
    }

    pub(crate) async fn restore_pictures(&self, grant: Grant, proposal: ProposalId, to: ComparisonSide) -> Result<()> {
        let SideText { markdown: text, pictures: then, .. } = self.load_shown_side(proposal, to).await?;
        let now = pictures::shown_in(&text, &self.proposal_context(proposal).await?.pictures).await?;
        let added: Vec<String> = now.keys().filter(|key| !then.contains_key(*key)).cloned().collect();
        self.change_pictures(grant, proposal, &pictures::changed(&now, &then), &added).await
    }

    /// Without a `writer` the edit is Quorum's own, which a hold does not stop and which makes nobody an author.
    pub(crate) async fn restore_words(
        &self,
        grant: Grant,
        proposal: ProposalId,
        to: ComparisonSide,
        writer: Option<AccountId>,
    ) -> Result<Option<ComparisonSide>> {
        let (team, design) = (grant.team, self.proposal_context(proposal).await?.design);
        let (text, to) = (self.load_side(proposal, to).await?.markdown, self.restore_point(proposal, to).await?);
        if self.rooms.read(proposal).await?.text == text {
            return Ok(None);
        }
        let (account, subject) = (Some(grant.account), Subject { design, proposal: Some(proposal) });
        let entry = Event::TextRestored { to, before: None }.entry(team, subject, account, self.clock.now());
        let edit = ServerEdit { account: writer, cause: None, change: rooms::TextChange::Restore(text.clone(), entry) };
        let before = self.rooms.edit(proposal, edit).await? - 1;
        self.follow_heading(proposal, &text).await?;
        // Someone else may have restored the same text at the same moment.
        if !db::checkpoints::is_replaced(&self.db, proposal, before).await? {
            return Ok(None);
        }
        self.rooms.refresh(proposal).await;
        self.bus.publish(Hint::Proposal { team, id: proposal });
        Ok(Some(ComparisonSide::At(before)))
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
