//! What a design that came with an archive shows, and what it counts for.

use api::archives::ImportFile;
use api::decision_log::ListDecisionRows;
use api::designs::{BrowseDesigns, ListActiveDesigns, ListProposals, SetLabels};
use api::hand_over::SetDesignOwner;
use api::home::GetHome;
use api::proposals::{CloseProposal, ReopenProposal};
use api::search::SearchTeams;
use api::standing::GetStanding;
use model::account::Caller;
use model::decision_log::Week;
use model::origin::ImportFacts;
use model::proposal::ClosedAs;
use model::search::Incomplete;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::{SLUG, World, read};

const SENTENCE: &str = "Two tables drift apart.";

/// Imports D-1 to D-5, as Di.
async fn import_archive(world: &World) {
    sqlx::query("update accounts set email_confirmed_at = now()").execute(&world.db).await.unwrap();
    let known = json!([{ "name": "A. Lovelace", "email": world.ada.email }, { "name": "Bo" }]);
    let files = [
        ("accepted", json!("2017-06-30"), known),
        ("implemented", Value::Null, json!([])),
        ("rejected", json!("2019"), json!([{ "name": "Owen" }])),
        ("deferred", Value::Null, json!([])),
        ("proposed", json!("2018-03"), json!([{ "name": "Owen" }])),
    ];
    for (state, date, authors) in files {
        let file = json!({
            "team": SLUG, "path": format!("{state}.md"), "fingerprint": state, "title": format!("Ledger {state}"), "state": state,
            "text": format!("# Ledger\n\nStatus: {state}\n\n## Summary\n\n{SENTENCE} We want one.\n"), "date": date, "authors": authors,
        });
        world.service.call(&world.di, read::<ImportFile>(file).unwrap()).await.unwrap();
    }
    // An import's own indexing once moved its drafts to the top.
    sqlx::query("update designs set changed_at = imported_at where version = 0").execute(&world.db).await.unwrap();
    index(world).await;
}

async fn index(world: &World) {
    while world.service.rank_due_designs().await.unwrap() > 0 {}
}

async fn facts(world: &World, number: i32) -> ImportFacts {
    world.service.call(&world.vi, GetStanding { team: SLUG.into(), number }).await.unwrap().imported.unwrap()
}

async fn home_rows(world: &World, who: &Caller) -> usize {
    let mine = world.service.call(who, GetHome { all_teams: false, rows: 0 }).await.unwrap();
    mine.rows.len() + world.service.call(who, GetHome { all_teams: true, rows: 0 }).await.unwrap().rows.len()
}

async fn by_activity(world: &World) -> Vec<i32> {
    sqlx::query_scalar("select number from designs order by active_at desc, number").fetch_all(&world.db).await.unwrap()
}

#[testkit::test]
async fn an_imported_design_shows_its_own_author_date_and_first_sentence(db: PgPool) {
    let world = World::new(db).await;
    import_archive(&world).await;
    let ids: Vec<_> = facts(&world, 1).await.authors.iter().map(|author| author.id).collect();
    assert_eq!(ids, [Some(world.ada.account), None], "a name alone matches no account");

    let list = world.service.call(&world.vi, ListDecisionRows { team: Some(SLUG.into()), ..ListDecisionRows::default() }).await.unwrap();
    let rows = list.page.items;
    assert!(rows.iter().all(|row| row.summary_html == SENTENCE && row.at.is_none()), "{rows:#?}");
    let mut shown: Vec<_> = rows.iter().map(|row| (row.from_html.as_str(), row.dated.as_deref())).collect();
    shown[2..].sort_unstable();
    assert_eq!(shown, [("D-3 · Owen", Some("2019")), ("D-1 · Ada and Bo", Some("30 Jun 2017")), ("D-2", None), ("D-4", None)]);

    let search = read::<SearchTeams>(json!({ "teams": [SLUG], "query": "ledger" })).unwrap();
    let found = world.service.call(&world.vi, search).await.unwrap();
    assert_eq!(found.items.iter().map(|result| result.detail_html.as_str()).collect::<Vec<_>>(), [SENTENCE; 5]);

    let decisions = async || {
        let request = read::<ListDecisionRows>(json!({ "team": SLUG, "search": "anything" })).unwrap();
        world.service.call(&world.vi, request).await.unwrap().incomplete
    };
    assert_eq!(decisions().await, None);
    sqlx::query("delete from search_texts").execute(&world.db).await.unwrap();
    assert_eq!(decisions().await, Incomplete::indexing(5), "the list of decisions searches these sentences");
}

