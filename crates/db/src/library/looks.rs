//! Requests to take a look, of members and of people who are invited to the team.

use model::ids::{AccountId, DesignId, InvitationId, ProposalId, TeamId};
use model::sharing::Invitee;
use platform::clock::fresh_id;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::access::parse_role;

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

/// Stores a request of a member, in place of an earlier one.
pub async fn upsert(db: &mut Writer, look: NewLook, account: AccountId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into looks (id, team, proposal, account, asked_by, asked_at) values ($1, $2, $3, $4, $5, $6)
        on conflict (proposal, account, invitation) do update set asked_by = $5, asked_at = $6, looked_at = null
        ",
        fresh_id(),
        look.team.0,
        look.proposal.0,
        account.0,
        look.by.0,
        look.at,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Stores a request of an invited person. The inviter stays its asker, because the inviter's link lets them into a restricted design.
pub async fn upsert_invited(db: &mut Writer, look: NewLook, invitation: InvitationId, is_review: bool) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into looks (id, team, proposal, invitation, asked_by, asked_at, is_review) values ($1, $2, $3, $4, $5, $6, $7)
        on conflict (proposal, account, invitation) do update set asked_at = $6, is_review = looks.is_review or $7,
            asked_by = coalesce((select invited_by from invitations where id = $4 and invited_by = looks.asked_by), $5)
        ",
        fresh_id(),
        look.team.0,
        look.proposal.0,
        invitation.0,
        look.by.0,
        look.at,
        is_review,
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

/// Lists the invited people who are asked about a design, or only those who are to `review` a proposal, while their invitations last.
/// An address is given only if `viewer` is an admin or has typed it.
pub async fn list_invitees(
    db: impl PgExecutor<'_>,
    design: DesignId,
    review: Option<ProposalId>,
    viewer: AccountId,
    now: OffsetDateTime,
) -> sqlx::Result<Vec<Invitee>> {
    let query = sqlx::query!(
        "
        select invitations.id, invitations.role, case
            when bool_or(asked_by = $3) or exists (select from members where team = invitations.team and account = $3 and role = 'admin')
            then email
        end as email
        from proposals
        join looks on looks.proposal = proposals.id
        join invitations on invitations.id = looks.invitation and used_at is null and revoked_at is null and expires_at > $4
        where design = $1 and ($2::uuid is null or proposals.id = $2 and is_review and invitations.role <> 'viewer')
        group by invitations.id
        order by invitations.created_at, invitations.id
        ",
        design.0,
        review.map(|proposal| proposal.0),
        viewer.0,
        now,
    );
    let rows = query.fetch_all(db).await?.into_iter();
    rows.map(|row| Ok(Invitee { invitation: InvitationId(row.id), email: row.email, role: Some(parse_role(&row.role)?) })).collect()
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
    /// Whether a review was asked for, and the proposal is still in review.
    pub is_review: bool,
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
            is_review and proposals.state = 'in_review' as "is_review!",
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
