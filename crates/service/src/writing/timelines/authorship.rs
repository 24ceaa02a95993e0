//! Finds the authors of a passage: the browser sends its Yjs client ids, and the log maps them to people.

use std::collections::{HashMap, HashSet};

use api::timelines::GetPassageAuthors;
use async_trait::async_trait;
use db::authors::ClientAuthor;
use model::account::Caller;
use model::ids::ProposalId;
use model::role::Permission;
use model::timeline::{Authorship, ClientSpan, TextOrigin};
use rooms::scan::scan;

use crate::blocking::run_cpu;
use crate::{Error, Handle, Result, Service};

/// A passage has one span per client, and never this many authors.
const MAX_SPANS: usize = 1_000;

/// The seq of a new design's initial text, which comes from a template or a file.
const INITIAL_SEQ: i64 = 1;

#[async_trait]
impl Handle<GetPassageAuthors> for Service {
    async fn handle(&self, caller: &Caller, GetPassageAuthors { proposal, passage }: GetPassageAuthors) -> Result<Vec<Authorship>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        if passage.len() > MAX_SPANS {
            return Err(Error::invalid("passage", "This passage has too many separate edits. Select a shorter one."));
        }
        let origin = db::timeline::find_origin(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let clients: Vec<u64> = passage.iter().map(|span| span.client).collect();
        let known = db::authors::list_by_clients(&self.db, proposal, &clients).await?;
        let known: HashMap<u64, ClientAuthor> = known.into_iter().map(|client| (client.client, client)).collect();
        let accepted =
            if clients.iter().all(|client| known.contains_key(client)) { HashSet::new() } else { self.accepted_clients(proposal).await? };
        let parts = passage.into_iter().map(|ClientSpan { client, units }| {
            let unattributed = || {
                let how = if accepted.contains(&client) { TextOrigin::Accepted } else { TextOrigin::Unknown };
                Authorship { who: None, how, units, since: None }
            };
            known.get(&client).map_or_else(unattributed, |known| attribute(known, units, origin.base == 0))
        });
        Ok(merge_parts(parts))
    }
}

impl Service {
    /// Returns the client ids in the proposal's base version. The server created one for each version.
    async fn accepted_clients(&self, proposal: ProposalId) -> Result<HashSet<u64>> {
        let state = db::versions::find_base_state(&self.db, proposal).await?.unwrap_or_default();
        if state.is_empty() {
            return Ok(HashSet::new());
        }
        let clients = run_cpu(state.len(), move || {
            // The state was validated when it was written. If it cannot be read, the authors are unknown.
            scan(&state, |_| 0).map_or_default(|scan| scan.new_clocks.iter().map(|(client, _)| *client).collect())
        });
        clients.await
    }
}

/// Attributes a span to its author.
fn attribute(client: &ClientAuthor, units: u32, is_new_design: bool) -> Authorship {
    let how = match &client.suggested_by {
        Some(suggester) => TextOrigin::Suggested(suggester.clone()),
        None if client.restored => TextOrigin::PutBack,
        None if client.first_seq == INITIAL_SEQ && is_new_design => TextOrigin::Brought,
        None => TextOrigin::Wrote,
    };
    Authorship { who: Some(client.author.clone()), how, units, since: client.first_at }
}

/// Merges the parts that have the same author and origin, largest first.
fn merge_parts(parts: impl Iterator<Item = Authorship>) -> Vec<Authorship> {
    let mut merged: Vec<Authorship> = Vec::new();
    for part in parts {
        match merged.iter_mut().find(|other| other.who == part.who && other.how == part.how) {
            Some(other) => {
                other.units = other.units.saturating_add(part.units);
                // The earliest time, or unknown if either is unknown.
                other.since = other.since.zip(part.since).map(|(a, b)| a.min(b));
            }
            None => merged.push(part),
        }
    }
    merged.sort_by_key(|part| std::cmp::Reverse(part.units));
    merged
}
