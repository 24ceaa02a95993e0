//! Latency benchmark for lists, filters and searches in a team of 10,000 designs, and for Home with 6,000 entries in the inbox (100 ms at
//! the 95th percentile each), and for the gate of a proposal with 50 reviewers and 500 threads (20 ms).
//!
//! `DATABASE_URL=postgres://… cargo bench -p service --bench designs` creates a temporary database on that server, fills it (about five
//! minutes), measures through the service and drops it. It does not use criterion, because the targets are percentiles, not means.

mod crowded;
mod fill;
mod planning;
mod ranked;

use std::time::{Duration, Instant};

use api::designs::BrowseDesigns;
use api::home::GetHome;
use api::reviews::GetGate;
use model::design::{DesignFilter, DesignState};
use model::listing::{ListQuery, Sort, StatusFilter};
use model::proposal::ProposalState;
use platform::clock::Clock;
use service::{Links, Passwords, Service, ServiceConfig};
use sqlx::PgPool;
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use testkit::lists::list_designs;
use tokio_util::task::TaskTracker;

/// How often each query runs.
const ROUNDS: usize = 100;

/// The latency target of a list at the 95th percentile.
const LIST_TARGET: Duration = Duration::from_millis(100);

/// The latency target of a gate at the 95th percentile.
const GATE_TARGET: Duration = Duration::from_millis(20);

/// The name of the temporary database.
const DATABASE: &str = "quorum_bench_designs";

#[tokio::main]
#[expect(clippy::disallowed_methods, reason = "a benchmark has no settings but this one")]
async fn main() {
    let url = std::env::var("DATABASE_URL").expect("DATABASE_URL, as postgres://user@host:port/database");
    let beside: PgConnectOptions = url.parse().expect("a PostgreSQL address");
    let maintenance = PgPool::connect_with(beside.clone()).await.expect("PostgreSQL answers");
    drop_database(&maintenance).await;
    sqlx::query(sqlx::AssertSqlSafe(format!("create database {DATABASE}"))).execute(&maintenance).await.expect("may create databases");
    let db = PgPoolOptions::new().max_connections(4).connect_with(beside.database(DATABASE)).await.expect("the new database");
    db::MIGRATIONS.run(&db).await.expect("the schema");
    let within_target = measure(&db).await;
    db.close().await;
    drop_database(&maintenance).await;
    assert!(within_target, "some answers take longer than they may");
}

async fn drop_database(maintenance: &PgPool) {
    let statement = sqlx::AssertSqlSafe(format!("drop database if exists {DATABASE} with (force)"));
    sqlx::query(statement).execute(maintenance).await.expect("the database can be removed");
}

/// Fills the database, runs all queries and prints their timings. Returns whether all met their targets.
async fn measure(db: &PgPool) -> bool {
    let began = Instant::now();
    let caller = fill::fill(db).await;
    println!("{} designs and {} comments filled in {:.0?}", fill::DESIGNS, fill::COMMENTS, began.elapsed());
    if std::env::args().any(|argument| argument == "planning") {
        planning::measure(db, &caller).await;
        return true;
    }
    let service = new_service(db);
    ranked::build_index(db, &service).await;
    let mut within_target = true;
    println!("{:<42} {:>9} {:>9} {:>9} {:>6}", "question", "p50", "p95", "max", "lines");
    for (question, filter) in list_queries() {
        // A new service each time, because all rounds together exceed one account's limit on searches.
        let service = new_service(db);
        let list = async || list_designs(&service, &caller, fill::SLUG, filter.clone()).await.expect("an answer").items.len();
        within_target &= time_query(&question, LIST_TARGET, list).await;
    }
    within_target &= time_team_page(&service, &caller).await;
    for (question, all_teams) in [("home: mine", false), ("home: all my teams", true)] {
        let home = async || service.call(&caller, GetHome { all_teams, rows: 0 }).await.expect("an answer").rows.len();
        within_target &= time_query(question, LIST_TARGET, home).await;
    }
    // A new service remembers no gate.
    let first_visit = async || {
        let service = new_service(db);
        service.call(&caller, GetHome { all_teams: false, rows: 0 }).await.expect("an answer").rows.len()
    };
    within_target &= time_query("home: first visit in a minute", LIST_TARGET, first_visit).await;
    within_target &=
        time_query("what every page says waits", LIST_TARGET, async || service.get_me(&caller).await.expect("an answer").waiting as usize)
            .await;
    within_target &= ranked::measure(db, &caller).await;
    let (author, proposal) = crowded::create(db, &service).await;
    let gate = async || service.call(&author, GetGate { proposal }).await.expect("a gate").requirements.len();
    within_target & time_query("gate, 50 reviewers and 500 threads", GATE_TARGET, gate).await
}

fn new_service(db: &PgPool) -> Service {
    let config = ServiceConfig {
        links: Links::new("http://127.0.0.1:3000".parse().expect("an address")),
        mail: None,
        set_up_code: None,
        passwords: Passwords::default(),
        tasks: TaskTracker::default(),
    };
    Service::new(db.clone(), Clock::system(), config)
}

/// Runs a query repeatedly, prints its timings and returns whether it met the target.
async fn time_query(question: &str, target: Duration, ask: impl AsyncFn() -> usize) -> bool {
    let mut took = Vec::with_capacity(ROUNDS);
    let mut lines = 0;
    for _ in 0..ROUNDS {
        let asked = Instant::now();
        lines = ask().await;
        took.push(asked.elapsed());
    }
    took.sort_unstable();
    let [p50, p95, max] = [ROUNDS / 2, ROUNDS * 95 / 100, ROUNDS - 1].map(|place| took[place]);
    println!("{question:<42} {p50:>9.1?} {p95:>9.1?} {max:>9.1?} {lines:>6}");
    p95 <= target
}

/// Returns typical list queries, both cheap and expensive.
fn list_queries() -> Vec<(String, DesignFilter)> {
    let none = DesignFilter::default;
    let search = |words: &str| (format!("search “{words}”"), DesignFilter { search: words.into(), ..none() });
    vec![
        ("all".into(), none()),
        ("state accepted".into(), DesignFilter { state: Some(DesignState::Accepted), ..none() }),
        ("newest proposal in review".into(), DesignFilter { proposal: Some(ProposalState::InReview), ..none() }),
        ("mine".into(), DesignFilter { mine: true, ..none() }),
        ("archived".into(), DesignFilter { archived: true, ..none() }),
        search("l"),
        search("le"),
        search("led"),
        search("ledger"),
        search("the"),
        search("the service"),
        search(&fill::word(5_900)),
        search(&format!("{} {}", fill::word(40), fill::word(300))),
        search(fill::OBJECTION),
        search("qqqq"),
        ("search “the”, in review".into(), DesignFilter { search: "the".into(), proposal: Some(ProposalState::InReview), ..none() }),
    ]
}

async fn time_team_page(service: &Service, caller: &model::account::Caller) -> bool {
    let sorted = Sort::ALL.map(|sort| (sort.label(), ListQuery { sort: Some(sort), ..ListQuery::default() }));
    let filtered = StatusFilter::ALL.map(|status| (status.label(), ListQuery { status: Some(status), ..ListQuery::default() }));
    let mut within_target = true;
    for (name, query) in sorted.into_iter().chain(filtered) {
        let request = BrowseDesigns { team: fill::SLUG.into(), query };
        let page = async || service.call(caller, request.clone()).await.expect("an answer").page.items.len();
        within_target &= time_query(&format!("team page: {name}"), LIST_TARGET, page).await;
    }
    within_target
}
