//! The test kit: a full server on its own port and the test's database, with people, browsers, API tokens and e-mail.

mod binary;
pub mod browser;
pub mod daemon;
pub mod mail;
pub mod mcp;
pub mod port;
pub mod yjs;

use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, OnceLock};

use axum::Router;
pub use binary::binary;
pub use browser::{Browser, TestResponse};
use bus::Bus;
use ipnet::IpNet;
use model::account::Caller;
use model::ids::{AccountId, TeamId};
use model::role::Role;
use model::team::{Invited, NewLink};
use model::token::Scope;
use platform::clock::{Clock, fresh_id};
use platform::public_url::PublicUrl;
use rooms::Limits;
use rust_embed::RustEmbed;
use server::web::assets::Site;
use server::web::router::router;
use server::web::state::AppState;
use service::{Integrations, Links, Passwords, PictureStorage, Service, ServiceConfig};
use sqlx::PgPool;
use time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::DropGuard;
use tokio_util::task::TaskTracker;

/// The password of every test account.
pub const PASSWORD: &str = "tulip anchor basil";
/// The first-run set-up code.
pub const SET_UP_CODE: &str = "ABCD-EFGH-IJKL-MNOP";

/// Fixture assets, laid out like a build's output.
#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/tests/site"]
pub struct TestSite;

/// Options for a test server.
#[derive(Default)]
pub struct ServerOptions {
    /// The public URL. Defaults to the listening address.
    pub public_url: Option<&'static str>,
    /// Networks whose X-Forwarded-For header is trusted.
    pub trusted_proxies: Vec<IpNet>,
    /// Whether e-mail is configured. It arrives in [`Server::mail`].
    pub mail: bool,
    /// Sends e-mail to a server of the test's own instead.
    pub mailer: Option<::mail::Mailer>,
    /// Where pictures are stored, and their quota.
    pub pictures: PictureStorage,
    /// The key and the client of connections. By default there is no key.
    pub integrations: Integrations,
    /// After how long a commit makes the process degraded.
    pub slow_commit: Option<std::time::Duration>,
}

/// A full server. Stops when the last clone is dropped.
#[derive(Clone)]
pub struct Server {
    /// `http://127.0.0.1:port`.
    pub url: String,
    /// The Origin header that its own pages send.
    pub origin: String,
    /// The use cases, for those that have no endpoint.
    pub service: Service,
    pub db: PgPool,
    pub mail: Option<mail::FakeSmtpServer>,
    router: Router,
    clock_offset: Arc<AtomicI64>,
    _stop: Arc<DropGuard>,
}

/// A signed-in account.
#[derive(Clone)]
pub struct Person {
    pub account: AccountId,
    pub name: String,
    pub email: String,
    pub browser: Browser,
}

impl Server {
    /// Starts a server with the default options.
    pub async fn start(db: PgPool) -> Self {
        Self::start_with(db, ServerOptions::default()).await
    }

