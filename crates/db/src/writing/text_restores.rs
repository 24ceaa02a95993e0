//! What restoring an earlier text takes back, and the latest restore.

use model::account::Person;
use model::ids::{AccountId, ProposalId};
use serde_json::Value;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::decode::person;

/// Lists everybody but `except` who has edited after `seq`, or whose suggestion was accepted since, ordered by name.
/// All erased accounts are one former member.
pub async fn list_editors(db: impl PgExecutor<'_>, proposal: ProposalId, seq: i64, except: AccountId) -> sqlx::Result<Vec<Person>> {
    let query = sqlx::query!(
        r#"
        select accounts.id as "id?", accounts.name as "name?"
        from (
            select account from updates
            where document = $1 and seq > $2
                -- whoever sent an edit back after a restore from a backup need not have written the edit
                and seq not in (select seq from returned_edits where document = $1 and outsiders is null)
            union all
            -- these remember the rows that were compacted
            select account from contributions where document = $1 and greatest(first_seq, last_seq) > $2
            union all
            select threads.created_by from landed
            join threads on threads.id = case when landed.cause like 'suggestion %' then split_part(landed.cause, ' ', 2)::uuid end
            where landed.document = $1 and landed.seq > $2
        ) as edits
        left join accounts on accounts.id = edits.account and accounts.erased_at is null
        where edits.account <> $3
        group by accounts.id, accounts.name
        order by lower(accounts.name), accounts.id
        "#,
        proposal.0,
        seq,
        except.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| person(row.id, row.name)).collect())
}

/// Finds the seq of the latest restore, if that restored this text. `to` holds the fields by which the history names the text.
pub async fn find_seq(db: impl PgExecutor<'_>, proposal: ProposalId, to: &Value) -> sqlx::Result<Option<i64>> {
    let query = sqlx::query_scalar!(
        "
        select case when detail @> $2 then (detail ->> 'before')::bigint + 1 end
        from history
        where proposal = $1 and verb = 'put_back'
        order by (detail ->> 'before')::bigint desc nulls last
        limit 1
        ",
        proposal.0,
        to,
    );
    Ok(query.fetch_optional(db).await?.flatten())
}

/// Finds who restored a text most recently after `since`, and the fields of that event.
pub async fn find_latest(db: impl PgExecutor<'_>, proposal: ProposalId, since: OffsetDateTime) -> sqlx::Result<Option<(Person, Value)>> {
    let query = sqlx::query!(
        r#"
        select accounts.id as "account?", accounts.name as "name?", history.via, history.detail
        from history
        left join accounts on accounts.id = history.account
        where history.proposal = $1 and history.at > $2 and history.verb = 'put_back'
        order by history.at desc, history.id desc
        limit 1
        "#,
        proposal.0,
        since,
    );
    Ok(query.fetch_optional(db).await?.map(|row| (person(row.account, row.name).via(row.via), row.detail)))
}
