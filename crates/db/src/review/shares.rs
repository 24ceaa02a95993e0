//! Guest links.

use model::ids::{AccountId, DesignId, ProposalId, ShareId, TeamId, ThreadId};
use model::share::ShareKind;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::decode::parse_enum;

/// The person that a named link is for.
#[derive(Clone, Debug)]
pub struct Guest {
    pub account: AccountId,
    pub name: String,
    pub email: String,
    /// The link's secret.
    pub token: String,
}

pub struct NewShareRow<'a> {
    pub id: ShareId,
    pub token_hash: &'a [u8],
    pub proposal: ProposalId,
    pub revision: i32,
    pub kind: ShareKind,
    pub guest: Option<&'a Guest>,
    pub by: AccountId,
    pub at: OffsetDateTime,
    pub expires: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, new: NewShareRow<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into shares (id, token_hash, proposal, revision, kind, token, account, name, email, created_by, created_at, expires_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
        ",
        new.id.0,
        new.token_hash,
        new.proposal.0,
        new.revision,
        new.kind.as_str(),
        new.guest.map(|guest| guest.token.as_str()),
        new.guest.map(|guest| guest.account.0),
        new.guest.map(|guest| guest.name.as_str()),
        new.guest.map(|guest| guest.email.as_str()),
        new.by.0,
        new.at,
        new.expires,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

#[derive(Clone, Debug)]
pub struct ShareRow {
    pub id: ShareId,
    pub team: TeamId,
    pub slug: String,
    pub design: DesignId,
    pub design_number: i32,
    /// The shared revision's title.
    pub title: String,
    pub restricted: bool,
    pub proposal: ProposalId,
    pub revision: i32,
    pub kind: ShareKind,
    pub guest: Option<Guest>,
    pub by: AccountId,
    pub by_name: String,
    pub expires: OffsetDateTime,
    /// Who revoked it, if it was revoked by hand.
    pub revoked_by: Option<String>,
    /// Whether it opens.
    pub works: bool,
    /// Whether its revision is the one under review, or the one that was merged.
    pub is_current: bool,
    /// Whether the guest approved, and their words.
    pub answer: Option<(bool, String)>,
}

/// Fields that are `None` match every link.
#[derive(Clone, Copy, Default)]
pub struct ShareFilter<'a> {
    pub id: Option<ShareId>,
    pub token_hash: Option<&'a [u8]>,
    pub proposal: Option<ProposalId>,
    /// Leaves out the links that are revoked or expired.
    pub only_live: bool,
}

/// Lists the newest 500 matching links. A link works only as long as its maker could create it again, and a named one as long
/// as the address is its guest's.
pub async fn list(db: impl PgExecutor<'_>, filter: ShareFilter<'_>, now: OffsetDateTime) -> sqlx::Result<Vec<ShareRow>> {
    let rows = sqlx::query_file!(
        "src/review/shares/list.sql",
        filter.id.map(|id| id.0),
        filter.token_hash,
        filter.proposal.map(|proposal| proposal.0),
        filter.only_live,
        now,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            let named = row.account.zip(row.token).zip(row.name.zip(row.email));
            Ok(ShareRow {
                id: ShareId(row.id),
                team: TeamId(row.team),
                slug: row.slug,
                design: DesignId(row.design),
                design_number: row.number,
                title: row.title,
                restricted: row.restricted,
                proposal: ProposalId(row.proposal),
                revision: row.revision,
                kind: parse_enum(&row.kind)?,
                guest: named.map(|((account, token), (name, email))| Guest { account: AccountId(account), name, email, token }),
                by: AccountId(row.created_by),
                by_name: row.by_name,
                expires: row.expires_at,
                revoked_by: row.revoked_by,
                works: row.works,
                is_current: row.is_current,
                answer: row.approved.zip(row.answer),
            })
        })
        .collect()
}

