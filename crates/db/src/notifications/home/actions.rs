//! What the buttons in Home's rows write.

use model::ids::{AccountId, ProposalId};
use time::OffsetDateTime;

use crate::Writer;

/// Marks all of an account's turns in a proposal as done by hand.
pub async fn dismiss_turns(db: &mut Writer, account: AccountId, proposal: ProposalId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update inbox set done_at = $3, put_away = true where account = $1 and proposal = $2 and done_at is null and reason <> 'watched'",
        account.0,
        proposal.0,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Restores the turns that were dismissed last, except those that a newer entry has replaced. No e-mail is sent.
pub async fn restore_turns(db: &mut Writer, account: AccountId, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update inbox set done_at = null, put_away = false, untold_since = null
        where account = $1 and proposal = $2 and put_away and reason <> 'watched'
            and done_at = (select max(done_at) from inbox where account = $1 and proposal = $2 and put_away and reason <> 'watched')
            and not exists (
                select from inbox as newer
                where newer.account = $1 and newer.proposal = $2 and newer.reason = inbox.reason
                    and newer.thread is not distinct from inbox.thread and newer.done_at is null
            )
        ",
        account.0,
        proposal.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Records a nudge, unless there was one after `since`. Returns whether it did.
pub async fn mark_nudged(db: &mut Writer, proposal: ProposalId, since: OffsetDateTime, at: OffsetDateTime) -> sqlx::Result<bool> {
    let update =
        sqlx::query!("update proposals set nudged_at = $3 where id = $1 and (nudged_at is null or nudged_at <= $2)", proposal.0, since, at);
    Ok(update.execute(&mut **db).await?.rows_affected() == 1)
}
