//! The inbox: the rules in `crates/model/src/notifications/inbox.rs` for whose turn it is, and the waiting, watching and done lists.

use api::designs::ArchiveDesign;
use api::inboxes::{GetInbox, MarkInboxItemDone, RestoreInboxItem, SetWatching};
use api::proposals::{CloseProposal, MergeProposal, ReopenProposal, SendForReview};
use api::reviews::GetReviewBoard;
use api::threads::{Reply, ResolveThread};
use bus::Hint;
use model::account::Caller;
use model::error::AppError;
use model::inbox::InboxList::{Done, Turn, Waiting, Watching};
use model::review::Verdict;
use model::thread::Kind;
use model::token::Scope;
use sqlx::PgPool;

use crate::fixture::{SLUG, World, conflict_code};

mod requests;

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_request_waits_until_the_newest_revision_is_reviewed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 1"]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 2"]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await.len(), 1, "revision 1 is not what they were asked for");
    world.review(&world.bo, proposal, 2, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_new_revision_requests_a_review_from_all_requested_and_current_reviewers(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world
        .service
        .call(&world.ada, SendForReview { proposal, reviewers: vec![], due: None, editorial: false, note: String::new(), sections: vec![] })
        .await
        .unwrap();
    for who in [&world.bo, &world.cy] {
        assert_eq!(world.your_turn(who).await, ["Ada asked you to review revision 2"]);
    }
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_review_stays_in_the_authors_inbox_until_they_send_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1"]);
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Di approved revision 1"], "one entry a proposal, the newest verdict");
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0]);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_review_notifies_every_author_except_the_reviewer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.cy, proposal, "# Ledger\n\nTogether.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Cy reviewed revision 1"]);
    assert_eq!(world.your_turn(&world.cy).await, [] as [String; 0]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo approved revision 1"]);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_reply_notifies_everyone_else_in_the_thread_until_they_answer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    assert_eq!(world.your_turn(&world.ada).await, ["Bo started a discussion on “twice”"]);
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    world.service.call(&world.cy, Reply { thread, body: "For the audit.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Cy replied on “twice”"]);
    assert_eq!(world.your_turn(&world.ada).await, ["Cy replied on “twice”"], "one entry a thread, the newest word");
    world.service.call(&world.ada, Reply { thread, body: "And for the tax office.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0]);
    assert_eq!(world.your_turn(&world.cy).await, ["Ada replied on “twice”"]);
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    assert_eq!(world.your_turn(&world.cy).await.len(), 1, "somebody else's resolving is not one's own");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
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

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_person_can_archive_only_their_own_entries(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    let item = world.service.call(&world.bo, GetInbox { list: Turn, after: None }).await.unwrap().items.remove(0);
    assert_eq!(item.link, "/teams/payments/designs/1/proposals/1/review");
    assert_eq!((item.design.as_str(), item.title.as_str(), item.team.as_str()), ("D-1", "Ledger", "payments"));
    let id = item.id.unwrap();
    for stranger in [&world.ada, &world.eve] {
        let answer = world.service.call(stranger, MarkInboxItemDone { item: id }).await;
        assert!(matches!(answer, Err(AppError::NotFound(_))), "{answer:?}");
    }
    let reading = Caller { token: Some(crate::fixture::used_token(world.team, Scope::Read)), ..world.bo.clone() };
    assert!(matches!(world.service.call(&reading, MarkInboxItemDone { item: id }).await, Err(AppError::Forbidden(_))));
    world.service.call(&world.bo, MarkInboxItemDone { item: id }).await.unwrap();
    world.service.call(&world.bo, MarkInboxItemDone { item: id }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn entries_are_hidden_after_leaving_their_team(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    sqlx::query("delete from members where account = $1").bind(world.bo.account.0).execute(&world.db).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0]);
    assert_eq!(db::home::count_needing(&world.db, world.bo.account).await.unwrap(), 0);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_long_inbox_comes_in_pages_newest_first(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = "insert into threads (id, team, design, proposal, origin, kind, created_at)
        select gen_random_uuid(), $1, design, id, id, 'nit', now() from proposals, generate_series(1, 60)";
    sqlx::query(thread).bind(world.team.0).execute(&world.db).await.unwrap();
    let entry = "insert into inbox (id, account, team, proposal, thread, reason, at)
        select gen_random_uuid(), $1, $2, $3, id, 'reply', now() from threads";
    sqlx::query(entry).bind(world.bo.account.0).bind(world.team.0).bind(proposal.0).execute(&world.db).await.unwrap();
    let first = world.service.call(&world.bo, GetInbox { list: Turn, after: None }).await.unwrap();
    let second = world.service.call(&world.bo, GetInbox { list: Turn, after: first.next.clone() }).await.unwrap();
    assert_eq!((first.items.len(), second.items.len(), second.next), (50, 10, None));
    assert!(first.items.iter().all(|item| second.items.iter().all(|other| other.id != item.id)));
    assert_eq!(db::home::count_needing(&world.db, world.bo.account).await.unwrap(), 1, "they are all in one proposal");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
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

#[sqlx::test(migrator = "db::MIGRATIONS")]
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
    assert_eq!(owed().await, ["Ada: Bo requested changes on revision 1 (1 open point)"], "what has waited longest");
    world.write(&world.ada, proposal, &format!("Ask [@Cy](/teams/payments/people#person-{}).\n", world.cy.account)).await;
    world.send(proposal).await.unwrap();
    assert_eq!(owed().await, ["Ada: Cy started a discussion on “twice”", "Cy: Ada mentioned Cy in revision 2"]);
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(owed().await, NOTHING, "the gate is met");
}

const NOTHING: [String; 0] = [];

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_review_clears_the_reviewers_mention(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("Ask [@Cy](/teams/payments/people#person-{}).\n", world.cy.account)).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned you in revision 1"]);
    world.review(&world.cy, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn entries_are_hidden_while_a_proposal_is_closed_or_its_design_is_archived(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let count = async || db::home::count_needing(&world.db, world.bo.account).await.unwrap();
    world.service.call(&world.ada, CloseProposal::new(proposal, "Later.")).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (0, 0));
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (1, 1));
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (0, 0));
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    assert_eq!((world.your_turn(&world.bo).await.len(), count().await), (1, 1));
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn the_waiting_list_names_requested_reviewers_who_have_not_reviewed_the_newest_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_eq!(world.inbox(&world.ada, Waiting).await, NOTHING, "nobody reviews a draft");
    world
        .service
        .call(&world.ada, SendForReview { proposal, reviewers: vec![], due: None, editorial: false, note: String::new(), sections: vec![] })
        .await
        .unwrap();
    assert_eq!(world.inbox(&world.ada, Waiting).await, ["Ada has no reviewer left for revision 1: ask somebody"]);
    world
        .service
        .call(
            &world.ada,
            SendForReview {
                proposal,
                reviewers: vec![world.bo.account.into()],
                due: None,
                editorial: false,
                note: String::new(),
                sections: vec![],
            },
        )
        .await
        .unwrap();
    world
        .service
        .call(
            &world.ada,
            SendForReview {
                proposal,
                reviewers: vec![world.di.account.into()],
                due: None,
                editorial: false,
                note: String::new(),
                sections: vec![],
            },
        )
        .await
        .unwrap();
    assert_eq!(world.inbox(&world.ada, Waiting).await, ["Bo and Di have yet to review revision 1"]);
    assert_eq!(world.inbox(&world.bo, Waiting).await, NOTHING, "it is not theirs");
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.inbox(&world.ada, Waiting).await, ["Di has yet to review revision 1"]);
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.inbox(&world.ada, Waiting).await, NOTHING, "now it is Ada's turn");
    world.write(&world.cy, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    for author in [&world.ada, &world.cy] {
        assert_eq!(world.inbox(author, Waiting).await, ["Di and Bo have yet to review revision 2"]);
    }
    let item = world.service.call(&world.ada, GetInbox { list: Waiting, after: None }).await.unwrap().items.remove(0);
    assert_eq!((item.id, item.link.as_str()), (None, "/teams/payments/designs/1/proposals/1/review"));
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_watcher_sees_the_latest_event_without_it_being_their_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let watch = async |watched| world.service.call(&world.vi, SetWatching { proposal, watched }).await.unwrap();
    watch(true).await;
    watch(true).await;
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Ada opened it"]);
    world.send(proposal).await.unwrap();
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Ada sent revision 1"]);
    world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Cy started a discussion on “twice”"]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Bo approved revision 1"]);
    assert_eq!(world.your_turn(&world.vi).await, NOTHING);
    assert_eq!(db::home::count_needing(&world.db, world.vi.account).await.unwrap(), 0);
    watch(false).await;
    assert_eq!((world.inbox(&world.vi, Watching).await, world.inbox(&world.vi, Done).await), (vec![], vec![]));
    watch(true).await;
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Ada sent revision 1"], "what is known of the time before");
    world.service.call(&world.ada, CloseProposal::new(proposal, "Later.")).await.unwrap();
    assert_eq!(world.inbox(&world.vi, Watching).await, NOTHING);
    world.service.call(&world.cy, ReopenProposal { proposal }).await.unwrap();
    assert_eq!(world.inbox(&world.vi, Watching).await, ["Cy reopened it"]);
    assert!(matches!(world.service.call(&world.eve, SetWatching { proposal, watched: true }).await, Err(AppError::NotFound(_))));
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn done_entries_are_listed_newest_first_and_can_be_restored(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    world.service.call(&world.ada, SetWatching { proposal, watched: true }).await.unwrap();
    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    let watched = world.service.call(&world.ada, GetInbox { list: Watching, after: None }).await.unwrap().items.remove(0);
    world.service.call(&world.ada, MarkInboxItemDone { item: watched.id.unwrap() }).await.unwrap();
    assert_eq!(world.inbox(&world.ada, Done).await, ["Ada sent revision 1", "Cy started a discussion on “twice”"]);
    let back = async |item: usize| {
        let id = world.service.call(&world.ada, GetInbox { list: Done, after: None }).await.unwrap().items[item].id.unwrap();
        world.service.call(&world.ada, RestoreInboxItem { item: id }).await
    };
    back(0).await.unwrap();
    back(0).await.unwrap();
    assert_eq!(world.inbox(&world.ada, Done).await, NOTHING);
    assert_eq!(world.inbox(&world.ada, Watching).await, ["Ada sent revision 1"]);
    assert_eq!(world.your_turn(&world.ada).await, ["Cy started a discussion on “twice”"]);
    // A newer entry for the same thread prevents restoring the old entry.
    world.service.call(&world.ada, Reply { thread, body: "Because.".into() }).await.unwrap();
    world.service.call(&world.cy, Reply { thread, body: "I see.".into() }).await.unwrap();
    assert_eq!(conflict_code(back(0).await), "there-already");
    let foreign = world.service.call(&world.ada, GetInbox { list: Done, after: None }).await.unwrap().items[0].id.unwrap();
    assert!(matches!(world.service.call(&world.cy, RestoreInboxItem { item: foreign }).await, Err(AppError::NotFound(_))));
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn the_count_is_correct_under_concurrent_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let mut threads = Vec::new();
    for _ in 0..6 {
        threads.push(world.start_thread(&world.ada, proposal, "twice", Kind::Nit).await);
    }
    let count = async || db::home::count_needing(&world.db, world.ada.account).await.unwrap();
    let both = threads.iter().flat_map(|thread| [(&world.bo, *thread), (&world.cy, *thread)]);
    let replies =
        futures::future::join_all(both.map(|(who, thread)| world.service.call(who, Reply { thread, body: "Well.".into() }))).await;
    assert!(replies.iter().all(Result::is_ok), "{replies:?}");
    assert_eq!((count().await, world.your_turn(&world.ada).await.len()), (1, 6), "one a thread, whoever was first");
    // Archives from two tabs while someone replies again in the first thread.
    let items = world.service.call(&world.ada, GetInbox { list: Turn, after: None }).await.unwrap().items;
    let twice = items.iter().chain(&items).map(|item| world.service.call(&world.ada, MarkInboxItemDone { item: item.id.unwrap() }));
    let (away, reply) =
        tokio::join!(futures::future::join_all(twice), world.service.call(&world.bo, Reply { thread: threads[0], body: "And?".into() }));
    assert!(away.iter().all(Result::is_ok) && reply.is_ok());
    // If archiving came first, the reply created a new entry. Otherwise nothing is left.
    let left = world.your_turn(&world.ada).await.len();
    assert!(left <= 1, "{left} wait");
    assert_eq!(count().await, i64::try_from(left).unwrap());
}
