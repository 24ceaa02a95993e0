//! Invitation links for joining a team.

use model::account::InvitationPreview;
use model::ids::{AccountId, InvitationId, TeamId};
use model::role::Role;
use model::team::Invitation;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;
use crate::access::parse_role;

mod mailing;

pub use mailing::{AddressStanding, InvitationText, RenewedInvitation, find_mailed_address, find_standing, find_text, insert_link, renew};

#[derive(Clone, Debug)]
pub struct NewInvitation<'a> {
    pub id: InvitationId,
    pub team: TeamId,
    /// SHA-256 of its secret.
    pub token_hash: &'a [u8],
    /// The intended recipient, if given.
    pub email: Option<&'a str>,
    pub role: Role,
    pub invited_by: AccountId,
    pub created_at: OffsetDateTime,
    pub expires_at: OffsetDateTime,
}

/// The limit on a team's valid links, small enough for an admin to look through before revoking one.
const MAX_ACTIVE: i64 = 100;

/// Inserts an invitation. Returns false if the team already has `MAX_ACTIVE` valid links.
pub async fn insert(db: &mut Writer, invitation: NewInvitation<'_>) -> sqlx::Result<bool> {
    let done = sqlx::query!(
        r#"
        insert into invitations (id, team, token_hash, email, role, invited_by, created_at, expires_at)
        select $1, $2, $3, $4, $5, $6, $7, $8
        where (
            select count(*) from invitations where team = $2 and used_at is null and revoked_at is null and expires_at > $7
        ) < $9
        "#,
        invitation.id.0,
        invitation.team.0,
        invitation.token_hash,
        invitation.email,
        invitation.role.as_str(),
        invitation.invited_by.0,
        invitation.created_at,
        invitation.expires_at,
        MAX_ACTIVE,
    )
    .execute(&mut **db)
    .await?;
    Ok(done.rows_affected() == 1)
}

/// Loads the page data for a valid link.
pub async fn find_by_token(db: impl PgExecutor<'_>, token_hash: &[u8], now: OffsetDateTime) -> sqlx::Result<Option<InvitationPreview>> {
    let row = sqlx::query!(
        r#"
        select teams.name as team, invitations.role, accounts.name as by, invitations.email, (
            select concat('/teams/', teams.slug, '/designs/', designs.number, '/proposals/' || nullif(proposals.number, 1))
            from looks
            join proposals on proposals.id = looks.proposal
            join designs on designs.id = proposals.design and (not designs.restricted or looks.asked_by = invitations.invited_by)
            where looks.invitation = invitations.id
            order by looks.is_review desc, looks.asked_at desc
            limit 1
        ) as design
        from invitations
        join teams on teams.id = invitations.team
        join accounts on accounts.id = invitations.invited_by
        where (token_hash = $1 or invitations.id = (select invitation from invitation_links where invitation_links.token_hash = $1))
            and used_at is null and revoked_at is null and expires_at > $2
        "#,
        token_hash,
        now,
    )
    .fetch_optional(db)
    .await?;
    row.map(|row| Ok(InvitationPreview { team: row.team, role: parse_role(&row.role)?, by: row.by, email: row.email, design: row.design }))
        .transpose()
}

/// Marks a link as used and returns its team, role and inviter. It is one statement, so only one of two concurrent uses succeeds.
pub async fn redeem(
    db: &mut Writer,
    token_hash: &[u8],
    account: AccountId,
    now: OffsetDateTime,
) -> sqlx::Result<Option<(TeamId, Role, AccountId)>> {
    let row = sqlx::query!(
        r#"
        update invitations set used_at = $3, used_by = $2
        where (token_hash = $1 or invitations.id = (select invitation from invitation_links where invitation_links.token_hash = $1))
            and used_at is null and revoked_at is null and expires_at > $3
        returning team, role, invited_by
        "#,
        token_hash,
        account.0,
        now,
    )
    .fetch_optional(&mut **db)
    .await?;
    row.map(|row| Ok((TeamId(row.team), parse_role(&row.role)?, AccountId(row.invited_by)))).transpose()
}

