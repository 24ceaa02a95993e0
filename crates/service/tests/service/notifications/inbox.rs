//! The rules in `crates/model/src/notifications/inbox.rs` for whose turn it is, as Home shows them.

use api::designs::ArchiveDesign;
use api::home::{GetHome, SetTurnDone};
use api::inboxes::SetWatching;
use api::proposals::{CloseProposal, MergeProposal, ReopenProposal, SendForReview};
use api::reviews::GetReviewBoard;
use api::threads::{Reply, ResolveThread};
use bus::Hint;
use db::inbox::InboxPosition;
use model::account::Caller;
use model::error::AppError;
use model::review::Verdict;
use model::thread::Kind;
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

mod requests;

#[testkit::test]
async fn a_request_waits_until_the_newest_revision_is_reviewed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 1"]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 2"]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 2"], "revision 1 is not what they were asked for");
    world.review(&world.bo, proposal, 2, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
}

#[testkit::test]
async fn a_new_revision_requests_a_review_from_all_requested_and_current_reviewers(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    for who in [&world.bo, &world.cy] {
        assert_eq!(world.your_turn(who).await, ["Ada asked you to review revision 2"]);
    }
}

#[testkit::test]
async fn a_review_stays_in_the_authors_inbox_until_they_send_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1"]);
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1, Di approved"]);
    assert_eq!(world.stored_turns(&world.ada).await, ["Di approved revision 1"], "one entry a proposal, the newest verdict");
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0]);
}

#[testkit::test]
async fn a_review_notifies_every_author_except_the_reviewer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.cy, proposal, "# Ledger\n\nTogether.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Cy reviewed revision 1"]);
    assert_eq!(world.your_turn(&world.cy).await, [] as [String; 0]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Cy reviewed revision 1, Bo approved"]);
}

#[testkit::test]
async fn a_reply_notifies_everyone_else_in_the_thread_until_they_answer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    assert_eq!(world.your_turn(&world.ada).await, ["Bo commented on “twice”"]);
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    world.service.call(&world.cy, Reply { id: None, thread, body: "For the audit.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Cy replied on “twice”"]);
    assert_eq!(world.your_turn(&world.ada).await, ["Cy replied on “twice”"], "one entry a thread, the newest word");
    world.service.call(&world.ada, Reply { id: None, thread, body: "And for the tax office.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0]);
    assert_eq!(world.your_turn(&world.cy).await, ["Ada replied on “twice”"]);
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    assert_eq!(world.your_turn(&world.cy).await, ["Ada replied on “twice”"], "somebody else's resolving is not one's own");
}

#[testkit::test]
async fn a_merge_clears_every_inbox(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    for who in [&world.ada, &world.bo, &world.cy, &world.di] {
        assert_eq!(world.your_turn(who).await, [] as [String; 0]);
    }
}

#[testkit::test]
async fn a_person_can_end_only_their_own_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let end = async |who| world.service.call(who, SetTurnDone { proposal, done: true }).await;
    end(&world.ada).await.unwrap();
    assert!(matches!(end(&world.eve).await, Err(AppError::NotFound(_))));
    let reading = Caller { token: Some(testkit::world::used_token(world.team, Scope::Read)), ..world.bo.clone() };
    assert!(matches!(end(&reading).await, Err(AppError::Forbidden(_))));
    let row = world.turn_rows(&world.bo).await.remove(0);
    assert_eq!(row.link, "/teams/payments/designs/1/review");
    assert_eq!((row.title.as_str(), row.place.as_str()), ("Ledger", "payments"));
    end(&world.bo).await.unwrap();
    end(&world.bo).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, NOTHING);
}

#[testkit::test]
async fn entries_are_hidden_after_leaving_their_team(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    sqlx::query("delete from members where account = $1").bind(world.bo.account.0).execute(&world.db).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    assert_eq!(world.service.get_me(&world.bo).await.unwrap().waiting, 0);
}

#[testkit::test]
async fn pages_are_notified_when_an_inbox_changes(db: PgPool) {
    let world = World::new(db).await;
    let mut hints = world.service.bus().subscribe();
    world.sent_proposal().await;
    let told = async {
        loop {
            if hints.recv().await.unwrap() == (Hint::Inbox { account: world.bo.account }) {
                break;
            }
        }
    };
    tokio::time::timeout(std::time::Duration::from_secs(10), told).await.expect("Bo's pages are told");
}

