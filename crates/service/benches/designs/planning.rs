//! How long PostgreSQL plans and executes a mix of everyday requests. The server must have `pg_stat_statements` in `shared_preload_libraries`.

use api::home::GetHome;
use api::proposals::{GetOutline, ReadProposal, RefreshProposal, SendForReview};
use api::threads::{CommentOnQuote, Reply, ResolveThread};
use model::account::Caller;
use model::revision::ComparisonSide::Live;
use service::DesignImport;
use service::Service;
use sqlx::PgPool;
use sqlx::postgres::PgPoolOptions;
use testkit::lists::list_designs;

use crate::fill::SLUG;
use crate::{list_queries, new_service};

/// PostgreSQL plans a statement five times before it considers keeping a plan.
const WARM_UP: usize = 12;
const ROUNDS: u16 = 10;

pub async fn measure(db: &PgPool, caller: &Caller) {
    sqlx::query("create extension pg_stat_statements").execute(db).await.expect("the extension");
    for (statements, mode) in [(100, "auto"), (1000, "auto"), (1000, "force_generic_plan")] {
        let settings = [("plan_cache_mode", mode), ("jit", "off"), ("pg_stat_statements.track_planning", "on")];
        let options = db.connect_options().as_ref().clone().statement_cache_capacity(statements).options(settings);
        let pool = PgPoolOptions::new().max_connections(4).connect_lazy_with(options);
        let service = new_service(&pool);
        for round in 0..WARM_UP + usize::from(ROUNDS) {
            if round == WARM_UP {
                sqlx::query("select pg_stat_statements_reset()").execute(db).await.expect("a reset");
            }
            review_a_design(&service, caller).await;
        }
        let totals = "select sum(total_plan_time) / $1, sum(total_exec_time) / $1, count(*) from pg_stat_statements";
        let (plan, run, count): (f64, f64, i64) = sqlx::query_as(totals).bind(f64::from(ROUNDS)).fetch_one(db).await.expect("totals");
        println!("cache of {statements}, {mode}: a round of {count} statements is planned in {plan:.0} ms and executed in {run:.0} ms");
        service.rooms().shutdown().await;
    }
}

async fn review_a_design(service: &Service, caller: &Caller) {
    service.call(caller, GetHome { all_teams: false, rows: 0 }).await.expect("Home");
    for (_, filter) in list_queries().into_iter().take(3) {
        list_designs(service, caller, SLUG, filter).await.expect("a list");
    }
    let import = DesignImport { title: "Ledger".into(), markdown: b"# Ledger\n\nIt is written twice.\n".into(), restricted: false };
    let proposal = service.import_design(caller, SLUG, import).await.expect("a design").proposal;
    let send = SendForReview::new(proposal, vec![]);
    service.call(caller, send).await.expect("a revision");
    service.call(caller, ReadProposal { proposal, side: Live }).await.expect("a text");
    service.call(caller, GetOutline { proposal, from: None, to: Live }).await.expect("an outline");
    let refresh = async || service.call(caller, RefreshProposal { proposal, from: None, to: Some(Live), me: true }).await.expect("a page");
    let comment = CommentOnQuote { proposal, quote: "twice".into(), body: "Why?".into(), kind: None };
    let thread = service.call(caller, comment).await.expect("a thread");
    refresh().await;
    service.call(caller, Reply { id: None, thread, body: "For the audit.".into() }).await.expect("a reply");
    refresh().await;
    service.call(caller, ResolveThread { thread, resolved: true }).await.expect("a resolution");
    refresh().await;
}
