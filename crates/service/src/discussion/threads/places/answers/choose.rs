//! Offers an author the changes that their answer can carry, and stores their choice.

use std::collections::BTreeSet;

use api::threads::{ChooseChanges, OfferChanges};
use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bus::Hint;
use db::answer_changes::ChosenChange;
use model::account::Caller;
use model::anchor::{AnchorRange, IndexedText, Passage};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::role::Permission;
use model::thread::{ChangeChoice, ChangeName, OfferedChange, Positions};

use super::super::texts::ThreadTexts;
use super::{ChangeList, stand_in};
use crate::blocking::run_cpu;
use crate::discussion::threads::drafts::tell_viewers;
use crate::discussion::threads::locate::{MAX_PASSAGE_UNITS, decode_position};
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

/// A card with more would be the comparison again.
pub(super) const MAX_CHOSEN: usize = 50;

/// More than anybody looks through. The ticked changes are offered in any case.
const MAX_OFFERED: usize = 200;

/// The changes that one thread's answer can carry, with the indexes of the ticked ones.
struct Offer {
    proposal: ProposalId,
    list: ChangeList,
    ticked: BTreeSet<usize>,
}

#[async_trait]
impl Handle<OfferChanges> for Service {
    async fn handle(&self, caller: &Caller, OfferChanges { thread, choice }: OfferChanges) -> Result<Vec<OfferedChange>> {
        self.authorize_thread(caller, thread, Permission::Write).await?;
        self.charge(caller, Cost::Placement)?;
        let Some(Offer { proposal, list, ticked }) = self.load_offer(caller, thread, &choice, true).await? else { return Ok(Vec::new()) };
        let outside = (0..list.changes.len()).filter(|index| !list.is_in_passage_of(*index, thread));
        let offered: Vec<usize> =
            outside.enumerate().filter(|(nth, index)| *nth < MAX_OFFERED || ticked.contains(index)).map(|(_, index)| index).collect();
        let anchors = self.anchor_changes(proposal, &list, &offered).await?;
        let offer = |(index, range): (usize, Option<AnchorRange>)| {
            let (change, new) =
                (&list.changes[index], range.map(|range| (BASE64_STANDARD.encode(range.start), BASE64_STANDARD.encode(range.end))));
            let (section, html) = (change.section.clone(), change.html.clone());
            OfferedChange { name: ChangeName { old: change.old, new }, section, html, is_ticked: ticked.contains(&index) }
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
        offer.ticked = quotes.iter().map(|quote| offer.list.find_quoted(quote)).collect::<Result<_>>()?;
        offer.ticked.retain(|index| !offer.list.is_in_passage_of(*index, thread));
        self.to_chosen(Some(offer)).await
    }

    /// Returns `None` if the thread has no revision to compare with. `keeps` starts from what the caller's unsent Done carries.
    async fn load_offer(&self, caller: &Caller, thread: ThreadId, choice: &ChangeChoice, keeps: bool) -> Result<Option<Offer>> {
        if choice.edited.len().max(choice.ticked.len() + choice.unticked.len()) > ChangeChoice::MAX_EDITS {
            return Err(Error::invalid("changes", "Name at most 1,000 edits for one answer."));
        }
        let row = db::threads::find(&self.db, thread).await?.ok_or_else(|| Error::not_found("thread"))?;
        let Some(proposal) = row.proposal else { return Ok(None) };
        let (mut rows, _) = self.visible_threads(caller, proposal).await?;
        rows.retain(|one| one.id == thread || (one.kind.is_point() && one.resolved.is_none() && !one.draft));
        let answers = if keeps { db::answer_changes::list(&self.db, &[thread], Some(caller.account)).await? } else { Vec::new() };
        let kept: Vec<&ChosenChange> =
            answers.iter().filter(|answer| answer.is_own_draft).flat_map(|answer| answer.changes.iter()).collect();
        let now = self.clock.now();
        rows.extend(kept.iter().enumerate().filter_map(|(index, change)| Some(stand_in(&row, index, change.new.clone()?, now))));
        let mut texts = ThreadTexts::open(self, proposal, rows).await?;
        let names = || choice.ticked.iter().chain(&choice.unticked);
        for (index, positions) in choice.edited.iter().chain(names().filter_map(|name| name.new.as_ref())).enumerate() {
            texts.probes.push(stand_in(&row, kept.len() + index, (decode(positions)?, Passage::default()), now));
        }
        let rechecked = db::reviews::list_rechecked(&self.db, proposal).await?.get(&thread).copied();
        let Some(revision) = texts.base_of(&row, rechecked).await? else { return Ok(None) };
        let list = ChangeList::load(&mut texts, proposal, revision, ComparisonSide::Live).await?;

        let mut probed = list.old.probed.iter().zip(&list.new.probed).map(|(old, new)| (old.unwrap_or_default(), new.unwrap_or_default()));
        let mut ticked = list.ticked_by(&probed.by_ref().take(choice.edited.len()).collect::<Vec<_>>(), thread);
        ticked.extend(
            kept.iter()
                .enumerate()
                .filter(|(_, change)| (change.proposal, change.revision) == (proposal, revision))
                .flat_map(|(index, change)| list.find_chosen(change, index)),
        );
        for (nth, name) in names().enumerate() {
            let new = name.new.as_ref().and_then(|_| probed.next()).map_or_default(|(_, new)| new);
            for index in list.find((name.old, new)) {
                if nth < choice.ticked.len() {
                    ticked.insert(index)
                } else {
                    ticked.remove(&index)
                };
            }
        }
        ticked.retain(|index| !list.is_in_passage_of(*index, thread));
        Ok(Some(Offer { proposal, list, ticked }))
    }

    async fn to_chosen(&self, offer: Option<Offer>) -> Result<Vec<ChosenChange>> {
        let Some(Offer { proposal, list, ticked }) = offer.filter(|offer| !offer.ticked.is_empty()) else { return Ok(Vec::new()) };
        require_few(ticked.len())?;
        let ticked = Vec::from_iter(ticked);
        let anchors = self.anchor_changes(proposal, &list, &ticked).await?;
        run_cpu(list.new.text.markdown.len(), move || {
            let text = IndexedText::new(&list.new.text.markdown);
            let chosen = ticked.into_iter().zip(anchors).map(|(index, range)| {
                let (old, (from, to)) = (list.changes[index].old, list.changes[index].new);
                let new = range.map(|range| (range, text.passage_at(from, to.min(from + MAX_PASSAGE_UNITS))));
                ChosenChange { proposal, revision: list.revision, old, new }
            });
            chosen.collect()
        })
        .await
    }

    /// Returns the anchors of some changes' new words, and `None` for a removal.
    async fn anchor_changes(&self, proposal: ProposalId, list: &ChangeList, changes: &[usize]) -> Result<Vec<Option<AnchorRange>>> {
        let ranges: Vec<(u32, u32)> = changes.iter().map(|index| list.changes[*index].new).collect();
        let has_words = |(from, to): &(u32, u32)| from < to;
        let offsets = ranges.iter().copied().filter(has_words).collect();
        let mut anchors = self.rooms.anchor(proposal, list.new.live_seq.unwrap_or_default(), offsets).await?.into_iter();
        Ok(ranges.iter().map(|range| if has_words(range) { anchors.next().flatten() } else { None }).collect())
    }
}

fn decode((start, end): &Positions) -> Result<AnchorRange> {
    Ok(AnchorRange { start: decode_position(start)?, end: decode_position(end)? })
}

fn require_few(count: usize) -> Result<()> {
    if count > MAX_CHOSEN {
        return Err(Error::invalid("changes", "An answer carries at most 50 changes. The reviewer sees the others in the comparison."));
    }
    Ok(())
}
