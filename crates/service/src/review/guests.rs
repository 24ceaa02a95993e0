//! What a guest can do with a link: read one revision and, with a named link, ask questions and answer once.
//!
//! A guest gets plain HTML and no session.

use db::context::ProposalContext;
use db::inbox::Notification;
use db::pictures::PictureViewer;
use db::shares::{Guest, ShareFilter, ShareRow};
use model::ids::{ShareId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::input::markdown_fields;
use model::picture::PictureName;
use model::review::Verdict;
use model::share::ShareKind;
use serde::Deserialize;
use sign_in::secrets;

use super::shares;
use crate::change::{Change, NoRole};
use crate::operating::security_events::Action;
use crate::signing_in::challenges::{Challenge, ChallengeId, expired};
use crate::{Actor, ClientInfo, Error, Result, Service};

mod page;
mod questions;

pub use page::{GuestPage, GuestText, GuestThread};

/// A form on a guest's page.
#[derive(Debug, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub enum GuestAction {
    SendCode,
    Confirm {
        code: String,
    },
    /// `section` is an index into [`GuestText::sections`], or empty for the whole text.
    Ask {
        section: String,
        body: String,
    },
    Reply {
        thread: ThreadId,
        body: String,
    },
    Answer {
        verdict: Verdict,
        body: String,
    },
}

/// The same answer whatever makes a link unusable.
fn ended() -> Error {
    Error::missing("This link has expired or was revoked. Ask the person who shared it for a new one.")
}

fn guest_challenge(cookie: &str) -> ChallengeId {
    ChallengeId::new("guest", cookie)
}

impl Service {
    /// Runs a form. `cookie` is the browser's secret, and the result replaces it.
    pub async fn act_as_guest(&self, link: &str, cookie: &str, action: GuestAction, client: &ClientInfo) -> Result<Option<String>> {
        let share = self.find_share(link).await?;
        let guest = share.guest.as_ref().ok_or_else(|| Error::forbidden("With this link you can only read."))?;
        let actor = Actor::from(client).known_as(guest.account);
        match action {
            GuestAction::SendCode => return self.send_guest_code(guest, client).await.map(Some),
            GuestAction::Confirm { code } => return self.confirm_guest(guest, cookie, &code, client).await.map(Some),
            _ if !self.has_pass(&share, cookie).await? => return Err(Error::forbidden("Confirm your e-mail address first.")),
            GuestAction::Ask { section, body } => self.ask_as_guest((&share, guest), section.parse().ok(), &body, actor).await?,
            GuestAction::Reply { thread, body } => self.reply_as_guest((&share, guest), thread, &body, actor).await?,
            GuestAction::Answer { verdict, body } => self.answer_as_guest((share.id, guest), verdict, &body, actor).await?,
        }
        Ok(None)
    }

    /// Returns a picture that the shared text shows, or a reply to the guest.
    pub async fn get_shared_picture(&self, link: &str, cookie: &str, name: &str) -> Result<(PictureName, Option<Vec<u8>>)> {
        let share = self.find_share(link).await?;
        let (revision, _) = db::versions::find_revision(&self.db, share.proposal, share.revision).await?.ok_or_else(ended)?;
        let is_shown = revision.text.contains(name) || revision.pictures.values().any(|picture| picture.url.ends_with(name));
        if !self.has_pass(&share, cookie).await? || !(is_shown || self.is_in_reply_to_guest(&share, name).await?) {
            return Err(Error::not_found("picture"));
        }
        self.load_picture(name, PictureViewer { account: share.by, team: Some(share.team), shared: Some(share.proposal) }).await
    }

    /// The guest's own comments do not count, because an address alone must show nothing.
    async fn is_in_reply_to_guest(&self, share: &ShareRow, picture: &str) -> Result<bool> {
        let Some(guest) = &share.guest else { return Ok(false) };
        let threads = db::shares::list_threads(&self.db, share.proposal, guest.account).await?;
        let threads: Vec<ThreadId> = threads.into_iter().map(|(id, _)| id).collect();
        let comments = db::comments::list_by_threads(&self.db, &threads).await?;
        Ok(comments.iter().any(|comment| comment.by.id != Some(guest.account) && comment.body.contains(picture)))
    }

