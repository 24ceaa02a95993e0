//! A group of writers in several texts, and checks of what the stored texts must contain.

use std::time::Duration;

use model::account::Caller;
use model::ids::ProposalId;
use rand::RngExt;
use rand::rngs::StdRng;
use rooms::log::InitialContent;
use tokio::time::{sleep, timeout};

use crate::rooms::process::create_token;
use crate::rooms::support::{World, insert_proposal};
use crate::rooms::writer::Writer;

/// Long enough for a machine under load. Only a failing test reaches it.
const TIMEOUT: Duration = Duration::from_mins(2);

/// All writers, ordered by text.
pub struct WriterGroup {
    pub writers: Vec<Writer>,
    per_text: usize,
    /// The delay between two edits of a writer.
    pub pace: Duration,
    /// Whether disconnected writers reconnect, as browsers do.
    pub reconnects: bool,
}

/// Creates another empty document in the team.
pub async fn create_document(world: &World) -> ProposalId {
    let document = insert_proposal(&world.db, world.team).await;
    world.create_log(document, InitialContent::Empty).await;
    document
}

impl WriterGroup {
    /// Creates `texts` documents with `per_text` writers each, cycling through the people.
    pub async fn new(world: &World, people: &[&Caller], texts: usize, per_text: usize, rng: &mut StdRng) -> Self {
        let mut tokens = Vec::new();
        for who in people {
            tokens.push(create_token(world, who).await);
        }
        let mut writers = Vec::new();
        for _ in 0..texts {
            let proposal = create_document(world).await;
            writers.extend(tokens.iter().cycle().take(per_text).map(|token| Writer::new(proposal, token.clone(), rng.random())));
        }
        Self { writers, per_text, pace: Duration::from_millis(5), reconnects: false }
    }

    /// Connects the writers, cycling through the addresses.
    pub async fn connect(&mut self, addresses: &[String]) {
        for (writer, address) in self.writers.iter_mut().zip(addresses.iter().cycle()) {
            writer.connect(address).await;
        }
    }

    /// Lets everyone write until the condition holds.
    pub async fn write(&mut self, mut condition: impl FnMut(&[Writer]) -> bool) {
        while !condition(&self.writers) {
            self.reconnect_closed().await;
            for writer in &mut self.writers {
                writer.step().await;
            }
            sleep(self.pace).await;
        }
    }

    async fn reconnect_closed(&mut self) {
        for writer in self.writers.iter_mut().filter(|writer| self.reconnects && writer.is_closed()) {
            writer.reconnect().await;
        }
    }

    /// Like [`Self::write`], with a timeout.
    pub async fn write_with_timeout(&mut self, what: &str, condition: impl FnMut(&[Writer]) -> bool) {
        let written = timeout(TIMEOUT, self.write(condition)).await;
        assert!(written.is_ok(), "{what}: waited too long; closed with {:?}", self.close_codes());
    }

    /// Lets everyone read, without writing, until the condition holds.
    pub async fn read_until(&mut self, what: &str, mut condition: impl FnMut(&[Writer]) -> bool) {
        let listening = async {
            while !condition(&self.writers) {
                sleep(Duration::from_millis(5)).await;
                self.reconnect_closed().await;
                self.writers.iter_mut().for_each(Writer::receive);
            }
        };
        assert!(timeout(TIMEOUT, listening).await.is_ok(), "{what}: waited too long; closed with {:?}", self.close_codes());
    }

    fn close_codes(&self) -> Vec<u16> {
        self.writers.iter().filter_map(Writer::close_code).collect()
    }

    /// Returns the writers of each text.
    pub fn texts(&self) -> impl Iterator<Item = &[Writer]> {
        self.writers.chunks(self.per_text)
    }

    /// Waits until everything is acknowledged, then asserts that each text is exactly what was written and that all its writers see it.
    pub async fn assert_converged(&mut self, stored: impl AsyncFn(&Writer) -> String) {
        self.read_until("all is acknowledged", |writers| writers.iter().all(Writer::is_saved)).await;
        let mut texts = Vec::new();
        for people in self.texts() {
            let stored = stored(&people[0]).await;
            let mut written: Vec<String> = people.iter().flat_map(Writer::marks).collect();
            let mut there: Vec<&str> = stored.split_inclusive('>').collect();
            written.sort_unstable();
            there.sort_unstable();
            assert_eq!(there, written, "what is stored is not what was written");
            texts.extend(std::iter::repeat_n(stored, people.len()));
        }
        self.read_until("all see what is stored", |writers| writers.iter().zip(&texts).all(|(writer, text)| writer.text() == *text)).await;
    }
}

/// Asserts that the stored text has every edit that was acknowledged, or shown to someone else without a warning that it may be lost.
/// Returns the number of those edits.
pub fn assert_durable(people: &[Writer], stored: &str) -> usize {
    let mut all = 0;
    for writer in people {
        let shown = people.iter().filter(|other| other.name() != writer.name()).map(|other| other.seen_durable(&writer.name()));
        let promised = writer.acknowledged.max(shown.max().unwrap_or(0));
        let (name, acknowledged) = (writer.name(), writer.acknowledged);
        let is_kept = writer.stored_prefix(stored, promised).is_some();
        assert!(is_kept, "{name} was promised {promised} edits, {acknowledged} by acknowledgement; stored is\n{stored}");
        all += promised;
    }
    all
}
