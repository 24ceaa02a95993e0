//! A team, its people, and helpers that take a proposal through review.

use std::time::Duration;

use api::groups::{AddGroupMember, CreateGroup, ListGroups};
use api::home::{GetHome, SetTurnDone};
use api::proposals::SendForReview;
use api::reviews::{GetGate, GetReviewBoard, SubmitReview};
use api::suggestions::Suggest;
use api::teams::ChangePolicy;
use api::threads::{PostReply, PublishDraft, StartThread};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bus::Bus;
use db::inbox::InboxPosition;
use model::account::Caller;
use model::error::{AppError, Result};
use model::gate::RequirementName;
use model::home::HomeRow;
use model::ids::{AccountId, GroupId, ProposalId, ReviewId, TeamId, ThreadId};
use model::policy::Policy;
use model::review::Verdict;
use model::suggestion::{SuggestedEdit, SuggestionInput, SuggestionSaveResult};
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use platform::clock::{Clock, fresh_id};
use platform::public_url::PublicUrl;
use rooms::{AnchorRange, Limits, ServerEdit, TextChange};
use service::{DesignImport, Links, Passwords, Service, ServiceConfig};
use sqlx::{PgPool, PgTransaction};
use tokio_util::task::TaskTracker;

/// The text of a new proposal. It is ASCII, so byte offsets equal UTF-16 offsets.
pub const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n";

pub const SLUG: &str = "payments";

#[derive(Clone)]
pub struct World {
    pub service: Service,
    pub db: PgPool,
    pub team: TeamId,
    /// An editor, who writes the proposals.
    pub ada: Caller,
    /// A commenter, who reviews.
    pub bo: Caller,
    /// An editor who has not written anything yet.
    pub cy: Caller,
    /// Admin.
    pub di: Caller,
    /// Viewer.
    pub vi: Caller,
    /// Admin of another team.
    pub eve: Caller,
}

impl World {
    pub async fn new(db: PgPool) -> Self {
        let team = TeamId(fresh_id());
        add_team(&db, team, SLUG).await;
        let other = TeamId(fresh_id());
        add_team(&db, other, "elsewhere").await;
        Self {
            service: service(&db, Clock::system()),
            team,
            ada: create_member(&db, team, "Ada", "editor").await,
            bo: create_member(&db, team, "Bo", "commenter").await,
            cy: create_member(&db, team, "Cy", "editor").await,
            di: create_member(&db, team, "Di", "admin").await,
            vi: create_member(&db, team, "Vi", "viewer").await,
            eve: create_member(&db, other, "Eve", "admin").await,
            db,
        }
    }

    /// Returns the same world with a service whose clock stands at `now`.
    #[must_use]
    pub fn at(&self, now: time::OffsetDateTime) -> Self {
        Self { service: service(&self.db, Clock::from_fn(move || now)), ..self.clone() }
    }

    pub async fn make_operator(&self, person: &Caller) -> Caller {
        sqlx::query("update accounts set operator = true where id = $1").bind(person.account.0).execute(&self.db).await.unwrap();
        Caller { operator: true, ..person.clone() }
    }

    /// Creates a design as Ada and returns its number and first proposal.
    pub async fn create_design(&self) -> (i32, ProposalId) {
        let import = DesignImport { title: "Ledger".into(), markdown: TEXT.into(), restricted: false };
        let created = self.service.import_design(&self.ada, SLUG, import).await.unwrap();
        (created.number, created.proposal)
    }

    /// Creates a draft proposal as Ada.
    pub async fn draft_proposal(&self) -> ProposalId {
        self.create_design().await.1
    }

    /// Creates a proposal as Ada and sends revision 1 to Bo.
    pub async fn sent_proposal(&self) -> ProposalId {
        let proposal = self.draft_proposal().await;
        assert_eq!(self.send(proposal).await, Ok(1));
        proposal
    }

