//! Listing a team's designs through REST.

use std::collections::HashSet;

use serde_json::Value;
use sqlx::PgPool;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::common::TestResponse;
use crate::rest::fixture::World;

/// Inserts designs owned by Ada, many with the same timestamp. Every third is accepted and the last ten are archived.
async fn world_with_designs(db: PgPool) -> World {
    let world = World::new(db).await;
    sqlx::query(
        "insert into designs (id, team, number, title, owner, state, created_at, changed_at, archived_at)
         select gen_random_uuid(), $1, 1000 + n, 'Design ' || n, $2, case when n % 3 = 0 then 'accepted' else 'proposed' end, now(),
             timestamptz '2026-01-01' + (n / 40) * interval '1 hour', case when n > 120 then now() end
         from generate_series(1, 130) as n",
    )
    .bind(world.team.0)
    .bind(world.ada.person.account.0)
    .execute(&world.server.db)
    .await
    .expect("designs");
    world
}

async fn get_list(world: &World, query: &[(&str, &str)]) -> TestResponse {
    TestResponse::send(world.reader.request(reqwest::Method::GET, "/teams/payments/designs").query(query)).await
}

/// Fetches all pages and returns their items and the page count.
async fn fetch_all_pages(world: &World, query: &[(&str, &str)]) -> (Vec<Value>, usize) {
    let (mut items, mut after, mut pages) = (Vec::new(), None::<String>, 0);
    loop {
        let mut query = query.to_vec();
        query.extend(after.as_deref().map(|after| ("after", after)));
        let page: Value = get_list(world, &query).await.json();
        let shown = page["items"].as_array().expect("items");
        assert!(shown.len() <= 50, "{}", shown.len());
        items.extend(shown.iter().cloned());
        pages += 1;
        match page["next"].as_str() {
            Some(next) => after = Some(next.into()),
            None => return (items, pages),
        }
    }
}

#[testkit::test]
async fn pagination_lists_each_design_once(db: PgPool) {
    let world = world_with_designs(db).await;
    let (items, pages) = fetch_all_pages(&world, &[]).await;
    let numbers: HashSet<i64> = items.iter().map(|item| item["number"].as_i64().expect("a number")).collect();
    assert_eq!((items.len(), numbers.len(), pages), (120, 120, 3));
    let changed = |item: &Value| OffsetDateTime::parse(item["changed"].as_str().expect("an instant"), &Rfc3339).expect("RFC 3339");
    assert!(items.windows(2).all(|pair| changed(&pair[0]) >= changed(&pair[1])), "last changed first");
    let names: HashSet<&str> = items[0].as_object().expect("an item").keys().map(String::as_str).collect();
    assert_eq!(
        names,
        HashSet::from([
            "number",
            "standing",
            "title",
            "state",
            "owner",
            "open_threads",
            "archived",
            "changed",
            "labels",
            "overdue",
            "hits",
            "closed_as",
            "closed"
        ])
    );
    assert_eq!((&items[0]["owner"], &items[0]["open_threads"], &items[0]["archived"]), (&"ada".into(), &0.into(), &false.into()));
}

#[testkit::test]
async fn filters_narrow_the_list(db: PgPool) {
    let world = world_with_designs(db).await;
    let (_, proposal) = world.create_design("# Zebra crossing\n\nStripes of paint.\n").await;
    world.send(&proposal).await;
    for (query, count) in [
        (("state", "accepted"), 40),
        (("state", "withdrawn"), 0),
        (("proposal", "in_review"), 1),
        (("proposal", "draft"), 0),
        (("archived", "true"), 10),
        (("archived", "false"), 121),
        (("mine", "true"), 0),
        (("search", "zebra"), 1),
        (("search", "stripes pai"), 1),
        (("search", "giraffe"), 0),
    ] {
        assert_eq!(fetch_all_pages(&world, &[query]).await.0.len(), count, "{query:?}");
    }
    let (accepted, _) = fetch_all_pages(&world, &[("state", "accepted")]).await;
    assert!(accepted.iter().all(|item| item["state"] == "accepted"));
    let (found, _) = fetch_all_pages(&world, &[("search", "stripes")]).await;
    let hit = &found[0]["hits"][0];
    assert_eq!(hit["kind"], "text");
    assert!(hit["snippet"].as_str().expect("a snippet").contains("<mark>Stripes</mark> of paint."), "{hit}");
    assert!(hit["link"].as_str().expect("a link").ends_with("/read#found=Stripes&near=Stripes+of+paint"), "{hit}");
    let mine: Value = world.ada.get("/teams/payments/designs?mine=true&search=zebra").await.json();
    assert_eq!(mine["items"].as_array().expect("items").len(), 1);
    for (name, wrong) in [("state", "done"), ("proposal", "merging"), ("after", "nonsense"), ("mine", "perhaps"), ("archived", "2")] {
        let answer = get_list(&world, &[(name, wrong)]).await;
        assert_eq!((answer.status, answer.problem_code().as_str()), (422, "invalid"), "{name}");
    }
}

#[testkit::test]
async fn a_team_without_designs_has_an_empty_list(db: PgPool) {
    let world = World::new(db).await;
    assert_eq!(get_list(&world, &[]).await.json::<Value>(), serde_json::json!({ "items": [], "next": null }));
}
