//! Offers an author the changes that their answer can carry, and stores their choice.

use api::threads::{ChooseChanges, OfferChanges};
use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bus::Hint;
use db::answer_changes::ChosenChange;
use model::account::Caller;
use model::anchor::{AnchorRange, IndexedText};
use model::ids::{ProposalId, ThreadId};
use model::role::Permission;
use model::thread::{ChangeChoice, ChangeName, OfferedChange};
use render::ListedChange;

use super::ChangeList;
use super::offer::Offer;
use crate::blocking::run_cpu;
use crate::discussion::threads::drafts::tell_viewers;
use crate::discussion::threads::locate::MAX_PASSAGE_UNITS;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// A card with more would be the comparison again.
pub(super) const MAX_CHOSEN: usize = 50;

/// More than anybody looks through. The ticked and the likely changes are offered in any case.
const MAX_OFFERED: usize = 200;

#[async_trait]
impl Handle<OfferChanges> for Service {
    async fn handle(&self, caller: &Caller, OfferChanges { thread, choice }: OfferChanges) -> Result<Vec<OfferedChange>> {
        self.authorize_thread(caller, thread, Permission::Write).await?;
        self.charge(caller, Cost::Placement)?;
        let Some(Offer { proposal, list, ticked, likely }) = self.load_offer(caller, thread, &choice, true).await? else {
            return Ok(Vec::new());
        };
        let outside = (0..list.changes.len()).filter(|index| !list.is_in_passage_of(*index, thread));
        let is_offered = |(nth, index): &(usize, usize)| *nth < MAX_OFFERED || ticked.contains(index) || likely.contains(index);
        let offered: Vec<usize> = outside.enumerate().filter(is_offered).map(|(_, index)| index).collect();
        let anchors = self.anchor_changes(proposal, &list, &offered).await?;
        let offer = |(index, anchors): (usize, Option<AnchorRange>)| OfferedChange {
            is_ticked: ticked.contains(&index),
            is_likely: likely.contains(&index),
            ..to_offered(&list.changes[index], anchors)
        };
        Ok(offered.into_iter().zip(anchors).map(offer).collect())
    }
}

#[async_trait]
impl Handle<ChooseChanges> for Service {
    async fn handle(&self, caller: &Caller, ChooseChanges { thread, choice }: ChooseChanges) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Write).await?;
        self.charge(caller, Cost::Placement)?;
        let changes = self.to_chosen(self.load_offer(caller, thread, &choice, true).await?).await?;
        let (mut change, context, _) = self.change_thread(grant, thread).await?;
        let Some((draft, is_shared)) = db::answer_changes::set_in_draft(&mut change.tx, thread, caller.account, &changes).await? else {
            return Err(Error::conflict("already-sent", "You have no unsent Done here. An answer that was sent keeps its changes."));
        };
        change.broadcast(Hint::Drafts { account: caller.account, id: context.proposal });
        if is_shared {
            tell_viewers(&mut change, context.proposal, ThreadId(draft.0)).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// Returns the changes that a new Done carries. It asks the room, so call it before the `Change` begins.
    pub(crate) async fn chosen_changes(&self, caller: &Caller, thread: ThreadId, choice: &ChangeChoice) -> Result<Vec<ChosenChange>> {
        if *choice == ChangeChoice::default() {
            return Ok(Vec::new());
        }
        self.to_chosen(self.load_offer(caller, thread, choice, false).await?).await
    }

    /// Does the same for the changes that a program quotes.
    pub(crate) async fn quoted_changes(&self, caller: &Caller, thread: ThreadId, quotes: &[String]) -> Result<Vec<ChosenChange>> {
        if quotes.is_empty() {
            return Ok(Vec::new());
        }
        require_few(quotes.len())?;
        self.charge(caller, Cost::Placement)?;
        let no_revision = || Error::conflict("change-not-found", "No revision was sent before this comment, so nothing counts as changed.");
        let mut offer = self.load_offer(caller, thread, &ChangeChoice::default(), false).await?.ok_or_else(no_revision)?;
        offer.ticked =
            quotes.iter().map(|quote| offer.list.find_quoted(quote, thread)).collect::<Result<Vec<_>>>()?.into_iter().flatten().collect();
        offer.ticked.retain(|index| !offer.list.is_in_passage_of(*index, thread));
        self.to_chosen(Some(offer)).await
    }

    async fn to_chosen(&self, offer: Option<Offer>) -> Result<Vec<ChosenChange>> {
        let Some(Offer { proposal, list, ticked, .. }) = offer.filter(|offer| !offer.ticked.is_empty()) else { return Ok(Vec::new()) };
        require_few(ticked.len())?;
        let ticked = Vec::from_iter(ticked);
        let anchors = self.anchor_changes(proposal, &list, &ticked).await?;
        run_cpu(list.texts.new.text.markdown.len(), move || {
            let text = IndexedText::new(&list.texts.new.text.markdown);
            let chosen = ticked.into_iter().zip(anchors).map(|(index, range)| {
                let (old, (from, to)) = (list.changes[index].old, list.changes[index].new);
                let new = range.map(|range| (range, text.passage_at(from, to.min(from + MAX_PASSAGE_UNITS))));
                ChosenChange { proposal, revision: list.texts.revision, old, new }
            });
            chosen.collect()
        })
        .await
    }

    /// Returns the anchors of some changes' new words, and `None` for a removal.
    pub(super) async fn anchor_changes(
        &self,
        proposal: ProposalId,
        list: &ChangeList,
        changes: &[usize],
    ) -> Result<Vec<Option<AnchorRange>>> {
        let ranges: Vec<(u32, u32)> = changes.iter().map(|index| list.changes[*index].new).collect();
        let has_words = |(from, to): &(u32, u32)| from < to;
        let offsets = ranges.iter().copied().filter(has_words).collect();
        let mut anchors = self.rooms.anchor(proposal, list.texts.new.live_seq.unwrap_or_default(), offsets).await?.into_iter();
        Ok(ranges.iter().map(|range| if has_words(range) { anchors.next().flatten() } else { None }).collect())
    }
}

/// Returns a change that is not ticked, given the anchors of its new words.
pub(super) fn to_offered(change: &ListedChange, anchors: Option<AnchorRange>) -> OfferedChange {
    let new = anchors.map(|range| (BASE64_STANDARD.encode(range.start), BASE64_STANDARD.encode(range.end)));
    let (section, html) = (change.section.clone(), change.html.clone());
    OfferedChange { name: ChangeName { old: change.old, new }, section, html, is_ticked: false, is_likely: false }
}

fn require_few(count: usize) -> Result<()> {
    if count > MAX_CHOSEN {
        return Err(Error::invalid("changes", "An answer carries at most 50 changes. The reviewer sees the others in the comparison."));
    }
    Ok(())
}
