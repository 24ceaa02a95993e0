//! The entries that tell authors and approvers of a decision. They are done from the start, because a decision is nobody's turn.

use sqlx::types::Json;

use super::Notification;
use crate::Writer;

/// Adds one for everyone else who opened, wrote or took over the proposal. A design's state concerns its owner, and the
/// authors and approvers of all its texts. No message is sent for the news that it was built.
pub async fn insert_decision(db: &mut Writer, news: Notification<'_>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with concerned as (
            select proposals.id, proposals.created_by, proposals.successor, case when $5::jsonb ? 'within' then designs.owner end as owner,
                case when $5 ? 'within' then designs.id end as design
            from proposals join designs on designs.id = proposals.design
            where designs.id = (select design from proposals where id = $2)
                and case when $5 ? 'within' then proposals.number = 1 or proposals.state <> 'closed' else proposals.id = $2 end
        )
        insert into inbox (id, account, team, proposal, reason, actor, detail, at, done_at, untold_since)
        select gen_random_uuid(), members.account, $1, $2, $3, $4, $5, $6, $6,
            case when $5 ? 'decided' and tells(members.account, $3, $4) then $6::timestamptz end
        from members
        join proposals on proposals.id = $2
        join designs on designs.id = proposals.design and readable(designs, members.account)
        where members.team = $1 and members.account <> $4 and members.account in (
            select unnest(array[created_by, successor, owner]) from concerned
            union select account from contributions where document in (select id from concerned)
            union select approvers(design) from (select distinct design from concerned) as whole
        )
        ",
        news.team.0,
        news.proposal.0,
        news.reason.as_str(),
        news.actor.0,
        Json(news.detail) as _,
        news.at,
    );
    query.execute(&mut **db).await.map(drop)
}