    /// Creates a proposal whose revision 1 is approved by Bo, so its gate is met.
    pub async fn approved_proposal(&self) -> ProposalId {
        let proposal = self.sent_proposal().await;
        self.review(&self.bo, proposal, 1, Verdict::Approve).await.unwrap();
        proposal
    }

    /// Creates a group with these members, as Di.
    pub async fn create_group(&self, name: &str, emails: &[&str]) -> GroupId {
        self.service.call(&self.di, CreateGroup { team: SLUG.into(), name: name.into() }).await.unwrap();
        let groups = self.service.call(&self.di, ListGroups { team: SLUG.into() }).await.unwrap();
        let id = groups.iter().find(|group| group.name == name.trim_start_matches('@')).unwrap().id;
        for email in emails {
            self.service.call(&self.di, AddGroupMember { team: SLUG.into(), group: id, email: (*email).into() }).await.unwrap();
        }
        id
    }

    /// Describes each reviewer: why they review and whether they are pending.
    pub async fn reviewers(&self, proposal: ProposalId) -> Vec<String> {
        let board = self.service.call(&self.vi, GetReviewBoard { proposal }).await.unwrap();
        let said =
            board.reviewers.iter().map(|one| format!("{}: {}{}", one.person.name, one.why, if one.awaited { ", awaited" } else { "" }));
        said.collect()
    }

    /// Sends the proposal to Bo for review, as Ada.
    pub async fn send(&self, proposal: ProposalId) -> Result<i32> {
        self.service.call(&self.ada, SendForReview::new(proposal, vec![self.bo.account.into()])).await
    }

    /// Replaces the live text.
    pub async fn write(&self, who: &Caller, proposal: ProposalId, text: &str) -> i64 {
        let edit = ServerEdit { account: Some(who.account), cause: None, change: TextChange::Text(text.into()) };
        self.service.rooms().edit(proposal, edit).await.unwrap()
    }

    /// Returns the live text.
    pub async fn text(&self, proposal: ProposalId) -> String {
        self.service.rooms().read(proposal).await.unwrap().text
    }

    pub async fn review(&self, who: &Caller, proposal: ProposalId, revision: i32, verdict: Verdict) -> Result<ReviewId> {
        self.service.call(who, SubmitReview::new(proposal, revision, verdict)).await
    }

    /// Starts a thread on `quote`, as if it were selected in the Read view.
    pub async fn start_thread(&self, who: &Caller, proposal: ProposalId, quote: &str, kind: Kind) -> ThreadId {
        let reading = self.service.rooms().read(proposal).await.unwrap();
        let from = u32::try_from(reading.text.find(quote).expect("the quote is in the text")).unwrap();
        let to = from + u32::try_from(quote.len()).unwrap();
        let place = ThreadTarget::Offsets { seq: reading.seq, from, to };
        let new = NewThread { proposal, place, quote: quote.into(), kind, body: "Why?".into(), draft: false };
        self.service.call(who, StartThread { id: None, thread: new }).await.unwrap()
    }

    /// Posts Done, Won't do or a disagreement at once, as a program does.
    pub async fn answer(&self, who: &Caller, thread: ThreadId, outcome: Outcome, body: &str) -> Result<api::points::Posted> {
        self.service.call(who, PostReply { thread, body: body.into(), outcome: Some(outcome), once: false, changes: Vec::new() }).await
    }

    /// Builds a suggested edit, as the editor does.
    pub async fn suggested_edit(&self, proposal: ProposalId, original: &str, replacement: &str) -> SuggestedEdit {
        let reading = self.service.rooms().read(proposal).await.unwrap();
        let from = u32::try_from(reading.text.find(original).expect("the words are in the text")).unwrap();
        let offsets = vec![(from, from + u32::try_from(original.len()).unwrap())];
        let AnchorRange { start, end } = self.service.rooms().anchor(proposal, reading.seq, offsets).await.unwrap().remove(0).unwrap();
        let (start, end) = (BASE64_STANDARD.encode(start), BASE64_STANDARD.encode(end));
        SuggestedEdit { start, end, original: original.into(), replacement: replacement.into() }
    }

