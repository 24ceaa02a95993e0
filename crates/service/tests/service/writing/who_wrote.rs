//! Who wrote a passage of a live text, and how it was added.

use api::designs::CreateProposal;
use api::proposals::MergeProposal;
use api::suggestions::AcceptSuggestion;
use api::timelines::{GetPassageAuthors, GetTimeline, RestoreText};
use model::error::AppError;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::timeline::{ClientSpan, TextOrigin};
use rooms::lineage;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, invalid_field};

/// Returns every Yjs client of a live text.
async fn clients(world: &World, proposal: ProposalId) -> Vec<u64> {
    lineage::clients(&world.service.rooms().read(proposal).await.unwrap().state).unwrap()
}

/// Returns the clients that are new since `before`.
async fn new_clients(world: &World, proposal: ProposalId, before: &[u64]) -> Vec<u64> {
    clients(world, proposal).await.into_iter().filter(|client| !before.contains(client)).collect()
}

#[testkit::test]
async fn a_passage_is_attributed_to_its_authors_and_origins(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let brought = clients(&world, proposal).await;
    world.write(&world.ada, proposal, &TEXT.replace("twice", "often")).await;
    let ada = new_clients(&world, proposal, &brought).await;
    world.write(&world.cy, proposal, &TEXT.replace("twice", "often, they say")).await;
    let before = clients(&world, proposal).await;
    let cy: Vec<u64> = before.iter().copied().filter(|client| !ada.contains(client) && !brought.contains(client)).collect();
    world.service.call(&world.di, RestoreText { proposal, text: ComparisonSide::At(1) }).await.unwrap();
    let di = new_clients(&world, proposal, &before).await;
    let passage: Vec<ClientSpan> = [(&brought, 10), (&ada, 20), (&cy, 30), (&di, 5), (&vec![7_u64], 1)]
        .into_iter()
        .flat_map(|(clients, units)| clients.iter().map(move |client| ClientSpan { client: *client, units }))
        .collect();
    let wrote = world.service.call(&world.vi, GetPassageAuthors { proposal, passage: passage.clone() }).await.unwrap();
    let said: Vec<_> =
        wrote.iter().map(|part| (part.who.as_ref().map_or("", |who| who.name.as_str()), part.how.clone(), part.units)).collect();
    assert_eq!(
        said,
        [
            ("Cy", TextOrigin::Wrote, 30),
            ("Ada", TextOrigin::Wrote, 20),
            ("Ada", TextOrigin::Brought, 10),
            ("Di", TextOrigin::PutBack, 5),
            ("", TextOrigin::Unknown, 1)
        ]
    );
    assert!(wrote[..4].iter().all(|part| part.since.is_some()) && wrote[4].since.is_none());
    let stranger = world.service.call(&world.eve, GetPassageAuthors { proposal, passage }).await;
    assert!(matches!(stranger, Err(AppError::NotFound(_))), "{stranger:?}");
    let many = vec![ClientSpan { client: 1, units: 1 }; 1_001];
    assert_eq!(invalid_field(world.service.call(&world.ada, GetPassageAuthors { proposal, passage: many }).await), "passage");
}

#[testkit::test]
async fn accepted_text_has_no_author_and_a_suggestion_names_suggester_and_accepter(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (fork, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() })
        .await
        .unwrap();
    let accepted = clients(&world, fork).await;
    let thread = world.suggest(fork, "twice", "once").await;
    world.service.call(&world.cy, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    let fresh = new_clients(&world, fork, &accepted).await;
    let stretches = accepted.iter().chain(&fresh).map(|client| ClientSpan { client: *client, units: 2 }).collect();
    let wrote = world.service.call(&world.vi, GetPassageAuthors { proposal: fork, passage: stretches }).await.unwrap();
    assert_eq!(wrote.len(), 2, "{wrote:?}");
    let part = |how: fn(&TextOrigin) -> bool| wrote.iter().find(|part| how(&part.how)).unwrap();
    assert_eq!(part(|how| *how == TextOrigin::Accepted).who, None);
    let taken = part(|how| matches!(how, TextOrigin::Suggested(by) if by.name == "Bo"));
    assert_eq!(taken.who.as_ref().unwrap().name, "Cy");
    let told = world.service.call(&world.vi, GetTimeline { proposal: fork, after: None }).await.unwrap().items;
    assert_eq!(told[1].what, "accepted a suggestion by Bo");
}
