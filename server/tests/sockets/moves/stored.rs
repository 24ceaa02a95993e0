//! Stored reports: a page that comes later gets them, and "Who wrote this" follows them as far as they are proven.

use api::timelines::GetPassageAuthors;
use db::move_reports::NewReport;
use model::timeline::{ClientSpan, TextOrigin};
use model::token::Scope;
use rooms::varint::put;
use sqlx::PgPool;
use yrs::{ID, Text, Transact};

use super::{ids, length, offset, rewrite, send_report};
use crate::common::Server;
use crate::common::yjs::Client;
use crate::sockets::{Fixture, open_editor, open_with_token};

const WORDS: &str = "So we will not ship on Friday.";

/// Opens Ada's page and the admin's, after Ada has written the words. Both have asked for reports.
async fn written(fixture: &Fixture) -> (Client, Client) {
    let mut ada = fixture.open_editor().await;
    ada.insert(0, WORDS).await;
    send_report(&mut ada, &[]).await;
    let mut root = open_editor(&fixture.server, &fixture.admin.browser, fixture.proposal).await;
    send_report(&mut root, &[]).await;
    (ada, root)
}

/// Sends a report, and waits until the server has sent it back.
async fn store(client: &mut Client, report: &[u8]) {
    client.moves.clear();
    send_report(client, report).await;
    client.until(|client| client.moves.iter().any(|stored| stored == report)).await;
}

fn report_of(source: &[ID], copy: ID) -> Vec<u8> {
    let count = source.len() as u64;
    let runs = source.iter().flat_map(|id| [id.client.get(), u64::from(id.clock), 1]);
    let mut report = Vec::new();
    for number in [1, copy.client.get(), u64::from(copy.clock), 0, count, count].into_iter().chain(runs).chain([0]) {
        put(&mut report, number);
    }
    report
}

async fn authors(fixture: &Fixture, client: &Client, words: &str) -> Vec<(String, TextOrigin)> {
    let passage = ids(client, words).iter().map(|id| ClientSpan { client: id.client.get(), clock: id.clock, units: 1 }).collect();
    let asked = GetPassageAuthors { proposal: fixture.proposal, passage };
    let parts = fixture.server.service.call(&fixture.ada.caller(), asked).await.unwrap();
    parts.into_iter().map(|part| (part.who.unwrap().name, part.how)).collect()
}

#[testkit::test]
async fn a_report_reaches_a_page_on_a_later_server_and_leaves_the_words_with_their_writer(db: PgPool) {
    let fixture = Fixture::new(db.clone()).await;
    let (_ada, mut root) = written(&fixture).await;
    let mut reports = Vec::new();
    for _ in 0..2 {
        let report = rewrite(&mut root, WORDS, WORDS).await;
        store(&mut root, &report).await;
        reports.push(report);
    }
    store(&mut root, &reports[0]).await;

    let token = fixture.server.create_token(&fixture.ada, fixture.team, Scope::Read).await;
    let later = Server::start(db).await;
    let mut page = open_with_token(&later, &token, fixture.proposal).await;
    send_report(&mut page, &[]).await;
    assert_eq!(page.moves, reports);
    assert_eq!(authors(&fixture, &root, WORDS).await, [("ada".to_owned(), TextOrigin::Wrote)]);
}

#[testkit::test]
async fn a_letter_that_undo_brings_back_stays_its_writers(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (_ada, mut root) = written(&fixture).await;
    let (source, at) = (ids(&root, "F"), offset(WORDS, "F"));
    root.insert(at, "F").await;
    root.delete(at + 1, 1).await;
    let report = report_of(&source, ids(&root, "F")[0]);
    store(&mut root, &report).await;
    assert_eq!(authors(&fixture, &root, "Friday").await, [("ada".to_owned(), TextOrigin::Wrote)]);
}

#[testkit::test]
async fn words_that_are_spelt_with_a_colleagues_letters_are_only_moved_here(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (_ada, mut root) = written(&fixture).await;
    let source: Vec<ID> = ["S", "t", "i", "n", "t"].iter().map(|letter| ids(&root, letter)[0]).collect();
    root.delete(0, length(WORDS)).await;
    root.insert(length(&root.text()), "Stint").await;
    let report = report_of(&source, ids(&root, "Stint")[0]);
    store(&mut root, &report).await;
    assert_eq!(authors(&fixture, &root, "Stint").await, [("root".to_owned(), TextOrigin::Moved)]);
}

#[testkit::test]
async fn a_source_that_the_room_cannot_read_gives_words_to_nobody_but_the_mover(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (mut ada, mut root) = written(&fixture).await;
    // Letters that are typed and deleted in one update arrive without their text.
    let update = {
        let mut edit = ada.doc.transact_mut();
        ada.text.insert(&mut edit, 0, "unknown");
        ada.text.remove_range(&mut edit, 0, 7);
        edit.commit();
        edit.encode_update_v1()
    };
    ada.send_update(&update).await;
    ada.wait_saved().await;
    let source: Vec<ID> = (0..7).map(|at| ID::new(ada.doc.client_id(), length(WORDS) + at)).collect();

    for (page, words, expected) in [(&mut root, "I quit!", ("root", TextOrigin::Moved)), (&mut ada, "Not so.", ("ada", TextOrigin::Wrote))]
    {
        page.insert(0, words).await;
        let report = report_of(&source, ids(page, words)[0]);
        store(page, &report).await;
        assert_eq!(authors(&fixture, page, words).await, [(expected.0.to_owned(), expected.1)]);
    }
}

#[testkit::test]
async fn nobody_takes_a_colleagues_words_by_calling_them_a_copy(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (mut ada, mut root) = written(&fixture).await;
    let report = rewrite(&mut ada, WORDS, WORDS).await;
    store(&mut ada, &report).await;

    root.insert(0, "will not").await;
    let source = ids(&root, "will not");
    root.delete(0, length("will not")).await;
    store(&mut root, &report_of(&source, ids(&ada, "will not")[0])).await;
    assert_eq!(authors(&fixture, &ada, WORDS).await, [("ada".to_owned(), TextOrigin::Wrote)]);
}

#[testkit::test]
async fn limits_drop_the_oldest_reports_and_never_a_colleagues(db: PgPool) {
    let fixture = Fixture::new(db.clone()).await;
    let (ada, root, document) = (fixture.ada.account, fixture.admin.account, fixture.proposal);
    let given = [(0, ada, 10), (1, root, 10), (2, root, 10), (3, root, 99), (4, root, 10)];
    let reports = given.map(|(number, account, weight): (u8, _, _)| NewReport {
        copy: (7, number.into()),
        account,
        report: vec![number],
        weight,
        origins: vec![number],
    });
    db::move_reports::insert(&db, document, &reports.each_ref()).await.unwrap();

    for (count, weight) in [(2, 50), (9, 25)] {
        let newest = db::move_reports::list_newest(&db, document, count, weight).await.unwrap();
        assert_eq!(newest, [(vec![2], 10), (vec![4], 10)]);
    }
    for (count, bytes, left) in [(3, 100, vec![0, 2, 3, 4]), (9, 4, vec![0, 3, 4])] {
        db::move_reports::delete_oldest(&db, document, count, bytes).await.unwrap();
        assert_eq!(db::move_reports::list_origins(&db, document).await.unwrap().concat(), left);
    }
}