    pub async fn start_with(db: PgPool, setup: ServerOptions) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let public: PublicUrl = setup.public_url.unwrap_or(&url).parse().expect("a public address");
        let mail = if setup.mail { Some(mail::FakeSmtpServer::start().await) } else { None };
        let clock_offset = Arc::new(AtomicI64::new(0));
        let people = ServiceConfig {
            links: Links::new(public.clone()),
            mail: mail.as_ref().map(mail::FakeSmtpServer::sender).or(setup.mailer),
            set_up_code: Some(SET_UP_CODE.into()),
            passwords: Passwords::default(),
            tasks: TaskTracker::new(),
        };
        // A busy machine must not count as a slow database. Tests of slow commits set their own limit.
        let limits = Limits { slow_commit: setup.slow_commit.unwrap_or(std::time::Duration::from_mins(1)), ..Limits::default() };
        let service = Service::with_limits(db.clone(), clock(clock_offset.clone()), people, limits, Bus::default())
            .with_pictures(setup.pictures)
            .with_integrations(setup.integrations);
        let origin = public.to_string();
        let doors = AppState::new(service.clone(), Site::embedded::<TestSite>(), public, setup.trusted_proxies);
        let stop = Arc::new(doors.stop.clone().drop_guard());
        let stopped = doors.stop.clone().cancelled_owned();
        let router = router(doors);
        let app = router.clone().into_make_service_with_connect_info::<std::net::SocketAddr>();
        tokio::spawn(axum::serve(listener, app).with_graceful_shutdown(stopped).into_future());
        Self { url, origin, service, db, mail, router, clock_offset, _stop: stop }
    }

    /// Returns every registered route, such as `/teams/{team}`. axum exposes them only in its `Debug` output.
    pub fn routes(&self) -> Vec<String> {
        let told = format!("{:?}", self.router);
        let (_, paths) = told.split_once("paths: {").expect("the paths of a router");
        // The pieces alternate between separator and path. A `}` in a separator ends the map.
        let mut pieces = paths.split('"');
        std::iter::from_fn(|| pieces.next().filter(|between| !between.contains('}')).and_then(|_| pieces.next()).map(str::to_owned))
            .collect()
    }

    /// Advances the server's clock.
    pub fn advance_clock(&self, time: Duration) {
        self.clock_offset.fetch_add(time.whole_seconds(), Ordering::SeqCst);
    }

    /// Returns a signed-out browser.
    pub fn browser(&self) -> Browser {
        Browser::new(&self.url, &self.origin)
    }

    pub async fn create_team(&self, slug: &str) -> TeamId {
        let id = TeamId(fresh_id());
        sqlx::query("insert into teams (id, slug, name, created_at) values ($1, $2, $3, now())")
            .bind(id.0)
            .bind(slug)
            .bind(format!("Team {slug}"))
            .execute(&self.db)
            .await
            .expect("a team");
        id
    }

    /// Creates a signed-in account (`<name>@example.org`) that belongs to no team.
    pub async fn create_account(&self, name: &str) -> Person {
        let (account, email) = (AccountId(fresh_id()), format!("{name}@example.org"));
        sqlx::query("insert into accounts (id, email, name, password_hash, created_at) values ($1, $2, $3, $4, now())")
            .bind(account.0)
            .bind(&email)
            .bind(name)
            .bind(password_hash().await)
            .execute(&self.db)
            .await
            .expect("an account");
        let browser = self.signed_in_browser(account).await;
        Person { account, name: name.into(), email, browser }
    }

    /// Creates a signed-in account with a role in a team.
    pub async fn create_member(&self, team: TeamId, name: &str, role: Role) -> Person {
        let person = self.create_account(name).await;
        self.add_member(team, &person, role).await;
        person
    }

    /// Adds a person to a team.
    pub async fn add_member(&self, team: TeamId, person: &Person, role: Role) {
        sqlx::query("insert into members (team, account, role, joined_at) values ($1, $2, $3, now())")
            .bind(team.0)
            .bind(person.account.0)
            .bind(role.as_str())
            .execute(&self.db)
            .await
            .expect("a member");
    }

    /// Makes a person the operator of the instance.
    pub async fn make_operator(&self, person: &Person) {
        sqlx::query("update accounts set operator = true where id = $1")
            .bind(person.account.0)
            .execute(&self.db)
            .await
            .expect("an operator");
    }

    /// Returns a new signed-in browser. Inserts the session directly, because checking a password takes a tenth of a second.
    pub async fn signed_in_browser(&self, account: AccountId) -> Browser {
        let id = tower_sessions::session::Id::default();
        sqlx::query(
            "insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at)
             values ($1, $2, 'test', '127.0.0.1', $3, $3, $3 + interval '14 days')",
        )
        .bind(service::session_key(id.0))
        .bind(account.0)
        .bind(self.service.clock().now())
        .execute(&self.db)
        .await
        .expect("a session");
        self.browser().with_cookie(&format!("quorum={id}"))
    }

    /// Creates an API token.
    pub async fn create_token(&self, person: &Person, team: TeamId, scope: Scope) -> String {
        self.service.issue_token(person.account, team, "test", scope, None).await.expect("a token")
    }

    /// Counts the rows of a table.
    pub async fn count_rows(&self, table: &'static str) -> i64 {
        sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select count(*) from {table}"))).fetch_one(&self.db).await.expect("a count")
    }
}

impl Person {
    /// Invites one address, or with an empty one anybody who has the link.
    pub async fn invite(&self, team: &str, email: &str, role: &str) -> NewLink {
        let mut invited: Vec<Invited> = self.rpc("teams/invite_people", &[("team", team), ("emails", email), ("role", role)]).await.json();
        let Invited { link, skipped, .. } = invited.remove(0);
        link.unwrap_or_else(|| panic!("{skipped:?}"))
    }

    pub fn caller(&self) -> Caller {
        Caller {
            account: self.account,
            name: self.name.clone(),
            email: self.email.clone(),
            operator: false,
            token: None,
            address: None,
            played_by: None,
        }
    }

    /// Calls an operation.
    pub async fn rpc(&self, function: &str, form: &[(&str, &str)]) -> TestResponse {
        self.browser.rpc(function, form).await
    }
}

fn clock(clock_offset: Arc<AtomicI64>) -> Clock {
    let system = Clock::system();
    Clock::from_fn(move || system.now() + Duration::seconds(clock_offset.load(Ordering::SeqCst)))
}

/// Returns the hash of [`PASSWORD`], which is computed once.
async fn password_hash() -> &'static str {
    static HASH: OnceLock<String> = OnceLock::new();
    if let Some(hash) = HASH.get() {
        return hash;
    }
    let hash = Passwords::default().hash(PASSWORD).await.expect("a hash");
    HASH.get_or_init(|| hash)
}

/// Returns a single-colour PNG.
pub fn picture(shade: u8) -> Vec<u8> {
    let mut bytes = std::io::Cursor::new(Vec::new());
    image::GrayImage::from_pixel(2, 1, image::Luma([shade])).write_to(&mut bytes, image::ImageFormat::Png).expect("a picture");
    bytes.into_inner()
}
