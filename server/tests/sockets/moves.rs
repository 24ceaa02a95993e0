//! Message 104: a page reports moved text. The server passes the report on, and moves the anchors inside.

use api::threads::{ListThreads, StartThread};
use model::thread::{Anchor, Kind, NewThread, ThreadTarget};
use model::token::Scope;
use rooms::varint::put;
use rooms::wire;
use sqlx::PgPool;
use yrs::{Assoc, ID, IndexedSequence, ReadTxn, Transact};

use super::{Client, Fixture, open_editor, open_with_token};

const SENTENCE: &str = "We will not ship on Friday.";
/// The sentence stands twice, so that its quote cannot say where a comment belongs.
const PLAN: &str = "Plan: We will not ship on Friday.\nQuoted: We will not ship on Friday.\nEnd.\n";

fn offset(text: &str, words: &str) -> u32 {
    u32::try_from(text.find(words).unwrap()).unwrap()
}

fn length(words: &str) -> u32 {
    u32::try_from(words.len()).unwrap()
}

fn ids(client: &Client, words: &str) -> Vec<ID> {
    let (from, reading) = (offset(&client.text(), words), client.doc.transact());
    (from..from + length(words)).map(|at| *client.text.sticky_index(&reading, at, Assoc::After).unwrap().id().unwrap()).collect()
}

/// Deletes some words, writes `copy` at the end, and returns a report which says that the words became the copy.
async fn rewrite(client: &mut Client, words: &str, copy: &str) -> Vec<u8> {
    rewrite_at(client, words, copy, length(&client.text()) - length(words)).await
}

/// Like `rewrite`, with the copy at an offset of the text that remains.
async fn rewrite_at(client: &mut Client, words: &str, copy: &str, at: u32) -> Vec<u8> {
    let (source, me) = (ids(client, words), client.doc.client_id());
    let clock = client.doc.transact().state_vector().get(&me);
    client.delete(offset(&client.text(), words), length(words)).await;
    client.insert(at, copy).await;
    let count = u64::from(length(words));
    let runs = source.iter().flat_map(|id| [id.client.get(), u64::from(id.clock), 1]);
    let mut report = Vec::new();
    for number in [1, me.get(), u64::from(clock), 0, count, count].into_iter().chain(runs).chain([0]) {
        put(&mut report, number);
    }
    report
}

async fn send_report(client: &mut Client, report: &[u8]) {
    client.send_raw(wire::moved(report)).await;
    client.wait_saved().await;
    client.wait_handled().await;
}

/// The admin puts a comment and a draft on the plan's sentence. Returns Ada's editor.
async fn commented(fixture: &Fixture) -> Client {
    let mut ada = fixture.open_editor().await;
    ada.insert(0, PLAN).await;
    ada.wait_saved().await;
    let (proposal, seq) = (fixture.proposal, fixture.server.service.rooms().read(fixture.proposal).await.unwrap().seq);
    for (draft, quote) in [(false, SENTENCE), (true, "not ship")] {
        let place = ThreadTarget::Offsets { seq, from: offset(PLAN, quote), to: offset(PLAN, quote) + length(quote) };
        let thread = NewThread { proposal, place, quote: quote.into(), kind: Kind::Question, body: "Why?".into(), draft };
        fixture.server.service.call(&fixture.admin.caller(), StartThread { id: None, thread }).await.unwrap();
    }
    ada
}

/// Returns where each of the admin's threads starts, and its words.
async fn passages(fixture: &Fixture) -> Vec<(u32, String)> {
    let threads = fixture.server.service.call(&fixture.admin.caller(), ListThreads { proposal: fixture.proposal }).await.unwrap();
    let text = fixture.text().await;
    let passage = |anchor| match anchor {
        Anchor::At { from, to, .. } => Some((from, text[from as usize..to as usize].to_owned())),
        _ => None,
    };
    threads.into_iter().filter_map(|thread| passage(thread.anchor)).collect()
}

#[testkit::test]
async fn comments_and_drafts_follow_edited_words_and_only_pages_that_asked_hear_of_the_move(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let (mut page, mut stock) = (open_editor(&fixture.server, &fixture.admin.browser, fixture.proposal).await, fixture.open_editor().await);
    send_report(&mut page, &[]).await;

    ada.insert(offset(PLAN, "ship"), "ever ").await;
    let line = "Plan: We will not ever ship on Friday.\n";
    let report = rewrite(&mut ada, line, line).await;
    send_report(&mut ada, &report).await;

    let start = offset(&ada.text(), line);
    assert_eq!(passages(&fixture).await, [(start + 6, "We will not ever ship on Friday.".into()), (start + 14, "not ever ship".into())]);
    let mut late = fixture.open_editor().await;
    send_report(&mut late, &[]).await;
    for client in [&mut page, &mut stock] {
        client.wait_handled().await;
    }
    assert_eq!((page.moves, late.moves, stock.moves, ada.moves), (vec![report.clone()], vec![report], vec![], vec![]));
}

