//! Ranked search: what a query finds, and how its rows read.

use api::designs::answers::DesignListing;
use api::designs::{ArchiveDesign, BrowseDesigns, QueryDesigns};
use api::proposals::{CloseProposal, MergeProposal};
use api::search::SearchTeams;
use model::design::{DesignFilter, DesignState};
use model::ids::ProposalId;
use model::listing::{ListQuery, Listing};
use model::proposal::ClosedAs;
use model::review::Verdict;
use model::search::{SearchResult, SearchResults};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::json;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field, read};

mod backlog;
mod incomplete;
mod index;
mod related;
mod restricted;

async fn draft(world: &World, title: &str, text: &str) -> ProposalId {
    let import = DesignImport { title: title.into(), markdown: text.into(), restricted: false };
    world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal
}

async fn accept(world: &World, proposal: ProposalId, summary: &str) {
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal { summary: summary.into(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
}

async fn reject(world: &World, proposal: ProposalId, reason: &str) {
    let close = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(proposal, reason) };
    world.service.call(&world.ada, close).await.unwrap();
}

/// Searches in the palette, which shows six rows.
fn request(typed: &str) -> SearchTeams {
    SearchTeams { teams: vec![SLUG.into()], query: typed.into(), exact: false }
}

/// Searches on the team's page, as the viewer.
async fn browse(world: &World, typed: &str, filter: DesignFilter) -> Listing {
    let query = ListQuery { filter: DesignFilter { search: typed.into(), ..filter }, ..ListQuery::default() };
    world.service.call(&world.vi, BrowseDesigns { team: SLUG.into(), query }).await.unwrap()
}

/// Returns the design's number in each row of the team's page.
pub fn row_numbers(listing: &Listing) -> Vec<i32> {
    let number = |from: &str| from.strip_prefix("D-")?.split(' ').next()?.parse().ok();
    listing.page.items.iter().map(|row| number(&row.from).expect("a row names its design")).collect()
}

async fn search(world: &World, typed: &str) -> SearchResults {
    world.service.call(&world.vi, request(typed)).await.unwrap()
}

async fn numbers(world: &World, typed: &str) -> Vec<i32> {
    search(world, typed).await.items.iter().map(|row| row.design.number).collect()
}

async fn first(world: &World, typed: &str) -> SearchResult {
    search(world, typed).await.items.into_iter().next().unwrap_or_else(|| panic!("nothing has {typed}"))
}

const LIBRARY: [(&str, &str); 10] = [
    ("Retry declined cards", "We stopped the overnight retry. The gateway at 10.42.7.19 is written in C++, after RFC 2394."),
    ("Card vault", "The vault is written in C and C#. It listens on 10.42.7.190 and 19.7.42.10. RFC 7 has 2394 lines; see D-1."),
    ("Dead letters", "A message goes to the dead letter queue. Configuration and deployment are manual. To be or not to be."),
    ("Queues", "A letter about the queue: dead workers leave a dead queue, and a letter stays in the queue."),
    ("Bestellungen", "Die Zahlungsdienste prüfen Bestellungen in der Straße. Платежи обрабатываются ночью."),
    ("订单", "订单服务使用消息队列保存数据。使用Redis集群"),
    ("通知", "消息很多，队列很长，息队。"),
    ("注文", "注文サービスはメッセージキューにデータを保存します。ระบบใช้คิวข้อความ 데이터베이스에"),
    ("Links", "<!-- Prompt: Name the walrus. -->\n\nSee [the ticket](https://example.org/thimble) for v1.29 of `max_poll_records`."),
    ("Limits", "The max is the poll of records, and records poll the max. IT owns this."),
];

/// Each query with the designs that it finds, in order.
const QUERIES: [(&str, &[i32]); 42] = [
    ("why did we stop retrying declined cards overnight?", &[1, 2]),
    ("what about the vault and the walrus", &[2]),
    ("C++", &[1]),
    ("c#", &[2]),
    ("10.42.7.19", &[1]),
    ("10.42", &[1, 2]),
    ("RFC 2394", &[1, 2]),
    ("1.29", &[9]),
    ("D-1", &[1, 2]),
    ("d2", &[2]),
    ("D-7", &[7]),
    ("vault of d-1", &[1, 2]),
    ("\"dead letter queue\"", &[3]),
    ("“letter queue” workers", &[3]),
    ("\"queue letter\"", &[]),
    ("\"dead letters queue\"", &[]),
    ("\"to be or not\"", &[3]),
    ("\"vault", &[2]),
    ("max_poll_records", &[9, 10]),
    ("does IT do that", &[10, 2]),
    ("v", &[2]),
    ("ga", &[1]),
    ("retryi", &[1]),
    ("configurat", &[3]),
    ("deploym", &[3]),
    ("gatew overn", &[1]),
    ("zahlung ", &[5]),
    ("bestellung strasse", &[5]),
    ("prufen", &[5]),
    ("платеж", &[5]),
    ("消息队列", &[6, 7]),
    ("“消息队列”", &[6]),
    ("群", &[6]),
    ("redis集群", &[6]),
    ("队消", &[]),
    ("キュー", &[8]),
    ("ข้อความ", &[8]),
    ("베이스", &[8]),
    ("thimble", &[9]),
    ("walrus", &[]),
    ("&|! ':* \"\"", &[]),
    ("", &[]),
];

async fn library(db: PgPool) -> World {
    let world = World::new(db).await;
    for (title, text) in LIBRARY {
        draft(&world, title, text).await;
    }
    world
}

#[testkit::test]
async fn a_query_finds_what_it_says(db: PgPool) {
    let (world, mut wrong) = (library(db).await, Vec::new());
    for (typed, expected) in QUERIES {
        let results = search(&world, typed).await;
        let found: Vec<i32> = results.items.iter().map(|row| row.design.number).collect();
        if found != expected || results.total as usize != expected.len() || !results.corrections.is_empty() {
            wrong.push(format!("{typed}: {found:?} of {}, {:?}", results.total, results.corrections));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[testkit::test]
async fn a_word_that_nothing_has_is_corrected_unless_that_is_switched_off(db: PgPool) {
    let world = library(db).await;
    let slips = [
        ("overnihgt", "overnight"),
        ("gatewy", "gateway"),
        ("Messsage", "message"),
        ("workars", "workers"),
        ("caults", ""),
        ("vaulk", ""),
        ("vaulr", "vault"),
        ("lettring", ""),
    ];
    for (typed, used) in slips {
        let results = search(&world, &format!("{typed} ")).await;
        let corrections: Vec<_> = results.corrections.iter().map(|one| (one.typed.as_str(), one.used.as_str())).collect();
        assert_eq!(corrections, Vec::from_iter((!used.is_empty()).then_some((typed, used))));
        assert_eq!(results.items.is_empty(), used.is_empty(), "{typed}");
    }
    let exact = world.service.call(&world.vi, SearchTeams { exact: true, ..request("gateway overnihgt") }).await.unwrap();
    assert_eq!((exact.corrections.len(), &exact.items[0].missing[..]), (0, &["overnihgt".to_owned()][..]));
    assert_eq!(search(&world, "\"overnihgt\"").await, SearchResults::default());
}

#[testkit::test]
async fn any_text_and_any_query_give_rows_whose_only_markup_is_marks(db: PgPool) {
    const PIECES: [&str; 24] = [
        " ",
        " ",
        "\n\n",
        "# ",
        "* ",
        "|",
        "`",
        "<b>",
        "&",
        "\"",
        "“",
        "[a](#b)",
        "C++",
        "v1.",
        "007",
        ".",
        "-",
        "é",
        "e\u{301}",
        "İß",
        "消息",
        "ข้อ",
        "💡",
        "retrying",
    ];
    let (world, mut random) = (World::new(db).await, StdRng::seed_from_u64(1));
    let mut words = |count| (0..count).map(|_| PIECES[random.random_range(0..PIECES.len())]).collect::<String>();
    for _ in 0..4 {
        draft(&world, "Odd", &words(400)).await;
    }
    let mut marks = 0;
    for _ in 0..60 {
        for row in search(&world, &words(5)).await.items {
            let html = row.title_html + &row.detail_html;
            marks += html.matches("<mark>").count();
            assert_eq!(html.matches("<mark>").count(), html.matches("</mark>").count());
            assert!(!html.replace("<mark>", "").replace("</mark>", "").contains(['<', '>', '"']), "{html}");
        }
    }
    assert!(marks > 60, "{marks}");
}

const CONTENTS: &str = "# Refunds\n\n* [Slow banks](#slow-banks)\n\n1. Slow banks\n\n## Goals\n\nBanks pay <i>fees</i> & `<b>`.\n\n\
    ## Slow banks\n\nA slow bank answers after a day.\n";

#[testkit::test]
async fn a_row_shows_the_decision_or_else_the_passage_and_what_is_missing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, "Refunds <now>", CONTENTS).await;
    let row = first(&world, "refund from slow banks in Norway").await;
    assert_eq!(row.title_html, "<mark>Refunds</mark> &lt;now&gt;");
    assert_eq!(row.detail_html, "<mark>Slow</mark> <mark>banks</mark>: A <mark>slow</mark> <mark>bank</mark> answers after a day.");
    assert_eq!(row.link, "/teams/payments/designs/1/proposals/1/read?text=live#found=slow+bank&near=A+slow+bank+answers+after+a+day");
    assert_eq!(row.missing, ["Norway"]);
    let section = first(&world, "goals").await;
    assert_eq!(section.detail_html, "<mark>Goals</mark>: Banks pay fees &amp; &lt;b&gt;.");
    assert!(section.link.ends_with("#found=Goals&near=Goals"), "{}", section.link);
    assert_eq!(first(&world, "D-1 goals").await.link, "/teams/payments/designs/1");
    assert_eq!(first(&world, "fees").await.detail_html, "Goals: Banks pay <mark>fees</mark> &amp; &lt;b&gt;.");

    accept(&world, proposal, "We *refund* at once.").await;
    let row = first(&world, "refunds").await;
    assert_eq!((&*row.detail_html, &*row.link), ("We <mark>refund</mark> at once.", "/teams/payments/designs/1"));
    let row = first(&world, "\"after a day\"").await;
    assert_eq!(row.detail_html, "Slow banks: A slow bank answers <mark>after a day</mark>.");
    assert_eq!(row.link, "/teams/payments/designs/1#found=after+a+day&near=A+slow+bank+answers+after+a+day");
    assert_eq!(row.decision.as_deref(), Some("We refund at once."));
}

#[testkit::test]
async fn results_are_filtered_and_paged_and_the_palette_covers_the_teams_that_one_can_read(db: PgPool) {
    let world = World::new(db).await;
    let queues = "insert into designs (id, team, number, title, created_at, changed_at)
        select gen_random_uuid(), id, n, 'Queue', now(), now() from teams, generate_series(1, 23) as n";
    sqlx::query(queues).execute(&world.db).await.unwrap();
    while world.service.rank_due_designs().await.unwrap() > 0 {}
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 23, archived: true }).await.unwrap();
    let filtered = async |filter: DesignFilter| {
        let listing = browse(&world, "queue", filter).await;
        (row_numbers(&listing), listing.total, listing.page.next)
    };
    let (listed, total, after) = filtered(DesignFilter::default()).await;
    assert_eq!((listed, total), ((3..=22).rev().collect(), 22));
    assert_eq!(filtered(DesignFilter { after, ..DesignFilter::default() }).await, (vec![2, 1], 22, None));
    assert_eq!(filtered(DesignFilter { archived: true, ..DesignFilter::default() }).await.0, [23]);
    assert_eq!(filtered(DesignFilter { state: Some(DesignState::Accepted), ..DesignFilter::default() }).await.1, 0);
    assert_eq!(filtered(DesignFilter { mine: true, ..DesignFilter::default() }).await.1, 0);

    let palette = || SearchTeams { teams: vec!["elsewhere".into(), SLUG.into(), "nowhere".into()], query: "queue".into(), exact: false };
    assert_eq!(json!(world.service.call(&world.vi, palette()).await.unwrap().teams), json!([{ "team": SLUG, "total": 22 }]));
    let join = "insert into members (team, account, role, joined_at) select id, $1, 'viewer', now() from teams where slug = 'elsewhere'";
    sqlx::query(join).bind(world.vi.account.0).execute(&world.db).await.unwrap();
    let results = world.service.call(&world.vi, palette()).await.unwrap();
    assert_eq!((results.items.len(), results.total, results.items[0].team.as_str()), (6, 45, "elsewhere"));
}

