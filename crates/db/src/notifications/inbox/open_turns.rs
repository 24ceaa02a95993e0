//! Whose turn it is in a proposal, as shown to all participants.

use model::account::Person;
use model::ids::ProposalId;
use model::inbox::{InboxDetail, InboxReason};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::decode::{parse_enum, person};

/// A person's oldest open turn.
pub struct OpenTurn {
    pub person: Person,
    pub reason: InboxReason,
    /// Who made it their turn.
    pub actor: Person,
    /// The values for the entry's sentence.
    pub detail: InboxDetail,
    pub since: OffsetDateTime,
}

/// Lists everyone with an open turn other than a review request or mere news, ordered by name.
pub async fn list_open_turns(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<OpenTurn>> {
    let rows = sqlx::query!(
        r#"
        select distinct on (accounts.name, accounts.id) accounts.id, accounts.name, inbox.reason, inbox.detail as "detail: Json<InboxDetail>",
            inbox.at, actors.id as "actor?", actors.name as "actor_name?"
        from inbox
        join turns on turns.id = inbox.id
        join accounts on accounts.id = inbox.account
        left join accounts as actors on actors.id = inbox.actor
        where inbox.proposal = $1 and inbox.done_at is null and inbox.reason not in ('review_requested', 'design_changed', 'follow_up', 'recheck')
            and not inbox.detail ? 'look'
        order by accounts.name, accounts.id, inbox.at
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            Ok(OpenTurn {
                person: person(Some(row.id), Some(row.name)),
                reason: parse_enum(&row.reason)?,
                actor: person(row.actor, row.actor_name),
                detail: row.detail.0,
                since: row.at,
            })
        })
        .collect()
}
