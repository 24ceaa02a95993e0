//! Which threads stand beside the accepted text, and who hears of a question about it.

use api::debates::AskAboutPassage;
use api::designs::{ArchiveDesign, CreateProposal};
use api::proposals::MergeProposal;
use api::threads::{Reply, ResolveThread};
use api::why::{GetPassageHistory, ListPassageMarks};
use model::account::Caller;
use model::error::Result;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::Kind;
use model::why::{EntryKind, EntryThread, ExplainedText, PassageHistory};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

async fn settle(world: &World, proposal: ProposalId, quote: &str, kind: Kind, answer: Option<&str>) -> ThreadId {
    let thread = world.start_thread(&world.bo, proposal, quote, kind).await;
    if let Some(answer) = answer {
        world.service.call(&world.ada, Reply { id: None, thread, body: answer.into() }).await.unwrap();
    }
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    thread
}

async fn merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

async fn propose(world: &World, who: &Caller, text: &str) -> ProposalId {
    let create = CreateProposal { team: SLUG.into(), number: 1, title: "Change".into(), why: String::new() };
    let (proposal, _) = world.service.call(who, create).await.unwrap();
    world.write(who, proposal, text).await;
    proposal
}

fn accepted(version: i32) -> ExplainedText {
    ExplainedText::Accepted { team: SLUG.into(), number: 1, version }
}

/// Returns the marked threads in text order, with their passages in `text`, which is ASCII.
async fn marked<'a>(world: &World, version: i32, text: &'a str) -> Vec<(ThreadId, &'a str)> {
    let mut found = Vec::new();
    for mark in world.service.call(&world.vi, ListPassageMarks { text: accepted(version) }).await.unwrap() {
        let passage = mark.place.map_or("", |(from, to)| &text[from as usize..to as usize]);
        found.extend(mark.threads.iter().map(|thread| (*thread, passage)));
    }
    found
}

/// Opens the card that a link to a thread leads to.
async fn card(world: &World, version: i32, id: ThreadId) -> Result<PassageHistory> {
    world.service.call(&world.vi, GetPassageHistory { text: accepted(version), id }).await
}

/// Returns the thread's first entry on its card.
async fn entry(world: &World, version: i32, id: ThreadId) -> (EntryKind, EntryThread) {
    let entries = card(world, version, id).await.unwrap().entries;
    entries.into_iter().find_map(|entry| Some((entry.kind, entry.thread.filter(|thread| thread.id == id)?))).unwrap()
}

fn question(version: i32, from: u32, to: u32) -> AskAboutPassage {
    AskAboutPassage { team: SLUG.into(), number: 1, version, from, to, body: "Why this name?".into() }
}

/// Returns the names of the people who have an open notification about a thread.
async fn notified(world: &World, thread: ThreadId) -> Vec<String> {
    let names = "select name from inbox join accounts on accounts.id = inbox.account where thread = $1 and done_at is null order by name";
    sqlx::query_scalar(names).bind(thread.0).fetch_all(&world.db).await.unwrap()
}

#[testkit::test]
async fn a_resolved_point_is_marked_only_if_it_blocked_or_got_a_reply(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let blocking = settle(&world, proposal, "twice", Kind::Blocking, None).await;
    let answered = settle(&world, proposal, "One table", Kind::Question, Some("It is enough.")).await;
    let nit = settle(&world, proposal, "entries", Kind::Nit, Some("Fixed.")).await;
    settle(&world, proposal, "Storage", Kind::Question, None).await;
    let open = world.start_thread(&world.bo, proposal, "Ledger", Kind::Question).await;
    assert_eq!(conflict_code(card(&world, 1, blocking).await), "not-merged");
    merge(&world, proposal).await;
    assert_eq!(marked(&world, 1, TEXT).await, [(open, "Ledger"), (blocking, "twice"), (answered, "One table")]);
    assert_eq!(entry(&world, 1, nit).await.1.comments.len(), 2, "a link opens an unmarked thread too");
    assert_eq!(entry(&world, 1, open).await.0, EntryKind::LeftOpen);
}

