//! Where threads stand in a proposal's texts after their passages were rewritten, moved or deleted.

mod answers;
mod diffs;

use api::proposals::{MergeProposal, RefreshProposal};
use api::threads::{AttachThread, ListThreads, PlaceThreads, StartThread};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::anchor::slice;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::revision::ComparisonSide::{self, Accepted, At, Live, Revision, Suggested, Version};
use model::thread::{Anchor, Kind, NewThread, ThreadPlace, ThreadTarget};
use rooms::{AnchorRange, ServerEdit, TextChange, lineage};
use sqlx::PgPool;
use testkit::world::World;

const KEYS: &str = "# Keys\n\n## Storage\n\nKeys are kept in Redis. The API writes the key after the booking. Each belongs to one merchant.\n\n\
                    We store the whole answer, however large it is.\n\n## Failure\n\nA sweeper releases it after 60 seconds.\n";
const SENTENCE: &str = "The API writes the key after the booking.";
const REWRITTEN: &str = "One transaction commits both rows together.";

/// Replaces the whole text with new characters, as select all and paste does.
async fn paste(world: &World, proposal: ProposalId, text: &str) {
    let live = world.service.rooms().read(proposal).await.unwrap();
    let edit = render::Splice { at: 0, delete: live.text.encode_utf16().count().try_into().unwrap(), insert: text.into() };
    let update = lineage::edit(&live.state, &[edit], lineage::unused_client(&live.state).unwrap()).unwrap();
    let edit = ServerEdit { account: Some(world.ada.account), cause: None, change: TextChange::Update(update) };
    world.service.rooms().edit(proposal, edit).await.unwrap();
}

async fn draft(world: &World) -> ProposalId {
    let proposal = world.draft_proposal().await;
    paste(world, proposal, KEYS).await;
    proposal
}

async fn sent(world: &World) -> ProposalId {
    let proposal = draft(world).await;
    world.send(proposal).await.unwrap();
    proposal
}

async fn place(world: &World, proposal: ProposalId, thread: ThreadId, from: Option<ComparisonSide>, to: ComparisonSide) -> ThreadPlace {
    let places = world.service.call(&world.bo, PlaceThreads { proposal, from, to }).await.unwrap();
    places.into_iter().find(|place| place.thread == thread).unwrap()
}

fn held(text: &str, range: Option<(u32, u32)>) -> Option<&str> {
    range.map(|(from, to)| slice(text, from, to).unwrap())
}

#[testkit::test]
async fn a_rewritten_sentence_keeps_its_thread_in_every_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = sent(&world).await;
    let thread = world.start_thread(&world.bo, proposal, SENTENCE, Kind::Question).await;
    let text = KEYS.replace(SENTENCE, REWRITTEN);
    paste(&world, proposal, &text).await;
    world.send(proposal).await.unwrap();
    let seq = world.service.rooms().read(proposal).await.unwrap().seq;
    for to in [Revision(2), Live, Suggested, At(seq)] {
        let place = place(&world, proposal, thread, Some(Revision(1)), to).await;
        assert_eq!((held(KEYS, place.old), held(&text, place.new)), (Some(SENTENCE), Some(REWRITTEN)), "{to}");
        assert_eq!(place.positions.is_some(), to == Live);
    }
    assert_eq!(place(&world, proposal, thread, Some(Accepted), Revision(1)).await.old, None, "nothing is accepted yet");

    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();
    for to in [Revision(2), Version(1), Live] {
        assert_eq!(held(&text, place(&world, proposal, thread, None, to).await.new), Some(REWRITTEN), "{to}");
    }
}

#[testkit::test]
async fn a_comment_on_the_live_text_survives_a_rewrite_with_or_without_a_revision(db: PgPool) {
    let world = World::new(db).await;
    for sends in [true, false] {
        let proposal = draft(&world).await;
        let thread = world.start_thread(&world.bo, proposal, SENTENCE, Kind::Question).await;
        let mut text = KEYS.replace(SENTENCE, REWRITTEN);
        if sends {
            world.send(proposal).await.unwrap();
            text = text.replace("Redis", "tables").replace("Each", "Every key");
        }
        paste(&world, proposal, &text).await;
        assert_eq!(held(&text, place(&world, proposal, thread, None, Live).await.new), Some(REWRITTEN), "{sends}");
    }
}

#[testkit::test]
async fn a_moved_paragraph_is_followed_but_another_mention_of_a_term_is_not(db: PgPool) {
    let world = World::new(db).await;
    let proposal = sent(&world).await;
    let moved = world.start_thread(&world.bo, proposal, "whole answer", Kind::Question).await;
    let term = world.start_thread(&world.bo, proposal, "Redis", Kind::Question).await;
    let paragraph = "We store the whole answer, however large it is.\n\n";
    let text = KEYS.replace(paragraph, "").replace("A sweeper", &format!("{paragraph}A sweeper"));
    let text =
        text.replace("Redis. The API writes", "PostgreSQL. Our API writes").replace("## Storage", "Redis lost keys in May.\n\n## Store");
    paste(&world, proposal, &text).await;
    assert_eq!(held(&text, place(&world, proposal, moved, None, Live).await.new), Some("whole answer"));
    assert_eq!(held(&text, place(&world, proposal, term, None, Live).await.new), Some("PostgreSQL"));
    let listed = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    assert_eq!(
        listed.iter().map(|thread| (thread.id, thread.anchor == Anchor::Detached)).collect::<Vec<_>>(),
        [(moved, false), (term, true)]
    );
    assert_eq!(place(&world, proposal, moved, None, Live).await.positions, None, "its own anchor is there now");
    assert_eq!(held(KEYS, place(&world, proposal, moved, None, Revision(1)).await.new), Some("whole answer"));
    world.service.call(&world.bo, AttachThread { thread: term, place: ThreadTarget::Whole, quote: String::new() }).await.unwrap();
}