    async fn find_share(&self, link: &str) -> Result<ShareRow> {
        let filter = ShareFilter { token_hash: Some(&secrets::hash(link)), ..ShareFilter::default() };
        db::shares::list(&self.db, filter, self.clock.now()).await?.pop().filter(|share| share.works).ok_or_else(ended)
    }

    /// Returns whether a browser may open a link: it is a read link, or the browser has proved the guest's address.
    async fn has_pass(&self, share: &ShareRow, cookie: &str) -> Result<bool> {
        let Some(named) = &share.guest else { return Ok(true) };
        Ok(matches!(self.find_challenge(&guest_challenge(cookie)).await?, Some(Challenge::GuestPass { guest }) if guest == named.account))
    }

    async fn send_guest_code(&self, guest: &Guest, client: &ClientInfo) -> Result<String> {
        self.limit_form("code", &client.address).await?;
        let (cookie, challenge) = (secrets::link(), Challenge::Guest { guest: guest.account });
        self.mail_code(&guest_challenge(&cookie), &challenge, &guest.email, "open the design that was shared with you").await?;
        Ok(cookie)
    }

    async fn confirm_guest(&self, named: &Guest, cookie: &str, code: &str, client: &ClientInfo) -> Result<String> {
        let (id, guest) = (guest_challenge(cookie), named.account);
        if !matches!(self.check_code(&id, code, client.into()).await?, Challenge::Guest { guest: mailed } if mailed == guest) {
            return Err(expired());
        }
        let (pass, mut change) = (secrets::link(), self.change_as(Actor::from(client).known_as(guest)).await?);
        change.take_challenge(&id).await?;
        change.put_challenge(&guest_challenge(&pass), &Challenge::GuestPass { guest }).await?;
        change.log(Action::GuestEntered, guest, &named.email);
        change.commit().await?;
        Ok(pass)
    }

    /// Begins a guest's change, and reads the link again under the design's lock. An answer counts only for the revision that is current.
    async fn change_as_guest(&self, id: ShareId, actor: Actor) -> Result<(Change<NoRole>, ProposalContext, ShareRow)> {
        let proposal = db::shares::find(&self.db, id, self.clock.now()).await?.ok_or_else(ended)?.proposal;
        let (mut change, context) = self.change_proposal_in_job(proposal).await?.ok_or_else(ended)?;
        change.actor = actor;
        let share = db::shares::find(&mut *change.tx, id, change.at).await?.filter(|share| share.works).ok_or_else(ended)?;
        if !share.is_current {
            return Err(Error::conflict("not-newest", "This revision is no longer under review. The team can ask you about the next one."));
        }
        Ok((change, context, share))
    }

    async fn answer_as_guest(&self, (id, guest): (ShareId, &Guest), verdict: Verdict, words: &str, actor: Actor) -> Result<()> {
        let approved = verdict == Verdict::Approve;
        let words = if approved { markdown_fields::optional("body", words)? } else { markdown_fields::required("body", words)? };
        let (mut change, _, mut share) = self.change_as_guest(id, actor).await?;
        if share.kind != ShareKind::SignOff || verdict == Verdict::Comment {
            return Err(Error::forbidden("With this link you can only read and ask."));
        }
        if share.answer.is_some() {
            return Err(Error::conflict("answered", "You have answered already."));
        }
        db::shares::update_answer(&mut change.tx, id, (approved, words), change.at).await?;
        share.answer = Some((approved, words.into()));
        shares::record(&mut change, &share, (Action::GuestAnswered, "guest_answered"), guest.account);
        let detail = InboxDetail { revision: Some(share.revision), verdict: Some(verdict), ..InboxDetail::default() };
        let notification = notification(&change, (&share, guest), InboxReason::GuestAnswered, &detail);
        change.notify(&[share.by], notification).await?;
        change.commit().await
    }
}

fn notification<'a>(
    change: &Change<NoRole>,
    (share, guest): (&ShareRow, &Guest),
    reason: InboxReason,
    detail: &'a InboxDetail,
) -> Notification<'a> {
    Notification { reason, team: share.team, proposal: share.proposal, thread: None, actor: guest.account, detail, at: change.at }
}
