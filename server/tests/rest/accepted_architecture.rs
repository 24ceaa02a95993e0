//! The architecture at a design's own address.

use sqlx::PgPool;

use crate::rest::fixture::World;

const SHOP: &str = "# Shop\n\n```architecture\nflow \"Pay\" web -> ledger\n```\n";

#[testkit::test]
async fn it_is_the_drafts_and_then_that_of_the_accepted_version(db: PgPool) {
    let world = World::new(db).await;
    let (_, first) = world.create_design(SHOP).await;
    let page = async |path: &str| {
        let answer = world.ada.person.browser.get(&format!("/teams/payments/designs/1{path}")).await;
        assert_eq!(answer.status, 200, "{path}");
        answer.text
    };
    assert!(page("/architecture").await.contains(">ledger</text>"));

    world.approve_and_merge(&first).await;
    let amendment = world.propose(1).await;
    world.write(&amendment, &SHOP.replace("ledger", "journal")).await;
    world.approve_and_merge(&amendment).await;
    let accepted = page("/architecture?without=journal").await;
    assert!(accepted.contains(">journal</text>") && !accepted.contains(">ledger</text>"), "{accepted}");
    assert!(accepted.contains("“journal” is off.") && accepted.contains("Propose a change"), "{accepted}");
    assert!(page("/architecture?text=1").await.contains(">ledger</text>"), "a link to a revision keeps its meaning");

    let text = page("").await;
    assert!(text.contains(r#"data-architecture="/teams/payments/designs/1/architecture""#), "{text}");
    assert!(text.contains("<title>D-1 Shop · Quorum</title>") && text.contains(r#"aria-label="Decision""#), "{text}");
}
