//! Somebody who is asked to review declines: they say why, or who does it instead. Or an editor does not wait for them.

use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::ids::{AccountId, ProposalId, TeamId};
use app::model::inbox::{Detail, Reason, Within};
use app::model::role::Act;
use sqlx::PgConnection;
use time::OffsetDateTime;

use crate::db;
use crate::db::ground::Ground;
use crate::db::inbox::Turn;
use crate::db::revisions::Revision;
use crate::service::fault::Shown;
use crate::service::mentions::{Words, tell_named};
use crate::service::told::Told;
use crate::service::{Service, access, standing, wording};

impl Service {
    /// Ends the caller's turn to review. It is that of whom they name `instead`, else of whoever asked them.
    pub(super) async fn hand_back(&self, caller: &Caller, proposal: ProposalId, reason: &str, instead: &str) -> Result<()> {
        let team = self.in_proposal(caller, proposal, Act::Discuss).await?.team;
        let instead = self.one_named(team, instead).await?;
        let reason = if instead.is_some() { wording::note(reason)? } else { wording::reason(reason)? };
        let at = self.clock.now();
        let mut tx = db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Discuss).await?;
        standing::open(&ground)?;
        let awaited = db::requests::awaited(&mut *tx, proposal).await.shown()?.contains(&caller.account);
        let newest = db::revisions::newest(&mut *tx, proposal).await.shown()?.filter(|_| awaited);
        let newest =
            newest.ok_or_else(|| AppError::conflict("not-awaited", "Nobody waits for your review, so there is nothing to decline."))?;
        let mut told = Told::of(ground.team, proposal);
        let (next, why) = match instead {
            Some(to) => {
                hand_on(&mut tx, caller, &ground, &newest, to, at).await?;
                (vec![to], Reason::ReviewRequested)
            }
            None => (askers(&mut tx, &ground, &newest, caller.account).await.shown()?, Reason::Declined),
        };
        db::requests::decline(&mut *tx, proposal, caller.account, reason, at).await.shown()?;
        let due = ground.due.filter(|_| why == Reason::ReviewRequested).map(|due| due.to_string());
        let declined = (why == Reason::Declined).then(|| reason.to_owned());
        let detail = Detail { revision: Some(newest.number), due, declined, ..Detail::default() };
        let turn = Turn { reason: why, team: ground.team, proposal, thread: None, actor: caller.account, detail: &detail, at };
        told.inboxes(db::inbox::put(&mut tx, &next, turn).await.shown()?);
        told.inboxes(db::inbox::follow_awaited(&mut tx, proposal, Some(caller.account), at).await.shown()?);
        let words = Words { team, proposal, within: Within::Reason, text: reason };
        told.inboxes(tell_named(&mut tx, caller, words, &next, at).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }

    /// Ends somebody's turn to review, until they are asked by name again.
    pub(super) async fn excuse(&self, caller: &Caller, proposal: ProposalId, account: AccountId) -> Result<()> {
        self.in_proposal(caller, proposal, Act::Write).await?;
        let at = self.clock.now();
        let mut tx = db::begin(&self.db).await.shown()?;
        let ground = db::ground::lock(&mut tx, proposal, at).await.shown()?.ok_or_else(|| AppError::not_found("proposal"))?;
        access::in_proposal(&mut *tx, caller, proposal, Act::Write).await?;
        standing::open(&ground)?;
        if !db::requests::awaited(&mut *tx, proposal).await.shown()?.contains(&account) {
            return Err(AppError::conflict("not-awaited", "Nobody waits for their review any more."));
        }
        db::requests::excuse(&mut *tx, proposal, account, at).await.shown()?;
        let mut told = Told::of(ground.team, proposal);
        told.inboxes(db::inbox::follow_awaited(&mut tx, proposal, Some(caller.account), at).await.shown()?);
        tx.commit().await.shown()?;
        self.tell(told);
        Ok(())
    }

    /// The member with this e-mail address; none where none is given.
    async fn one_named(&self, team: TeamId, name: &str) -> Result<Option<AccountId>> {
        if name.trim().is_empty() {
            return Ok(None);
        }
        let person = self.reviewer_named(team, "instead", name).await?.person();
        person.map(Some).ok_or_else(|| AppError::invalid("instead", "Name one person: whoever asked you can ask a group."))
    }
}

/// Asks somebody for the caller, unless that would not help.
async fn hand_on(
    tx: &mut PgConnection,
    caller: &Caller,
    ground: &Ground,
    newest: &Revision,
    to: AccountId,
    at: OffsetDateTime,
) -> Result<()> {
    let authors = db::authors::until(&mut *tx, ground.proposal, newest.seq).await.shown()?;
    if authors.iter().any(|author| author.id == Some(to)) {
        return Err(AppError::invalid("instead", "They have written in it, so their approval would not count. Name somebody else."));
    }
    if to == caller.account || !db::requests::delegate(&mut *tx, ground.proposal, (caller.account, to), at).await.shown()? {
        return Err(AppError::invalid("instead", "They are asked already. Name somebody else, or nobody."));
    }
    db::requests::ask_again(tx, ground.proposal, &[to.into()]).await.shown()
}

/// Who asked somebody; whoever sent the revision, where it asked them by itself.
async fn askers(tx: &mut PgConnection, ground: &Ground, newest: &Revision, account: AccountId) -> sqlx::Result<Vec<AccountId>> {
    let askers = db::requests::askers(&mut *tx, ground.proposal, account).await?;
    if !askers.is_empty() {
        return Ok(askers);
    }
    let sent = db::revisions::sent(tx, ground.proposal, newest.number).await?;
    Ok(sent.and_then(|(sender, _)| sender.id).into_iter().collect())
}
