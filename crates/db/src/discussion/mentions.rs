//! Resolution of @mentions to a team's members and groups.

use model::ids::{AccountId, GroupId, TeamId};
use model::references::Mentionable;
use model::request::Party;
use sqlx::PgExecutor;

/// Finds the members and groups whose name follows an `@` in `words`. An ambiguous name matches no one.
pub async fn find_mentioned(db: impl PgExecutor<'_>, team: TeamId, text: &str) -> sqlx::Result<Vec<Mentionable>> {
    let rows = sqlx::query!(
        r#"
        with called as (
            select accounts.id, accounts.name, false as is_group
            from members
            join accounts on accounts.id = members.account
            where members.team = $1
            union all
            select groups.id, groups.name, true
            from groups
            where groups.team = $1
        )
        select (array_agg(called.id))[1] as "id!", min(called.name) as "name!", bool_or(called.is_group) as "is_group!", teams.slug
        from called
        join teams on teams.id = $1
        where position('@' || lower(called.name) in lower($2)) > 0
        group by lower(called.name), teams.slug
        having count(*) = 1
        "#,
        team.0,
        text,
    )
    .fetch_all(db)
    .await?;
    let party = |id, is_group| if is_group { Party::Group(GroupId(id)) } else { Party::Person(AccountId(id)) };
    Ok(rows.into_iter().map(|row| Mentionable { party: party(row.id, row.is_group), name: row.name, team: row.slug }).collect())
}
