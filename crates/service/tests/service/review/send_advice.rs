//! What Send knows before a revision is made.

use api::designs::{AddOwner, CreateProposal};
use api::proposals::{GetSendAdvice, MergeProposal, RemoveLeftovers};
use api::threads::ResolveThread;
use model::policy::Policy;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, set_policy};

#[testkit::test]
async fn only_the_templates_empty_sections_and_untouched_example_are_removed(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, example) = (world.draft_proposal().await, "```architecture\nflow \"Buy\" app -> shop -> orders\n```\n");
    let kept = "## Rollout\n\n### Mine\n\n## Monitoring\n\n<!-- Ask Bo. -->\n";
    for (architecture, unused, left) in [
        (example.to_owned(), "Goals Design Architecture", None),
        (format!("Two parts.\n\n{example}"), "Goals Architecture", Some("Two parts.\n\n".to_owned())),
        (example.replace("Buy", "Pay"), "Goals", Some(example.replace("Buy", "Pay"))),
    ] {
        let design = |body: String| format!("## Design\n\n### Architecture\n\n{body}\n");
        world.write(&world.ada, proposal, &format!("# Context\n\n## Goals\n\n\n{}{kept}", design(architecture))).await;
        assert_eq!(world.service.call(&world.ada, GetSendAdvice { proposal }).await.unwrap().unused.join(" "), unused);
        world.service.call(&world.ada, RemoveLeftovers { proposal }).await.unwrap();
        assert_eq!(world.text(proposal).await, format!("# Context\n\n{}{kept}", left.map_or_default(design)));
    }
}

#[testkit::test]
async fn an_amendment_is_offered_whoever_blocked_on_the_words_that_it_changes(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    for (who, quote) in [(&world.bo, "twice"), (&world.cy, "One table")] {
        let thread = world.start_thread(who, first, quote, Kind::Blocking).await;
        world.service.call(who, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "Once".into(), why: String::new() };
    let (proposal, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    let advice = world.service.call(&world.ada, GetSendAdvice { proposal }).await.unwrap();
    assert_eq!(advice.objectors.iter().map(|(person, _)| person.name.as_str()).collect::<Vec<_>>(), ["Bo"]);
}

#[testkit::test]
async fn the_owners_are_named_without_being_asked_yet(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.di, set_policy(SLUG, Policy { owners: true, ..Policy::default() })).await.unwrap();
    world
        .service
        .call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: world.cy.email.clone() })
        .await
        .unwrap();
    let advice = world.service.call(&world.ada, GetSendAdvice { proposal }).await.unwrap();
    assert_eq!(advice.owners.iter().map(|person| person.name.as_str()).collect::<Vec<_>>(), ["Cy"]);
    let stored = "select (select count(*) from revisions) + (select count(*) from asked)";
    assert_eq!(sqlx::query_scalar::<_, i64>(stored).fetch_one(&world.db).await.unwrap(), 0);
}
