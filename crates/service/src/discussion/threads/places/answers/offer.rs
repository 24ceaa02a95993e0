//! Loads the changes of the live text, with what the comments and their answers have of them.

use std::collections::BTreeSet;

use db::answer_changes::{AnswerRow, ChosenChange, LEFT_OUT_OF};
use db::comments::CommentRow;
use db::threads::ThreadRow;
use model::account::Caller;
use model::anchor::{AnchorRange, Passage};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::thread::{ChangeChoice, Kind, Outcome, Positions};
use render::RangePair;

use super::super::texts::ThreadTexts;
use super::{ChangeList, TextPair, stand_in};
use crate::discussion::threads::locate::decode_position;
use crate::{Error, Result, Service};

/// The changes that one thread's answer can carry. The sets hold their indexes.
pub(super) struct Offer {
    pub proposal: ProposalId,
    pub list: ChangeList,
    pub ticked: BTreeSet<usize>,
    pub likely: BTreeSet<usize>,
}

/// A proposal's open comments, and the answers to them that the caller sees.
pub(super) struct Answers<'a> {
    proposal: ProposalId,
    /// Its rows end with the stand-ins of the chosen changes.
    pub texts: ThreadTexts<'a>,
    carrying: Vec<AnswerRow>,
    /// The unsent Dones, the caller's first.
    pub unsent: Vec<CommentRow>,
}

/// Where each answer's chosen changes stand.
pub(super) type Carrying<'a> = Vec<(&'a AnswerRow, Vec<RangePair>)>;

impl<'a> Answers<'a> {
    /// Also takes the thread `also`, and the suggestions that were decided since the last revision, which carry their own changes.
    pub async fn load(service: &'a Service, caller: &Caller, proposal: ProposalId, also: Option<ThreadId>) -> Result<Self> {
        let (mut rows, mut unsent) = service.visible_threads(caller, proposal).await?;
        let sent = db::revisions::list_times(&service.db, proposal).await?.pop().map(|(_, at)| at);
        let is_current = |row: &ThreadRow| row.resolved.as_ref().is_none_or(|(_, at)| row.kind == Kind::Suggestion && Some(*at) > sent);
        rows.retain(|row| Some(row.id) == also || (row.kind.is_point() && !row.draft && is_current(row)));
        let ids: Vec<ThreadId> = rows.iter().map(|row| row.id).collect();
        if caller.token.is_none() {
            unsent.extend(db::drafts::list_shared(&service.db, proposal, caller.account).await?);
        }
        unsent.retain(|answer| answer.outcome == Some(Outcome::Done) && ids.contains(&answer.thread));
        let mut carrying = db::answer_changes::list(&service.db, &ids, Some(caller.account)).await?;
        carrying.retain(|answer| !answer.is_replaced);
        for answer in &mut carrying {
            answer.changes.retain(|change| change.proposal == proposal);
        }
        let stand_ins = chosen(&carrying).enumerate().filter_map(|(index, (answer, change))| {
            Some(stand_in(rows.iter().find(|row| row.id == answer.thread)?, index, change.new.clone()?, answer.at))
        });
        let stand_ins: Vec<ThreadRow> = stand_ins.collect();
        rows.extend(stand_ins);
        Ok(Self { proposal, texts: ThreadTexts::open(service, proposal, rows).await?, carrying, unsent })
    }

    /// Returns the revision that a thread's answer chooses its changes from. For a thread that a merge moved here, that is the merge's
    /// version, unless it is about the later words and a revision has them.
    pub async fn base_of(&mut self, row: &ThreadRow, rechecked: Option<i32>) -> Result<Option<i32>> {
        let own = self.texts.base_of(row, rechecked).await?;
        if rechecked.or(row.revision).is_some() {
            return Ok(own);
        }
        let left_out = db::proposals::find_left_out_of(&self.texts.service.db, self.proposal).await?;
        let Some((version, _)) = left_out.filter(|(_, at)| row.created <= *at) else { return Ok(own) };
        let merged = self.texts.load(ComparisonSide::Version(version)).await?;
        let mut placements = self.texts.rows.iter().zip(&merged.placements);
        let is_in_version = placements.any(|(other, placement)| other.id == row.id && placement.unchanged().is_some());
        let has_brought = chosen(&self.carrying).any(|(answer, change)| answer.thread == row.id && change.revision == LEFT_OUT_OF);
        Ok(own.filter(|_| !is_in_version && !has_brought).or(Some(LEFT_OUT_OF)))
    }

    /// Lists the changes since a revision. The words that an answer carries, or a set of `apart` touches, are changes of their own.
    pub async fn compare(&self, pair: TextPair, mut apart: Vec<Vec<RangePair>>) -> Result<(ChangeList, Carrying<'_>)> {
        let mut places = chosen(&self.carrying).enumerate().map(|(index, (_, change))| pair.place_of(change, index)).collect::<Vec<_>>();
        let carrying: Carrying<'_> = self.carrying.iter().map(|answer| (answer, places.drain(..answer.changes.len()).collect())).collect();
        apart.extend(carrying.iter().map(|(_, places)| places.clone()));
        Ok((pair.compare(self.texts.service, self.proposal, apart).await?, carrying))
    }

