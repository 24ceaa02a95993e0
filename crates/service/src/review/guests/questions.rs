//! A guest's questions. They are ordinary threads, which block nothing, and the answers reach the guest by e-mail.

use bus::Hint;
use db::comments::NewComment;
use db::inbox::Notification;
use db::shares::{Guest, ShareRow};
use db::threads::NewThreadRow;
use mail::Email;
use model::ids::{AccountId, CommentId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::input::markdown_fields;
use model::revision::ComparisonSide;
use model::thread::{Kind, ThreadTarget};
use platform::clock::fresh_id;

use super::{ended, notification};
use crate::blocking::run_cpu;
use crate::change::{Change, NoRole};
use crate::discussion::threads::replies::check_comment_limit;
use crate::discussion::threads::start::check_thread_limit;
use crate::notifications::emails;
use crate::notifications::outgoing_mail::{GuestLink, Letter};
use crate::people::account_limits::Cost;
use crate::review::shares;
use crate::{Actor, Error, Result, Service};

/// Far fewer than a proposal can have, so that a guest cannot use them all up.
const MAX_QUESTIONS: usize = 50;

/// Returns each heading of a text, with its first line in UTF-16 offsets.
pub(super) fn headings(text: &str) -> Vec<(String, (u32, u32))> {
    let units = |text: &str| u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX);
    let (mut headings, mut byte, mut from) = (Vec::new(), 0, 0);
    for section in render::sections(text).into_iter().filter(|section| !section.heading.is_empty()) {
        let start = section.text.as_ptr().addr() - text.as_ptr().addr();
        (from, byte) = (from + units(&text[byte..start]), start);
        headings.push((section.heading, (from, from + units(section.text.lines().next().unwrap_or_default()))));
    }
    headings
}

impl Service {
    pub(super) async fn ask_as_guest(
        &self,
        (share, guest): (&ShareRow, &Guest),
        section: Option<usize>,
        body: &str,
        actor: Actor,
    ) -> Result<()> {
        let body = markdown_fields::required("body", body)?;
        self.charge_account(guest.account, Cost::Analysis)?;
        let (revision, _) = db::versions::find_revision(&self.db, share.proposal, share.revision).await?.ok_or_else(ended)?;
        let range = run_cpu(revision.text.len(), move || Some(headings(&revision.text).get(section?)?.1)).await?;
        let merged = db::context::find(&self.db, share.proposal).await?.ok_or_else(ended)?.merged_version;
        let side = merged.map_or(ComparisonSide::Revision(share.revision), ComparisonSide::Version);
        let target = range.map_or(ThreadTarget::Whole, |(from, to)| ThreadTarget::Frozen { side, from, to });
        let located = self.locate(share.proposal, &target, "").await?;

        let (mut change, context, share) = self.change_as_guest(share.id, actor).await?;
        if context.merged_version != merged {
            return Err(Error::conflict("merged", "The text was merged just now. Send your comment again."));
        }
        if db::shares::list_threads(&mut *change.tx, share.proposal, guest.account).await?.len() >= MAX_QUESTIONS {
            return Err(Error::conflict("too-many-threads", "You have reached the limit of 50 comments. Reply to one of them instead."));
        }
        check_thread_limit(&mut change.tx, share.proposal, 1).await?;
        let (id, range, passage) = (ThreadId(fresh_id()), located.range.as_ref(), &located.passage);
        let ShareRow { team, design, proposal, revision, .. } = share;
        let row = NewThreadRow {
            id,
            team,
            design,
            proposal,
            kind: Kind::Question,
            range,
            passage,
            revision: Some(revision),
            by: guest.account,
            at: change.at,
        };
        db::threads::insert(&mut change.tx, row).await?;
        db::shares::attach_thread(&mut change.tx, share.id, id).await?;
        if merged.is_some() {
            db::threads::move_to_accepted(&mut change.tx, id, range, false).await?;
        }
        let detail = InboxDetail { quote: Some(located.passage.quote), started: true, ..InboxDetail::default() };
        comment(change, (&share, guest), (id, body), context.by.id, &detail).await
    }

