//! `GetInbox` and the operations on its items, which only programs and pages of earlier releases use.

use api::inboxes::{GetInbox, MarkInboxItemDone, RestoreInboxItem, SetWatching};
use api::proposals::{CloseProposal, ReopenProposal, SendForReview};
use api::threads::{Reply, ResolveThread};
use model::account::Caller;
use model::error::AppError;
use model::inbox::InboxList::{self, Done, Turn, Waiting, Watching};
use model::review::Verdict;
use model::thread::Kind;
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::{World, conflict_code, invalid_field};

use super::NOTHING;

#[testkit::test]
async fn the_four_lists_come_in_pages_and_their_items_are_marked_as_done_and_restored(db: PgPool) {
    let world = World::new(db).await;
    let clear = async || sqlx::query("delete from inbox").execute(&world.db).await.unwrap();
    check_waiting(&world).await;
    clear().await;
    check_marking_as_done(&world).await;
    clear().await;
    check_watching(&world).await;
    clear().await;
    check_restoring(&world).await;
    clear().await;
    check_paging(&world).await;
}

/// Returns one list of a person's inbox as sentences.
async fn list(world: &World, who: &Caller, list: InboxList) -> Vec<String> {
    let page = world.service.call(who, GetInbox { list, after: None }).await.unwrap();
    page.items.into_iter().map(|item| format!("{} {}", item.who.name, item.what)).collect()
}

async fn check_waiting(world: &World) {
    let proposal = world.draft_proposal().await;
    let send = async |reviewers| {
        let request = SendForReview::new(proposal, reviewers);
        world.service.call(&world.ada, request).await.unwrap();
    };
    assert_eq!(list(world, &world.ada, Waiting).await, NOTHING, "nobody reviews a draft");
    send(vec![]).await;
    assert_eq!(list(world, &world.ada, Waiting).await, ["Ada has no reviewer left for revision 1: ask somebody"]);
    send(vec![world.bo.account.into()]).await;
    send(vec![world.di.account.into()]).await;
    assert_eq!(list(world, &world.ada, Waiting).await, ["Bo and Di have yet to review revision 1"]);
    assert_eq!(list(world, &world.bo, Waiting).await, NOTHING, "it is not theirs");
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(list(world, &world.ada, Waiting).await, ["Di has yet to review revision 1"]);
    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(list(world, &world.ada, Waiting).await, NOTHING, "now it is Ada's turn");
    world.write(&world.cy, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    for author in [&world.ada, &world.cy] {
        assert_eq!(list(world, author, Waiting).await, ["Di and Bo have yet to review revision 2"]);
    }
    let item = world.service.call(&world.ada, GetInbox { list: Waiting, after: None }).await.unwrap().items.remove(0);
    assert_eq!((item.id, item.link.as_str()), (None, "/teams/payments/designs/1/review"));
}

async fn check_marking_as_done(world: &World) {
    world.sent_proposal().await;
    let item = world.service.call(&world.bo, GetInbox { list: Turn, after: None }).await.unwrap().items.remove(0);
    assert_eq!(item.link, "/teams/payments/designs/2/review");
    assert_eq!((item.design.as_str(), item.title.as_str(), item.team.as_str()), ("D-2", "Ledger", "payments"));
    let id = item.id.unwrap();
    for stranger in [&world.ada, &world.eve] {
        let answer = world.service.call(stranger, MarkInboxItemDone { item: id }).await;
        assert!(matches!(answer, Err(AppError::NotFound(_))), "{answer:?}");
    }
    let reading = Caller { token: Some(testkit::world::used_token(world.team, Scope::Read)), ..world.bo.clone() };
    assert!(matches!(world.service.call(&reading, MarkInboxItemDone { item: id }).await, Err(AppError::Forbidden(_))));
    world.service.call(&world.bo, MarkInboxItemDone { item: id }).await.unwrap();
    world.service.call(&world.bo, MarkInboxItemDone { item: id }).await.unwrap();
    assert_eq!(list(world, &world.bo, Turn).await, NOTHING);
}

async fn check_watching(world: &World) {
    let proposal = world.draft_proposal().await;
    let watch = async |watched| world.service.call(&world.vi, SetWatching { proposal, watched }).await.unwrap();
    watch(true).await;
    assert_eq!(list(world, &world.vi, Watching).await, ["Ada opened it"]);
    world.send(proposal).await.unwrap();
    assert_eq!(list(world, &world.vi, Watching).await, ["Ada sent revision 1"]);
    world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    assert_eq!(list(world, &world.vi, Watching).await, ["Cy commented on “twice”"]);
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(list(world, &world.vi, Watching).await, ["Bo approved revision 1"]);
    assert_eq!(list(world, &world.vi, Turn).await, NOTHING);
    watch(false).await;
    assert_eq!((list(world, &world.vi, Watching).await, list(world, &world.vi, Done).await), (vec![], vec![]));
    watch(true).await;
    assert_eq!(list(world, &world.vi, Watching).await, ["Ada sent revision 1"], "what is known of the time before");
    world.service.call(&world.ada, CloseProposal::new(proposal, "Later.")).await.unwrap();
    assert_eq!(list(world, &world.vi, Watching).await, NOTHING);
    world.service.call(&world.cy, ReopenProposal { proposal }).await.unwrap();
    assert_eq!(list(world, &world.vi, Watching).await, ["Cy reopened it"]);
}

async fn check_restoring(world: &World) {
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Nit).await;
    world.service.call(&world.ada, SetWatching { proposal, watched: true }).await.unwrap();
    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    let watched = world.service.call(&world.ada, GetInbox { list: Watching, after: None }).await.unwrap().items.remove(0);
    world.service.call(&world.ada, MarkInboxItemDone { item: watched.id.unwrap() }).await.unwrap();
    assert_eq!(list(world, &world.ada, Done).await, ["Ada sent revision 1", "Cy commented on “twice”"]);
    let back = async |item: usize| {
        let id = world.service.call(&world.ada, GetInbox { list: Done, after: None }).await.unwrap().items[item].id.unwrap();
        world.service.call(&world.ada, RestoreInboxItem { item: id }).await
    };
    back(0).await.unwrap();
    back(0).await.unwrap();
    assert_eq!(list(world, &world.ada, Done).await, NOTHING);
    assert_eq!(list(world, &world.ada, Watching).await, ["Ada sent revision 1"]);
    assert_eq!(list(world, &world.ada, Turn).await, ["Cy commented on “twice”"]);
    // A newer entry for the same thread prevents restoring the old entry.
    world.service.call(&world.ada, Reply { id: None, thread, body: "Because.".into() }).await.unwrap();
    world.service.call(&world.cy, Reply { id: None, thread, body: "I see.".into() }).await.unwrap();
    assert_eq!(conflict_code(back(0).await), "there-already");
    let foreign = world.service.call(&world.ada, GetInbox { list: Done, after: None }).await.unwrap().items[0].id.unwrap();
    assert!(matches!(world.service.call(&world.cy, RestoreInboxItem { item: foreign }).await, Err(AppError::NotFound(_))));
}

