//! Restores an earlier text as an ordinary edit by the caller. The replaced text is stored with the edit, so it can be restored too.
//!
//! A restore removes what colleagues have changed since that text, so the caller confirms their names, and their pages are told.

use api::timelines::RestoreText;
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use model::account::{Caller, Person};
use model::ids::{AccountId, ProposalId};
use model::invisible::spell_out;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::sentence::list_names;
use model::timeline::{RecentRestore, RestoreResult};
use rooms::{RoomError, TextChange};
use serde_json::json;
use time::Duration;

use crate::change::Change;
use crate::change::edit::{EditRows, EditWithRows};
use crate::library::designs::title::{RestoredTitle, find_heading};
use crate::library::history::{Event, RestorePoint};
use crate::writing::pictures::PictureChanges;
use crate::writing::proposals::SideText;
use crate::{Error, Handle, Result, Service};

/// Long enough for somebody who was away for a few days. After that, only History tells of a restore.
const NOTICE_PERIOD: Duration = Duration::days(7);

#[async_trait]
impl Handle<RestoreText> for Service {
    /// A revision or a version also brings back its pictures, and the newest revision its title, so that it can be merged.
    async fn handle(&self, caller: &Caller, RestoreText { proposal, text: to, named }: RestoreText) -> Result<RestoreResult> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.require_editable(proposal).await?;
        let (to, context) = (self.restore_point(proposal, to).await?, self.proposal_context(proposal).await?);
        let SideText { markdown: text, pictures, seq, .. } = self.load_shown_side(proposal, to.side()).await?;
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
            return Ok(RestoreResult::default());
        }
        let consent = Consent { since: self.last_seq_with(proposal, to, seq).await?, named };
        let editors = db::text_restores::list_editors(&self.db, proposal, consent.since, grant.account).await?;
        if !consent.covers(&editors) {
            return Ok(RestoreResult { before: None, editors_to_confirm: editors });
        }
        let event = Event::TextRestored { to, before: None, editors: editors.iter().filter_map(|person| person.id).collect() };
        let entry = event.entry(grant.team, (&context).into(), Some(grant.account), self.clock.now());
        let edit = EditWithRows::new(TextChange::Restore(text, entry)).followed_by(consent.clone());
        let edit = if has_rows { edit.with(pictures).with(title) } else { edit.followed_by(title) };
        let edited = self.edit_text(grant, proposal, edit).await;
        if matches!(edited, Err(RoomError::Refused(_))) {
            let editors = db::text_restores::list_editors(&self.db, proposal, consent.since, grant.account).await?;
            if !consent.covers(&editors) {
                return Ok(RestoreResult { before: None, editors_to_confirm: editors });
            }
        }
        let before = edited? - 1;
        // Someone else may have restored the same text at the same moment.
        let before = db::checkpoints::is_replaced(&self.db, proposal, before).await?.then_some(ComparisonSide::At(before));
        Ok(RestoreResult { before, editors_to_confirm: Vec::new() })
    }
}

/// Whose changes the caller has agreed to remove.
#[derive(Clone)]
struct Consent {
    /// The seq after which the restore takes edits back.
    since: i64,
    /// `None` for everybody.
    named: Option<Vec<Option<AccountId>>>,
}

impl Consent {
    fn covers(&self, editors: &[Person]) -> bool {
        self.named.as_ref().is_none_or(|named| editors.iter().all(|editor| named.contains(&editor.id)))
    }
}

#[async_trait]
impl EditRows for Consent {
    /// Checks the names again while the log is locked, because somebody may have begun to type since the first check.
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        let editors = db::text_restores::list_editors(&mut *change.tx, context.proposal, self.since, change.by.account).await?;
        if !self.covers(&editors) {
            return Err(Error::conflict("outdated", "Someone else has just edited the text. Nothing was restored."));
        }
        change.broadcast(Hint::Proposal { team: context.team, id: context.proposal });
        Ok(())
    }
}

impl Service {
    /// Returns the latest restore, unless it is old or the caller's own.
    pub(crate) async fn find_recent_restore(&self, caller: &Caller, proposal: ProposalId) -> Result<Option<RecentRestore>> {
        let latest = db::text_restores::find_latest(&self.db, proposal, self.clock.now() - NOTICE_PERIOD).await?;
        let Some((by, detail)) = latest.filter(|(by, _)| by.id != Some(caller.account)) else { return Ok(None) };
        let event = Event::from_row("put_back", &detail);
        let Event::TextRestored { before: Some(before), editors, .. } = &event else { return Ok(None) };
        let affects_caller = editors.contains(&caller.account);
        let consequence = if affects_caller { " That removed the changes that you had made since." } else { "" };
        let sentence = format!("{} {}.{consequence}", spell_out(&list_names([&by])), event.sentence(None));
        Ok(Some(RecentRestore { sentence, before: ComparisonSide::At(*before), affects_caller }))
    }

    /// Returns the seq after which edits differ from this text. An accepted text precedes the whole log.
    ///
    /// If the text was just restored, earlier edits are gone already. After any other restore they may be back.
    async fn last_seq_with(&self, proposal: ProposalId, to: RestorePoint, revision_seq: Option<i64>) -> Result<i64> {
        let own = if let RestorePoint::Seq { seq, .. } = to { Some(seq) } else { revision_seq };
        let restored = db::text_restores::find_seq(&self.db, proposal, &json!(to)).await?;
        Ok(restored.or(own).unwrap_or(0))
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