    /// Suggests a replacement as Bo, for everybody to see.
    pub async fn suggest(&self, proposal: ProposalId, original: &str, replacement: &str) -> ThreadId {
        let thread = self.type_suggestion(proposal, original, replacement).await;
        self.post_if_draft(&self.bo, thread).await;
        thread
    }

    pub async fn post_if_draft(&self, who: &Caller, thread: ThreadId) {
        if db::drafts::find_proposal(&self.db, thread, who.account).await.unwrap().is_some() {
            self.service.call(who, PublishDraft { thread }).await.unwrap();
        }
    }

    /// Types a replacement as Bo in Suggest mode. During a review it is a draft.
    pub async fn type_suggestion(&self, proposal: ProposalId, original: &str, replacement: &str) -> ThreadId {
        let (thread, edit) = (ThreadId(fresh_id()), self.suggested_edit(proposal, original, replacement).await);
        let taken = self
            .service
            .call(&self.bo, Suggest { proposal, suggested: vec![SuggestionInput { thread, edits: vec![edit], outdated: false }] })
            .await
            .unwrap();
        assert_eq!(taken, [SuggestionSaveResult::Kept]);
        thread
    }

    pub async fn unmet_requirements(&self, proposal: ProposalId) -> Vec<RequirementName> {
        let gate = self.service.call(&self.bo, GetGate { proposal }).await.unwrap();
        gate.requirements.into_iter().filter(|requirement| !requirement.passes()).map(|requirement| requirement.name).collect()
    }

    /// Returns the rows of a person's Home in which it is their turn.
    pub async fn turn_rows(&self, who: &Caller) -> Vec<HomeRow> {
        let home = self.service.call(who, GetHome { all_teams: false, rows: 0 }).await.unwrap();
        home.rows.into_iter().filter(|row| row.turn).collect()
    }

    /// Returns the sentences of those rows, without the next step.
    pub async fn your_turn(&self, who: &Caller) -> Vec<String> {
        let is_news = |part: &&str| !part.starts_with("Next: ") && !part.starts_with("Waiting for ");
        let rows = self.turn_rows(who).await;
        rows.iter().map(|row| row.sentence.split(" · ").filter(is_news).collect::<Vec<_>>().join(" · ")).collect()
    }

    /// Marks all of those rows as done.
    pub async fn end_turns(&self, who: &Caller) {
        for row in self.turn_rows(who).await {
            self.service.call(who, SetTurnDone { proposal: row.proposal, done: true }).await.unwrap();
        }
    }

    /// Returns the open entries behind those rows as sorted sentences. It is only for what no row can show: a row that sums up reviews
    /// neither names nor counts its entries, and of two entries from the same moment a row names either.
    pub async fn stored_turns(&self, who: &Caller) -> Vec<String> {
        let open = sqlx::query_as("select id, at from turns where account = $1").bind(who.account.0).fetch_all(&self.db).await.unwrap();
        let open: Vec<_> = open.into_iter().map(|(id, at)| InboxPosition { id, at }).collect();
        let entries = db::inbox::load_entries(&self.db, &open).await.unwrap();
        let mut sentences: Vec<_> =
            entries.iter().map(|entry| format!("{} {}", entry.actor.name, entry.detail.sentence(entry.reason))).collect();
        sentences.sort();
        sentences
    }
}

/// Creates a service on a test's database.
pub fn service(db: &PgPool, clock: Clock) -> Service {
    let url: PublicUrl = "http://127.0.0.1:3000".parse().unwrap();
    let (links, passwords) = (Links::new(url), Passwords::default());
    let people = ServiceConfig { links, mail: None, set_up_code: None, passwords, tasks: TaskTracker::default() };
    // A busy machine must not count as a slow database.
    let limits = Limits { slow_commit: Duration::from_mins(1), ..Limits::default() };
    Service::with_limits(db.clone(), clock, people, limits, Bus::default())
}

