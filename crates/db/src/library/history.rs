//! The history of designs. A row is written in the same transaction as its event, and never changes.

use model::account::Person;
use model::ids::{AccountId, DesignId, ProposalId, TeamId, TokenId};
use platform::clock::fresh_id;
use serde_json::Value;
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::person;

/// A row to insert.
#[derive(Clone, Debug)]
pub struct NewHistoryRow {
    /// Also orders rows that have the same time.
    pub id: Uuid,
    pub team: TeamId,
    pub design: DesignId,
    pub proposal: Option<ProposalId>,
    /// `None` if Quorum itself did it.
    pub account: Option<AccountId>,
    /// The stored name of the event.
    pub verb: String,
    /// The event's fields.
    pub detail: Value,
    pub at: OffsetDateTime,
}

/// Inserts a row. Doing so again has no effect, so the transaction can be retried.
pub async fn insert(db: impl PgExecutor<'_>, entry: NewHistoryRow) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into history (id, team, design, proposal, account, verb, detail, at)
        values ($1, $2, $3, $4, $5, $6, $7, $8)
        on conflict (id) do nothing
        ",
        entry.id,
        entry.team.0,
        entry.design.0,
        entry.proposal.map(|proposal| proposal.0),
        entry.account.map(|account| account.0),
        entry.verb,
        entry.detail,
        entry.at,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Returns whether the newest row of a proposal has this verb, and comes from this account and the transaction's token.
pub async fn ends_with(db: impl PgExecutor<'_>, proposal: ProposalId, verb: &str, account: AccountId) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        "select verb = $2 and account = $3 and via = current_via() from history where proposal = $1 order by at desc, id desc limit 1",
        proposal.0,
        verb,
        account.0,
    );
    Ok(query.fetch_optional(db).await?.flatten().unwrap_or_default())
}

/// Says that a token changed a proposal's text through its socket, once for a run of such changes.
pub(crate) async fn insert_edit_by(db: &mut PgConnection, proposal: ProposalId, token: TokenId, at: OffsetDateTime) -> sqlx::Result<()> {
    // The setting also names the token in the feed. It is cleared again, because the transaction has other people's edits too.
    sqlx::query!("select set_config('quorum.via', name, true) from tokens where id = $1", token.0).fetch_optional(&mut *db).await?;
    let insert = sqlx::query!(
        "
        insert into history (id, team, design, proposal, account, verb, at)
        select $1, tokens.team, proposals.design, proposals.id, tokens.account, 'edited', $4
        from proposals, tokens
        where proposals.id = $2 and tokens.id = $3 and (
            select verb = 'edited' and account = tokens.account and via = tokens.name from history where proposal = $2 order by at desc, id desc limit 1
        ) is not true
        ",
        fresh_id(),
        proposal.0,
        token.0,
        at,
    );
    insert.execute(&mut *db).await?;
    sqlx::query!("select set_config('quorum.via', '', true)").fetch_one(db).await.map(drop)
}

/// Returns whether a proposal has a row with this verb.
pub async fn has_verb(db: impl PgExecutor<'_>, proposal: ProposalId, verb: &str) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from history where proposal = $1 and verb = $2) as "has!""#, proposal.0, verb)
        .fetch_one(db)
        .await
}

/// Returns the accounts whose tokens wrote in a proposal, each with the names of those tokens, and the sample people as whom
/// somebody wrote in it, each with that person's name.
pub async fn list_writing_tokens(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<(AccountId, String)>> {
    let query = sqlx::query!(
        r#"
        select history.account as "account!", string_agg(distinct history.via, ' and ') as "via!"
        from proposals join history on history.design = proposals.design
        where proposals.id = $1 and history.via is not null and history.account is not null
            and (history.proposal = $1 and history.verb = 'edited' or proposals.number = 1 and history.verb = 'imported'
                -- the edits that a merge left out, with which the proposal began
                or history.verb = 'edited' and history.at > (
                    select revisions.created_at from decisions
                    join revisions on revisions.proposal = decisions.proposal and revisions.number = decisions.revision
                    where decisions.design = proposals.design and decisions.version = proposals.left_out_of
                        and decisions.proposal = history.proposal
                ))
        group by history.account
        union
        select contributions.account, loaders.name
        from contributions
        join sample_people on sample_people.account = contributions.account
        join samples on samples.team = sample_people.team and samples.finished_at < contributions.first_at
        join accounts as loaders on loaders.id = samples.loader
        where contributions.document = $1
        "#,
        proposal.0,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (AccountId(row.account), row.via)).collect())
}

/// A row as it is listed.
pub struct HistoryRow {
    /// With `at`, the cursor for the next page.
    pub id: Uuid,
    pub who: Option<Person>,
    pub verb: String,
    pub detail: Value,
    /// The proposal's number.
    pub proposal: Option<i32>,
    /// The proposal's title, unless it is the design's first.
    pub title: Option<String>,
    pub at: OffsetDateTime,
}

/// Lists a design's history with its reviews, newest first, starting after the cursor.
pub async fn list(
    db: impl PgExecutor<'_>,
    design: DesignId,
    after: Option<(OffsetDateTime, Uuid)>,
    limit: i64,
) -> sqlx::Result<Vec<HistoryRow>> {
    let (after_at, after_id) = after.unzip();
    let rows = sqlx::query!(
        r#"
        select events.id as "id!", events.verb as "verb!", events.detail as "detail!", events.at as "at!", events.account as "account?",
            accounts.name as "name?", events.via as "via?", proposals.number as "proposal?",
            case when proposals.number > 1 then proposals.title end as "title?"
        from (
            select id, verb, detail, at, account, proposal, via from history where design = $1
            union all
            select id, 'reviewed', jsonb_build_object('revision', revision, 'verdict', verdict), at, account, proposal, via
            from reviews
            where proposal in (select id from proposals where design = $1)
        ) as events
        left join accounts on accounts.id = events.account
        left join proposals on proposals.id = events.proposal
        where $2::timestamptz is null or (events.at, events.id) < ($2, $3::uuid)
        order by events.at desc, events.id desc
        limit $4
        "#,
        design.0,
        after_at,
        after_id,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| HistoryRow {
            id: row.id,
            who: Some(person(row.account, row.name).via(row.via)),
            verb: row.verb,
            detail: row.detail,
            proposal: row.proposal,
            title: row.title,
            at: row.at,
        })
        .collect())
}
