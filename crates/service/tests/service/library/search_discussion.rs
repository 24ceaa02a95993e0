//! Search in threads and decisions, and where each kind of hit opens.

use api::designs::CreateProposal;
use api::proposals::{CloseProposal, MergeProposal, ReopenProposal};
use api::readers::SetRestricted;
use api::threads::{DraftReply, EditComment, PublishDraft, Reply};
use model::design::DesignFilter;
use model::ids::ThreadId;
use model::proposal::ClosedAs;
use model::search::HitKind;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, TEXT, World};

use crate::library::search::{import, matching_numbers, search};

/// Returns the kind of each hit, and its link after the first design's address.
async fn places(world: &World, words: &str) -> Vec<(HitKind, String)> {
    let hits = search(world, words).await.items.into_iter().flat_map(|line| line.hits);
    hits.map(|hit| (hit.kind, hit.link.replace("/teams/payments/designs/1", ""))).collect()
}

#[testkit::test]
async fn a_comment_is_found_as_it_is_now_and_only_once_published(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let at_thread = [(HitKind::Thread, format!("?thread={thread}"))];
    let comment = world.service.call(&world.bo, Reply { id: None, thread, body: "It needs sharding. 使用消息队列".into() }).await.unwrap();
    assert_eq!(places(&world, "shard").await, at_thread);
    assert_eq!(places(&world, "队列").await, at_thread);

    world.service.call(&world.bo, EditComment { comment, body: "It *needs* `replicas`.".into() }).await.unwrap();
    assert_eq!(places(&world, "shard").await, []);
    assert_eq!(search(&world, "replicas").await.items[0].hits[0].snippet, "It needs <mark>replicas</mark>.");
    sqlx::query("delete from comments where id = $1").bind(comment.0).execute(&world.db).await.unwrap();
    assert_eq!(matching_numbers(&world, "replicas").await, [0_i32; 0]);

    let draft = world.service.call(&world.bo, DraftReply { id: None, thread, body: "Or partitions.".into() }).await.unwrap();
    assert_eq!(matching_numbers(&world, "partitions").await, [0_i32; 0]);
    world.service.call(&world.bo, PublishDraft { thread: ThreadId(draft.0) }).await.unwrap();
    assert_eq!(places(&world, "partitions").await, at_thread);
}

#[testkit::test]
async fn a_mention_is_found_and_shown_as_it_was_typed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    world.service.call(&world.bo, Reply { id: None, thread, body: "Ask @Cy about shards.".into() }).await.unwrap();
    assert_eq!(search(&world, "shards").await.items[0].hits[0].snippet, "Ask @Cy about <mark>shards</mark>.");
    assert_eq!(places(&world, "people").await, []);
}

#[testkit::test]
async fn after_a_merge_the_text_the_decision_and_the_thread_open_on_the_design(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Nit).await;
    world.service.call(&world.ada, Reply { id: None, thread, body: "Entries are small.".into() }).await.unwrap();
    let merge = MergeProposal { summary: "Entries stay together, for simplicity.".into(), ..MergeProposal::new(proposal, 1) };
    world.service.call(&world.ada, merge).await.unwrap();
    let text = (HitKind::Text, "#found=entries&near=One+table+holds+the+entries".to_owned());
    let decision = (HitKind::Decision, "/decisions/1".to_owned());
    assert_eq!(places(&world, "entries").await, [text.clone(), decision.clone(), (HitKind::Thread, format!("#thread-{thread}"))]);
    assert_eq!(places(&world, "simplicity").await, [decision]);

    let change = CreateProposal { team: SLUG.into(), number: 1, title: "Shards".into(), why: String::new() };
    let (second, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, second, &TEXT.replace("twice", "thrice")).await;
    // Reopening indexes the text without waiting for a pause.
    world.service.call(&world.ada, CloseProposal::new(second, "Later.")).await.unwrap();
    world.service.call(&world.ada, ReopenProposal { proposal: second }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let changed = (HitKind::Text, "/proposals/2/read#found=thrice&near=Every+payment+is+written+thrice".to_owned());
    assert_eq!(places(&world, "thrice").await, [changed]);
    assert_eq!(places(&world, "entries").await[0], text);
}

#[testkit::test]
async fn a_section_of_an_amendment_has_its_new_and_its_unchanged_lines(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.ada, MergeProposal::new(world.approved_proposal().await, 1)).await.unwrap();
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "A change".into(), why: String::new() };
    let (second, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, second, &TEXT.replace("entries.", "entries.\n\nIt has shards.")).await;
    let link = "/proposals/2/read#found=entries+shards&near=One+table+holds+the+entries".to_owned();
    assert_eq!(places(&world, "shards entries").await, [(HitKind::Text, link)]);
}

#[testkit::test]
async fn the_reason_of_a_rejection_is_found_until_it_is_reopened(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let reject = CloseProposal { closed_as: Some(ClosedAs::Rejected), ..CloseProposal::new(proposal, "Too expensive.") };
    world.service.call(&world.ada, reject).await.unwrap();
    assert_eq!(places(&world, "expensive").await, [(HitKind::Decision, String::new())]);
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    assert_eq!(matching_numbers(&world, "expensive").await, [0_i32; 0]);
}

#[testkit::test]
async fn texts_rank_above_threads_and_only_readers_find_a_restricted_thread(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    world.service.call(&world.bo, Reply { id: None, thread, body: "Sharding, sharding, sharding.".into() }).await.unwrap();
    import(&world, "Other", "Sharding.\n").await;
    assert_eq!(matching_numbers(&world, "sharding").await, [2, 1]);
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(matching_numbers(&world, "sharding").await, [2]);
    let filter = DesignFilter { search: "sharding".into(), ..Default::default() };
    assert_eq!(list_designs(&world.service, &world.ada, SLUG, filter).await.unwrap().items.len(), 2);
}

/// 120 designs have the word in a comment, the first 80 in their text, and the first 30 in the title.
const EVERYWHERE: &str = "
    insert into designs (id, team, number, title, version, created_at, changed_at)
    select gen_random_uuid(), id, n, case when n <= 30 then 'Queue' else 'Other' end, (n <= 80)::integer, now(), now() - n * interval '1 hour'
    from teams, generate_series(1, 120) as n where slug = 'payments';
    insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
    select id, 1, title, 'A queue.', '', '[]', '', '', now() from designs where number <= 80;
    insert into threads (id, team, design, kind, created_at) select id, team, id, 'question', now() from designs;
    insert into comments (id, thread, body, created_at) select id, id, 'Which queue?', now() from threads";

#[testkit::test]
async fn pages_list_each_design_once_titles_first_and_threads_last(db: PgPool) {
    let world = World::new(db).await;
    sqlx::raw_sql(EVERYWHERE).execute(&world.db).await.unwrap();
    let (mut numbers, mut after) = (Vec::new(), None);
    for _ in 0..3 {
        let filter = DesignFilter { search: "queue".into(), after, ..Default::default() };
        let page = list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap();
        numbers.extend(page.items.iter().map(|line| line.number));
        after = page.next;
    }
    numbers[..30].sort_unstable();
    numbers[30..80].sort_unstable();
    numbers[80..].sort_unstable();
    assert_eq!((numbers, after), ((1..=120).collect::<Vec<_>>(), None));
}