    pub(super) async fn reply_as_guest(
        &self,
        (share, guest): (&ShareRow, &Guest),
        thread: ThreadId,
        body: &str,
        actor: Actor,
    ) -> Result<()> {
        let body = markdown_fields::required("body", body)?;
        self.charge_account(guest.account, Cost::Comment)?;
        let (mut change, context, share) = self.change_as_guest(share.id, actor).await?;
        let own = db::shares::list_threads(&mut *change.tx, share.proposal, guest.account).await?;
        let (_, quote) = own.into_iter().find(|(id, _)| *id == thread).ok_or_else(|| Error::missing("There is no such comment."))?;
        check_comment_limit(&mut *change.tx, thread).await?;
        // A reply by the person who asked gives the turn back.
        if db::threads::find(&mut *change.tx, thread).await?.is_some_and(|row| row.answered.is_some() && row.resolved.is_none()) {
            db::threads::reopen(&mut change.tx, thread).await?;
        }
        comment(change, (&share, guest), (thread, body), context.by.id, &InboxDetail { quote: Some(quote), ..InboxDetail::default() }).await
    }

    /// Queues the e-mail with a member's reply for the guest who asked.
    pub(crate) async fn mail_reply_to_guest(&self, thread: ThreadId, by: &str, body: &str) -> Result<()> {
        let Some((share, guest)) = self.find_askers_link(thread).await?.filter(|_| self.sends_mail()) else { return Ok(()) };
        let link = GuestLink { share: share.id, team: share.team, proposal: share.proposal };
        self.queue_mail(&guest.email, Letter::GuestReply { link, thread, by: by.into(), body: body.into() }).await.map(drop)
    }

    pub(crate) async fn write_reply_mail(&self, thread: ThreadId, by: &str, body: &str) -> Result<Option<Email>> {
        let Some((share, guest)) = self.find_askers_link(thread).await? else { return Ok(None) };
        // The reply may have been edited or taken back while the mail server was down.
        let stands = db::comments::list_by_threads(&self.db, &[thread]).await?.iter().any(|comment| body.ends_with(&comment.words()));
        let links = &self.config.links;
        Ok(Some(emails::guests::reply(&share, links.shared(&guest.token), by, stands.then_some(body), links)))
    }

    /// Returns the guest who began a thread, with the newest of their links that works.
    async fn find_askers_link(&self, thread: ThreadId) -> Result<Option<(ShareRow, Guest)>> {
        let Some((proposal, asker)) = db::shares::find_asker(&self.db, thread).await? else { return Ok(None) };
        let links = db::shares::list(&self.db, shares::of_proposal(proposal), self.clock.now()).await?;
        Ok(links.into_iter().filter(|share| share.works).find_map(|share| {
            let guest = share.guest.clone().filter(|guest| guest.account == asker)?;
            Some((share, guest))
        }))
    }
}

/// Adds a guest's comment, tells the members concerned, and commits.
async fn comment(
    mut change: Change<NoRole>,
    (share, guest): (&ShareRow, &Guest),
    (thread, body): (ThreadId, &str),
    opener: Option<AccountId>,
    detail: &InboxDetail,
) -> Result<()> {
    db::comments::insert(&mut change.tx, NewComment { id: CommentId(fresh_id()), thread, by: guest.account, body, at: change.at }).await?;
    let (participants, _) = db::comments::list_participants(&mut *change.tx, thread).await?;
    let people: Vec<AccountId> =
        participants.into_iter().chain(opener).chain([share.by]).filter(|account| *account != guest.account).collect();
    let notification = Notification { thread: Some(thread), ..notification(&change, (share, guest), InboxReason::Reply, detail) };
    change.notify(&people, notification).await?;
    change.broadcast(Hint::Threads { team: share.team, id: share.proposal });
    change.commit().await
}
