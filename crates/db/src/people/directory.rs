//! The members whom typed names and addresses may mean.

use model::ids::{DesignId, ProposalId, TeamId};
use sqlx::PgExecutor;
use uuid::Uuid;

pub struct FoundMember {
    pub id: Uuid,
    pub name: String,
    pub email: String,
    pub is_viewer: bool,
    pub has_access: bool,
    /// Whether they have written in the proposal.
    pub wrote: bool,
}

/// Finds the members whose whole name or address is one of the folded `entries`, and then those who have `part` in their name or at the
/// start of their address. A suspended member is left out, and so is a machine that is neither named in full nor asked for a review.
pub async fn search(
    db: impl PgExecutor<'_>,
    (team, design, proposal): (TeamId, Option<DesignId>, Option<ProposalId>),
    entries: &[String],
    part: Option<&str>,
    limit: i64,
) -> sqlx::Result<Vec<FoundMember>> {
    let query = sqlx::query_as!(
        FoundMember,
        r#"
        select accounts.id, accounts.name, accounts.email, members.role = 'viewer' as "is_viewer!",
            not exists (select from designs where id = $2 and not readable(designs, accounts.id)) as "has_access!",
            exists (select from contributions where document = $3 and account = accounts.id) as "wrote!"
        from members
        join accounts on accounts.id = members.account and accounts.suspended_at is null
        where members.team = $1 and (
            array[fold(accounts.name), fold(accounts.email)] && $4
            or (accounts.kind = 'person' or $3 is not null or sample_team_of(accounts.id) is not null)
                and (position($5 in fold(accounts.name)) > 0 or position($5 in fold(accounts.email)) = 1)
        )
        order by $5 in (fold(accounts.name), fold(accounts.email)) desc, position($5 in fold(accounts.name)) = 1 desc,
            position(' ' || $5 in fold(accounts.name)) > 0 desc, lower(accounts.name), accounts.id
        limit $6
        "#,
        team.0,
        design.map(|design| design.0),
        proposal.map(|proposal| proposal.0),
        entries,
        part,
        limit,
    );
    query.fetch_all(db).await
}
