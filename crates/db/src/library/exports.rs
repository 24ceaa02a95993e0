//! What an export reads of a design's proposals, beside their threads and reviews. Drafts have a table of their own, which it never reads.

use model::account::Person;
use model::ids::{AccountId, DesignId, ProposalId, TeamId, ThreadId};
use model::picture::PictureMap;
use model::proposal::{ClosedAs, ProposalState};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;

use crate::decode::{parse_enum, person};

/// Somebody's step, with the words that they gave for it. These may be empty.
pub struct Step {
    pub by: Person,
    pub at: OffsetDateTime,
    pub words: String,
}

pub struct ProposalRow {
    pub id: ProposalId,
    pub number: i32,
    pub title: String,
    pub state: ProposalState,
    pub closed_as: Option<ClosedAs>,
    pub opened: Step,
    pub closed: Option<Step>,
    /// The version that it became, and when.
    pub merged: Option<(i32, OffsetDateTime)>,
}

/// Lists a design's proposals, oldest first.
pub async fn list_proposals(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<ProposalRow>> {
    let query = sqlx::query!(
        r#"
        select proposals.id, proposals.number, proposals.title, proposals.why, proposals.state, proposals.closed_as, proposals.created_at,
            proposals.closed_at, proposals.close_reason, versions.number as "version?", versions.created_at as "merged_at?",
            openers.id as "opener?", openers.name as "opener_name?", closers.id as "closer?", closers.name as "closer_name?"
        from proposals
        left join versions on versions.design = proposals.design and versions.number = proposals.merged_version
        left join accounts as openers on openers.id = proposals.created_by
        left join accounts as closers on closers.id = proposals.closed_by
        where proposals.design = $1
        order by proposals.number
        "#,
        design.0,
    );
    let proposals = query.fetch_all(db).await?.into_iter().map(|row| {
        let state = parse_enum(&row.state)?;
        let closed_at = row.closed_at.filter(|_| state == ProposalState::Closed);
        Ok(ProposalRow {
            id: ProposalId(row.id),
            number: row.number,
            title: row.title,
            state,
            closed_as: row.closed_as.as_deref().map(parse_enum).transpose()?,
            opened: Step { by: person(row.opener, row.opener_name), at: row.created_at, words: row.why },
            closed: closed_at.map(|at| Step { by: person(row.closer, row.closer_name), at, words: row.close_reason.unwrap_or_default() }),
            merged: row.version.zip(row.merged_at),
        })
    });
    proposals.collect()
}

pub struct SentRevision {
    pub proposal: ProposalId,
    pub number: i32,
    pub title: String,
    pub by: Person,
    pub at: OffsetDateTime,
}

/// Lists the revisions of a design's proposals without their texts, oldest first.
pub async fn list_sent(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<SentRevision>> {
    let query = sqlx::query!(
        r#"
        select revisions.proposal, revisions.number, revisions.title, revisions.created_at, revisions.via,
            senders.id as "sender?", senders.name as "sender_name?"
        from proposals
        join revisions on revisions.proposal = proposals.id
        left join accounts as senders on senders.id = revisions.created_by
        where proposals.design = $1
        order by revisions.number
        "#,
        design.0,
    );
    let revisions = query.fetch_all(db).await?.into_iter().map(|row| SentRevision {
        proposal: ProposalId(row.proposal),
        number: row.number,
        title: row.title,
        by: person(row.sender, row.sender_name).via(row.via),
        at: row.created_at,
    });
    Ok(revisions.collect())
}

pub struct GuestVerdict {
    pub proposal: ProposalId,
    pub revision: i32,
    pub approved: bool,
    pub step: Step,
}

/// Lists the guests' verdicts on a design's proposals, without their addresses.
pub async fn list_guest_verdicts(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<GuestVerdict>> {
    let query = sqlx::query!(
        r#"
        select shares.proposal, shares.revision, shares.account, shares.name, shares.approved as "approved!", shares.answer,
            shares.answered_at as "at!"
        from proposals
        join shares on shares.proposal = proposals.id
        where proposals.design = $1 and shares.approved is not null and shares.answered_at is not null
        order by shares.answered_at, shares.id
        "#,
        design.0,
    );
    let verdicts = query.fetch_all(db).await?.into_iter().map(|row| GuestVerdict {
        proposal: ProposalId(row.proposal),
        revision: row.revision,
        approved: row.approved,
        step: Step { by: person(row.account, row.name), at: row.at, words: row.answer.unwrap_or_default() },
    });
    Ok(verdicts.collect())
}

/// Lists a design's published threads, each with its task if it is a follow-up. One that only repeats a review is left out.
pub async fn list_threads(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<(ThreadId, Option<String>)>> {
    let query =
        sqlx::query!("select id, follow_up from threads where design = $1 and (due is not null or not only_repeats_reviews(id))", design.0);
    let rows = query.fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (ThreadId(row.id), row.follow_up)).collect())
}

pub struct RevisionText {
    pub design: i32,
    pub proposal: i32,
    pub number: i32,
    pub text: String,
    pub pictures: Json<PictureMap>,
}

/// Lists the revisions that an account can read, from these numbers of a design, a proposal and a revision on, and up to `last_design`.
/// The list ends after `max_rows`, or with the text that reaches `max_bytes`.
pub async fn list_revision_texts(
    db: impl PgExecutor<'_>,
    (team, reader): (TeamId, AccountId),
    [design, proposal, revision]: [i32; 3],
    last_design: i32,
    (max_rows, max_bytes): (i64, i64),
) -> sqlx::Result<Vec<RevisionText>> {
    sqlx::query_as!(
        RevisionText,
        r#"
        select design as "design!", proposal as "proposal!", number as "number!", text as "text!", pictures as "pictures!: _"
        from (
            -- A text's length is known without reading the text.
            select *, sum(octet_length(text)) over (order by design, proposal, number) - octet_length(text) as bytes_before
            from (
                select designs.number as design, proposals.number as proposal, revisions.number, revisions.text, revisions.pictures
                from designs
                join proposals on proposals.design = designs.id
                join revisions on revisions.proposal = proposals.id
                where designs.team = $1 and designs.number between $3 and $6 and readable(designs, $2)
                    and (designs.number, proposals.number, revisions.number) >= ($3::int, $4::int, $5::int)
                order by 1, 2, 3
                limit $7
            ) as following
        ) as measured
        where bytes_before < $8
        order by 1, 2, 3
        "#,
        team.0,
        reader.0,
        design,
        proposal,
        revision,
        last_design,
        max_rows,
        max_bytes,
    )
    .fetch_all(db)
    .await
}
