//! A search finds everything, or says that it may not have.

use std::ops::RangeInclusive;

use api::designs::QueryDesigns;
use api::designs::answers::DesignListing;
use api::search::{ListRelatedDesigns, SearchTeams};
use model::design::DesignFilter;
use model::search::{Incomplete, IncompleteReason};
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, World, read};

use super::related::{REFUNDS, related};
use super::{accept, browse, draft, request, search};

/// Copies a design with its entry and its postings, because indexing a thousand would take long.
async fn copy(world: &World, original: i32, numbers: RangeInclusive<i32>) {
    world.service.rank_due_designs().await.unwrap();
    let copy = "
        with made as (
            insert into designs (id, team, number, title, created_at, changed_at)
            select gen_random_uuid(), team, n, title, now(), now() from designs, generate_series($2, $3) as n where number = $1
            returning id, number
        ), entries as (
            insert into search_texts (design, team, number, length, norm, opening, texts, stems, digests)
            select made.id, team, made.number, length, norm, opening, texts, stems, digests from made, search_texts as old where old.number = $1
        )
        insert into search_postings (team, number, remark, neighbours, count, part, stem)
        select team, made.number, remark, neighbours, count, part, stem from made, search_postings as old where old.number = $1";
    sqlx::query(copy).bind(original).bind(numbers.start()).bind(numbers.end()).execute(&world.db).await.unwrap();
    sqlx::query("delete from search_queue").execute(&world.db).await.unwrap();
}

/// Returns the designs of each page of the search for every word, with what it says of itself.
async fn every_word(world: &World, typed: &str) -> Vec<(Vec<i32>, Option<Incomplete>)> {
    let (mut pages, mut after) = (Vec::new(), None::<String>);
    loop {
        let request = read::<QueryDesigns>(json!({ "team": SLUG, "search": typed, "after": after })).unwrap();
        let Ok(DesignListing::Matched(page, incomplete)) = world.service.call(&world.vi, request).await else { panic!("it is no search") };
        pages.push((page.items.iter().map(|design| design.number).collect(), incomplete));
        after = page.next;
        if after.is_none() {
            return pages;
        }
    }
}

#[track_caller]
fn assert_limit(incomplete: Option<&Incomplete>, words: &str) {
    assert!(incomplete.is_some_and(|one| one.reason == IncompleteReason::Limit && one.message.contains(words)), "{incomplete:?}");
}

#[testkit::test]
async fn a_word_in_thousands_of_sections_finds_all_of_its_designs(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Plan", &"## Part\n\nA queue.\n\n".repeat(12)).await;
    copy(&world, 1, 2..=354).await;
    let pages = every_word(&world, "queue").await;
    assert!(pages.iter().all(|(_, incomplete)| incomplete.is_none()));
    assert_eq!(pages.into_iter().flat_map(|(numbers, _)| numbers).collect::<Vec<_>>(), (1..=354).rev().collect::<Vec<_>>());
}

#[testkit::test]
async fn a_phrase_is_found_among_hundreds_that_only_seem_to_have_it_and_beyond_that_the_search_says_so(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Reliability", "Each team that runs a service writes an error budget plan in its first year.").await;
    draft(&world, "Error budget and budget plan", "This ranks above the phrase.").await;
    draft(&world, "Below", &format!("An error budget is no budget plan. {}", "Filler. ".repeat(300))).await;
    copy(&world, 2, 4..=400).await;
    copy(&world, 3, 401..=550).await;
    let results = search(&world, "\"error budget plan\"").await;
    assert_eq!((results.total, results.items[0].design.number, results.incomplete), (1, 1, None));

    copy(&world, 2, 551..=1_300).await;
    let results = search(&world, "\"error budget plan\"").await;
    assert_eq!(results.total, 0);
    assert_limit(results.incomplete.as_ref(), "words of this phrase");
    assert_eq!(search(&world, "error-budget-plan").await.incomplete, None, "without quotation marks, no result depends on the phrase");
}

#[testkit::test]
async fn a_search_names_the_limit_at_which_it_stopped(db: PgPool) {
    let world = World::new(db).await;
    draft(&world, "Both", "A kestrel meets an osprey.").await;
    draft(&world, "Apart", "# One\n\nKestrel, kestrel, keston, kestum.\n\n# Two\n\nOsprey, osprey.\n").await;
    copy(&world, 2, 3..=1_100).await;

    let pages = every_word(&world, "kestrel osprey").await;
    assert_limit(pages[0].1.as_ref(), "next page");
    assert_eq!((pages[0].0.len(), &pages[1..]), (0, &[(vec![1], None)][..]));

    let page = async |after: &str| browse(&world, "osprey", DesignFilter { after: Some(after.into()), ..DesignFilter::default() }).await;
    assert_eq!(page("960").await.incomplete, None);
    let last = page("980").await;
    assert_eq!((last.total, last.page.next), (1_100, None));
    assert_limit(last.incomplete.as_ref(), "more results");

    assert_limit(search(&world, "kest").await.incomplete.as_ref(), "longer or rarer word");
    let words: Vec<String> = (0..25).map(|number| format!("w{number}")).collect();
    assert_eq!(search(&world, &words[..24].join(" ")).await.incomplete, None);
    assert_limit(search(&world, &words.join(" ")).await.incomplete.as_ref(), "fewer words");
    let in_many_teams = SearchTeams { teams: (0..51).map(|number| format!("team-{number}")).collect(), ..request("osprey") };
    assert_limit(world.service.call(&world.vi, in_many_teams).await.unwrap().incomplete.as_ref(), "50 of your teams");
}

#[testkit::test]
async fn every_search_says_how_many_designs_wait_to_be_indexed(db: PgPool) {
    let world = World::new(db).await;
    let too_large_for_a_search = "Some words. ".repeat(17_000);
    let large = draft(&world, "Large", &too_large_for_a_search).await;
    let proposal = draft(&world, "Small", "Some words.").await;
    let said = async || {
        [
            search(&world, "kestrel").await.incomplete,
            browse(&world, "kestrel", DesignFilter::default()).await.incomplete,
            every_word(&world, "kestrel").await.remove(0).1,
            world.service.call(&world.vi, ListRelatedDesigns { proposal }).await.unwrap().incomplete,
        ]
    };
    let message = "1 design is still being indexed, so results may be missing. Try again shortly.".to_owned();
    let waiting = vec![Some(Incomplete { reason: IncompleteReason::Indexing, message }); 4];
    assert_eq!(said().await[..], waiting, "it was never indexed");
    world.service.rank_due_designs().await.unwrap();
    assert_eq!(said().await, [const { None }; 4]);

    world.write(&world.ada, large, &format!("{too_large_for_a_search}\n\nA kestrel.")).await;
    world.at(world.service.clock().now() + time::Duration::MINUTE).service.index_due_texts().await.unwrap();
    assert_eq!(said().await[..], waiting, "it has changed");
    world.service.rank_due_designs().await.unwrap();
    assert_eq!(every_word(&world, "kestrel").await, [(vec![1], None)]);
}

#[testkit::test]
async fn a_decision_is_met_behind_many_undecided_designs_that_are_more_alike(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, draft(&world, "Refunds", &format!("{REFUNDS} Finance reads the list each week.")).await, "Yes.").await;
    let proposal = draft(&world, "Refunds", REFUNDS).await;
    copy(&world, 2, 3..=70).await;
    assert_eq!(related(&world, proposal).await.iter().map(|row| row.number).collect::<Vec<_>>(), [1]);
}
