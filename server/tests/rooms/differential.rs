//! Differential tests of yrs against real Yjs. Updates reach the server in any order, some merged and some repeated. The server's result
//! must read the same in Yjs and have no pending updates. That also holds for whatever the server accepts of a forger's updates.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use bytes::Bytes;
use data_encoding::BASE64;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rooms::document::{Document, Forged};
use rooms::merge::merge;
use rooms::scan::scan;
use rooms::wire;
use serde::Deserialize;
use serde_json::{Value, json};
use testkit::random::{cases, print_replay_command};

/// A Node process running Yjs, which exits when its input closes.
pub struct Yjs {
    process: Child,
    stdout: BufReader<ChildStdout>,
    stdin: ChildStdin,
}

/// The frames that reach the server, and the result in Yjs.
#[derive(Deserialize)]
struct History {
    frames: Vec<Frame>,
    text: String,
    clocks: String,
    pending: Vec<String>,
    /// Each person's final state vector, which may be incomplete.
    have: Vec<String>,
}

#[derive(Deserialize)]
struct Frame {
    by: usize,
    update: String,
}

/// What somebody sends in a session with a forger.
#[derive(Deserialize)]
struct Turn {
    updates: Vec<String>,
    honest: bool,
}

impl Yjs {
    pub fn start() -> Self {
        let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sync");
        let mut process =
            Command::new("node").arg(tests.join("differential.mjs")).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let (stdin, stdout) = (process.stdin.take().unwrap(), BufReader::new(process.stdout.take().unwrap()));
        Self { process, stdout, stdin }
    }

    fn request<T: serde::de::DeserializeOwned>(&mut self, question: &Value) -> T {
        writeln!(self.stdin, "{question}").unwrap();
        let mut answer = String::new();
        self.stdout.read_line(&mut answer).unwrap();
        serde_json::from_str(&answer).unwrap()
    }
}

impl Drop for Yjs {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn decode(text: &str) -> Vec<u8> {
    BASE64.decode(text.as_bytes()).unwrap()
}

/// A room's handling of updates, without sockets or database.
pub struct Room {
    document: Document,
    /// The log: a snapshot of the compacted rows, followed by later rows.
    log: Vec<Vec<u8>>,
    /// The updates sent to peers.
    shown: Vec<Vec<u8>>,
}

impl Room {
    pub fn new() -> Self {
        Self { document: Document::open([]).unwrap(), log: Vec::new(), shown: Vec::new() }
    }

    /// Applies an honest update. Returns false if its dependencies are missing.
    pub fn apply(&mut self, update: &[u8], answer: bool) -> bool {
        self.admit(update, answer).expect("an honest update is refused")
    }

    /// Applies an update unless it is forged. Returns false if its dependencies are missing.
    pub fn admit(&mut self, update: &[u8], answer: bool) -> Result<bool, Forged> {
        let scan = scan(update, |client| self.document.clock(client)).expect("it is text");
        if scan.has_missing {
            return Ok(false);
        }
        let row = self.document.admit(&Bytes::copy_from_slice(update), &scan, answer).expect("nothing is missing")?;
        self.log.push(row.to_vec());
        self.shown.push(row.to_vec());
        Ok(true)
    }

    /// Returns whether an update is text and continues none of these clients, which belong to other people.
    fn is_allowed(&self, update: &[u8], others: &[u64]) -> bool {
        let scan = scan(update, |client| self.document.clock(client));
        scan.is_ok_and(|scan| scan.new_clocks.iter().all(|(client, _)| !others.contains(client)))
    }

    fn compact(&mut self) {
        self.log = vec![self.document.encoded().unwrap().to_vec()];
        self.document = self.reopened();
    }

    fn reopened(&self) -> Document {
        Document::open(self.log.iter().map(Vec::as_slice)).unwrap()
    }

    /// Merges the rows into frames, as the committer's batches do.
    fn frames(&self, rng: &mut StdRng) -> Vec<Vec<u8>> {
        let (mut rest, mut frames) = (self.shown.as_slice(), Vec::new());
        while !rest.is_empty() {
            let (turn, later) = rest.split_at(rng.random_range(1..=rest.len().min(6)));
            frames.extend(merge(turn).map_or_else(|| turn.to_vec(), |joined| vec![joined]));
            rest = later;
        }
        frames
    }

