//! Places threads in any of a proposal's texts, for display.
//!
//! A thread is where its quote is. If that is gone, it is carried from a text that has the quote, and failing that it takes what stands
//! in its place. These ranges are never stored, and no suggestion is applied through them.

use std::collections::HashMap;

use api::threads::PlaceThreads;
use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::suggestion::SuggestionState;
use model::thread::{Thread, ThreadPlace, sort_threads};

use self::texts::{AnchoredText, ThreadTexts};
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

pub(super) mod answers;
mod carry;
mod diffs;
mod texts;

/// One range for each thread, in UTF-16 units.
type Ranges = Vec<Option<(u32, u32)>>;

#[async_trait]
impl Handle<PlaceThreads> for Service {
    async fn handle(&self, caller: &Caller, PlaceThreads { proposal, from, to }: PlaceThreads) -> Result<Vec<ThreadPlace>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        self.charge(caller, Cost::Placement)?;
        let (rows, _) = self.visible_threads(caller, proposal).await?;
        let Some(mut texts) = ThreadTexts::new(self, proposal, rows).await? else { return Ok(Vec::new()) };
        let shown = texts.load(to).await?;
        let old = match from {
            Some(from) => {
                let old = texts.load(self.compared_side(proposal, from, to).await?).await?;
                texts.place(&old).await?
            }
            None => vec![None; texts.rows.len()],
        };
        let new = texts.place(&shown).await?;
        let positions = self.live_positions(proposal, &shown, &new).await?;
        let places = texts.rows.iter().zip(old).zip(new).zip(positions);
        Ok(places.map(|(((row, old), new), positions)| ThreadPlace { thread: row.id, old, new, positions }).collect())
    }
}

impl Service {
    /// Returns the live text, and the threads where a page shows them in it. One whose passage was deleted is detached.
    pub(super) async fn placed_threads(&self, caller: &Caller, proposal: ProposalId) -> Result<(Vec<Thread>, String)> {
        let (mut threads, Some(located)) = self.load_threads(caller, proposal).await? else { return Ok(Default::default()) };
        if located
            .rows
            .iter()
            .zip(&located.placements)
            .all(|(row, placement)| row.is_about_whole() || placement.unchanged().is_some() && !carry::follows_part(row))
        {
            return Ok((threads, located.live.text));
        }
        self.charge(caller, Cost::Placement)?;
        let text = located.live.text.clone();
        let Some(mut texts) = ThreadTexts::with_live(self, proposal, located).await? else { return Ok((threads, text)) };
        let places = texts.place_in(ComparisonSide::Live).await?;
        for thread in threads.iter_mut().filter(|thread| texts.rows.iter().any(|row| row.id == thread.id)) {
            if !thread.suggestion.as_ref().is_some_and(|edits| edits.state == SuggestionState::Open && edits.still_applies()) {
                let new = places.get(&thread.id).copied().filter(|(from, to)| from < to);
                thread.anchor = ThreadPlace { thread: thread.id, old: None, new, positions: None }.into_anchor(thread.anchor.clone());
            }
        }
        Ok((sort_threads(threads), text))
    }

    /// Returns the ranges of those threads of a proposal that have a place in a text.
    pub(super) async fn place_in(
        &self,
        proposal: ProposalId,
        rows: Vec<ThreadRow>,
        side: ComparisonSide,
    ) -> Result<HashMap<ThreadId, (u32, u32)>> {
        let Some(mut texts) = ThreadTexts::new(self, proposal, rows).await? else { return Ok(HashMap::new()) };
        texts.place_in(side).await
    }

    /// Anchors the places in the live text that differ from what the threads' own anchors span.
    async fn live_positions(&self, proposal: ProposalId, text: &AnchoredText, places: &Ranges) -> Result<Vec<Option<(String, String)>>> {
        let mut positions = vec![None; places.len()];
        let elsewhere = |(index, place): (usize, &Option<(u32, u32)>)| {
            place.filter(|(from, to)| from == to || *place != text.resolved[index]).map(|place| (index, place))
        };
        let moved: Vec<(usize, (u32, u32))> = places.iter().enumerate().filter_map(elsewhere).collect();
        let Some(seq) = text.live_seq.filter(|_| !moved.is_empty()) else { return Ok(positions) };
        // An empty range sticks to the character before it, because there may be none after it.
        let offsets = moved.iter().map(|&(_, (from, to))| (from.min(to.saturating_sub(1)), to)).collect();
        for ((index, (from, to)), range) in moved.into_iter().zip(self.rooms.anchor(proposal, seq, offsets).await?) {
            positions[index] = range.map(|range| {
                let start = if from == to { &range.end } else { &range.start };
                (BASE64_STANDARD.encode(start), BASE64_STANDARD.encode(&range.end))
            });
        }
        Ok(positions)
    }
}
