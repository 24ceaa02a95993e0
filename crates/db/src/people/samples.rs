//! The marks of a sample team: who loaded it, and which people were invented for it.

use model::ids::{AccountId, TeamId};
use model::sample::{Acting, Removal, Sample, Topic};
use sqlx::PgExecutor;

use crate::Writer;
use crate::access::parse_role;
use crate::decode::person;

pub mod loading;

pub async fn insert(db: &mut Writer, team: TeamId, loader: AccountId) -> sqlx::Result<()> {
    sqlx::query!("insert into samples (team, loader) values ($1, $2)", team.0, loader.0).execute(&mut **db).await?;
    Ok(())
}

/// Marks an account as invented. It gets no e-mail, because its address does not exist.
pub async fn insert_person(db: &mut Writer, team: TeamId, account: AccountId) -> sqlx::Result<()> {
    sqlx::query!("insert into sample_people (account, team) values ($1, $2)", account.0, team.0).execute(&mut **db).await?;
    sqlx::query!("update accounts set mail = 'never' where id = $1", account.0).execute(&mut **db).await?;
    Ok(())
}

/// Returns the sample that an account loaded and is still a member of. `acting` counts only if the loader can continue as that person.
pub async fn find_by_loader(db: impl PgExecutor<'_>, loader: AccountId, acting: Option<AccountId>) -> sqlx::Result<Option<Sample>> {
    let rows = sqlx::query!(
        r#"
        select teams.slug, is_private_sample(samples) as "is_private!", accounts.id as "id?", accounts.name as "name?", members.role as "role?"
        from samples
        join teams on teams.id = samples.team and teams.deleted_at is null
        join members as own on own.team = samples.team and own.account = samples.loader
        left join (
            sample_people
            join members on members.team = sample_people.team and members.account = sample_people.account
            join accounts on accounts.id = sample_people.account and accounts.suspended_at is null
        ) on sample_people.team = samples.team
        where samples.loader = $1 and samples.finished_at is not null
        order by teams.created_at desc, accounts.name, accounts.id
        "#,
        loader.0,
    )
    .fetch_all(db)
    .await?;
    let Some(first) = rows.first() else { return Ok(None) };
    let mut sample = Sample { team: first.slug.clone(), people: Vec::new(), is_private: first.is_private, acting: None };
    for row in rows {
        let Some(role) = row.role.filter(|_| row.slug == sample.team) else { continue };
        let member = person(row.id, row.name);
        if let Some(account) = acting.filter(|account| sample.is_private && member.id == Some(*account)) {
            sample.acting = Some(Acting { account, name: member.name.clone(), role: parse_role(&role)? });
        }
        sample.people.push(member);
    }
    Ok(Some(sample))
}

/// Returns the sample team that a request is about, or `None` if it is about any other team or nothing.
pub async fn find_team(db: impl PgExecutor<'_>, topic: &Topic) -> sqlx::Result<Option<TeamId>> {
    let (slug, id) = match topic {
        Topic::Team(slug) => (Some(slug.as_str()), None),
        Topic::Part(id) => (None, Some(*id)),
    };
    let query = sqlx::query_scalar!(
        "
        select team from samples
        where team in (
            select team_of($1)
            union all
            select team from threads where id in ($2, (select thread from comments where id = $2))
            union all
            select designs.team from proposals join designs on designs.id = proposals.design
            where proposals.id in ($2, (select proposal from drafts where id = $2), (select proposal from reviews where id = $2))
        )
        ",
        slug,
        id,
    );
    Ok(query.fetch_optional(db).await?.map(TeamId))
}

pub async fn is_sample(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select is_sample_team($1) as "is_sample!""#, team.0).fetch_one(db).await
}

pub async fn is_loader(db: impl PgExecutor<'_>, team: TeamId, account: AccountId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from samples where team = $1 and loader = $2) as "found!""#, team.0, account.0)
        .fetch_one(db)
        .await
}

/// Returns the team for which an account was invented, if it was.
pub async fn find_home(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<Option<TeamId>> {
    Ok(sqlx::query_scalar!("select team from sample_people where account = $1", account.0).fetch_optional(db).await?.map(TeamId))
}

/// Keeps new members out of the team, and the team closed, until the transaction ends.
pub async fn lock(db: &mut Writer, team: TeamId) -> sqlx::Result<()> {
    sqlx::query!("select team from samples where team = $1 for share", team.0).fetch_optional(&mut **db).await?;
    Ok(())
}

/// Makes the rows that this transaction writes name who really acts, in their column `via`.
pub async fn sign_rows(db: &mut Writer, player: AccountId) -> sqlx::Result<()> {
    sqlx::query!("select set_config('quorum.via', name, true) from accounts where id = $1", player.0).fetch_optional(&mut **db).await?;
    Ok(())
}

pub async fn plan_removal(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<Removal> {
    let query = sqlx::query_as!(
        Removal,
        r#"
        select
            array(
                select concat_ws(
                    ' ', coalesce(teams.prefix, 'D') || '-' || number, case when readable(designs, samples.loader) then title end
                )
                from designs join teams on teams.id = designs.team
                where designs.team = samples.team and coalesce(designs.imported_at, designs.created_at) > samples.finished_at
                order by number
            ) as "added!",
            array(
                select accounts.name from members join accounts on accounts.id = members.account
                where members.team = samples.team and accounts.id <> samples.loader and sample_team_of(accounts.id) is null
                order by lower(accounts.name)
            ) as "others!",
            -- Guests and the readers of an open team are no members.
            samples.was_shared or exists (
                select from threads join comments on comments.thread = threads.id
                where threads.team = samples.team and comments.author <> samples.loader and sample_team_of(comments.author) is null
            ) as "was_shared!"
        from samples
        where samples.team = $1
        "#,
        team.0,
    );
    query.fetch_one(db).await
}

/// If the team is a sample, deletes its invented people and frees its slugs, so that the sample can be loaded again.
pub(crate) async fn purge(db: &mut Writer, team: TeamId) -> sqlx::Result<()> {
    sqlx::query!("delete from accounts where id in (select account from sample_people where team = $1)", team.0).execute(&mut **db).await?;
    sqlx::query!("delete from team_slugs where team = $1 and is_sample_team($1)", team.0).execute(&mut **db).await?;
    Ok(())
}
