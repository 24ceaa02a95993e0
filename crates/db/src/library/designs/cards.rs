//! Design lookups by number or typed text, for references in documents.

use model::design::DesignCard;
use model::ids::{AccountId, ProposalId, TeamId};
use model::origin::ImportFacts;
use model::standing::Standing;
use model::status::Status;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{StandingColumn, parse_enum, person};

struct CardRow {
    number: i32,
    title: String,
    restricted: bool,
    standing: Standing,
    owner: Option<Uuid>,
    owner_name: Option<String>,
    imported: Option<Json<ImportFacts>>,
    proposal_id: Option<Uuid>,
    proposal: Option<i32>,
    proposal_state: Option<String>,
}

impl CardRow {
    fn into_card(self) -> sqlx::Result<DesignCard> {
        let open = self.proposal_state.as_deref().map(parse_enum).transpose()?;
        let standing = self.standing;
        Ok(DesignCard {
            stage: standing.stage(),
            line: if self.restricted { String::new() } else { standing.line() },
            awaited: false,
            number: self.number,
            title: self.title,
            state: standing.state,
            proposal: self.proposal.zip(open),
            status: self.proposal_id.map(ProposalId).zip(open.map(|state| Status::of(state, None))),
            owner: person(self.owner, self.owner_name),
            archived: standing.archived,
            imported: self.imported.map(|Json(facts)| facts),
            moved_to: standing.moved_to,
        })
    }
}

/// Lists the team's designs with these numbers, in order. A card's line names no restricted successor, and can still have Markdown.
pub async fn list_cards(
    db: impl PgExecutor<'_>,
    team: TeamId,
    reader: AccountId,
    numbers: &[i32],
    at: OffsetDateTime,
) -> sqlx::Result<Vec<DesignCard>> {
    let rows = sqlx::query_as!(
        CardRow,
        r#"
        select designs.number, designs.title, designs.restricted, standing_facts(designs, null, $4) as "standing!: StandingColumn",
            import_facts(designs) as "imported: Json<ImportFacts>",
            owners.id as "owner?", owners.name as "owner_name?",
            open.id as "proposal_id?", open.number as "proposal?", open.state as "proposal_state?"
        from designs
        left join accounts as owners on owners.id = designs.owner
        left join lateral (
            select proposals.id, proposals.number, proposals.state
            from proposals
            where proposals.design = designs.id and proposals.state in ('draft', 'in_review')
            order by proposals.number desc
            limit 1
        ) as open on true
        where designs.team = $1 and designs.number = any($2) and readable(designs, $3)
        order by designs.number
        "#,
        team.0,
        numbers,
        reader.0,
        at,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(CardRow::into_card).collect()
}

/// Lists the team's unarchived designs whose number starts with `number` or whose title contains all `words` (given in lower case).
/// The exact number comes first, then longer numbers, then titles, each with the most recently changed first.
pub async fn search_cards(
    db: impl PgExecutor<'_>,
    team: TeamId,
    reader: AccountId,
    (number, words): (Option<&str>, &[String]),
    only_in_effect: bool,
    limit: i64,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<DesignCard>> {
    // Without words this walks an index. Otherwise it scans all of the team's titles, about 10 ms for 10,000.
    let rows = sqlx::query_as!(
        CardRow,
        r#"
        select found.number as "number!", found.title as "title!", found.restricted as "restricted!",
            (select standing_facts(designs, null, $6) from designs where id = found.id) as "standing!: StandingColumn",
            (select import_facts(designs) from designs where id = found.id) as "imported: Json<ImportFacts>",
            owners.id as "owner?", owners.name as "owner_name?",
            open.id as "proposal_id?", open.number as "proposal?", open.state as "proposal_state?"
        from (
            select id, number, title, restricted, owner, active_at
            from designs
            where team = $1 and archived_at is null and readable(designs, $5) and (not $7 or state in ('accepted', 'implemented'))
                and (
                    starts_with(number::text, $2)
                    or not exists (select from unnest($3::text[]) as word where position(word in fold(title)) = 0)
                )
            order by number::text is not distinct from $2 desc, starts_with(number::text, $2) is true desc, active_at desc, id desc
            limit $4
        ) as found
        left join accounts as owners on owners.id = found.owner
        left join lateral (
            select proposals.id, proposals.number, proposals.state
            from proposals
            where proposals.design = found.id and proposals.state in ('draft', 'in_review')
            order by proposals.number desc
            limit 1
        ) as open on true
        order by found.number::text is not distinct from $2 desc, starts_with(found.number::text, $2) is true desc,
            found.active_at desc, found.id desc
        "#,
        team.0,
        number,
        words,
        limit,
        reader.0,
        at,
        only_in_effect,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(CardRow::into_card).collect()
}

/// Returns the team's slug and those of `numbers` that exist in the team and are not restricted.
pub async fn find_existing_numbers(db: impl PgExecutor<'_>, team: TeamId, numbers: &[i32]) -> sqlx::Result<Option<(String, Vec<i32>)>> {
    let row = sqlx::query!(
        r#"
        select slug, array(select number from designs where designs.team = teams.id and number = any($2) and not restricted) as "numbers!"
        from teams
        where id = $1
        "#,
        team.0,
        numbers,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| (row.slug, row.numbers)))
}