#[testkit::test]
async fn in_rest_search_needs_every_word_and_query_ranks(db: PgPool) {
    let world = library(db).await;
    let list = async |fields| world.service.call(&world.vi, read::<QueryDesigns>(fields).unwrap()).await;
    let by_search = list(json!({ "team": SLUG, "search": "vault walrus" })).await;
    assert!(matches!(by_search, Ok(DesignListing::Matched(page, None)) if page.items.is_empty()));
    let by_query = list(json!({ "team": SLUG, "query": "vault walrus" })).await;
    assert!(matches!(by_query, Ok(DesignListing::Ranked(results)) if results.total == 1));
    assert_eq!(invalid_field(list(json!({ "team": SLUG, "query": "a", "search": "b" })).await.map(drop)), "query");
}

#[testkit::test]
async fn an_item_is_left_out_as_a_table_of_contents_only_if_a_heading_has_all_of_it(db: PgPool) {
    let world = World::new(db).await;
    let text = "# RFC 17\n\n- RFC 2394\n- 10.42.7.19\n- PostgreSQL 16\n- 99 Goals\n- Goals\n\n## 2024\n\n## PostgreSQL\n\n## 2.1 Goals\n";
    draft(&world, "Lists", text).await;
    for typed in ["2394", "10.42.7.19", "16", "99"] {
        assert_eq!(numbers(&world, typed).await, [1], "{typed}");
    }
    assert_eq!(render::plain_lines(text).iter().filter(|line| line.text.contains("Goals")).count(), 2);
}

#[testkit::test]
async fn a_phrase_is_found_behind_many_designs_that_only_seem_to_have_it(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Reliability", "Each team that runs a service writes an error budget plan in its first year.").await;
    let others = "insert into designs (id, team, number, title, created_at, changed_at)
        select gen_random_uuid(), $1, n, 'Error budget and budget plan', now(), now() from generate_series(2, 250) as n";
    sqlx::query(others).bind(world.team.0).execute(&world.db).await.unwrap();
    while world.service.rank_due_designs().await.unwrap() > 0 {}
    let results = search(&world, "\"error budget plan\"").await;
    assert_eq!((results.total, results.items[0].design.number), (1, 1));
}
