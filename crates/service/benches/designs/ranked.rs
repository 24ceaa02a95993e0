//! Ranked search and related designs, on the same designs as the search for every word.

use std::time::Instant;

use api::designs::BrowseDesigns;
use api::search::{ListRelatedDesigns, SearchTeams};
use model::account::Caller;
use model::design::DesignFilter;
use model::listing::ListQuery;
use service::{DesignImport, Service};
use sqlx::PgPool;

use crate::fill::{self, SLUG, word};
use crate::{LIST_TARGET, list_queries, new_service, time_query};

/// Builds the index as after an upgrade.
pub async fn build_index(db: &PgPool, service: &Service) {
    sqlx::query("truncate search_queue").execute(db).await.expect("an empty queue");
    let began = Instant::now();
    while service.rank_due_designs().await.expect("a round of indexing") > 0 {}
    let took = began.elapsed();
    sqlx::query("vacuum analyze").execute(db).await.expect("statistics");
    let size = "select pg_size_pretty(sum(pg_total_relation_size(name::regclass)))
        from unnest(array['search_postings', 'search_texts', 'search_remarks']) as name";
    let size: String = sqlx::query_scalar(size).fetch_one(db).await.expect("a size");
    println!("the search index of {size} was built in {took:.0?}");
}

/// Prints the timings, and returns whether all met their targets.
pub async fn measure(db: &PgPool, caller: &Caller) -> bool {
    let mut within_target = true;
    let searches = list_queries().into_iter().filter(|(_, filter)| !filter.search.is_empty());
    let searches = searches.map(|(question, filter)| (question.replacen("search ", "", 1), filter));
    let questions = questions().map(|(name, search)| (name.to_owned(), DesignFilter { search, ..DesignFilter::default() }));
    for (question, filter) in searches.chain(questions).collect::<Vec<_>>() {
        let service = new_service(db);
        let list = async || {
            let query = ListQuery { filter: filter.clone(), ..ListQuery::default() };
            service.call(caller, BrowseDesigns { team: SLUG.into(), query }).await.expect("an answer").page.items.len()
        };
        within_target &= time_query(&format!("ranked {question}"), LIST_TARGET, list).await;
        if filter.proposal.is_none() {
            let palette = async || {
                let search = SearchTeams { teams: vec![SLUG.into()], query: filter.search.clone(), exact: false };
                service.call(caller, search).await.expect("an answer").items.len()
            };
            within_target &= time_query(&format!("palette {question}"), LIST_TARGET, palette).await;
        }
    }
    let numbered = "update teams set next_design = (select max(number) + 1 from designs) where slug = $1";
    sqlx::query(numbered).bind(SLUG).execute(db).await.expect("a number for the draft");
    let service = new_service(db);
    let import = DesignImport { title: format!("{} {}", word(70), word(900)), markdown: fill::draft().into_bytes(), restricted: false };
    let proposal = service.import_design(caller, SLUG, import).await.expect("a draft").proposal;
    let related = async || service.call(caller, ListRelatedDesigns { proposal }).await.expect("an answer").items.len();
    within_target & time_query("decided before", LIST_TARGET * 3 / 2, related).await
}

/// Returns what only ranked search can answer, each with its name.
fn questions() -> [(&'static str, String); 5] {
    [
        ("a question", format!("why did we {} the {} of {}", word(120), word(800), word(2_500))),
        ("a long question", format!("how does the service {} a {} {} when the database is {}", word(9), word(60), word(450), word(4_000))),
        ("a mistyped question", format!("what is the {} of an objectoin", word(700))),
        ("a common phrase", "\"the service\"".to_owned()),
        ("a rare phrase", format!("\"{} {}\"", word(40), word(300))),
    ]
}