    /// Asserts that the document, its log, its snapshot and Yjs all have this text.
    pub fn assert_text(&mut self, yjs: &mut Yjs, rng: &mut StdRng, text: &str, have: &[String]) {
        assert_eq!(self.document.text().unwrap(), text, "yrs reads it differently");
        let mut reopened = self.reopened();
        assert_eq!(reopened.text().unwrap(), text, "the log reads differently");
        assert_eq!(reopened.clocks(), self.document.clocks());
        self.document.make_dormant().unwrap();
        assert_eq!(self.document.text().unwrap(), text, "the snapshot reads differently");
        let wholes = [self.document.encoded().unwrap(), reopened.encoded().unwrap()];
        let lacks = have.iter().map(|have| self.document.difference(&wire::parse_state_vector(&decode(have)).unwrap()).unwrap());
        let lacks: Vec<String> = lacks.map(|lack| BASE64.encode(&lack)).collect();
        let frames: Vec<String> = self.frames(rng).iter().map(|frame| BASE64.encode(frame)).collect();
        let wholes = wholes.map(|whole| BASE64.encode(&whole));
        let faults: Vec<String> = yjs.request(&json!({ "judge": { "text": text, "wholes": wholes, "frames": frames, "lacks": lacks } }));
        assert_eq!(faults, Vec::<String>::new(), "Yjs reads it differently");
    }
}

/// Runs one history and returns how often missing updates were requested.
fn play(yjs: &mut Yjs, seed: u64) -> usize {
    let mut rng = StdRng::seed_from_u64(seed);
    let history: History = yjs.request(&json!({ "make": seed }));
    assert_eq!(history.pending, Vec::<String>::new());
    let (mut room, mut deferred, mut asked) = (Room::new(), Vec::new(), 0);
    let rests = rng.random_ratio(1, 3);
    let compacts = rng.random_range(0..=history.frames.len() * 3);
    for (n, frame) in history.frames.iter().enumerate() {
        let update = decode(&frame.update);
        if !room.apply(&update, false) {
            asked += 1;
            let have = BASE64.encode(&wire::state_vector(room.document.clocks()));
            let answer: String = yjs.request(&json!({ "ask": { "by": frame.by, "have": have } }));
            // The sender may lack it too. Then it arrives from someone else, and the sender resends its update.
            if rng.random_bool(0.5) || !room.apply(&decode(&answer), true) {
                deferred.push(update);
            }
        }
        if rests && rng.random_ratio(1, 10) {
            room.document.make_dormant().unwrap();
        }
        if n == compacts {
            room.compact();
        }
    }
    while !deferred.is_empty() {
        let before = deferred.len();
        deferred.retain(|update| !room.apply(update, false));
        assert!(deferred.len() < before, "what everybody has sent is not enough");
    }
    assert_eq!(
        wire::state_vector(room.document.clocks()),
        wire::state_vector(clocks(&history.clocks).iter().map(|(client, clock)| (client, clock)))
    );
    room.assert_text(yjs, &mut rng, &history.text, &history.have);
    asked
}

fn clocks(state_vector: &str) -> Vec<(u64, u32)> {
    wire::parse_state_vector(&decode(state_vector)).unwrap()
}

/// Runs one session with a forger, and returns how many of the forger's updates were accepted and how many broke the rule.
fn play_with_forger(yjs: &mut Yjs, seed: u64) -> (u64, u64) {
    let mut rng = StdRng::seed_from_u64(seed);
    let honest_clients: Vec<u64> = yjs.request(&json!({ "begin": seed }));
    let (mut room, mut sent, mut accepted, mut forged) = (Room::new(), 0, 0, 0);
    for _ in 0..rng.random_range(5..50) {
        let rows: Vec<String> = room.shown[sent..].iter().map(|row| BASE64.encode(row)).collect();
        sent = room.shown.len();
        let turn: Turn = yjs.request(&json!({ "turn": rows }));
        for update in turn.updates.iter().map(|update| decode(update)) {
            if turn.honest {
                assert!(room.apply(&update, false), "an honest update lacks something");
            } else if room.is_allowed(&update, &honest_clients) {
                match room.admit(&update, rng.random_ratio(1, 4)) {
                    Ok(is_applied) => accepted += u64::from(is_applied),
                    Err(Forged) => forged += 1,
                }
            }
        }
        if rng.random_ratio(1, 50) {
            room.compact();
        }
    }
    let (text, have): (String, Vec<String>) = (room.document.text().unwrap(), yjs.request(&json!({ "have": null })));
    room.assert_text(yjs, &mut rng, &text, &have);
    (accepted, forged)
}

/// Plays one case, and says how to repeat it if it fails.
fn replayable<T>(seed: u64, play: impl FnOnce() -> T) -> T {
    std::panic::catch_unwind(std::panic::AssertUnwindSafe(play)).unwrap_or_else(|failed| {
        print_replay_command("QUORUM_CASES", 1, seed);
        std::panic::resume_unwind(failed)
    })
}

#[test]
fn a_mutated_update_is_refused_or_reads_the_same_everywhere() {
    let (cases, first) = cases("QUORUM_CASES", 300);
    let mut yjs = Yjs::start();
    let played = (first..first + cases).map(|seed| replayable(seed, || play_with_forger(&mut yjs, seed)));
    let (accepted, forged) = played.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
    println!("{cases} sessions, {accepted} mutated updates accepted and {forged} refused as forged");
    assert!(accepted.min(forged) >= cases / 2, "the mutations hardly reach one side of the rule");
}

#[testkit::test(slow)]
fn what_yjs_wrote_reads_the_same_in_yrs_and_back_in_yjs() {
    let (cases, first) = cases("QUORUM_CASES", 500);
    let mut yjs = Yjs::start();
    let asked: usize = (first..first + cases).map(|seed| replayable(seed, || play(&mut yjs, seed))).sum();
    println!("{cases} histories, asked {asked} times for what was missing");
    assert!(asked as u64 >= cases / 2, "hardly anything was missing: {asked}");
}