#[testkit::test]
async fn a_comment_stays_when_only_the_middle_of_its_passage_moves(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let middle = "will not ship on ";
    let report = rewrite(&mut ada, middle, middle).await;
    send_report(&mut ada, &report).await;

    let end = length(&ada.text()) - length(middle);
    assert_eq!(passages(&fixture).await, [(6, "We Friday.".into()), (end + 5, "not ship".into())]);
}

#[testkit::test]
async fn a_comment_whose_first_word_is_deleted_keeps_to_its_own_words(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let (intruder, own) = ("Some longer text has landed in the gap. ", "will not ship on Friday.");
    ada.delete(offset(PLAN, "We"), 2).await;
    for (words, expected) in [(intruder, format!(" {own}")), (own, own.into())] {
        ada.insert(offset(&ada.text(), own), intruder).await;
        let report = rewrite(&mut ada, words, words).await;
        send_report(&mut ada, &report).await;
        let found = passages(&fixture).await;
        assert!(found.iter().any(|(_, passage)| *passage == expected), "{words}: {found:?}");
    }
}

#[testkit::test]
async fn a_comment_whose_ends_are_both_deleted_does_not_follow_text_that_landed_between_them(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let (intruder, own) = ("Some longer text has landed in the gap. ", " will not ship on ");
    for end in ["Friday.", "We"] {
        ada.delete(offset(PLAN, end), length(end)).await;
    }
    ada.insert(offset(&ada.text(), "will"), intruder).await;
    let report = rewrite(&mut ada, intruder, intruder).await;
    send_report(&mut ada, &report).await;

    assert_eq!(passages(&fixture).await, [(6, own.into()), (12, "not ship".into())]);
}

#[testkit::test]
async fn text_that_is_moved_to_where_a_comment_has_lost_its_first_word_stays_outside_the_comment(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let report = rewrite_at(&mut ada, "End.", "End.", offset(PLAN, "will")).await;
    ada.delete(offset(PLAN, "We "), 3).await;
    send_report(&mut ada, &report).await;

    assert_eq!(passages(&fixture).await, [(10, "will not ship on Friday.".into()), (15, "not ship".into())]);
}

#[testkit::test]
async fn a_comment_stays_whole_when_its_first_words_are_written_again_in_their_place(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    ada.insert(offset(PLAN, "Friday"), "a ").await;
    let report = rewrite_at(&mut ada, "We will not ship on ", "We will not ship on ", 6).await;
    send_report(&mut ada, &report).await;

    assert_eq!(passages(&fixture).await, [(6, "We will not ship on a Friday.".into()), (14, "not ship".into())]);
}

#[testkit::test]
async fn a_comment_that_a_move_parts_takes_only_the_line_of_its_own_last_letter_along(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let (intruder, own) = ("Another line.\n", "will not ship on Friday.");
    ada.insert(offset(PLAN, own), intruder).await;
    let words = format!("{intruder}{own}");
    let report = rewrite(&mut ada, &words, &words).await;
    send_report(&mut ada, &report).await;

    assert_eq!(passages(&fixture).await[0], (length(&ada.text()) - length(own), own.into()));
}

#[testkit::test]
async fn a_false_report_moves_no_comment_and_reaches_nobody(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let mut page = open_editor(&fixture.server, &fixture.admin.browser, fixture.proposal).await;
    send_report(&mut page, &[]).await;

    let other_words = "We will now ship on Sunday.";
    let report = rewrite(&mut ada, SENTENCE, other_words).await;
    for false_report in [&report[..], &report[..5], &[255; 40]] {
        send_report(&mut ada, false_report).await;
    }
    page.wait_handled().await;
    let start = offset(&ada.text(), other_words);
    assert!(passages(&fixture).await.iter().all(|(from, _)| *from < start));
    assert_eq!((page.moves.len(), ada.closed), (0, None));
}

#[testkit::test]
async fn a_reader_cannot_report_a_move(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = commented(&fixture).await;
    let token = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Read).await;
    let mut reader = open_with_token(&fixture.server, &token, fixture.proposal).await;
    send_report(&mut ada, &[]).await;

    let report = rewrite(&mut ada, SENTENCE, SENTENCE).await;
    ada.wait_saved().await;
    reader.until(|reader| reader.step2_received > 0).await;
    send_report(&mut reader, &report).await;
    ada.wait_handled().await;
    assert_eq!(ada.moves.len(), 0);
}
