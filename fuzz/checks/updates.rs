//! Fuzz check that applies untrusted updates to one document as its room does: scan, admit, clean, encode, reload from the log, send.
//! yrs may panic, which a room survives. It must not hang, keep a gap or leave a log that reads differently.

use rooms::document::{Damaged, Document, Forged};
use rooms::merge::merge;
use rooms::scan::scan;
use rooms::varint::Reader;

/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let mut room = Room { document: open(&[]), rows: Vec::new() };
    let mut reader = Reader::new(bytes);
    while let Ok(update) = reader.bytes() {
        room.write(update);
    }
    room.check();
}

/// A room's document and its log.
struct Room {
    document: Document,
    rows: Vec<Vec<u8>>,
}

fn open(rows: &[Vec<u8>]) -> Document {
    Document::open(rows.iter().map(Vec::as_slice)).expect("a log opens")
}

impl Room {
    /// Applies or rejects an update, as a room does.
    fn write(&mut self, update: &[u8]) {
        let Ok(scan) = scan(update, |client| self.document.clock(client)) else { return };
        if scan.has_missing || self.document.contains_deletes(&scan.deletes).expect("asking changes nothing") && scan.new_clocks.is_empty()
        {
            return;
        }
        match self.document.admit(&update.to_vec().into(), &scan, false) {
            Ok(Ok(row)) => self.rows.push(row.into()),
            Ok(Err(Forged)) => return,
            Err(Damaged) => {
                self.document = open(&self.rows);
                return;
            }
        }
        if scan.has_forbidden_chars
            && let Some(edit) = self.document.clean().expect("what was applied can be edited")
        {
            self.rows.push(edit);
        }
        self.document.encoded().expect("what was applied can be encoded");
    }

    /// Asserts that the log, a snapshot, a merged update and a diff all yield the same document.
    fn check(&mut self) {
        let text = self.document.text().expect("a text");
        assert!(!text.contains(['\r', '\0']), "unclean");
        let state = self.document.encoded().expect("a state");
        let mut reloaded = open(&self.rows);
        assert_eq!(reloaded.text().as_ref(), Ok(&text), "the log has another text");
        assert_eq!(reloaded.clocks(), self.document.clocks(), "the log has other clocks");
        let mut snapshot = open(&[state.to_vec()]);
        assert_eq!(snapshot.text().as_ref(), Ok(&text), "the snapshot has another text");
        assert_eq!(snapshot.clocks(), self.document.clocks(), "the snapshot has other clocks");
        if let Some(merged) = merge(&self.rows) {
            assert_eq!(open(&[merged]).text().as_ref(), Ok(&text), "one frame of all shows another text");
        }
        let mut behind = open(&self.rows[..self.rows.len() / 2]);
        let clocks: Vec<(u64, u32)> = behind.clocks().iter().map(|(client, clock)| (*client, *clock)).collect();
        let difference = self.document.difference(&clocks).expect("a difference");
        behind.apply_all([difference.as_ref()]).expect("a difference is what is missing");
        assert_eq!(behind.text().as_ref(), Ok(&text), "who was behind has another text");
    }
}
