//! A busy proposal: five revisions, fifty reviewers and five hundred blocking threads, approved section by section.

use api::proposals::SendForReview;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, TeamId};
use model::policy::{ApprovalScope, Policy};
use platform::clock::fresh_id;
use rooms::{ServerEdit, TextChange};
use service::{DesignImport, Service};
use sqlx::PgPool;
use testkit::world::set_policy;
use uuid::Uuid;

const SLUG: &str = "crowded";

const REVISIONS: usize = 5;

/// The number of sections, about 50 KB in total.
const SECTIONS: usize = 200;

/// Creates the proposal and returns it with its author, who is an admin.
pub async fn create(db: &PgPool, service: &Service) -> (Caller, ProposalId) {
    let (team, author) = (TeamId(fresh_id()), AccountId(fresh_id()));
    sqlx::query("insert into teams (id, slug, name, created_at) values ($1, $2, 'Crowded', now())")
        .bind(team.0)
        .bind(SLUG)
        .execute(db)
        .await
        .expect("a team");
    let reviewers: Vec<Uuid> = (0..50).map(|_| fresh_id()).collect();
    let everybody: Vec<Uuid> = reviewers.iter().copied().chain([author.0]).collect();
    let people = "insert into accounts (id, email, name, created_at)
        select id, id || '@example.org', 'Reviewer ' || id, now() from unnest($1::uuid[]) as people (id)";
    sqlx::query(people).bind(&everybody).execute(db).await.expect("accounts");
    let members =
        "insert into members (team, account, role, joined_at) select $1, id, 'admin', now() from unnest($2::uuid[]) as people (id)";
    sqlx::query(members).bind(team.0).bind(&everybody).execute(db).await.expect("members");
    let author = Caller {
        account: author,
        name: "Author".into(),
        email: "author@example.org".into(),
        operator: false,
        token: None,
        address: None,
        played_by: None,
    };
    let policy = Policy { approvals: 10, cover: ApprovalScope::BySection, ..Policy::default() };
    service.call(&author, set_policy(SLUG, policy)).await.expect("a policy");
    let import = DesignImport { title: "Crowded".into(), markdown: text(0).into_bytes(), restricted: false };
    let proposal = service.import_design(&author, SLUG, import).await.expect("a design").proposal;
    for revision in 0..REVISIONS {
        let edit = ServerEdit { account: Some(author.account), cause: None, change: TextChange::Text(text(revision)) };
        service.rooms().edit(proposal, edit).await.expect("an edit");
        service.call(&author, SendForReview::new(proposal, Vec::new())).await.expect("a revision");
    }
    insert_reviews_and_threads(db, proposal, &reviewers).await;
    (author, proposal)
}

/// Returns a text in which each revision changes a different section.
fn text(revision: usize) -> String {
    let section = |number: usize| {
        let word = if number <= revision { "changed" } else { "as it was" };
        format!("## Section {number}\n\nThis is {word}. {}\n\n", "Some more words. ".repeat(12))
    };
    (0..SECTIONS).map(section).collect()
}

/// Inserts every reviewer's review request, verdicts and threads.
async fn insert_reviews_and_threads(db: &PgPool, proposal: ProposalId, reviewers: &[Uuid]) {
    for statement in [
        "insert into review_requests (proposal, account, requested_at) select $1, id, now() from unnest($2::uuid[]) as people (id)",
        "insert into reviews (id, proposal, revision, account, verdict, at)
         select gen_random_uuid(), $1, revisions.number, id, case when place % 3 = 0 then 'request_changes' else 'approve' end, now()
         from revisions, unnest($2::uuid[]) with ordinality as people (id, place)
         where revisions.proposal = $1 and revisions.number <= 1 + place % 5",
        "insert into threads (id, team, design, proposal, origin, kind, created_by, created_at)
         select gen_random_uuid(), designs.team, designs.id, $1, $1, 'blocking', people.id, now()
         from proposals join designs on designs.id = proposals.design, unnest($2::uuid[]) as people (id), generate_series(1, 10)
         where proposals.id = $1",
    ] {
        sqlx::query(statement).bind(proposal.0).bind(reviewers).execute(db).await.expect("rows");
    }
    sqlx::query("analyze").execute(db).await.expect("statistics");
}
