//! Who takes part in a design, and who can see it.

use model::account::Person;
use model::ids::{DesignId, ReaderId};
use model::request::Party;
use model::sharing::{Involvement, Participant};
use sqlx::PgExecutor;
use sqlx::types::Json;
use uuid::Uuid;

use crate::decode::person;

/// Lists the members who take part in any of a design's proposals or are its readers, by name. Those who cannot read it are left out.
pub async fn list(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<Participant>> {
    let rows = sqlx::query_file!("src/library/participants.sql", design.0).fetch_all(db).await?;
    let participants = rows.into_iter().map(|row| Participant {
        person: person(Some(row.id), Some(row.name)),
        involvement: row.ways.0.into_iter().min().unwrap_or(Involvement::Reader),
        reader: row.reader.map(ReaderId),
        role: row.role.parse().ok(),
    });
    Ok(participants.collect())
}

/// What decides who can see a design.
pub struct Audience {
    /// The team's name.
    pub team: String,
    pub is_open: bool,
    pub allows_guests: bool,
    pub archived: bool,
    /// How many members can read the design.
    pub members: i64,
    /// The names of the first admins.
    pub admins: Vec<String>,
    /// The proposal that was merged last.
    pub merged: Option<Uuid>,
}

pub async fn find_audience(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Audience> {
    let query = sqlx::query_as!(
        Audience,
        r#"
        with people as (
            select accounts.id, accounts.name, members.role
            from members
            join accounts on accounts.id = members.account and accounts.suspended_at is null
                and (accounts.kind = 'person' or sample_team_of(accounts.id) is not null)
            where members.team = (select team from designs where id = $1)
        )
        select teams.name as "team!", teams.open as "is_open!", teams.guests as "allows_guests!", designs.archived_at is not null as "archived!",
            (select count(*) from people where readable(designs, people.id)) as "members!",
            array(select name from people where role = 'admin' order by lower(name), id limit 3) as "admins!",
            (select id from proposals where design = $1 and merged_version is not null order by merged_version desc limit 1) as "merged?"
        from designs
        join teams on teams.id = designs.team
        where designs.id = $1
        "#,
        design.0,
    );
    query.fetch_one(db).await
}

/// Lists a member, or the members of a group, each with whether they can read the design.
pub async fn expand(db: impl PgExecutor<'_>, design: DesignId, party: Party) -> sqlx::Result<Vec<(Person, bool)>> {
    let query = sqlx::query!(
        r#"
        select accounts.id as "id!", accounts.name as "name!", readable(designs, accounts.id) as "has_access!"
        from designs, accounts
        where designs.id = $1 and accounts.suspended_at is null
            and accounts.id in (select $2::uuid union all select account from group_members where "group" = $3)
        order by lower(accounts.name), accounts.id
        "#,
        design.0,
        party.person().map(|account| account.0),
        party.group().map(|group| group.0),
    );
    Ok(query.fetch_all(db).await?.into_iter().map(|row| (person(Some(row.id), Some(row.name)), row.has_access)).collect())
}
