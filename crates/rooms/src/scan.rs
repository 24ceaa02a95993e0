//! Inspects a Yjs update before it is applied: its clients, new structs, dependencies and amount of text.
//!
//! Applying cannot be undone and decoding hostile bytes can panic, so the checks use the raw bytes. Only text in the root type `content`,
//! tombstones and gaps are allowed. The v1 layout is described in <https://github.com/yjs/yjs/blob/main/INTERNALS.md>.

use std::collections::{HashMap, HashSet};

use super::varint::{Malformed, Reader};

/// The name of the shared text in every document.
pub const ROOT: &str = "content";

/// The kinds of struct in a text, as Yjs numbers them.
const GC: u8 = 0;
const DELETED: u8 = 1;
const STRING: u8 = 4;
const SKIP: u8 = 10;

/// A character's or a struct's client and clock.
pub type Id = (u64, u32);

/// The structs of one client in an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientStructs<'a> {
    pub client: u64,
    /// Clock of the first struct.
    pub clock: u32,
    /// Clock after the last.
    pub end: u32,
    /// The client's clock in the document.
    pub known: u32,
    /// The number of structs.
    pub structs: u32,
    /// The encoded structs.
    pub bytes: &'a [u8],
}

impl<'a> ClientStructs<'a> {
    /// Returns the structs that are text, deleted or not, each as its id, its length, and its left and right neighbour.
    pub fn insertions(&self) -> impl Iterator<Item = (Id, u32, [Option<Id>; 2])> {
        self.items().filter(|(_, item)| !matches!(item.info, GC | SKIP)).map(|(id, item)| (id, item.length, item.neighbours))
    }

    /// Returns the structs that still have their text, each as its id, its length and that text.
    pub fn texts(&self) -> impl Iterator<Item = (Id, u32, &'a str)> {
        self.items().filter(|(_, item)| !item.text.is_empty()).map(|(id, item)| (id, item.length, item.text))
    }

    fn items(&self) -> impl Iterator<Item = (Id, Item<'a>)> {
        let (mut reader, mut clock) = (Reader::new(self.bytes), self.clock);
        std::iter::from_fn(move || {
            let id = (self.client, clock);
            let item = read_item(&mut reader, id).ok()?;
            clock += item.length;
            Some((id, item))
        })
    }
}

/// A client and its deleted clock ranges as `(first, length)`.
pub type Deletes = (u64, Vec<(u32, u32)>);

/// What an update would do to a document with given clocks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UpdateScan<'a> {
    /// Structs by client.
    pub sections: Vec<ClientStructs<'a>>,
    pub deletes: Vec<Deletes>,
    /// The clients that have new structs, each with its clock after the update.
    pub new_clocks: Vec<(u64, u32)>,
    /// Bytes of text in new structs.
    pub inserted: usize,
    /// Whether the new text contains a carriage return or U+0000.
    pub has_forbidden_chars: bool,
    /// Whether it leaves a gap or depends on structs that neither the document nor the update has.
    pub has_missing: bool,
    /// Whether it has skips, or structs of which the document has at least a part.
    pub has_known: bool,
}

/// Scans an update against a document that has each client's structs below `known(client)`.
pub fn scan(update: &[u8], known_clock: impl Fn(u64) -> u32) -> Result<UpdateScan<'_>, Malformed> {
    let mut reader = Reader::new(update);
    let mut pass = Scanner { scan: UpdateScan::default(), reach: HashMap::new(), needs: Vec::new() };
    for _ in 0..reader.number()? {
        pass.read_section(&mut reader, update, &known_clock)?;
    }
    let mut deleters = HashSet::new();
    for _ in 0..reader.number()? {
        let client = reader.number()?;
        // If a client's deletions came in two parts, yrs would keep only the second while Yjs keeps both.
        if !deleters.insert(client) {
            return Err(Malformed);
        }
        let mut ranges = Vec::new();
        for _ in 0..reader.number()? {
            let (clock, length) = (reader.number_u32()?, reader.number_u32()?);
            // yrs would treat an empty deletion as pending.
            if length == 0 {
                return Err(Malformed);
            }
            pass.needs.push((client, clock.checked_add(length).ok_or(Malformed)?));
            ranges.push((clock, length));
        }
        pass.scan.deletes.push((client, ranges));
    }
    if !reader.is_at_end() {
        return Err(Malformed);
    }
    let Scanner { mut scan, reach, needs } = pass;
    scan.has_missing |= needs.iter().any(|(client, end)| *end > reach.get(client).copied().unwrap_or_else(|| known_clock(*client)));
    Ok(scan)
}

