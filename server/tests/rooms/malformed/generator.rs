//! A generator of malformed and malicious frames.

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{Rng, RngExt, SeedableRng};
use rooms::varint::{put, put_bytes};
use rooms::wire;
use yrs::{Text, Transact};

use crate::common::yjs::document;

#[derive(Clone, Debug)]
pub enum Payload {
    /// A binary message.
    Frame(Vec<u8>),
    /// A text message.
    Text(String),
    /// Raw bytes that are not a valid WebSocket frame.
    Noise(Vec<u8>),
}

pub struct FrameGenerator {
    rng: StdRng,
    /// Valid frames.
    real: Vec<Vec<u8>>,
}

impl FrameGenerator {
    pub fn new(seed: u64) -> Self {
        Self { rng: StdRng::seed_from_u64(seed), real: real() }
    }

    pub fn below(&mut self, end: usize) -> usize {
        self.rng.random_range(0..end)
    }

    fn bytes(&mut self, most: usize) -> Vec<u8> {
        let mut bytes = vec![0; self.rng.random_range(0..=most)];
        self.rng.fill_bytes(&mut bytes);
        bytes
    }

    fn real(&mut self) -> Vec<u8> {
        self.real.choose(&mut self.rng).unwrap().clone()
    }

    /// Returns a frame that has no effect and does not close its sender. `clocks` is the text's state vector.
    pub fn tolerated(&mut self, clocks: &[(u64, u32)]) -> Vec<u8> {
        let somebody = clocks.choose(&mut self.rng).copied().unwrap_or((5, 0));
        match self.below(6) {
            // an unknown message type, small or as large as possible
            0 => {
                let mut out = Vec::new();
                put(&mut out, [2, 4, 99, 1 << 32, (1 << 53) - 1][self.below(5)]);
                out.extend(self.bytes(200));
                out
            }
            // presence under another client's id, and oversized presence
            1 => presence(&[(somebody.0, self.rng.random(), br#"{"cursor":1}"#)]),
            2 => presence(&[(self.rng.random::<u32>().into(), 1, format!("\"{}\"", "x".repeat(5_000)).as_bytes())]),
            // text at another client's next clock
            3 => wire::update(&letter(somebody.0, somebody.1)).to_vec(),
            // a state vector of unknown clients
            4 => {
                let clocks: Vec<(u64, u32)> = (0..self.below(50)).map(|_| (self.rng.random::<u32>().into(), self.rng.random())).collect();
                wire::step1(&wire::state_vector(clocks.iter().map(|(client, clock)| (client, clock)))).to_vec()
            }
            _ => wire::step2(wire::EMPTY_UPDATE).to_vec(),
        }
    }

    /// Returns text at a future clock of another client, which is tolerated a few times.
    pub fn premature(&mut self, clocks: &[(u64, u32)]) -> Vec<u8> {
        let (client, clock) = clocks.choose(&mut self.rng).copied().unwrap_or((5, 0));
        wire::update(&letter(client, clock.saturating_add(1_000))).to_vec()
    }

    /// Returns a payload that closes its sender.
    pub fn fatal(&mut self) -> Payload {
        let real = self.real();
        Payload::Frame(match self.below(9) {
            0 => return Payload::Text("hello".repeat(self.below(40))),
            // a reserved opcode, an unmasked frame, a length larger than memory
            1 => {
                return Payload::Noise(
                    [vec![0x83, 0x80, 0, 0, 0, 0], vec![0x82, 1, 0], [vec![0x82, 0xff], vec![0x7f; 12]].concat()][self.below(3)].clone(),
                );
            }
            // truncated, with the original or the corrected length
            2 => real[..self.below(real.len())].to_vec(),
            3 => {
                let update = structs(&[(5, 0, "cut off")]);
                wire::update(&update[..self.below(update.len())]).to_vec()
            }
            4 => [real, vec![0]].concat(),
            // overflowing numbers, counts without the data
            5 => [vec![0, self.rng.random_range(0..3)], vec![0xff; 12]].concat(),
            6 => {
                let mut update = Vec::new();
                for _ in 0..self.rng.random_range(1..4) {
                    put(&mut update, self.rng.random_range(1 << 20..1 << 53));
                }
                wire::update(&update).to_vec()
            }
            // presence with invalid UTF-8 or a wrong count
            7 => presence(&[(self.rng.random::<u32>().into(), 1, &[b'"', 0xff, b'"'])]),
            _ => wire::awareness(&[3, 1, 1, 2, b'{', b'}']).to_vec(),
        })
    }

    /// Returns a frame that may or may not be valid: random bytes after a valid header, non-object presence, or flipped bits.
    pub fn random_frame(&mut self) -> Vec<u8> {
        match self.below(4) {
            0 => [vec![self.rng.random_range(0..4)], self.bytes(300)].concat(),
            1 => wire::update(&self.bytes(300)).to_vec(),
            2 => presence(&[(self.rng.random::<u32>().into(), 1, [&b"{"[..], b"[1]", b"null", b"7"][self.below(4)])]),
            _ => {
                let mut bytes = self.real();
                for _ in 0..self.rng.random_range(1..5) {
                    let at = self.below(bytes.len());
                    bytes[at] ^= 1 << self.below(8);
                }
                bytes
            }
        }
    }
}

/// Returns valid frames of each kind, from a text with insertions and deletions.
fn real() -> Vec<Vec<u8>> {
    let doc = document();
    let text = doc.get_or_insert_text("content");
    let mut frames = Vec::new();
    for (at, gone, new) in [(0, 0, "hello 💡 world"), (3, 4, ""), (2, 0, "in between"), (0, 5, "é")] {
        let mut edit = doc.transact_mut();
        text.remove_range(&mut edit, at, gone);
        text.insert(&mut edit, at, new);
        frames.push(wire::update(&edit.encode_update_v1()).to_vec());
    }
    let whole = structs(&[(7, 0, "one"), (8, 0, "two")]);
    let have = wire::state_vector([(&7, &3), (&8, &3)]);
    let here = presence(&[(7, 1, br#"{"cursor":{"anchor":1,"head":2}}"#)]);
    frames.extend([wire::update(&whole).to_vec(), wire::step2(&whole).to_vec(), wire::step1(&have).to_vec(), here]);
    frames
}

/// Encodes an update that inserts one piece per client at the start.
fn structs(pieces: &[(u64, u32, &str)]) -> Vec<u8> {
    let mut out = Vec::new();
    put(&mut out, pieces.len() as u64);
    for (client, clock, text) in pieces {
        for number in [1, *client, u64::from(*clock)] {
            put(&mut out, number);
        }
        out.extend([4, 1]);
        put_bytes(&mut out, b"content");
        put_bytes(&mut out, text.as_bytes());
    }
    out.push(0);
    out
}

/// Encodes one character from a client.
fn letter(client: u64, clock: u32) -> Vec<u8> {
    structs(&[(client, clock, "!")])
}

/// Encodes an awareness message.
fn presence(states: &[(u64, u32, &[u8])]) -> Vec<u8> {
    let mut out = Vec::new();
    put(&mut out, states.len() as u64);
    for (client, clock, state) in states {
        put(&mut out, *client);
        put(&mut out, u64::from(*clock));
        put_bytes(&mut out, state);
    }
    wire::awareness(&out).to_vec()
}