#[testkit::test]
async fn a_debate_follows_its_passage_through_versions_and_keeps_its_own_change(db: PgPool) {
    let world = World::new(db).await;
    let first = world.sent_proposal().await;
    let old = settle(&world, first, "twice", Kind::Blocking, Some("Once is enough.")).await;
    world.write(&world.ada, first, &TEXT.replace("twice", "once")).await;
    merge(&world, first).await;
    let text = TEXT.replace("twice", "thrice").replace("# Ledger\n", "# Ledger\n\nA preface comes first.\n");
    let second = propose(&world, &world.ada, &text).await;
    let new = settle(&world, second, "A preface", Kind::Blocking, None).await;
    assert_eq!(marked(&world, 1, &TEXT.replace("twice", "once")).await, [(old, "once")], "an open proposal explains nothing yet");
    merge(&world, second).await;

    assert_eq!(marked(&world, 2, &text).await, [(new, "A preface comes first."), (old, "written thrice.")]);
    let (_, EntryThread { change, comments, .. }) = entry(&world, 2, old).await;
    let change = change.unwrap();
    assert!(change.contains("twice") && change.contains("once") && !change.contains("thrice"), "{change}");
    assert_eq!(comments[1].body, "Once is enough.");
    assert_eq!(entry(&world, 2, new).await.1.change, None);
}

#[testkit::test]
async fn a_link_places_a_debate_that_is_older_than_the_twenty_placed_proposals(db: PgPool) {
    let world = World::new(db).await;
    let (mut threads, mut text) = (Vec::new(), TEXT.to_owned());
    for version in 1..=21 {
        let proposal = if version == 1 {
            world.draft_proposal().await
        } else {
            text.push_str("\nMore.\n");
            propose(&world, &world.ada, &text).await
        };
        threads.push(settle(&world, proposal, "twice", Kind::Blocking, None).await);
        merge(&world, proposal).await;
    }
    let (from, to) = card(&world, 21, threads[0]).await.unwrap().mark.place.unwrap();
    assert_eq!(&text[from as usize..to as usize], "twice");
}

#[testkit::test]
async fn questions_reach_the_people_of_the_debate_or_the_version_and_the_owner(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, world.draft_proposal().await).await;
    let text = TEXT.replace("One table", "Two tables");
    let second = propose(&world, &world.cy, &text).await;
    let settled = settle(&world, second, "Two tables", Kind::Blocking, None).await;
    merge(&world, second).await;

    world.service.call(&world.di, Reply { id: None, thread: settled, body: "Is this still true?".into() }).await.unwrap();
    assert_eq!(notified(&world, settled).await, ["Ada", "Bo", "Cy"]);
    assert!(entry(&world, 2, settled).await.1.is_resolved);

    let asked = world.service.call(&world.di, question(2, 2, 8)).await.unwrap();
    assert_eq!(notified(&world, asked).await, ["Ada", "Cy"]);
    let before = marked(&world, 2, &text).await;
    assert_eq!((before[0], before[1].0), ((asked, "Ledger"), settled));
    world.service.call(&world.cy, Reply { id: None, thread: asked, body: "It books.".into() }).await.unwrap();
    assert!(notified(&world, asked).await.contains(&"Di".to_owned()));
    world.service.call(&world.di, ResolveThread { thread: asked, resolved: true }).await.unwrap();
    let (kind, thread) = entry(&world, 2, asked).await;
    assert_eq!((kind, thread.is_resolved, thread.comments[0].body.as_str()), (EntryKind::Question, true, "Why this name?"));
    assert_eq!(marked(&world, 2, &text).await, before, "an answered question stays");
}

#[testkit::test]
async fn a_question_needs_a_passage_of_an_accepted_text_that_is_not_archived(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, world.draft_proposal().await).await;
    assert_eq!(invalid_field(world.service.call(&world.bo, question(1, 8, 2)).await), "place");
    assert_eq!(conflict_code(world.service.call(&world.bo, question(1, 5_000, 5_001)).await), "passage-changed");
    assert_eq!(conflict_code(world.service.call(&world.bo, question(2, 2, 8)).await), "not-accepted-yet");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.bo, question(1, 2, 8)).await), "archived");
}
