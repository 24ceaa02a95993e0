//! The fixture of the room tests: people and a document.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use bus::Bus;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, TeamId};
use platform::clock::{Clock, fresh_id};
use rooms::log::{InitialContent, create};
use rooms::{Limits, Rooms, ServerEdit, TextChange};
use sqlx::PgPool;

/// A team with one person of each role and one empty document.
#[derive(Clone)]
pub struct World {
    pub db: PgPool,
    /// The rooms under test.
    pub rooms: Rooms,
    /// The bus that the rooms subscribe to.
    pub bus: Bus,
    pub team: TeamId,
    pub document: ProposalId,
    /// An editor.
    pub ada: Caller,
    /// An admin.
    pub ben: Caller,
    /// A commenter.
    pub cem: Caller,
    /// A viewer.
    pub dot: Caller,
    /// Belongs to no team.
    pub eve: Caller,
}

/// Returns limits that never make a test wait.
pub fn test_limits() -> Limits {
    // A busy machine must not count as a slow database or a dead peer. Tests of those set their own limits.
    let (slow_commit, stall, silence) = (Duration::from_mins(1), Duration::from_mins(10), Duration::from_mins(10));
    Limits {
        burst_messages: 1_000_000,
        burst_bytes: 1 << 30,
        max_gap: Duration::ZERO,
        slow_commit,
        write_timeout: stall,
        idle_timeout: silence,
        ..Limits::default()
    }
}

impl World {
    pub async fn new(db: &PgPool) -> Self {
        Self::with_limits(db, test_limits()).await
    }

    pub async fn with_limits(db: &PgPool, limits: Limits) -> Self {
        let bus = Bus::default();
        let rooms = Rooms::with_limits(db.clone(), Clock::system(), &bus, limits);
        let team = TeamId(fresh_id());
        sqlx::query("insert into teams (id, slug, name, created_at) values ($1, $2, 'Payments', now())")
            .bind(team.0)
            .bind(format!("t{}", &team.0.simple().to_string()[20..]))
            .execute(db)
            .await
            .unwrap();
        let mut people = Vec::new();
        for (name, role) in [("Ada", "editor"), ("Ben", "admin"), ("Cem", "commenter"), ("Dot", "viewer"), ("Eve", "")] {
            people.push(create_person(db, team, name, role).await);
        }
        let [ada, ben, cem, dot, eve] = people.try_into().unwrap();
        let document = insert_proposal(db, team).await;
        let world = Self { db: db.clone(), rooms, bus, team, document, ada, ben, cem, dot, eve };
        world.create_log(document, InitialContent::Empty).await;
        world
    }

    /// Creates a document's log.
    pub async fn create_log(&self, document: ProposalId, start: InitialContent<'_>) {
        let mut line = self.db.acquire().await.unwrap();
        create(&mut line, document, self.team, start, Clock::system().now()).await.unwrap();
    }

    /// Returns the committed text.
    pub async fn text(&self) -> String {
        self.rooms.read(self.document).await.unwrap().text
    }

    /// Replaces the text with a server edit on Ada's behalf.
    pub async fn set_text(&self, text: &str) -> Result<i64, rooms::RoomError> {
        let edit = ServerEdit { account: Some(self.ada.account), cause: None, change: TextChange::Text(text.into()) };
        self.rooms.edit(self.document, edit).await
    }

    /// Applies an update as the server's own, which is not checked for forgery.
    pub async fn store(&self, update: Vec<u8>) -> Result<i64, rooms::RoomError> {
        self.rooms.edit(self.document, ServerEdit { account: None, cause: None, change: TextChange::Update(update) }).await
    }

    /// Sets the document's state in the database only.
    pub async fn set_state(&self, state: &str) {
        sqlx::query("update documents set state = $2 where id = $1").bind(self.document.0).bind(state).execute(&self.db).await.unwrap();
    }

    /// Sets a role in the database only. An empty role ends the membership.
    pub async fn set_role(&self, account: AccountId, role: &str) {
        let change = if role.is_empty() {
            "delete from members where account = $1 and $2 = ''"
        } else {
            "update members set role = $2 where account = $1"
        };
        sqlx::query(change).bind(account.0).bind(role).execute(&self.db).await.unwrap();
    }

    /// Counts the log's rows.
    pub async fn log_rows(&self) -> i64 {
        sqlx::query_scalar("select count(*) from updates where document = $1").bind(self.document.0).fetch_one(&self.db).await.unwrap()
    }

    /// Returns the same database with new rooms, as after a restart.
    pub async fn restarted(self) -> Self {
        self.restarted_with(test_limits()).await
    }

    /// Returns the same database with a second set of rooms, leaving these running.
    pub fn second_node(&self) -> Self {
        let rooms = Rooms::with_limits(self.db.clone(), Clock::system(), &self.bus, test_limits());
        Self { rooms, ..self.clone() }
    }

    /// Like [`Self::restarted`], with limits.
    pub async fn restarted_with(self, limits: Limits) -> Self {
        self.rooms.shutdown().await;
        let rooms = Rooms::with_limits(self.db.clone(), Clock::system(), &self.bus, limits);
        Self { rooms, ..self }
    }
}

/// Creates an account, and adds it to the team unless the role is empty.
async fn create_person(db: &PgPool, team: TeamId, name: &str, role: &str) -> Caller {
    let account = AccountId(fresh_id());
    let email = format!("{}@example.org", account.0);
    sqlx::query("insert into accounts (id, email, name, created_at) values ($1, $2, $3, now())")
        .bind(account.0)
        .bind(&email)
        .bind(name)
        .execute(db)
        .await
        .unwrap();
    if !role.is_empty() {
        sqlx::query("insert into members (team, account, role, joined_at) values ($1, $2, $3, now())")
            .bind(team.0)
            .bind(account.0)
            .bind(role)
            .execute(db)
            .await
            .unwrap();
    }
    Caller { account, name: name.into(), email, operator: false, token: None, address: None, played_by: None }
}

/// Inserts a proposal's row, without a document.
pub async fn insert_proposal(db: &PgPool, team: TeamId) -> ProposalId {
    static NUMBER: AtomicU32 = AtomicU32::new(1);
    let (design, id) = (fresh_id(), fresh_id());
    sqlx::query("insert into designs (id, team, number, title, created_at, changed_at) values ($1, $2, $3, 'Ledger', now(), now())")
        .bind(design)
        .bind(team.0)
        .bind(NUMBER.fetch_add(1, Ordering::Relaxed).cast_signed())
        .execute(db)
        .await
        .unwrap();
    sqlx::query("insert into proposals (id, design, number, title, base, created_at) values ($1, $2, 1, 'Ledger', 0, now())")
        .bind(id)
        .bind(design)
        .execute(db)
        .await
        .unwrap();
    ProposalId(id)
}