#[testkit::test]
async fn the_chart_counts_no_imported_decision(db: PgPool) {
    let world = World::new(db).await;
    import_archive(&world).await;
    for _ in 0..5 {
        let close = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(world.draft_proposal().await, "No.") };
        world.service.call(&world.ada, close).await.unwrap();
    }
    let list = world.service.call(&world.di, ListDecisionRows::default()).await.unwrap();
    assert_eq!((list.total, list.chart.unwrap().weeks.iter().map(Week::total).sum::<u32>()), (9, 5));
}

#[testkit::test]
async fn an_import_is_no_activity_until_somebody_writes(db: PgPool) {
    let world = World::new(db).await;
    import_archive(&world).await;
    assert_eq!(by_activity(&world).await, [3, 5, 1, 2, 4]);
    let active = world.service.call(&world.vi, ListActiveDesigns { team: SLUG.into() }).await.unwrap();
    assert_eq!(active.iter().map(|design| design.number).collect::<Vec<_>>(), [3, 5, 1, 4, 2]);
    for who in [&world.di, &world.ada, &world.vi] {
        let me = world.service.get_me(who).await.unwrap();
        assert_eq!((home_rows(&world, who).await, me.waiting, me.recent.len()), (0, 0, 0), "{}", who.name);
    }
    let told: i64 = sqlx::query_scalar("select count(*) from inbox").fetch_one(&world.db).await.unwrap();
    assert_eq!(told, 0);

    let draft = world.service.call(&world.ada, ListProposals { team: SLUG.into(), number: 5, after: None }).await.unwrap().items[0].id;
    world.write(&world.ada, draft, "More words.").await;
    assert_eq!(home_rows(&world, &world.ada).await, 2);
    world.send(draft).await.unwrap();
    assert_eq!((by_activity(&world).await[0], facts(&world, 5).await.is_untouched), (5, false));
}

#[testkit::test]
async fn an_import_is_mine_for_its_authors_and_a_chosen_owner_but_never_for_the_importer(db: PgPool) {
    let world = World::new(db).await;
    import_archive(&world).await;
    world.service.call(&world.di, SetLabels { team: SLUG.into(), number: 1, labels: vec!["money".into()] }).await.unwrap();
    sqlx::query("update designs set changed_at = imported_at + interval '1 day'").execute(&world.db).await.unwrap();
    world.service.call(&world.di, SetDesignOwner { team: SLUG.into(), number: 2, email: world.cy.email.clone() }).await.unwrap();
    index(&world).await;
    for (who, expected) in [(&world.ada, &["D-1"][..]), (&world.cy, &["D-2"]), (&world.di, &[])] {
        for search in ["", "ledger"] {
            let browse = read::<BrowseDesigns>(json!({ "team": SLUG, "query": { "filter": { "mine": true, "search": search } } })).unwrap();
            let rows = world.service.call(who, browse).await.unwrap().page.items;
            assert_eq!(rows.iter().map(|row| &row.from[..3]).collect::<Vec<_>>(), expected, "{} {search}", who.name);
        }
    }
}

#[testkit::test]
async fn a_person_who_closes_an_import_again_gives_a_reason_even_in_the_words_of_the_import(db: PgPool) {
    let world = World::new(db).await;
    import_archive(&world).await;
    let closing = async || {
        let decisions = world.service.call(&world.vi, GetStanding { team: SLUG.into(), number: 3 }).await.unwrap();
        (decisions.standing.line(), decisions.refusal.unwrap())
    };
    let (line, refusal) = closing().await;
    assert_eq!((line.as_str(), refusal.imported), ("", true));

    let proposal = world.service.call(&world.di, ListProposals { team: SLUG.into(), number: 3, after: None }).await.unwrap().items[0].id;
    world.service.call(&world.di, ReopenProposal { proposal }).await.unwrap();
    let close = CloseProposal { closed_as: Some(refusal.closed_as), ..CloseProposal::new(proposal, &refusal.reason) };
    world.service.call(&world.di, close).await.unwrap();
    let (line, refusal) = closing().await;
    assert_eq!((line.as_str(), refusal.imported), ("Imported from rejected.md.", false));
}