#[testkit::test]
async fn the_review_board_shows_who_else_a_proposal_waits_for(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let owed = async || {
        let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
        board.owed.into_iter().map(|owed| format!("{}: {}", owed.person.name, owed.why)).collect::<Vec<_>>()
    };
    assert_eq!(owed().await, NOTHING, "Bo, who was asked, is among the reviewers");
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    assert_eq!(owed().await, ["Ada: Bo requested changes on revision 1 (1 open comment)"], "what has waited longest");
    world.write(&world.ada, proposal, &format!("Ask [@Cy](/teams/payments/people#person-{}).\n", world.cy.account)).await;
    world.send(proposal).await.unwrap();
    assert_eq!(owed().await, ["Ada: Cy commented on “twice”", "Cy: Ada mentioned Cy in revision 2"]);
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(owed().await, NOTHING, "the gate is met");
}

const NOTHING: [String; 0] = [];

#[testkit::test]
async fn a_review_clears_the_reviewers_mention(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("Ask [@Cy](/teams/payments/people#person-{}).\n", world.cy.account)).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned you in revision 1"]);
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
}

#[testkit::test]
async fn entries_are_hidden_while_a_proposal_is_closed_or_its_design_is_archived(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let count = async || world.service.get_me(&world.bo).await.unwrap().waiting;
    world.service.call(&world.ada, CloseProposal::new(proposal, "Later.")).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (0, 0));
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (1, 1));
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (0, 0));
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (1, 1));
}

#[testkit::test]
async fn a_watcher_has_a_row_without_it_being_their_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let watch = async |watched| world.service.call(&world.vi, SetWatching { proposal, watched }).await.unwrap();
    let rows = async || {
        let home = world.service.call(&world.vi, GetHome { all_teams: false, rows: 0 }).await.unwrap();
        home.rows.into_iter().map(|row| (row.sentence, row.turn)).collect::<Vec<_>>()
    };
    watch(true).await;
    watch(true).await;
    assert_eq!(rows().await, [("Waiting for Ada to send it for review".into(), false)]);
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(rows().await, [("Bo approved revision 1 · Waiting for Ada to merge it".into(), false)]);
    assert_eq!(world.service.get_me(&world.vi).await.unwrap().waiting, 0);
    watch(false).await;
    assert_eq!(rows().await, []);
    assert!(matches!(world.service.call(&world.eve, SetWatching { proposal, watched: true }).await, Err(AppError::NotFound(_))));
}

/// A watcher's e-mails are written from this entry.
#[testkit::test]
async fn a_watchers_entry_has_the_latest_event(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let latest = async || {
        let (id, at) = sqlx::query_as("select id, at from inbox where reason = 'watched'").fetch_one(&world.db).await.unwrap();
        let entry = db::inbox::load_entries(&world.db, &[InboxPosition { id, at }]).await.unwrap().remove(0);
        format!("{} {}", entry.actor.name, entry.detail.sentence(entry.reason))
    };
    world.service.call(&world.vi, SetWatching { proposal, watched: true }).await.unwrap();
    world.send(proposal).await.unwrap();
    assert_eq!(latest().await, "Ada sent revision 1");
    world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    assert_eq!(latest().await, "Cy commented on “twice”");
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(latest().await, "Bo approved revision 1");
    world.service.call(&world.ada, CloseProposal::new(proposal, "Later.")).await.unwrap();
    assert_eq!(latest().await, "Ada closed it");
    world.service.call(&world.cy, ReopenProposal { proposal }).await.unwrap();
    assert_eq!(latest().await, "Cy reopened it");
}

#[testkit::test]
async fn the_count_is_correct_under_concurrent_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let mut threads = Vec::new();
    for _ in 0..6 {
        threads.push(world.start_thread(&world.ada, proposal, "twice", Kind::Nit).await);
    }
    let count = async || world.service.get_me(&world.ada).await.unwrap().waiting;
    let both = threads.iter().flat_map(|thread| [(&world.bo, *thread), (&world.cy, *thread)]);
    let replies =
        futures::future::join_all(both.map(|(who, thread)| world.service.call(who, Reply { id: None, thread, body: "Well.".into() })))
            .await;
    assert!(replies.iter().all(Result::is_ok), "{replies:?}");
    let turns = world.your_turn(&world.ada).await;
    assert_eq!((count().await, turns.len()), (1, 1));
    assert!(turns[0].ends_with("replied on “twice” (and 5 more)"), "one a thread, whoever was first: {turns:?}");
    // Ends the turn from two tabs while someone replies again in the first thread.
    let twice = [(); 2].map(|()| world.service.call(&world.ada, SetTurnDone { proposal, done: true }));
    let (away, reply) = tokio::join!(
        futures::future::join_all(twice),
        world.service.call(&world.bo, Reply { id: None, thread: threads[0], body: "And?".into() })
    );
    assert!(away.iter().all(Result::is_ok) && reply.is_ok());
    // If both tabs came first, the reply created a new entry. Otherwise nothing is left.
    let left = world.your_turn(&world.ada).await;
    assert!(left.is_empty() || left == ["Bo replied on “twice”"], "{left:?}");
    assert_eq!(count().await, 1, "her draft needs her, with or without news");
}
