//! The hint bus. A hint tells open pages and rooms, in every server process, that something changed and should be fetched again.
//! Hints carry no content and may be lost. The database is the source of truth.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use futures::StreamExt;
use model::ids::{AccountId, ProposalId, TeamId};
use serde::{Deserialize, Serialize};
use tokio::sync::broadcast;

mod address;
mod link;
mod problems;

pub use link::{NatsLink, SubjectPrefix};

/// How many hints a slow subscriber may fall behind before it has to fetch everything again.
const BACKLOG: usize = 1024;

/// A notice that something changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(tag = "noun", rename_all = "snake_case")]
pub enum Hint {
    /// A proposal's page, revisions, reviews or gate. Sent to team members.
    Proposal { team: TeamId, id: ProposalId },
    /// A proposal's threads. Sent to team members.
    Threads { team: TeamId, id: ProposalId },
    /// An account's drafts in a proposal. Sent only to that account.
    Drafts { account: AccountId, id: ProposalId },
    /// A team's list of designs. Sent to team members.
    Designs { team: TeamId },
    /// An account's inbox. Sent only to that account.
    Inbox { account: AccountId },
    /// An account's membership, role, suspension or tokens. Rooms and sockets recheck its permissions.
    Access { account: AccountId },
    /// Anything may have changed, because some hints were missed.
    All,
}

/// The NATS topic for hints.
const TOPIC: &str = "hints";

/// Delivers hints to subscribers in this process and, over a link, in other processes.
#[derive(Clone, Debug)]
pub struct Bus {
    local: broadcast::Sender<Hint>,
    /// The latest hints, replayed to pages that were still loading when they were published.
    recent: Arc<Mutex<VecDeque<(Instant, Hint)>>>,
    link: Option<NatsLink>,
}

impl Default for Bus {
    fn default() -> Self {
        Self { local: broadcast::channel(BACKLOG).0, recent: Arc::default(), link: None }
    }
}

impl Bus {
    /// Creates a bus that exchanges hints with other processes. It spawns a task, so it needs a runtime.
    pub async fn with_link(link: NatsLink) -> Self {
        let bus = Self { link: Some(link.clone()), ..Self::default() };
        let local = bus.clone();
        if let Some(mut subscriber) = link.subscribe(TOPIC).await {
            tokio::spawn(async move {
                while let Some(message) = subscriber.next().await {
                    // Ignore hints that only an older or newer release knows.
                    if let Ok(hint) = serde_json::from_slice(&message.payload) {
                        local.publish_local(hint);
                    }
                }
            });
        }
        bus
    }

    /// Publishes a hint to all processes. Call it after the commit.
    pub fn publish(&self, hint: Hint) {
        if let Some(link) = &self.link
            && let Ok(payload) = serde_json::to_vec(&hint)
        {
            link.publish(TOPIC, payload.into());
        }
        self.publish_local(hint);
    }

    /// Publishes a hint in this process only, for changes that every process detects by itself.
    pub fn publish_local(&self, hint: Hint) {
        let mut recent = self.lock_recent();
        if recent.len() == BACKLOG {
            recent.pop_front();
        }
        recent.push_back((Instant::now(), hint.clone()));
        // Having no subscribers is not an error.
        let _ = self.local.send(hint);
    }

    /// Returns the distinct hints published since `since`, or `All` if the backlog does not reach back that far.
    pub fn hints_since(&self, since: Instant) -> Vec<Hint> {
        let recent = self.lock_recent();
        let first = recent.partition_point(|(at, _)| *at < since);
        if first == 0 && recent.len() == BACKLOG {
            return vec![Hint::All];
        }
        recent.range(first..).fold(Vec::new(), |mut hints, (_, hint)| {
            if !hints.contains(hint) {
                hints.push(hint.clone());
            }
            hints
        })
    }

    fn lock_recent(&self) -> MutexGuard<'_, VecDeque<(Instant, Hint)>> {
        self.recent.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn link(&self) -> Option<&NatsLink> {
        self.link.as_ref()
    }

    pub fn subscribe(&self) -> broadcast::Receiver<Hint> {
        self.local.subscribe()
    }
}