pub async fn find(db: impl PgExecutor<'_>, id: ShareId, now: OffsetDateTime) -> sqlx::Result<Option<ShareRow>> {
    Ok(list(db, ShareFilter { id: Some(id), ..ShareFilter::default() }, now).await?.pop())
}

/// Lists a design's links that anybody can use, unless they are revoked or expired.
pub async fn list_public(db: impl PgExecutor<'_>, design: DesignId, now: OffsetDateTime) -> sqlx::Result<Vec<ShareId>> {
    let query = sqlx::query_scalar!(
        "
        select shares.id from shares join proposals on proposals.id = shares.proposal
        where design = $1 and shares.kind = 'read' and revoked_at is null and expires_at > $2
        order by shares.id
        ",
        design.0,
        now,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(ShareId).collect())
}

/// What a new link to a proposal depends on.
pub struct ShareTarget {
    /// The merged revision, or else the newest.
    pub revision: Option<i32>,
    pub allows_guests: bool,
    pub restricted: bool,
    /// Whether the proposal is in review or merged, and its design is neither archived nor ended.
    pub is_current: bool,
}

pub async fn find_target(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<ShareTarget> {
    sqlx::query_as!(
        ShareTarget,
        r#"
        select teams.guests as allows_guests, designs.restricted,
            proposals.state in ('in_review', 'merged') and designs.archived_at is null and designs.state not in ('superseded', 'withdrawn')
                as "is_current!",
            coalesce((select revision from decisions where proposal = $1), (select max(number) from revisions where proposal = $1)) as revision
        from proposals
        join designs on designs.id = proposals.design
        join teams on teams.id = designs.team
        where proposals.id = $1
        "#,
        proposal.0,
    )
    .fetch_one(db)
    .await
}

/// Revokes a link. Returns false if it was revoked already.
pub async fn revoke(db: &mut Writer, id: ShareId, by: AccountId, at: OffsetDateTime) -> sqlx::Result<bool> {
    let done = sqlx::query!("update shares set revoked_by = $2, revoked_at = $3 where id = $1 and revoked_at is null", id.0, by.0, at)
        .execute(&mut **db)
        .await?;
    Ok(done.rows_affected() == 1)
}

/// Ends the links that an account made in a team, so that they do not work again if it rejoins.
pub async fn revoke_by_maker(db: &mut Writer, team: TeamId, account: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update shares set revoked_at = $3 where created_by = $2 and revoked_at is null and proposal in (select id from documents where team = $1)",
        team.0,
        account.0,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

pub async fn update_answer(db: &mut Writer, id: ShareId, (approved, words): (bool, &str), at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update shares set approved = $2, answer = $3, answered_at = $4 where id = $1", id.0, approved, words, at)
        .execute(&mut **db)
        .await?;
    Ok(())
}

pub async fn attach_thread(db: &mut Writer, id: ShareId, thread: ThreadId) -> sqlx::Result<()> {
    sqlx::query!("update threads set share = $1 where id = $2", id.0, thread.0).execute(&mut **db).await?;
    Ok(())
}

/// Lists the threads that a guest started through links to a proposal, oldest first, each with its quote.
pub async fn list_threads(db: impl PgExecutor<'_>, proposal: ProposalId, guest: AccountId) -> sqlx::Result<Vec<(ThreadId, String)>> {
    let rows = sqlx::query!(
        "select threads.id, threads.quote from threads join shares on shares.id = threads.share where shares.proposal = $1 and shares.account = $2 order by 1",
        proposal.0,
        guest.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| (ThreadId(row.id), row.quote)).collect())
}

/// Returns the proposal and the guest of a thread that was started through a link.
pub async fn find_asker(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<Option<(ProposalId, AccountId)>> {
    let row = sqlx::query!(
        r#"select shares.proposal, shares.account as "account!" from threads join shares on shares.id = threads.share where threads.id = $1"#,
        thread.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| (ProposalId(row.proposal), AccountId(row.account))))
}
