//! The list of decisions as pages show it: the keys of the rows, and then everything about those of one page.

use model::account::Person;
use model::decision::{OpenRisk, ThreadOutcome};
use model::decision_log::{DecisionFilter, Outcome};
use model::ids::{AccountId, ProposalId};
use model::origin::ImportFacts;
use model::standing::Standing;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{StandingColumn, parse_enum, person};

pub struct DecisionKey {
    pub proposal: Uuid,
    /// An imported decision has its own date, or else 1970.
    pub at: OffsetDateTime,
    /// What a search looks through.
    pub words: String,
}

/// The part of the list that [`list_keys`] reads.
pub enum KeyRange<'a> {
    /// The keys after a cursor, without their words.
    Page { after: Option<(OffsetDateTime, Uuid)>, limit: i64 },
    /// The keys whose words may contain all of these runs of lower-case letters.
    Containing(&'a [&'a str]),
}

/// Lists the decisions that an account can read in these teams, newest first, with the number of those on all pages.
pub async fn list_keys(
    db: impl PgExecutor<'_>,
    account: AccountId,
    teams: &[Uuid],
    status: Option<DecisionFilter>,
    range: KeyRange<'_>,
) -> sqlx::Result<(Vec<DecisionKey>, i64)> {
    let (patterns, after, limit) = match range {
        KeyRange::Page { after, limit } => (None, after, Some(limit)),
        KeyRange::Containing(runs) => (Some(runs.iter().map(|run| format!("%{run}%")).collect::<Vec<_>>()), None, None),
    };
    let (after_at, after_id) = after.unzip();
    let status = status.map(DecisionFilter::as_str);
    let query =
        sqlx::query_file!("src/review/decision_log/keys.sql", account.0, teams, status, patterns.as_deref(), after_at, after_id, limit);
    let rows = query.fetch_all(db).await?;
    let total = rows.first().map_or(0, |row| row.total);
    Ok((rows.into_iter().map(|row| DecisionKey { proposal: row.proposal, at: row.at, words: row.words }).collect(), total))
}

pub struct ListedDecision {
    pub id: ProposalId,
    /// The team's slug.
    pub slug: String,
    /// The team's name.
    pub team: String,
    /// The letters before the team's numbers.
    pub prefix: String,
    /// The design's number.
    pub design: i32,
    /// The proposal's number.
    pub proposal: i32,
    /// The design's, or for a change to an accepted text the proposal's.
    pub title: String,
    pub is_change: bool,
    pub version: Option<i32>,
    pub outcome: Outcome,
    pub standing: Standing,
    /// The start of its summary or reason, as Markdown.
    pub summary: String,
    /// Who opened the proposal.
    pub by: Person,
    /// Set for the proposal that came with an archive.
    pub facts: Option<ImportFacts>,
    /// Whether an import or a move wrote the decision.
    pub is_imported: bool,
    /// The threads that were still open.
    pub open: Vec<OpenRisk>,
    pub outcomes: Vec<ThreadOutcome>,
    pub retired_risks: i64,
    pub at: OffsetDateTime,
}

/// Loads the decisions of these proposals, in the order given.
pub async fn load_rows(
    db: impl PgExecutor<'_>,
    viewer: AccountId,
    proposals: &[Uuid],
    now: OffsetDateTime,
) -> sqlx::Result<Vec<ListedDecision>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id as "id!", proposals.number as "proposal!", teams.slug as "slug!", teams.name as "team!",
            coalesce(teams.prefix, 'D') as "prefix!", designs.number as "design!",
            standing_facts(designs, $1, $3) as "standing!: StandingColumn",
            coalesce(previous_version(designs.id, log.version), proposals.base) > 0 as "is_change!",
            case when coalesce(previous_version(designs.id, log.version), proposals.base) > 0 then proposals.title else designs.title end
                as "title!",
            log.version as "version?", log.outcome as "outcome!", log.at as "at!", log.is_imported as "is_imported!",
            left(coalesce(log.summary, log.why, ''), 4000) as "summary!",
            accounts.id as "by?", accounts.name as "by_name?",
            case when proposals.number = 1 then import_facts(designs) end as "facts: Json<ImportFacts>",
            coalesce(decisions.risks, '[]') as "open!: Json<Vec<OpenRisk>>",
            coalesce(decisions.outcomes, '[]') as "outcomes!: Json<Vec<ThreadOutcome>>",
            (select count(*) from retired_risks where design = designs.id and version = log.version
                and not coalesce(decisions.disagreements, '[]') @> jsonb_build_array(jsonb_build_object('id', risk))) as "retired_risks!"
        from unnest($2::uuid[]) with ordinality as wanted (id, place)
        join proposals on proposals.id = wanted.id
        join designs on designs.id = proposals.design and readable(designs, $1)
        join teams on teams.id = designs.team
        -- `offset 0` makes it look each up, instead of reading the whole log
        cross join lateral (
            select version, outcome, at, is_imported, summary, why from decision_log where design = designs.id and proposal = proposals.id offset 0
        ) as log
        left join decisions on decisions.design = designs.id and decisions.version = log.version
        left join accounts on accounts.id = proposals.created_by
        order by wanted.place
        "#,
        viewer.0,
        proposals,
        now,
    )
    .fetch_all(db)
    .await?;
    let decisions = rows.into_iter().map(|row| {
        Ok(ListedDecision {
            id: ProposalId(row.id),
            slug: row.slug,
            team: row.team,
            prefix: row.prefix,
            design: row.design,
            proposal: row.proposal,
            title: row.title,
            is_change: row.is_change,
            version: row.version,
            outcome: parse_enum(&row.outcome)?,
            standing: row.standing.into(),
            summary: row.summary,
            by: person(row.by, row.by_name),
            facts: row.facts.map(|Json(facts)| facts),
            is_imported: row.is_imported,
            open: row.open.0,
            outcomes: row.outcomes.0,
            retired_risks: row.retired_risks,
            at: row.at,
        })
    });
    decisions.collect()
}
