//! Authorship, read from the log's contributions, which are never compacted.

use model::account::Person;
use model::ids::{AccountId, ProposalId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::person;
use crate::log::deletion_client;

/// Lists everyone with at least one update in a document up to `seq`, ordered by name.
pub async fn list_up_to(db: impl PgExecutor<'_>, document: ProposalId, seq: i64) -> sqlx::Result<Vec<Person>> {
    let rows = sqlx::query!(
        "
        select accounts.id, accounts.name
        from accounts
        where exists (
            select from contributions
            where contributions.document = $1 and contributions.account = accounts.id and contributions.first_seq <= $2
        )
        order by lower(accounts.name), accounts.id
        ",
        document.0,
        seq,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| Person { id: Some(AccountId(row.id)), name: row.name, via: None }).collect())
}

/// Lists who opened a proposal, took it over or wrote in it up to `seq`, ordered by id.
pub async fn list_responsible(db: impl PgExecutor<'_>, proposal: ProposalId, seq: i64) -> sqlx::Result<Vec<AccountId>> {
    let query = sqlx::query_scalar!(
        "
        select id from accounts
        where id in (
            select unnest(array[created_by, successor]) from proposals where id = $1
            union all select account from contributions where document = $1 and first_seq <= $2
        )
        order by id
        ",
        proposal.0,
        seq,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(AccountId).collect())
}

/// Lists who has changed the text or a picture since a revision, in an editor or in git, the first writer first. Where the log has been
/// compacted since, everybody from those writing sessions counts, because a missing author could approve their own words.
pub async fn list_since(db: impl PgExecutor<'_>, proposal: ProposalId, revision: i32) -> sqlx::Result<Vec<AccountId>> {
    let query = sqlx::query_scalar!(
        r#"
        select accounts.id as "id!"
        from revisions as sent
        cross join lateral (
            select account, at from updates
            where document = $1 and seq > sent.seq
                -- whoever sent an edit back after a restore need not have written the edit
                and seq not in (select seq from returned_edits where document = $1 and outsiders is null)
            union all
            select account, case when first_seq > sent.seq then first_at end from contributions
            where document = $1 and greatest(first_seq, last_seq) > sent.seq
            union all
            select account, at from history where proposal = $1 and verb = 'picture' and at > sent.created_at
            union all
            select unnest(authors), ended_at from checkpoints
            where document = $1 and seq > sent.seq and not exists (select from updates where document = $1 and seq = sent.seq + 1)
        ) as edits
        join accounts on accounts.id = edits.account
        where sent.proposal = $1 and sent.number = $2
        group by accounts.id
        order by min(edits.at), accounts.id
        "#,
        proposal.0,
        revision,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(AccountId).collect())
}

/// Records that these accounts wrote at the document's head, although the log does not name them there.
pub async fn insert(db: &mut Writer, document: ProposalId, authors: &[AccountId], at: OffsetDateTime) -> sqlx::Result<()> {
    let (accounts, clients): (Vec<_>, Vec<_>) = authors.iter().map(|author| (author.0, deletion_client(*author).cast_signed())).unzip();
    sqlx::query!(
        "
        insert into contributions (document, client, account, first_seq, first_at)
        select $1, client, account, (select head from logs where id = $1), $4
        from (select distinct * from unnest($2::uuid[], $3::bigint[]) as given (account, client)) as authors
        on conflict (document, client) do update set last_seq = excluded.first_seq
        ",
        document.0,
        &accounts,
        &clients,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns the members who have confirmed one of these addresses, each with the address in lower case.
pub async fn match_addresses(db: impl PgExecutor<'_>, team: TeamId, emails: &[String]) -> sqlx::Result<Vec<(String, Person)>> {
    let rows = sqlx::query!(
        r#"
        select lower(accounts.email) as "email!", accounts.id, accounts.name
        from members
        join accounts on accounts.id = members.account
        where members.team = $1 and lower(accounts.email) = any($2) and accounts.email_confirmed_at is not null
        "#,
        team.0,
        emails,
    );
    Ok(rows.fetch_all(db).await?.into_iter().map(|row| (row.email, person(Some(row.id), Some(row.name)))).collect())
}

/// The owner of a Yjs client and the origin of its first edit.
#[derive(Clone, Debug)]
pub struct ClientAuthor {
    pub client: u64,
    pub author: Person,
    /// The seq of its first edit.
    pub first_seq: i64,
    /// The time of its first edit, if still known.
    pub first_at: Option<OffsetDateTime>,
    /// Whether the edit restored an older text, so that the words predate the edit.
    pub restored: bool,
    /// Who made the suggestion, if the edit is an accepted suggestion.
    pub suggested_by: Option<Person>,
}

/// Loads those of these Yjs clients that belong to an account.
/// The server uses a new client for each of its own edits, so such a client has exactly one edit.
pub async fn list_by_clients(db: impl PgExecutor<'_>, document: ProposalId, clients: &[u64]) -> sqlx::Result<Vec<ClientAuthor>> {
    let clients: Vec<i64> = clients.iter().map(|client| client.cast_signed()).collect();
    let rows = sqlx::query!(
        r#"
        select contributions.client, contributions.first_seq, contributions.first_at, contributions.via, accounts.id as account, accounts.name,
            exists (
                select from checkpoints
                where checkpoints.document = $1 and checkpoints.seq = contributions.first_seq - 1 and checkpoints.replaced
            ) as "put_back!",
            threads.id is not null as "suggested!", suggesters.id as "suggester?", suggesters.name as "suggester_name?",
            threads.via as "suggester_via?"
        from contributions
        join accounts on accounts.id = contributions.account
        left join landed on landed.document = $1 and landed.seq = contributions.first_seq and landed.cause like 'suggestion %'
        left join threads on threads.id = case when landed.cause like 'suggestion %' then split_part(landed.cause, ' ', 2)::uuid end
        left join accounts as suggesters on suggesters.id = threads.created_by
        where contributions.document = $1 and contributions.client = any($2)
        "#,
        document.0,
        &clients,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| ClientAuthor {
            client: row.client.cast_unsigned(),
            author: person(Some(row.account), Some(row.name)).via(row.via),
            first_seq: row.first_seq,
            first_at: row.first_at,
            restored: row.put_back,
            suggested_by: row.suggested.then(|| person(row.suggester, row.suggester_name).via(row.suggester_via)),
        })
        .collect())
}
