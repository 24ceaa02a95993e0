//! Pictures that a text names by a path: which one a path means is reviewed like the text.

use reqwest::Method;
use serde_json::Value;
use sqlx::PgPool;

use crate::common::{TestResponse, picture};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const TEXT: &str = "# Ledger\n\n![Flow](img/flow.png)\n";

#[testkit::test]
async fn a_replaced_picture_makes_approvals_stale_and_shows_in_the_comparison(db: PgPool) {
    let world = World::new(db).await;
    let (design, id) = world.create_design(TEXT).await;
    world.replace_picture(design, Some(&id), "./img/flow.png", picture(1)).await.assert_ok();
    world.review(&id, world.send(&id).await, "approve").await.assert_ok();
    assert_eq!(world.replace_picture(design, Some(&id), "img/flow.png", picture(1)).await.problem_code(), "same-picture");
    world.replace_picture(design, Some(&id), "img/flow.png", picture(2)).await.assert_ok();
    assert_eq!(world.merge(&id, 1).await.status, 409, "the live text has another picture");
    assert_eq!(world.send(&id).await, 2);
    assert_eq!(world.merge(&id, 2).await.problem_code(), "gate-not-met");
    let page = world.ada.person.browser.get("/teams/payments/designs/1/proposals/1/review?from=1&to=2").await.text;
    assert!(page.contains("replaced picture"), "{page}");
    world.review(&id, 2, "approve").await.assert_ok();
    world.merge(&id, 2).await.assert_ok();
    let accepted = world.design("1/decisions/1").await;
    assert!(accepted["pictures_hash"].is_string());

    assert_eq!(world.replace_picture(design, None, "img/flow.png", picture(3)).await.json::<Value>()["proposal"], 2);
    assert_eq!(world.design("1").await["version"], 1);
    world.approve_and_merge(&world.newest(design).await).await;
    let next = world.design("1/decisions/2").await;
    assert!(next["pictures"] != accepted["pictures"] && next["pictures_hash"] != accepted["pictures_hash"]);
}

#[testkit::test(slow)]
async fn push_sends_a_picture_once_and_again_when_its_file_changes(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    laptop.write("a.md", TEXT);
    laptop.write("img/flow.png", picture(1));
    let id = laptop.push(&["a.md"]).await;
    let shown =
        async |id: &str| world.reader.get(&format!("/proposals/{id}/pictures")).await.json::<Value>()["pictures"]["img/flow.png"].clone();
    let first = shown(&id).await;
    assert!(first.is_string());
    world.approve_and_merge(&id).await;
    assert!(laptop.run(0, &["push", "a.md"]).await.starts_with("Nothing to push."));
    laptop.write("img/flow.png", picture(2));
    let second = laptop.push(&["a.md"]).await;
    assert!(second != id && shown(&second).await != first);
}

#[testkit::test]
async fn an_svg_is_served_so_that_it_can_neither_run_nor_load_anything(db: PgPool) {
    let world = World::new(db).await;
    let svg = r#"<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>"#;
    let added: Value = TestResponse::send(world.ada.request(Method::POST, "/teams/payments/pictures").body(svg)).await.json();
    let address = added["address"].as_str().unwrap();
    for served in [world.ada.get(address).await, world.ada.person.browser.get(address).await] {
        let policy = served.header("content-security-policy");
        assert!(policy.starts_with("sandbox; default-src 'none';") && !policy.contains("script"), "{policy}");
        assert_eq!((served.header("content-disposition"), served.text.as_str()), ("attachment", svg));
    }
}
