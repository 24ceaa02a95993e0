//! Requests to take a look, of members and of people who are invited to the team.

use model::ids::{AccountId, DesignId, InvitationId, ProposalId, TeamId};
use model::sharing::Invitee;
use platform::clock::fresh_id;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

/// What somebody is asked to look at.
#[derive(Clone, Copy)]
pub struct Subject {
    pub proposal: Uuid,
    pub number: i32,
    /// Whether the proposal stands for the whole design.
    pub is_main: bool,
    pub is_merged: bool,
    pub is_closed: bool,
}

/// Finds a design's proposal by its number, or else the one that stands for the design.
pub async fn find_subject(db: impl PgExecutor<'_>, design: DesignId, number: Option<i32>) -> sqlx::Result<Option<Subject>> {
    let query = sqlx::query_as!(
        Subject,
        r#"
        select id as proposal, number, id = main_proposal($1) as "is_main!", state = 'merged' as "is_merged!", state = 'closed' as "is_closed!"
        from proposals
        where design = $1 and coalesce(number = $2, id = main_proposal($1))
        "#,
        design.0,
        number,
    );
    query.fetch_optional(db).await
}

#[derive(Clone, Copy)]
pub struct NewLook {
    pub team: TeamId,
    pub proposal: ProposalId,
    pub by: AccountId,
    pub at: OffsetDateTime,
}

/// Stores a request of a member or else of an invited person, in place of an earlier one.
pub async fn upsert(db: &mut Writer, look: NewLook, account: Option<AccountId>, invitation: Option<InvitationId>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into looks (id, team, proposal, account, invitation, asked_by, asked_at) values ($1, $2, $3, $4, $5, $6, $7)
        on conflict (proposal, account, invitation) do update set asked_by = $6, asked_at = $7, looked_at = null
        ",
        fresh_id(),
        look.team.0,
        look.proposal.0,
        account.map(|account| account.0),
        invitation.map(|invitation| invitation.0),
        look.by.0,
        look.at,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Returns whether the account's Home has a request or a mention for the proposal, or had one that was dismissed after `since`.
pub async fn is_on_home(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId, since: OffsetDateTime) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        r#"
        select exists (
            select from inbox
            where account = $2 and proposal = $1 and reason = 'mentioned' and thread is null and (done_at is null or put_away and done_at > $3)
        ) as "found!"
        "#,
        proposal.0,
        account.0,
        since,
    );
    query.fetch_one(db).await
}

/// Returns the proposal that stands for a design, if the account is asked to look at it.
pub async fn find_open(db: impl PgExecutor<'_>, design: DesignId, account: AccountId) -> sqlx::Result<Option<ProposalId>> {
    let query = sqlx::query_scalar!(
        "select proposal from looks where proposal = main_proposal($1) and account = $2 and looked_at is null",
        design.0,
        account.0,
    );
    Ok(query.fetch_optional(db).await?.map(ProposalId))
}

/// Ends a request, its inbox entry, and the entry that announced the access which came with it.
pub async fn mark_looked(db: &mut Writer, proposal: ProposalId, account: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with looked as (update looks set looked_at = $3 where proposal = $1 and account = $2 and looked_at is null)
        update inbox set done_at = $3
        where proposal = $1 and account = $2 and done_at is null and (detail ? 'look' or reason = 'access_given')
        ",
        proposal.0,
        account.0,
        at,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Lists the invited people who are asked to look at a design, while their invitations last.
pub async fn list_invitees(db: impl PgExecutor<'_>, design: DesignId, now: OffsetDateTime) -> sqlx::Result<Vec<Invitee>> {
    let query = sqlx::query!(
        "
        select id, email
        from invitations
        where id in (select invitation from looks join proposals on proposals.id = looks.proposal where design = $1)
            and used_at is null and revoked_at is null and expires_at > $2
        order by created_at, id
        ",
        design.0,
        now,
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| Invitee { invitation: InvitationId(row.id), email: row.email }).collect())
}

/// Takes one invited person off a design, or all of them.
pub async fn delete_invitees(db: &mut Writer, design: DesignId, invitation: Option<InvitationId>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "delete from looks where proposal in (select id from proposals where design = $1) and invitation = coalesce($2, invitation)",
        design.0,
        invitation.map(|invitation| invitation.0),
    );
    query.execute(&mut **db).await.map(drop)
}

/// A request that waited for somebody to join.
pub struct WaitingLook {
    pub design: Uuid,
    pub design_number: i32,
    /// The proposal's number.
    pub number: i32,
    pub slug: String,
    /// The new member's name.
    pub name: String,
    pub asked_by: Uuid,
    pub restricted: bool,
    /// Whether the asker can still add readers, and either made the link that was used or named the member's confirmed address.
    pub may_enter: bool,
}

/// Deletes and returns the requests that wait for a new member of a team.
pub async fn take_waiting(db: &mut Writer, team: TeamId, account: AccountId, now: OffsetDateTime) -> sqlx::Result<Vec<WaitingLook>> {
    let query = sqlx::query_as!(
        WaitingLook,
        r#"
        delete from looks
        using invitations, accounts, proposals, designs, teams
        where looks.team = $1 and teams.id = $1 and accounts.id = $2 and invitations.id = looks.invitation
            and proposals.id = looks.proposal and designs.id = proposals.design and asked_by is not null
            and revoked_at is null and expires_at > $3 and (used_by = $2 or used_at is null and is_addressed_to(invitations, accounts))
        returning designs.id as "design!", designs.number as "design_number!", proposals.number as "number!", teams.slug as "slug!",
            accounts.name as "name!", asked_by as "asked_by!", designs.restricted as "restricted!",
            (
                (used_by = $2 and invited_by = asked_by or lower(invitations.email) = lower(accounts.email) and email_confirmed_at is not null)
                and is_reader(designs.id, asked_by)
                and exists (select from roles where roles.team = $1 and roles.account = asked_by and roles.role in ('editor', 'admin'))
            ) is true as "may_enter!"
        "#,
        team.0,
        account.0,
        now,
    );
    query.fetch_all(&mut **db).await
}