/// Lists a team's valid links, newest first.
pub async fn list_by_team(db: impl PgExecutor<'_>, team: TeamId, now: OffsetDateTime) -> sqlx::Result<Vec<Invitation>> {
    let rows = sqlx::query!(
        r#"
        select invitations.id, invitations.email, invitations.role, accounts.name as by, invitations.expires_at
        from invitations
        join accounts on accounts.id = invitations.invited_by
        where team = $1 and used_at is null and revoked_at is null and expires_at > $2
        order by invitations.created_at desc, invitations.id desc
        "#,
        team.0,
        now,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter()
        .map(|row| {
            let role = parse_role(&row.role)?;
            Ok(Invitation { id: InvitationId(row.id), email: row.email, role, by: row.by, expires: row.expires_at, mail: None })
        })
        .collect()
}

/// Returns `None` if the team has no such valid invitation.
pub async fn update_role(
    db: &mut Writer,
    team: TeamId,
    id: InvitationId,
    role: Role,
    now: OffsetDateTime,
) -> sqlx::Result<Option<RenewedInvitation>> {
    let query = sqlx::query_as!(
        RenewedInvitation,
        "
        update invitations set role = $3
        where team = $1 and id = $2 and used_at is null and revoked_at is null and expires_at > $4
        returning role, email
        ",
        team.0,
        id.0,
        role.as_str(),
        now,
    );
    query.fetch_optional(&mut **db).await
}

/// Returns the team of a link, whether or not it is valid.
pub async fn find_team(db: impl PgExecutor<'_>, token_hash: &[u8]) -> sqlx::Result<Option<TeamId>> {
    let team = sqlx::query_scalar!(
        "select team from invitations where token_hash = $1 or id = (select invitation from invitation_links where token_hash = $1)",
        token_hash,
    )
    .fetch_optional(db)
    .await?;
    Ok(team.map(TeamId))
}

/// What tells a revoked invitation from others.
pub struct RevokedInvitation {
    /// The team's slug.
    pub team: String,
    pub role: String,
    pub email: Option<String>,
}

/// Revokes a link. Returns `None` if the team has no such link or it was already used.
pub async fn revoke(db: &mut Writer, team: TeamId, id: InvitationId, now: OffsetDateTime) -> sqlx::Result<Option<RevokedInvitation>> {
    sqlx::query_as!(
        RevokedInvitation,
        "
        update invitations set revoked_at = coalesce(revoked_at, $3)
        from teams
        where teams.id = team and team = $1 and invitations.id = $2 and used_at is null
        returning teams.slug as team, role, email
        ",
        team.0,
        id.0,
        now,
    )
    .fetch_optional(&mut **db)
    .await
}

/// Revokes the valid links that are addressed to an account, in one team or in all.
pub async fn revoke_by_addressee(
    db: &mut Writer,
    team: Option<TeamId>,
    account: AccountId,
    now: OffsetDateTime,
) -> sqlx::Result<Vec<RevokedInvitation>> {
    sqlx::query_as!(
        RevokedInvitation,
        "
        update invitations set revoked_at = $3
        from teams, accounts
        where teams.id = team and ($1::uuid is null or team = $1) and accounts.id = $2
            and used_at is null and revoked_at is null and expires_at > $3 and is_addressed_to(invitations, accounts)
        returning teams.slug as team, role, invitations.email
        ",
        team.map(|team| team.0),
        account.0,
        now,
    )
    .fetch_all(&mut **db)
    .await
}

/// Revokes the links that an account created, in one team or in all, for when it is no longer an admin there.
pub async fn revoke_by_inviter(db: &mut Writer, team: Option<TeamId>, account: AccountId, now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update invitations set revoked_at = $3 where ($1::uuid is null or team = $1) and invited_by = $2 and used_at is null and revoked_at is null",
        team.map(|team| team.0),
        account.0,
        now,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