/// The state of a scan in progress.
struct Scanner<'a> {
    scan: UpdateScan<'a>,
    /// For each client in the update, the clock up to which it has no gap once applied.
    reach: HashMap<u64, u32>,
    /// Dependencies as `(client, end)`: the client's structs below `end` must exist afterwards.
    needs: Vec<(u64, u32)>,
}

impl<'a> Scanner<'a> {
    /// Scans one client's structs.
    fn read_section(&mut self, reader: &mut Reader<'a>, update: &'a [u8], known_clock: impl Fn(u64) -> u32) -> Result<(), Malformed> {
        let structs = reader.number_u32()?;
        let client = reader.number()?;
        let clock = reader.number_u32()?;
        let start = reader.position();
        if structs == 0 || self.reach.contains_key(&client) {
            return Err(Malformed);
        }
        let known_clock = known_clock(client);
        let (mut end, mut reach) = (clock, known_clock);
        for _ in 0..structs {
            let item = read_item(reader, (client, end))?;
            let next = end.checked_add(item.length).ok_or(Malformed)?;
            self.scan.has_known |= item.info == SKIP || end < known_clock;
            if item.info != SKIP && next > known_clock {
                self.scan.has_missing |= end > reach;
                self.scan.inserted += item.text.len();
                self.scan.has_forbidden_chars |= item.text.bytes().any(|byte| byte == b'\r' || byte == 0);
                self.needs.extend(item.neighbours.into_iter().flatten().map(|(client, clock)| (client, clock + 1)));
                reach = reach.max(next);
            }
            end = next;
        }
        if reach > known_clock {
            self.scan.new_clocks.push((client, reach));
        }
        self.reach.insert(client, reach);
        self.scan.sections.push(ClientStructs {
            client,
            clock,
            end,
            known: known_clock,
            structs,
            bytes: &update[start..reader.position()],
        });
        Ok(())
    }
}

/// One struct.
struct Item<'a> {
    /// Its kind and flags.
    info: u8,
    length: u32,
    text: &'a str,
    neighbours: [Option<Id>; 2],
}

/// Reads the struct at `id`.
fn read_item<'a>(reader: &mut Reader<'a>, id: Id) -> Result<Item<'a>, Malformed> {
    let info = reader.byte()?;
    let mut item = Item { info, length: 0, text: "", neighbours: [None, None] };
    if info == GC || info == SKIP {
        item.length = reader.number_u32()?;
    } else {
        if info & 0x80 != 0 {
            item.neighbours[0] = Some(read_origin(reader, id)?);
        }
        if info & 0x40 != 0 {
            item.neighbours[1] = Some(read_origin(reader, id)?);
        }
        // A struct without neighbours names its parent, which must be the text. Map keys (0x20) are not allowed.
        if info & 0x20 != 0 || (info & 0xc0 == 0 && (reader.number()? != 1 || reader.text()? != ROOT)) {
            return Err(Malformed);
        }
        match info & 0x1f {
            DELETED => item.length = reader.number_u32()?,
            STRING => {
                item.text = reader.text()?;
                item.length = u32::try_from(item.text.encode_utf16().count()).map_err(|_| Malformed)?;
            }
            _ => return Err(Malformed),
        }
    }
    if item.length == 0 { Err(Malformed) } else { Ok(item) }
}

/// Reads a neighbour. A neighbour from the same client must have an earlier clock.
fn read_origin(reader: &mut Reader<'_>, id: Id) -> Result<Id, Malformed> {
    let (client, clock) = (reader.number()?, reader.number_u32()?);
    if clock == u32::MAX || (client == id.0 && clock >= id.1) {
        return Err(Malformed);
    }
    Ok((client, clock))
}