async fn check_paging(world: &World) {
    let proposal = world.draft_proposal().await;
    let thread = "insert into threads (id, team, design, proposal, origin, kind, created_at)
        select gen_random_uuid(), $1, design, id, id, 'nit', now() from proposals, generate_series(1, 60) where id = $2";
    sqlx::query(thread).bind(world.team.0).bind(proposal.0).execute(&world.db).await.unwrap();
    let entry = "insert into inbox (id, account, team, proposal, thread, reason, at)
        select gen_random_uuid(), $1, $2, $3, id, 'reply', now() from threads where proposal = $3";
    sqlx::query(entry).bind(world.bo.account.0).bind(world.team.0).bind(proposal.0).execute(&world.db).await.unwrap();
    let first = world.service.call(&world.bo, GetInbox { list: Turn, after: None }).await.unwrap();
    let second = world.service.call(&world.bo, GetInbox { list: Turn, after: first.next.clone() }).await.unwrap();
    assert_eq!((first.items.len(), second.items.len(), second.next), (50, 10, None));
    assert!(first.items.iter().all(|item| second.items.iter().all(|other| other.id != item.id)));
    assert_eq!(db::home::count_needing(&world.db, world.bo.account).await.unwrap(), 1, "they are all in one proposal");
    for word in ["", "x", "1.x", "99999999999999999999999999.00000000000000000000000000000000", "-1.x", "\0"] {
        let answer = world.service.call(&world.bo, GetInbox { list: Turn, after: Some(word.into()) }).await;
        assert_eq!(invalid_field(answer), "after", "{word:?}");
    }
}
