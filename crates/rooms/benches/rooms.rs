//! Benchmarks of a room's keystrokes and loading, without sockets or database: `cargo bench -p rooms --bench rooms`.

use bytes::Bytes;
use criterion::{BatchSize, Criterion, criterion_group, criterion_main};
use rooms::document::Document;
use rooms::merge::merge;
use rooms::scan::scan;
use rooms::wire;
use yrs::{ClientID, Doc, OffsetKind, Options, ReadTxn, StateVector, Text, Transact};

/// Builds a document with a history of scattered edits, a third of which are deletions.
fn history(words: u32) -> (Doc, Vec<u8>) {
    let doc = Doc::with_options(Options { offset_kind: OffsetKind::Utf16, ..Options::with_client_id(ClientID::new(7)) });
    let text = doc.get_or_insert_text("content");
    let mut at = 0;
    for step in 0..words {
        let mut edit = doc.transact_mut();
        let length = text.len(&edit);
        at = (at + step.wrapping_mul(2_654_435_761)) % (length + 1);
        if step % 3 == 2 {
            text.remove_range(&mut edit, at.min(length - 5), 5);
        } else {
            text.insert(&mut edit, at, "ledger ");
        }
    }
    let state = doc.transact().encode_state_as_update_v1(&StateVector::default());
    (doc, state)
}

/// Types into a document and returns one update per keystroke.
fn keystrokes(doc: &Doc, count: u32) -> Vec<Bytes> {
    let text = doc.get_or_insert_text("content");
    (0..count)
        .map(|step| {
            let mut edit = doc.transact_mut();
            text.insert(&mut edit, 100 + step, "x");
            edit.encode_update_v1().into()
        })
        .collect()
}

/// Applies a keystroke as a room does.
fn admit(document: &mut Document, update: &Bytes) {
    let scan = scan(update, |client| document.clock(client)).expect("a good update");
    document.admit(update, &scan, false).expect("nothing is missing").expect("it is honest");
}

fn rooms(criterion: &mut Criterion) {
    for words in [1_000, 30_000] {
        let (doc, state) = history(words);
        let typed = keystrokes(&doc, 101);
        let open = || Document::open([state.as_slice()]).expect("a good state");
        // The first keystroke builds the order of the characters.
        let edited = || {
            let mut document = open();
            admit(&mut document, &typed[0]);
            document
        };
        criterion.bench_function(&format!("scan and apply the first keystroke, {words} words of history"), |bench| {
            bench.iter_batched_ref(open, |document| admit(document, &typed[0]), BatchSize::LargeInput);
        });
        criterion.bench_function(&format!("scan and apply 100 keystrokes, {words} words of history"), |bench| {
            bench.iter_batched_ref(
                edited,
                |document| {
                    for update in &typed[1..] {
                        admit(document, update);
                    }
                },
                BatchSize::LargeInput,
            );
        });
        criterion.bench_function(&format!("merge and frame 100 keystrokes, {words} words of history"), |bench| {
            bench.iter(|| wire::update(&merge(&typed[1..]).expect("they follow one another")));
        });
        criterion.bench_function(&format!("encode for an opener after an edit, {words} words of history"), |bench| {
            bench.iter_batched_ref(edited, |document| document.encoded().expect("a good document"), BatchSize::LargeInput);
        });
        criterion.bench_function(&format!("open from the log, {words} words of history"), |bench| bench.iter_with_large_drop(open));
    }
}

criterion_group!(benches, rooms);
criterion_main!(benches);
