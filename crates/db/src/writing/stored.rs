//! An account's access to the things that its browser has stored.

use model::ids::AccountId;
use model::stored::{StoredAccess, StoredSubject};
use sqlx::PgExecutor;

/// Returns the access to each subject, in their order.
pub async fn list_access(db: impl PgExecutor<'_>, account: AccountId, subjects: &[StoredSubject]) -> sqlx::Result<Vec<StoredAccess>> {
    let (mut ids, mut teams, mut numbers) = (Vec::new(), Vec::new(), Vec::new());
    for subject in subjects {
        let (id, team, number) = match subject {
            StoredSubject::Id { id } => (Some(*id), None, None),
            StoredSubject::Place { team, design } => (None, Some(team.replace('\0', " ")), *design),
        };
        ids.push(id);
        teams.push(team);
        numbers.push(number);
    }
    let rows = sqlx::query!(
        r#"
        select coalesce(designs.restricted, false) as "restricted!", case
            when designs.id is not null then
                (readable(designs, $1) and exists (select from roles where team = designs.team and account = $1)) is true
            when asked.id is not null then case when exists (select from deleted_ids where id = asked.id) then false end
            else exists (select from roles where team = teams.id and account = $1)
                and (asked.number is null or exists (select from instance where restored_at is not null))
        end as kept
        from unnest($2::uuid[], $3::text[], $4::integer[]) with ordinality as asked (id, slug, number, nth)
        left join teams on teams.id = team_of(asked.slug)
        left join designs on designs.id = coalesce(
            (select design from proposals where id = asked.id),
            (select design from threads where id = coalesce((select thread from comments where id = asked.id), asked.id)),
            (select id from designs where team = teams.id and number = asked.number)
        )
        order by asked.nth
        "#,
        account.0,
        &ids as &[Option<uuid::Uuid>],
        &teams as &[Option<String>],
        &numbers as &[Option<i32>],
    )
    .fetch_all(db)
    .await?;
    let access = |kept, restricted| match (kept, restricted) {
        (None, _) => StoredAccess::Unknown,
        (Some(false), _) => StoredAccess::Lost,
        (Some(true), true) => StoredAccess::Restricted,
        (Some(true), false) => StoredAccess::Kept,
    };
    Ok(rows.into_iter().map(|row| access(row.kept, row.restricted)).collect())
}
