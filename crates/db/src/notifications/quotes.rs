//! The words that a message quotes, as they stand when it is sent. The caller has checked that its recipient can read the design.

use model::account::Person;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::review::Verdict;
use model::standing::Standing;
use model::thread::{Kind, Outcome};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::decode::{StandingColumn, parse_enum, person};

/// Inbox entries of one account and one proposal, each with the time from which its news is untold.
pub struct Untold {
    pub entries: Vec<Uuid>,
    pub since: Vec<OffsetDateTime>,
}

/// What somebody said of the whole text: a review, a note, or the reason for a decision.
pub struct Statement {
    pub entry: Uuid,
    pub by: Person,
    pub verdict: Option<Verdict>,
    /// Markdown. Empty only with a verdict.
    pub words: String,
    /// Whether the words are a merge's summary.
    pub is_summary: bool,
}

/// A comment or a suggestion.
pub struct Remark {
    pub thread: ThreadId,
    pub by: Person,
    pub kind: Kind,
    /// Whether it is a reviewer's point that awaits an answer.
    pub is_point: bool,
    /// The source of its thread's passage.
    pub passage: String,
    pub outcome: Option<Outcome>,
    /// Markdown.
    pub words: String,
    /// The old and the new text of a suggestion's edits, in turn.
    pub edits: Vec<String>,
}

/// What a message says about its proposal.
pub struct Subject {
    /// The title with which it was first sent for review. `None` stands for its present one.
    pub first_title: Option<String>,
    pub revision: Option<i32>,
    /// The version that it became.
    pub version: Option<i32>,
    pub is_author: bool,
    /// Where its design stands, without a restricted successor.
    pub standing: Standing,
}

pub async fn find_subject(
    db: impl PgExecutor<'_>,
    proposal: ProposalId,
    reader: AccountId,
    now: OffsetDateTime,
) -> sqlx::Result<Option<Subject>> {
    let query = sqlx::query_as!(
        Subject,
        r#"
        select (
                -- a revision has its design's title, so an amendment's own is in the history
                select case when proposals.base = 0 then revisions.title else (
                    select detail ->> 'from' from history where proposal = $1 and verb = 'renamed' and at > revisions.created_at order by at limit 1
                ) end
                from revisions
                where proposal = $1
                order by number
                limit 1
            ) as first_title,
            (select max(number) from revisions where proposal = $1) as revision, merged_version as version,
            ($2 in (created_by, successor)) is true
                or exists (select from contributions where document = $1 and account = $2) as "is_author!",
            (select standing_facts(designs, null, $3) from designs where id = proposals.design) as "standing!: StandingColumn"
        from proposals
        where id = $1
        "#,
        proposal.0,
        reader.0,
        now,
    );
    query.fetch_optional(db).await
}

/// Lists requests for changes first, and otherwise the oldest.
pub async fn list_statements(db: impl PgExecutor<'_>, untold: &Untold) -> sqlx::Result<Vec<Statement>> {
    let rows = sqlx::query_file!("src/notifications/quotes/statements.sql", &untold.entries, &untold.since).fetch_all(db).await?;
    rows.into_iter()
        .map(|row| {
            let verdict = row.verdict.as_deref().map(parse_enum).transpose()?;
            let by = person(row.account, row.name).via(row.via);
            Ok(Statement { entry: row.entry, by, verdict, words: row.words, is_summary: row.is_summary })
        })
        .collect()
}

/// Lists the entries' new comments and the open points of `reviewers`, blocking ones first and nits last.
pub async fn list_remarks(db: impl PgExecutor<'_>, untold: &Untold, reviewers: &[Uuid]) -> sqlx::Result<Vec<Remark>> {
    let rows = sqlx::query_file!("src/notifications/quotes/remarks.sql", &untold.entries, &untold.since, reviewers).fetch_all(db).await?;
    rows.into_iter()
        .map(|row| {
            let outcome = row.outcome.as_deref().map(parse_enum).transpose()?;
            let (thread, by, kind) = (ThreadId(row.thread), person(row.account, row.name).via(row.via), parse_enum(&row.kind)?);
            Ok(Remark { thread, by, kind, is_point: row.is_point, passage: row.quote, outcome, words: row.body, edits: row.edits })
        })
        .collect()
}
