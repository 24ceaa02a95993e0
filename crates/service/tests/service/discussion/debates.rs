//! What stands beside the accepted text: "Why?", questions, and the passages that open proposals change.

use api::debates::{AskAboutPassage, GetDebate, ListDebates, ListProposedChanges};
use api::designs::{ArchiveDesign, CreateProposal};
use api::proposals::{CloseProposal, MergeProposal};
use api::readers::SetRestricted;
use api::threads::{Reply, ResolveThread};
use model::account::Caller;
use model::debate::{Debate, DebateStatus};
use model::error::Result;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::Kind;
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

/// Returns the marked threads with their passages in `text`, which is ASCII.
async fn marked<'a>(world: &World, version: i32, text: &'a str) -> Vec<(ThreadId, &'a str)> {
    let marks = world.service.call(&world.vi, ListDebates { team: SLUG.into(), number: 1, version }).await.unwrap();
    marks.iter().map(|mark| (mark.thread, mark.place.map_or("", |(from, to)| &text[from as usize..to as usize]))).collect()
}

async fn debate(world: &World, version: i32, thread: ThreadId) -> Result<Debate> {
    world.service.call(&world.vi, GetDebate { team: SLUG.into(), number: 1, version, thread }).await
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
async fn only_resolved_points_that_blocked_or_got_a_reply_are_marked(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let blocking = settle(&world, proposal, "twice", Kind::Blocking, None).await;
    let answered = settle(&world, proposal, "One table", Kind::Question, Some("It is enough.")).await;
    let nit = settle(&world, proposal, "entries", Kind::Nit, Some("Fixed.")).await;
    settle(&world, proposal, "Storage", Kind::Question, None).await;
    let open = world.start_thread(&world.bo, proposal, "Every payment", Kind::Question).await;
    assert_eq!(conflict_code(debate(&world, 1, blocking).await), "not-merged");
    merge(&world, proposal).await;
    assert_eq!(marked(&world, 1, TEXT).await, [(blocking, "twice"), (answered, "One table")]);
    assert_eq!(debate(&world, 1, nit).await.unwrap().comments.len(), 2, "a link opens an unmarked thread too");
    assert_eq!(debate(&world, 1, open).await.unwrap().mark.status, DebateStatus::LeftOpen);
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

    assert_eq!(marked(&world, 2, &text).await, [(new, "A preface"), (old, "thrice")]);
    let Debate { version, change, comments, .. } = debate(&world, 2, old).await.unwrap();
    let change = change.unwrap();
    assert!(change.contains("twice") && change.contains("once") && !change.contains("thrice"), "{change}");
    assert_eq!((version, comments[1].body.as_str()), (1, "Once is enough."));
    assert_eq!(debate(&world, 2, new).await.unwrap().change, None);
}

#[testkit::test]
async fn the_debates_of_twenty_proposals_are_placed_and_an_older_one_when_it_is_opened(db: PgPool) {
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
    let marks = marked(&world, 21, &text).await;
    let unplaced: Vec<_> = marks.iter().filter(|(_, passage)| *passage != "twice").collect();
    assert_eq!((marks.len(), unplaced), (21, vec![&(threads[0], "")]));
    let (from, to) = debate(&world, 21, threads[0]).await.unwrap().mark.place.unwrap();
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
    assert!(debate(&world, 2, settled).await.unwrap().mark.resolved);

    let asked = world.service.call(&world.di, question(2, 2, 8)).await.unwrap();
    assert_eq!(notified(&world, asked).await, ["Ada", "Cy"]);
    assert_eq!(marked(&world, 2, &text).await, [(asked, "Ledger"), (settled, "Two tables")]);
    world.service.call(&world.cy, Reply { id: None, thread: asked, body: "It books.".into() }).await.unwrap();
    assert!(notified(&world, asked).await.contains(&"Di".to_owned()));
    world.service.call(&world.di, ResolveThread { thread: asked, resolved: true }).await.unwrap();
    let mark = debate(&world, 2, asked).await.unwrap().mark;
    assert_eq!((mark.status, mark.resolved, mark.words.as_str()), (DebateStatus::Asked, true, "Why this name?"));
    assert_eq!(marked(&world, 2, &text).await.len(), 2, "an answered question stays");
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

#[testkit::test]
async fn a_restricted_debate_is_not_read_through_another_design(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = settle(&world, proposal, "twice", Kind::Blocking, None).await;
    merge(&world, proposal).await;
    let (number, _) = world.create_design().await;
    world.service.call(&world.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(debate(&world, 1, thread).await.unwrap_err().status(), 404);
    assert_eq!(
        conflict_code(world.service.call(&world.vi, GetDebate { team: SLUG.into(), number, version: 1, thread }).await),
        "not-merged"
    );
}

#[testkit::test]
async fn an_open_proposal_is_shown_at_the_passage_that_it_changes(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, world.draft_proposal().await).await;
    let proposal = propose(&world, &world.cy, &TEXT.replace("One table", "Two tables")).await;
    let list = || world.service.call(&world.vi, ListProposedChanges { team: SLUG.into(), number: 1, version: 1 });
    let changes = list().await.unwrap();
    let found: Vec<_> = changes.iter().map(|change| (change.proposal, change.by.name.as_str(), &TEXT[change.at as usize..])).collect();
    assert_eq!(found, [(2, "Cy", "One table holds the entries.\n")]);
    world.service.call(&world.cy, CloseProposal::new(proposal, "Not now.")).await.unwrap();
    assert_eq!(list().await.unwrap(), []);
}
