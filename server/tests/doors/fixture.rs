//! The fixture: a server with a team that has every role and data in every state, and a second team.

use model::ids::{ProposalId, TeamId};
use model::role::Role;
use model::token::Scope;
use platform::clock::fresh_id;
use sqlx::PgPool;
use sqlx::postgres::PgArguments;
use uuid::Uuid;

use crate::common::{Browser, Person, Server};
use crate::doors::data::create_data;
use crate::doors::ids::FixtureIds;
use crate::doors::table::Actor;

pub const SLUG: &str = "payments";

/// The tables that a refused request must leave unchanged.
const PROTECTED_TABLES: [&str; 43] = [
    "access_requests",
    "accounts",
    "answers",
    "audit",
    "challenges",
    "comments",
    "connections",
    "contributions",
    "decisions",
    "deliveries",
    "designs",
    "documents",
    "drafts",
    "group_members",
    "groups",
    "history",
    "identities",
    "inbox",
    "instance",
    "invitations",
    "looks",
    "members",
    "overrides",
    "owners",
    "passkeys",
    "password_resets",
    "pictures",
    "proposals",
    "providers",
    "readers",
    "review_requests",
    "reviews",
    "revisions",
    "rules",
    "security_events",
    "shares",
    "team_slugs",
    "teams",
    "templates",
    "threads",
    "tokens",
    "updates",
    "versions",
];

pub struct Fixture {
    pub server: Server,
    pub team: TeamId,
    pub other_team: TeamId,
    /// The editor who created the data.
    pub ada: Person,
    /// D-1's first proposal.
    pub proposal: ProposalId,
    people: Vec<(Actor, Person, FixtureIds)>,
}

impl Fixture {
    pub async fn new(db: PgPool) -> Self {
        Self::on(Server::start(db).await).await
    }

    pub async fn on(server: Server) -> Self {
        let team = server.create_team(SLUG).await;
        // Uses the sample team's slug, so that loading the sample has to find another.
        let other_team = server.create_team("sample").await;
        let ada = server.create_member(team, "ada", Role::Editor).await;
        let (proposal, mut ids) = create_data(&server, team, &ada).await;
        let mut people = Vec::new();
        for who in Actor::SIGNED_IN.into_iter().chain(Actor::SPECIAL) {
            let name = format!("{who:?}").to_lowercase();
            let person = server.create_account(&name).await;
            if let Some(role) = who.role() {
                server.add_member(team, &person, role).await;
            }
            if who == Actor::Outsider {
                server.add_member(other_team, &person, Role::Admin).await;
            }
            if who == Actor::Operator {
                server.make_operator(&person).await;
            }
            if who == Actor::Viewer {
                ids.viewer = person.account.to_string();
            }
            people.push((who, person));
        }
        let mut fixture = Self { server, team, other_team, ada, proposal, people: Vec::new() };
        for (who, person) in people {
            let own = fixture.add_own_items(&person, &ids).await;
            fixture.people.push((who, person, own));
        }
        let kinds = "update accounts set kind = name where name in ('guest', 'machine')";
        fixture.run(sqlx::query(kinds)).await;
        // D-2's attachment has the id of its merged proposal.
        let attach = "insert into attachments (id, team, design, address, path, hash, bytes)
            select proposals.id, team, design, 'a.pdf', 'a.pdf', '', 'Kestrel paper'
            from proposals join designs on designs.id = design where designs.number = 2 and merged_version = 1";
        fixture.run(sqlx::query(attach)).await;
        fixture.run(sqlx::query("update accounts set suspended_at = now() where name = 'suspended'")).await;
        fixture
    }

    pub fn person(&self, who: Actor) -> &Person {
        &self.people.iter().find(|(one, ..)| *one == who).unwrap_or_else(|| panic!("{who:?} is nobody")).1
    }

    /// Returns the ids that a caller requests. An anonymous caller uses the admin's.
    pub fn ids(&self, who: Actor) -> &FixtureIds {
        let who = if who == Actor::Anonymous { Actor::Admin } else { who };
        &self.people.iter().find(|(one, ..)| *one == who).unwrap_or_else(|| panic!("{who:?} is nobody")).2
    }

    /// Returns a browser with a new session for the caller.
    pub async fn browser(&self, who: Actor) -> Browser {
        if who == Actor::Anonymous { self.server.browser() } else { self.server.signed_in_browser(self.person(who).account).await }
    }

    /// Returns a browser with an admin's company session, which its provider has not confirmed in time.
    pub async fn browser_with_old_proof(&self) -> Browser {
        let browser = self.browser(Actor::Admin).await;
        let lapse = "update sessions set provider = (select id from providers), proof_ends_at = now() - interval '1 minute'
                     where account = $1 and created_at = (select max(created_at) from sessions where account = $1)";
        self.run(sqlx::query(lapse).bind(self.person(Actor::Admin).account.0)).await;
        browser
    }

