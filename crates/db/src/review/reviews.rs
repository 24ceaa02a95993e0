//! Reviews and review requests. A review's row only changes when it is withdrawn, is dismissed or expires.

use std::collections::HashMap;

use model::approval::{IneligibleReason, SubmittedVerdict, VerdictOutcome};
use model::gate::Override;
use model::ids::{AccountId, ProposalId, ReviewId, ThreadId};
use model::request::{Party, ReviewRequest};
use model::review::Verdict;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::batch::{column, group};
use crate::decode::{parse_enum, person};

mod points;

pub use points::{list_open_points, list_parts, list_rechecked, update_point};

pub struct NewReview<'a> {
    pub id: ReviewId,
    pub proposal: ProposalId,
    pub revision: i32,
    pub by: AccountId,
    pub verdict: Verdict,
    pub summary: &'a str,
    /// The revision that an approval was carried forward from.
    pub carried_from: Option<i32>,
    pub at: OffsetDateTime,
}

pub async fn insert(db: &mut Writer, new: NewReview<'_>) -> sqlx::Result<()> {
    sqlx::query!(
        "
        insert into reviews (id, proposal, revision, account, verdict, summary, carried_from, at, after_operator_reset, after_operator_link)
        values (
            $1, $2, $3, $4, $5, $6, $7, $8,
            (select operator_reset_at is not null from accounts where id = $4), (select operator_link_at is not null from accounts where id = $4)
        )
        ",
        new.id.0,
        new.proposal.0,
        new.revision,
        new.by.0,
        new.verdict.as_str(),
        new.summary,
        new.carried_from,
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct ReviewRow {
    pub id: ReviewId,
    /// The verdict with its reviewer, revision and outcome.
    pub submitted: SubmittedVerdict,
    pub summary: String,
    /// The revision that an approval was carried forward from.
    pub carried_from: Option<i32>,
    pub at: OffsetDateTime,
    /// Whether the operator may have known the reviewer's password.
    pub after_operator_reset: bool,
    /// Whether the reviewer's account opened for a sign-in on the operator's word alone.
    pub after_operator_link: bool,
    /// The name of the token that it came by, or of whoever continued as the reviewer.
    pub via: Option<String>,
    pub is_by_token: bool,
    pub is_by_machine: bool,
    /// Who dismissed it and why.
    pub dismissed: Option<Override>,
    /// The thread that holds its summary.
    pub point: Option<ThreadId>,
}

/// Lists all reviews of a proposal, oldest first. The rules need all of them, because each can supersede earlier reviews.
pub async fn list(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<ReviewRow>> {
    Ok(list_by_proposals(db, &[proposal]).await?.remove(&proposal).unwrap_or_default())
}

/// Does the same for many different proposals.
pub async fn list_by_proposals(db: impl PgExecutor<'_>, proposals: &[ProposalId]) -> sqlx::Result<HashMap<ProposalId, Vec<ReviewRow>>> {
    let rows = sqlx::query!(
        r#"
        select wanted.id as "proposal!", found.* from unnest((select $1::uuid[])) as wanted (id), lateral (
            select reviews.id, reviews.revision, reviews.verdict, reviews.summary, reviews.carried_from, reviews.at, reviews.via, reviews.after_operator_reset,
                reviews.via is not null and sample_team_of(reviews.account) is null as "is_by_token!",
                case when givers.kind = 'machine' then is_machine(givers.id) else false end as "is_by_machine!",
                reviews.after_operator_link, reviews.withdrawn_at is not null as "withdrawn!", reviews.lapsed_at is not null as "lapsed!",
                reviews.point, reviews.dismissed_at, coalesce(reviews.dismiss_reason, '') as "dismiss_reason!",
                givers.id as "by?", givers.name as "by_name?", admins.id as "admin?", admins.name as "admin_name?",
                -- what counted in a merged proposal is in its decision
                case when reviews.verdict = 'approve' and proposals.state <> 'merged' then barred(designs, reviews.account) end as barred
            from reviews
            join proposals on proposals.id = reviews.proposal
            join designs on designs.id = proposals.design
            left join accounts as givers on givers.id = reviews.account
            left join accounts as admins on admins.id = reviews.dismissed_by
            where reviews.proposal = wanted.id
            offset 0
        ) as found
        order by found.at, found.id
        "#,
        &column(proposals, |proposal| proposal.0),
    )
    .fetch_all(db)
    .await?;
    let reviews = rows.into_iter().map(|row| {
        let outcome = match (row.withdrawn, row.dismissed_at.is_some(), row.lapsed) {
            (true, ..) => VerdictOutcome::Withdrawn,
            (_, true, _) => VerdictOutcome::Dismissed,
            (_, _, true) => VerdictOutcome::ReviewerLeft,
            _ => row
                .barred
                .as_deref()
                .map(parse_enum::<IneligibleReason>)
                .transpose()?
                .map_or(VerdictOutcome::Active, VerdictOutcome::Ineligible),
        };
        let submitted =
            SubmittedVerdict { by: person(row.by, row.by_name), revision: row.revision, verdict: parse_enum(&row.verdict)?, outcome };
        let dismissed = row.dismissed_at.map(|at| Override { by: person(row.admin, row.admin_name), reason: row.dismiss_reason, at });
        let review = ReviewRow {
            id: ReviewId(row.id),
            submitted,
            summary: row.summary,
            carried_from: row.carried_from,
            at: row.at,
            via: row.via,
            is_by_token: row.is_by_token,
            is_by_machine: row.is_by_machine,
            after_operator_reset: row.after_operator_reset,
            after_operator_link: row.after_operator_link,
            dismissed,
            point: row.point.map(ThreadId),
        };
        Ok((ProposalId(row.proposal), review))
    });
    Ok(group(reviews.collect::<sqlx::Result<Vec<_>>>()?))
}

pub async fn find_proposal(db: impl PgExecutor<'_>, review: ReviewId) -> sqlx::Result<Option<ProposalId>> {
    let id = sqlx::query_scalar!("select proposal from reviews where id = $1", review.0).fetch_optional(db).await?;
    Ok(id.map(ProposalId))
}

/// Counts the reviews that an account has published on a proposal.
pub async fn count_by_account(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(r#"select count(*) as "count!" from reviews where proposal = $1 and account = $2"#, proposal.0, account.0)
        .fetch_one(db)
        .await
}

pub async fn withdraw(db: &mut Writer, review: ReviewId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update reviews set withdrawn_at = $2 where id = $1", review.0, at).execute(&mut **db).await?;
    Ok(())
}

pub async fn dismiss(db: &mut Writer, review: ReviewId, by: AccountId, reason: &str, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update reviews set dismissed_at = $2, dismissed_by = $3, dismiss_reason = $4 where id = $1", review.0, at, by.0, reason,)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// Requests a review from people and groups. Existing requests are renewed.
pub async fn upsert_requests(
    db: &mut Writer,
    proposal: ProposalId,
    reviewers: &[Party],
    by: AccountId,
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    let people: Vec<Uuid> = reviewers.iter().filter_map(|party| party.person()).map(|account| account.0).collect();
    let groups: Vec<Uuid> = reviewers.iter().filter_map(|party| party.group()).map(|group| group.0).collect();
    sqlx::query!(
        r#"
        insert into review_requests (proposal, account, "group", requested_by, requested_at)
        select $1::uuid, person, null::uuid, $4::uuid, $5::timestamptz from unnest($2::uuid[]) as person
        union all
        select $1, null, "group", $4, $5 from unnest($3::uuid[]) as "group"
        on conflict (proposal, account, "group", owner, (components is null))
            do update set requested_by = excluded.requested_by, requested_at = excluded.requested_at, delegated = false
        "#,
        proposal.0,
        &people,
        &groups,
        by.0,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Lists all requested reviewers in the order requested, once per reason.
pub async fn list_requests(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<ReviewRequest>> {
    let rows = sqlx::query!(
        r#"
        select people.id, people.name, askers.id as "by?", askers.name as "by_name?", groups.name as "group?",
            asked.heading, asked.components, asked.delegated as "delegated!", declined.reason as "declined?", coalesce(declined.excused, false) as "excused!",
            awaited.account is not null as "awaited!", awaited.since as "since?", barred(designs, people.id)
        from asked
        join proposals on proposals.id = $1
        join designs on designs.id = proposals.design
        join accounts as people on people.id = asked.account
        left join accounts as askers on askers.id = asked.requested_by
        left join groups on groups.id = asked."group"
        left join awaited on awaited.proposal = $1 and awaited.account = asked.account
        left join declined on declined.proposal = $1 and declined.account = asked.account
        where asked.proposal = $1
        order by asked.requested_at, people.id, groups.name nulls first, asked.heading
        "#,
        proposal.0,
    )
    .fetch_all(db)
    .await?;
    let requests = rows.into_iter().map(|row| {
        Ok(ReviewRequest {
            person: person(Some(row.id), Some(row.name)),
            group: row.group,
            owns: row.heading,
            components: row.components.unwrap_or_default(),
            by: person(row.by, row.by_name),
            delegated: row.delegated,
            declined: row.declined,
            excused: row.excused,
            awaited: row.awaited,
            since: row.since,
            barred: row.barred.as_deref().map(parse_enum).transpose()?,
        })
    });
    requests.collect()
}

/// Lists the accounts whose review was requested at exactly `at`.
pub async fn list_requested_at(db: impl PgExecutor<'_>, proposal: ProposalId, at: OffsetDateTime) -> sqlx::Result<Vec<AccountId>> {
    let accounts = sqlx::query_scalar!(
        r#"select distinct account as "account!" from asked where proposal = $1 and requested_at = $2"#,
        proposal.0,
        at
    );
    Ok(accounts.fetch_all(db).await?.into_iter().map(AccountId).collect())
}