async fn add_team(db: &PgPool, team: TeamId, slug: &str) {
    let insert = sqlx::query("insert into teams (id, slug, name, created_at) values ($1, $2, $2, now())");
    insert.bind(team.0).bind(slug).execute(db).await.unwrap();
}

/// Creates an account with a role in a team.
pub async fn create_member(db: &PgPool, team: TeamId, name: &str, role: &str) -> Caller {
    let account = AccountId(fresh_id());
    let email = format!("{}@example.org", name.to_lowercase());
    let insert = sqlx::query("insert into accounts (id, email, name, created_at) values ($1, $2, $3, now())");
    insert.bind(account.0).bind(&email).bind(name).execute(db).await.unwrap();
    let insert = sqlx::query("insert into members (team, account, role, joined_at) values ($1, $2, $3, now())");
    insert.bind(team.0).bind(account.0).bind(role).execute(db).await.unwrap();
    Caller { account, name: name.into(), email, operator: false, token: None, address: None, played_by: None }
}

/// Returns the request that gives a team all the rules of a policy.
pub fn set_policy(team: &str, policy: Policy) -> ChangePolicy {
    ChangePolicy {
        team: team.into(),
        approvals: Some(policy.approvals),
        cover: Some(policy.cover),
        changes_block: Some(policy.changes_block),
        threads_block: Some(policy.threads_block),
        owners: Some(policy.owners),
        architecture: Some(policy.architecture),
        comment_days: policy.comment_days,
        browser_approvals: policy.browser_approvals,
        machine_approvals: Some(policy.machine_approvals),
    }
}

/// Returns the code of a conflict error.
#[track_caller]
pub fn conflict_code<T: std::fmt::Debug>(answer: Result<T>) -> String {
    match answer {
        Err(AppError::Conflict { code, .. }) => code,
        other => panic!("expected a conflict, got {other:?}"),
    }
}

/// Returns the field of a validation error.
#[track_caller]
pub fn invalid_field<T: std::fmt::Debug>(answer: Result<T>) -> String {
    match answer {
        Err(AppError::Invalid { field, .. }) => field,
        other => panic!("expected something invalid, got {other:?}"),
    }
}

/// Waits until `count` statements of this database wait for a lock.
pub async fn wait_for_blocked_queries(db: &PgPool, count: i64) {
    let ask = "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    let waited = async {
        while sqlx::query_scalar::<_, i64>(ask).fetch_one(db).await.unwrap() < count {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), waited).await.expect("nothing waits for the lock");
}

/// Stops writes to a table until the transaction ends.
pub async fn block_writes(world: &World, table: &str) -> PgTransaction<'static> {
    let mut blocker = world.db.begin().await.unwrap();
    sqlx::raw_sql(sqlx::AssertSqlSafe(format!("lock table {table} in share mode"))).execute(&mut *blocker).await.unwrap();
    blocker
}

/// Starts `first`, then `second` once the first waits, and lets both go on once the second waits too.
pub async fn in_order<A: Future, B: Future>(world: &World, blocker: PgTransaction<'static>, first: A, second: B) -> (A::Output, B::Output) {
    let second = async {
        wait_for_blocked_queries(&world.db, 1).await;
        second.await
    };
    let release = async {
        wait_for_blocked_queries(&world.db, 2).await;
        blocker.rollback().await.unwrap();
    };
    let (first, second, ()) = tokio::join!(first, second, release);
    (first, second)
}

/// Reads an operation as a door does.
pub fn read<O: api::Operation>(json: serde_json::Value) -> Result<O> {
    serde_json::from_value(json).map_err(|error| api::input::refusal(&error).expect("a refusal of one field"))
}

/// A token that is not stored, for tests of its team and scope alone.
pub fn used_token(team: TeamId, scope: model::token::Scope) -> model::token::UsedToken {
    model::token::UsedToken { id: model::ids::TokenId(platform::clock::fresh_id()), team, scope }
}
