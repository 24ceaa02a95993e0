//! Drafts that a merge overtook can still be posted, as questions about the accepted text.

use api::debates::AskAboutPassage;
use api::proposals::MergeProposal;
use api::reviews::GetReviewBoard;
use api::threads::{AnswerPoint, DiscardDraft, ListThreads, PublishDraft, ResolveThread, StartThread};
use api::why::ExplainPassages;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, NewThread, Outcome, Thread, ThreadTarget};
use model::why::EntryKind;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

async fn draft(world: &World, proposal: ProposalId, quote: &str) -> ThreadId {
    let (seq, from) = (world.service.rooms().read(proposal).await.unwrap().seq, u32::try_from(TEXT.find(quote).unwrap()).unwrap());
    let place = ThreadTarget::Offsets { seq, from, to: from + u32::try_from(quote.len()).unwrap() };
    let thread = NewThread { proposal, place, quote: quote.into(), kind: Kind::Blocking, body: "Why?".into(), draft: true };
    world.service.call(&world.bo, StartThread { id: None, thread }).await.unwrap()
}

async fn merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

/// Returns the passage and the first comment of each question on the accepted text, as a viewer finds them.
async fn questions(world: &World) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let request = ExplainPassages { team: SLUG.into(), number: 1, quote: None, version: None, proposal: None };
    for entry in world.service.call(&world.vi, request).await.unwrap().into_iter().flat_map(|passage| passage.entries) {
        assert_eq!(entry.kind, EntryKind::OpenQuestion);
        let thread = entry.thread.unwrap();
        found.push((thread.quote, thread.comments[0].body.clone()));
    }
    found.sort();
    found
}

#[testkit::test]
async fn comments_suggestions_and_a_summary_become_questions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let drafts = [draft(&world, proposal, "twice").await, draft(&world, proposal, "One table holds the entries.").await];
    let suggestion = world.type_suggestion(proposal, "payment", "refund").await;
    world.write(&world.ada, proposal, &TEXT.replace("\n## Storage\n\nOne table holds the entries.\n", "")).await;
    merge(&world, proposal).await;
    assert_eq!(world.your_turn(&world.bo).await, ["Ada merged revision 2 before you sent your 3 comments"]);
    assert_eq!(world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap().owed, [], "drafts are private");
    assert!(world.service.call(&world.cy, PublishDraft { thread: suggestion }).await.is_err());

    for thread in drafts.into_iter().chain([suggestion]) {
        world.service.call(&world.bo, PublishDraft { thread }).await.unwrap();
        assert!(world.service.call(&world.bo, PublishDraft { thread }).await.is_err(), "once");
    }
    let summary = AskAboutPassage { team: SLUG.into(), number: 1, version: 1, from: 0, to: 0, body: "Too soon.".into() };
    world.service.call(&world.bo, summary).await.unwrap();
    let expected = [
        ("", "> One table holds the entries.\n\nWhy?"),
        ("", "Too soon."),
        ("payment", "Suggested instead of “payment”:\n\n> refund"),
        ("twice", "Why?"),
    ];
    assert_eq!(questions(&world).await, expected.map(|(quote, body)| (quote.to_owned(), body.to_owned())));
    assert!(world.your_turn(&world.bo).await.is_empty());
    assert_eq!(world.your_turn(&world.ada).await, ["Bo asked about the design: “Too soon.” (and 3 more)"]);
}

#[testkit::test]
async fn a_late_not_yet_is_only_said_and_discarding_the_rest_ends_the_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    let reply = world.service.call(&world.bo, AnswerPoint::new(thread, Outcome::NotYet, "Still twice.")).await.unwrap();
    let other = draft(&world, proposal, "One table").await;
    merge(&world, proposal).await;
    world.service.call(&world.bo, PublishDraft { thread: ThreadId(reply.0) }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada merged revision 1 before you sent your 2 comments"]);
    world.service.call(&world.bo, DiscardDraft { thread: other }).await.unwrap();
    assert!(world.your_turn(&world.bo).await.is_empty());
    let threads = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap();
    let [Thread { resolved: Some(_), comments, .. }] = &threads[..] else { panic!("{threads:?}") };
    assert_eq!((comments[1].body.as_str(), comments[1].outcome), ("Not yet: Still twice.", None));
}
