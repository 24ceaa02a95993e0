//! The summaries in a team's list of designs, loaded in a single query.

use model::account::Person;
use model::design::{CurrentProposal, DesignSummary};
use model::ids::{AccountId, DesignId, ProposalId};
use model::origin::ImportFacts;
use model::proposal::{ClosedAs, ProposalState};
use model::review::Verdict;
use model::standing::Standing;
use model::status::Status;
use serde::Deserialize;
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{StandingColumn, parse_enum, person};

/// A requested reviewer, as the query encodes it.
#[derive(Debug, Deserialize)]
struct ReviewerJson {
    id: Uuid,
    name: String,
    /// Their current verdict.
    verdict: Option<Verdict>,
}

impl From<ReviewerJson> for (Person, Option<Verdict>) {
    fn from(reviewer: ReviewerJson) -> Self {
        (Person { id: Some(AccountId(reviewer.id)), name: reviewer.name, via: None }, reviewer.verdict)
    }
}

/// The design's current proposal, as the query encodes it.
#[derive(Debug, Deserialize)]
struct CurrentJson {
    id: ProposalId,
    number: i32,
    title: String,
    state: ProposalState,
    closed_as: Option<ClosedAs>,
}

impl From<CurrentJson> for CurrentProposal {
    fn from(CurrentJson { id, number, title, state, closed_as }: CurrentJson) -> Self {
        Self { id, number, title, status: Status::of(state, closed_as), awaited: false }
    }
}

struct SummaryRow {
    id: Uuid,
    number: i32,
    title: String,
    changed_at: OffsetDateTime,
    labels: Vec<String>,
    standing: Standing,
    owner: Option<Uuid>,
    owner_name: Option<String>,
    proposal: Option<i32>,
    proposal_state: Option<String>,
    current: Option<Json<CurrentJson>>,
    imported: Option<Json<ImportFacts>>,
    open_threads: i64,
    reviewers: Option<Json<Vec<ReviewerJson>>>,
}

impl SummaryRow {
    fn into_summary(self) -> sqlx::Result<DesignSummary> {
        let proposal = self.proposal.zip(self.proposal_state);
        let standing = self.standing;
        Ok(DesignSummary {
            id: DesignId(self.id),
            number: self.number,
            title: self.title,
            state: standing.state,
            proposal: proposal.map(|(number, state)| parse_enum(&state).map(|state| (number, state))).transpose()?,
            current: self.current.map(|Json(current)| current.into()),
            closed_as: standing.closed_as,
            owner: person(self.owner, self.owner_name),
            reviewers: self.reviewers.map_or_default(|Json(reviewer)| reviewer.into_iter().map(Into::into).collect()),
            open_threads: u32::try_from(self.open_threads).unwrap_or(u32::MAX),
            labels: self.labels,
            archived: standing.archived,
            overdue: standing.is_overdue(),
            changed: self.changed_at,
            imported: self.imported.map(|Json(facts)| facts),
            hits: Vec::new(),
            stage: standing.stage(),
            standing,
        })
    }
}

/// Loads the summaries of these designs in the order given. Each reviewer's latest verdict is included if it still counts.
pub async fn load_summaries(
    db: impl PgExecutor<'_>,
    designs: &[Uuid],
    viewer: AccountId,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<DesignSummary>> {
    let rows = sqlx::query_as!(
        SummaryRow,
        r#"
        select designs.id, designs.number, designs.title, designs.changed_at, designs.labels,
            standing_facts(designs, $3, $2) as "standing!: StandingColumn", import_facts(designs) as "imported: Json<ImportFacts>",
            owners.id as "owner?", owners.name as "owner_name?",
            open.number as "proposal?", open.state as "proposal_state?",
            (
                select jsonb_build_object('id', id, 'number', number, 'title', title, 'state', state, 'closed_as', closed_as)
                from proposals
                where proposals.design = designs.id and (proposals.id = open.id or open.id is null and designs.version = 0)
                order by proposals.number desc
                limit 1
            ) as "current: Json<CurrentJson>",
            (
                select count(*)
                from threads
                left join proposals on proposals.id = threads.proposal
                where threads.design = designs.id and threads.resolved_at is null
                    -- anchored to the accepted text, or to a proposal that can still be talked about
                    and (threads.proposal is null or proposals.state in ('draft', 'in_review'))
            ) as "open_threads!",
            (
                select jsonb_agg(
                    jsonb_build_object('id', accounts.id, 'name', accounts.name, 'verdict', newest.verdict)
                    order by accounts.name, accounts.id
                )
                from (select distinct account from asked where asked.proposal = open.id) as reviewers
                join accounts on accounts.id = reviewers.account
                left join lateral (
                    select case
                        when reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null then reviews.verdict
                    end as verdict
                    from reviews
                    where reviews.proposal = open.id and reviews.account = accounts.id
                    order by reviews.at desc, reviews.id desc
                    limit 1
                ) as newest on true
            ) as "reviewers: Json<Vec<ReviewerJson>>"
        from unnest($1::uuid[]) with ordinality as asked (id, place)
        join designs on designs.id = asked.id
        left join accounts as owners on owners.id = designs.owner
        left join lateral (
            select proposals.id, proposals.number, proposals.state
            from proposals
            where proposals.design = designs.id and proposals.state in ('draft', 'in_review')
            order by proposals.number desc
            limit 1
        ) as open on true
        order by asked.place
        "#,
        designs,
        at,
        viewer.0,
    )
    .fetch_all(db)
    .await?;
    rows.into_iter().map(SummaryRow::into_summary).collect()
}