#[testkit::test]
async fn a_deleted_passage_leaves_its_thread_at_the_spot(db: PgPool) {
    let world = World::new(db).await;
    let proposal = sent(&world).await;
    let thread = world.start_thread(&world.bo, proposal, "A sweeper releases it after 60 seconds.", Kind::Question).await;
    let text = &KEYS[..KEYS.find("A sweeper").unwrap()];
    paste(&world, proposal, text).await;
    let ThreadPlace { new, positions, .. } = place(&world, proposal, thread, None, Live).await;
    let ((from, to), (start, end)) = (new.unwrap(), positions.unwrap());
    assert!(from == to && start == end && from as usize >= text.trim_end().len(), "{new:?}");
    let range = AnchorRange { start: BASE64_STANDARD.decode(start).unwrap(), end: BASE64_STANDARD.decode(end).unwrap() };
    assert_eq!(world.service.rooms().resolve(proposal, vec![range]).await.unwrap().1, [new]);
}

#[testkit::test]
async fn what_a_deletion_leaves_behind_is_no_rewrite(db: PgPool) {
    let world = World::new(db).await;
    // The whole sentence around the quote, and all of the quote but its full stop.
    for (quote, deleted) in [("writes the key", format!("{SENTENCE} ")), (SENTENCE, SENTENCE.replace('.', ""))] {
        for proposal in [draft(&world).await, sent(&world).await] {
            let thread = world.start_thread(&world.bo, proposal, quote, Kind::Question).await;
            let text = KEYS.replace(&deleted, "");
            world.write(&world.ada, proposal, &text).await;
            assert_eq!(held(&text, place(&world, proposal, thread, None, Live).await.new), Some(""), "{deleted}");
        }
    }
}

#[testkit::test]
async fn only_its_author_gets_a_drafts_place(db: PgPool) {
    let world = World::new(db).await;
    let proposal = sent(&world).await;
    let target = ThreadTarget::Frozen { side: Revision(1), from: 2, to: 6 };
    let new = NewThread { proposal, place: target, quote: "Keys".into(), kind: Kind::Nit, body: "Why?".into(), draft: true };
    let thread = world.service.call(&world.bo, StartThread { id: None, thread: new }).await.unwrap();
    assert_eq!(place(&world, proposal, thread, None, Revision(1)).await.new, Some((2, 6)));
    assert_eq!(world.service.call(&world.ada, PlaceThreads { proposal, from: None, to: Live }).await, Ok(vec![]));
    for (caller, count) in [(&world.bo, 1), (&world.ada, 0)] {
        let refresh = RefreshProposal { proposal, from: None, to: Some(Live), me: false };
        let discussion = world.service.call(caller, refresh).await.unwrap().discussion.unwrap();
        assert_eq!((discussion.threads.len(), discussion.places.unwrap().len()), (count, count));
    }
}

#[testkit::test]
async fn a_refresh_brings_the_threads_with_their_places_and_diffs_only_if_asked(db: PgPool) {
    let world = World::new(db).await;
    let proposal = sent(&world).await;
    let thread = world.start_thread(&world.bo, proposal, SENTENCE, Kind::Question).await;
    paste(&world, proposal, &KEYS.replace(SENTENCE, REWRITTEN)).await;
    world.send(proposal).await.unwrap();
    let refresh = async |to, me| world.service.call(&world.ada, RefreshProposal { proposal, from: None, to, me }).await.unwrap();

    let plain = refresh(None, false).await;
    assert_eq!((plain.page.newest_revision(), plain.discussion, plain.me), (Some(2), None, None));
    let whole = refresh(Some(Revision(1)), true).await;
    let discussion = whole.discussion.unwrap();
    assert_eq!(discussion.threads, world.service.call(&world.ada, ListThreads { proposal }).await.unwrap());
    assert_eq!(discussion.places.unwrap(), [place(&world, proposal, thread, None, Revision(1)).await]);
    assert!(discussion.diffs.unwrap()[0].changed, "beside an older text too, the point is compared with the newest");
    assert_eq!(whole.me.unwrap().account, world.ada.account);
}

#[testkit::test]
async fn a_thread_follows_its_box_and_keeps_its_name(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let text = |lines: &str| format!("# Flow\n\n```mermaid\nflowchart LR\nstart[Invoice fails] --> retry[Try again]\n{lines}\n```\n");
    paste(&world, proposal, &text("retry --> warn")).await;
    world.send(proposal).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "warn", Kind::Question).await;
    for (lines, expected) in [("retry --> warn\nwarn[Tell them]", "warn[Tell them]"), ("retry --> stop", "")] {
        paste(&world, proposal, &text(lines)).await;
        assert_eq!(held(&text(lines), place(&world, proposal, thread, None, Live).await.new), Some(expected));
        let threads = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
        assert_eq!(threads[0].part.as_deref(), Some("warn"));
    }
}
