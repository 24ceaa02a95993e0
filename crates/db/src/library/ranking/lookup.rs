//! Reads postings, and the figures that weigh them. A design that the viewer cannot read counts for nothing, not even towards a limit.

use model::design::{DesignFilter, DesignState};
use model::ids::{AccountId, TeamId};
use model::proposal::ProposalState;
use sqlx::PgExecutor;
use time::OffsetDateTime;

/// A team's designs by their numbers.
pub struct TeamIndex {
    /// Those that the viewer can read, indexed or not.
    pub readable: Vec<i32>,
    /// Those that the viewer cannot read.
    pub hidden: Vec<i32>,
    /// Those that the filter leaves out.
    pub unwanted: Vec<i32>,
    /// Those that have a successor, hidden ones too. `successors` has the same order.
    pub superseded: Vec<i32>,
    pub successors: Vec<i32>,
    /// Those in the index, hidden ones too. The next two have the same order.
    pub indexed: Vec<i32>,
    pub lengths: Vec<i32>,
    pub norms: Vec<f64>,
    /// Those that have changed since they were indexed, hidden ones too.
    pub queued: Vec<i32>,
}

pub async fn find_team_index(
    db: impl PgExecutor<'_>,
    team: TeamId,
    viewer: AccountId,
    filter: &DesignFilter,
    at: OffsetDateTime,
) -> sqlx::Result<TeamIndex> {
    sqlx::query_file_as!(
        TeamIndex,
        "src/library/ranking/team.sql",
        team.0,
        viewer.0,
        filter.archived,
        filter.state.map(DesignState::as_str),
        filter.mine,
        filter.overdue,
        at,
        filter.label.as_deref(),
        filter.proposal.map(ProposalState::as_str),
    )
    .fetch_one(db)
    .await
}

/// The values are stored.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum IndexPart {
    Title = 0,
    /// Its title, texts and decisions.
    Design = 1,
    Remark = 2,
}

/// The stems from `first` to `last`, both included, in the order of their bytes.
pub struct StemRange {
    pub part: IndexPart,
    pub first: String,
    pub last: String,
    /// The most postings to read. Those of one stem come with the highest design number first.
    pub limit: i32,
}

impl StemRange {
    pub fn only(part: IndexPart, stem: &str, limit: i32) -> Self {
        Self { part, first: stem.to_owned(), last: stem.to_owned(), limit }
    }
}

#[derive(Clone, Copy)]
pub struct Posting {
    /// The design's number.
    pub number: i32,
    /// 0 for the design itself.
    pub remark: i32,
    pub count: i16,
    pub neighbours: i32,
}

/// Lists the postings of each range, without those of the `hidden` designs.
pub async fn list_postings(db: impl PgExecutor<'_>, team: TeamId, hidden: &[i32], ranges: &[StemRange]) -> sqlx::Result<Vec<Vec<Posting>>> {
    let (parts, limits): (Vec<i16>, Vec<i32>) = ranges.iter().map(|range| (range.part as i16, range.limit)).unzip();
    let (firsts, lasts): (Vec<&str>, Vec<&str>) = ranges.iter().map(|range| (range.first.as_str(), range.last.as_str())).unzip();
    // Arrays, because a row for each posting would take longer to send than to find.
    let rows = sqlx::query!(
        r#"
        select found.places as "places?", found.facts as "facts?"
        from unnest($3::smallint[], $4::text[], $5::text[], $6::integer[]) with ordinality as asked (part, first, last, most, place),
        lateral (
            select array_agg(number::bigint << 32 | remark) as places, array_agg(neighbours::bigint << 32 | count) as facts
            from (
                select number, remark, count, neighbours
                from search_postings
                where team = $1 and part = asked.part and stem between asked.first and asked.last
                    and number not in (select unnest($2::integer[]))
                order by stem, number desc, remark desc
                limit asked.most
            ) as postings
        ) as found
        order by asked.place
        "#,
        team.0,
        hidden,
        &parts,
        &firsts as &[&str],
        &lasts as &[&str],
        &limits,
    )
    .fetch_all(db)
    .await?;
    let postings = rows.into_iter().map(|row| row.places.into_iter().flatten().zip(row.facts.into_iter().flatten()).map(unpack).collect());
    Ok(postings.collect())
}

#[expect(clippy::cast_possible_truncation, reason = "each number has two halves")]
fn unpack((place, facts): (i64, i64)) -> Posting {
    Posting { number: (place >> 32) as i32, remark: place as i32, count: facts as i16, neighbours: (facts >> 32) as i32 }
}
