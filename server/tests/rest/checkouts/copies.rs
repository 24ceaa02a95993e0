//! `push --design` with a copy of an accepted design that the checkout has never exchanged.

use sqlx::PgPool;

use super::older::play;
use super::{Checkout, FILE, SECTION, TEXT, forms};
use crate::rest::fixture::World;

const PUSH: &str = "push --design D-1";

/// Git has version 1, and version 2 has changed “twice” to “once”.
async fn amended(world: &World) -> Checkout<'_> {
    let checkout = Checkout::new(world, &[(FILE, TEXT)]).await;
    world.approve_and_merge(&checkout.proposal).await;
    checkout.amend(1, &TEXT.replace("twice", "once")).await;
    checkout
}

#[testkit::test(slow)]
async fn a_copy_without_a_proven_base_undoes_an_amendment_only_by_force(db: PgPool) {
    let world = World::new(db).await;
    let mut checkout = amended(&world).await;
    let old = TEXT.replace("night", "noon");
    checkout.file = "old.md".into();
    for text in forms(&old) {
        checkout.laptop.write("old.md", text);
        let refusal = checkout.laptop.run(1, &["push", "old.md", "--design", "D-1"]).await;
        assert!(refusal.contains("\n-Every payment is written once.") && refusal.contains("--force"), "{refusal}");
    }
    assert_eq!(checkout.proposed("push --design D-1 --force").await, old);

    checkout.file = "new.md".into();
    checkout.laptop.write("new.md", TEXT.replace("twice", "once") + SECTION);
    assert_eq!(checkout.proposed(PUSH).await, TEXT.replace("twice", "once") + SECTION);
}

#[testkit::test(slow)]
async fn a_copy_is_merged_from_the_version_that_git_has(db: PgPool) {
    let world = World::new(db).await;
    let mut checkout = amended(&world).await;
    play(&checkout, "git mv plan.md new.md; commit").await;
    checkout.file = "new.md".into();
    for (form, time) in ["noon", "dawn", "dusk"].into_iter().enumerate() {
        let text = TEXT.replace("night", time);
        checkout.laptop.write("new.md", &forms(&text)[form]);
        play(&checkout, "commit; clone").await;
        assert_eq!(checkout.proposed(PUSH).await, text.replace("twice", "once"));
    }
    play(&checkout, "pull").await;
    assert!(checkout.laptop.read("new.md").contains("once"));

    checkout.laptop.write("new.md", TEXT.replace("twice", "once"));
    play(&checkout, "commit; clone").await;
    checkout.edit("once", "twice");
    assert_eq!(checkout.proposed(PUSH).await, TEXT, "the file has had version 2, so its author undid that");
}