    /// Lets every person read the team.
    pub async fn open_team(&self) {
        self.person(Actor::Admin).rpc("teams/open", &[("team", SLUG), ("open", "true")]).await.assert_ok();
    }

    /// Creates a token for the caller's own team.
    pub async fn token(&self, who: Actor, scope: Scope) -> String {
        let team = if who == Actor::Outsider { self.other_team } else { self.team };
        self.server.create_token(self.person(who), team, scope).await
    }

    /// Returns the committed text of D-1's proposal.
    pub async fn text(&self) -> String {
        self.server.service.rooms().read(self.proposal).await.expect("a text").text
    }

    /// Returns the contents of each table, ignoring when a token was last used.
    pub async fn dump_tables(&self) -> Vec<(String, String)> {
        let rows = PROTECTED_TABLES.map(|table| {
            format!(
                "select '{table}', coalesce(jsonb_agg(to_jsonb({table}) - 'used_at' order by to_jsonb({table})::text), '[]')::text from {table}"
            )
        });
        sqlx::query_as(sqlx::AssertSqlSafe(rows.join(" union all ") + " order by 1")).fetch_all(&self.server.db).await.expect("a copy")
    }

    /// Restores removed members and their reviews.
    pub async fn restore(&self) {
        let roles = self.people.iter().map(|(who, person, _)| (person.account.0, who.role()));
        let leaver: Uuid = self.ids(Actor::Admin).leaver.parse().expect("an id");
        for (account, role) in roles.chain([(leaver, Some(Role::Viewer))]) {
            let Some(role) = role else { continue };
            let back = "insert into members (team, account, role, joined_at) values ($1, $2, $3, '2026-01-01') on conflict (team, account) do nothing";
            self.run(sqlx::query(back).bind(self.team.0).bind(account).bind(role.as_str())).await;
        }
        self.run(sqlx::query("update reviews set lapsed_at = null")).await;
    }

    /// Adds a thread, two drafts, a comment and a review for a person. Ignores their role, since they could have had another before.
    async fn add_own_items(&self, person: &Person, ids: &FixtureIds) -> FixtureIds {
        let (thread, drafts, comment, review) = (fresh_id(), [fresh_id(), fresh_id()], fresh_id(), fresh_id());
        let account = person.account.0;
        let add = "insert into threads (id, team, design, proposal, origin, kind, created_by, created_at)
                   select $1, team, design, proposal, origin, kind, $2, created_at from threads where id = $3::uuid";
        self.run(sqlx::query(add).bind(thread).bind(account).bind(&ids.thread)).await;
        let add = "insert into comments (id, thread, author, body, created_at) values ($1, $2, $3, 'Kestrels, too.', now())";
        self.run(sqlx::query(add).bind(fresh_id()).bind(thread).bind(account)).await;
        let add = "insert into comments (id, thread, author, body, created_at) values ($1, $2::uuid, $3, 'Kestrels?', now())";
        self.run(sqlx::query(add).bind(comment).bind(&ids.thread).bind(account)).await;
        let add = "insert into drafts (id, proposal, account, kind, quote, quote_before, quote_after, body, created_at)
                   select unnest($1), $2, $3, 'nit', '', '', '', 'Which kestrels?', now()";
        self.run(sqlx::query(add).bind(drafts).bind(self.proposal.0).bind(account)).await;
        let add = "insert into reviews (id, proposal, revision, account, verdict, at) values ($1, $2, 1, $3, 'comment', '2026-01-01')";
        self.run(sqlx::query(add).bind(review).bind(self.proposal.0).bind(account)).await;
        FixtureIds {
            own_account: account.to_string(),
            own_thread: thread.to_string(),
            own_drafts: drafts.map(|draft| draft.to_string()),
            own_comment: comment.to_string(),
            own_review: review.to_string(),
            ..ids.clone()
        }
    }

    /// Changes the database directly, bypassing the server.
    pub async fn run(&self, statement: sqlx::query::Query<'_, sqlx::Postgres, PgArguments>) {
        statement.execute(&self.server.db).await.expect("a change");
    }
}

impl Actor {
    pub fn role(self) -> Option<Role> {
        match self {
            Self::Anonymous | Self::Outsider | Self::Operator | Self::Visitor | Self::Guest => None,
            Self::Viewer => Some(Role::Viewer),
            Self::Commenter => Some(Role::Commenter),
            Self::Editor | Self::Machine => Some(Role::Editor),
            Self::Admin | Self::Suspended => Some(Role::Admin),
        }
    }
}