    /// Returns the changes that the cards of answered comments show, leaving out the comments that `counts` refuses.
    pub fn shown_on_cards(&self, list: &ChangeList, carrying: &Carrying<'_>, counts: impl Fn(ThreadId, bool) -> bool) -> BTreeSet<usize> {
        let is_answered = |row: &ThreadRow| {
            let is_resolved = row.resolved.is_some();
            counts(row.id, is_resolved) && (is_resolved || row.answered.is_some() || self.unsent.iter().any(|done| done.thread == row.id))
        };
        let in_passages = (0..list.changes.len()).filter(|index| list.threads_of(*index).any(is_answered));
        let carried = carrying.iter().filter(|(answer, _)| counts(answer.thread, false)).flat_map(|(_, places)| places);
        in_passages.chain(carried.flat_map(|place| list.find(*place))).collect()
    }
}

fn chosen(answers: &[AnswerRow]) -> impl Iterator<Item = (&AnswerRow, &ChosenChange)> {
    answers.iter().flat_map(|answer| answer.changes.iter().map(move |change| (answer, change)))
}

impl Service {
    /// Returns `None` if the thread has no revision to compare with. `keeps` starts from what the caller's unsent Done carries.
    pub(super) async fn load_offer(&self, caller: &Caller, thread: ThreadId, choice: &ChangeChoice, keeps: bool) -> Result<Option<Offer>> {
        if choice.edited.len().max(choice.ticked.len() + choice.unticked.len()) > ChangeChoice::MAX_EDITS {
            return Err(Error::invalid("changes", "Name at most 1,000 edits for one answer."));
        }
        let row = db::threads::find(&self.db, thread).await?.ok_or_else(|| Error::not_found("thread"))?;
        let Some(proposal) = row.proposal else { return Ok(None) };
        let mut answers = Answers::load(self, caller, proposal, Some(thread)).await?;
        let by_name: Vec<&Positions> = choice.ticked.iter().chain(&choice.unticked).filter_map(|name| name.new.as_ref()).collect();
        let first_probe = chosen(&answers.carrying).count();
        for (index, positions) in choice.edited.iter().chain(by_name).enumerate() {
            answers.texts.probes.push(stand_in(&row, first_probe + index, (decode(positions)?, Passage::default()), self.clock.now()));
        }
        let rechecked = db::reviews::list_rechecked(&self.db, proposal).await?.get(&thread).copied();
        let Some(revision) = answers.base_of(&row, rechecked).await? else { return Ok(None) };
        let pair = TextPair::load(&mut answers.texts, revision, ComparisonSide::Live).await?;
        let (edits, named) = pair.place_choice(choice);
        let apart = named.iter().map(|place| vec![*place]).chain([edits.clone()]).collect();
        let (list, carrying) = answers.compare(pair, apart).await?;

        let others = answers.shown_on_cards(&list, &carrying, |other, is_resolved| other != thread && !is_resolved);
        let is_given = keeps && answers.unsent.iter().any(|done| done.thread == thread && done.by.id == Some(caller.account));
        let (mut ticked, likely) = list.ticked_by(&edits, thread, &others, is_given);
        let kept = carrying.iter().filter(|(answer, _)| keeps && answer.thread == thread && answer.is_own_draft);
        ticked.extend(kept.flat_map(|(_, places)| places).flat_map(|place| list.find(*place)));
        let (by_hand, unticked) = named.split_at(choice.ticked.len());
        ticked.extend(by_hand.iter().flat_map(|place| list.find(*place)));
        let unticked: Vec<usize> = unticked.iter().flat_map(|place| list.find(*place)).collect();
        ticked.retain(|index| !unticked.contains(index) && !list.is_in_passage_of(*index, thread));
        Ok(Some(Offer { proposal, list, ticked, likely }))
    }
}

impl TextPair {
    /// Returns where the edits of a choice stand, and where its ticked and unticked changes stand. The texts' probes are those of the choice.
    fn place_choice(&self, choice: &ChangeChoice) -> (Vec<RangePair>, Vec<RangePair>) {
        let mut probed = self.old.probed.iter().zip(&self.new.probed).map(|(old, new)| (old.unwrap_or_default(), new.unwrap_or_default()));
        let edits = probed.by_ref().take(choice.edited.len()).collect();
        let names = choice.ticked.iter().chain(&choice.unticked);
        (edits, names.map(|name| (name.old, name.new.as_ref().and_then(|_| probed.next()).map_or_default(|(_, new)| new))).collect())
    }
}

fn decode((start, end): &Positions) -> Result<AnchorRange> {
    Ok(AnchorRange { start: decode_position(start)?, end: decode_position(end)? })
}
