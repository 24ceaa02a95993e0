//! The threads in an accepted text's history, and their places. Only a card loads their comments.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use db::answer_changes::AnswerRow;
use db::debates::{DebateRow, LateComment};
use db::threads::ThreadRow;
use model::account::Person;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::thread::Conclusion;
use model::why::{EntryKind, EntryThread, HistoryEntry};

use super::super::ask::find_owner;
use super::super::endings::load_endings;
use super::super::questions::find_waiting;
use super::events::Event;
use super::lineage::Lineage;
use crate::{Result, Service};

/// More marks than this would bury the text.
const MAX_DEBATES: i64 = 500;

/// One request places the threads of at most this many proposals, because each costs loading several texts.
const MAX_PLACED_PROPOSALS: usize = 20;

pub(super) type Place = Option<(u32, u32)>;

/// What is asked in a settled thread after the merge is an entry of its own.
fn events_of(
    debate: &DebateRow,
    row: &ThreadRow,
    late: &[LateComment],
    owner: Option<AccountId>,
    (place, is_outdated): (Place, bool),
    conclusion: Option<Conclusion>,
) -> Vec<Event> {
    let is_asked = row.created > debate.merged;
    let first = late.iter().find(|comment| is_asked || (debate.is_settled && comment.question.is_some()));
    let event = |kind, by: &Person, at, opening: &str, since| {
        let (quote, is_resolved) = (row.passage.quote.clone(), row.resolved.is_some());
        let settled = row.resolved.as_ref().map(|(_, at)| *at).filter(|_| kind == EntryKind::Settled);
        let ending = conclusion.clone().filter(|_| matches!(kind, EntryKind::Settled | EntryKind::LeftOpen)).map(Into::into);
        let entry = HistoryEntry {
            kind,
            by: by.clone(),
            at,
            version: Some(debate.version),
            proposal: debate.number,
            title: debate.title.clone(),
            reason: String::new(),
            change: Vec::new(),
            is_outdated: is_outdated && (is_asked || since == debate.merged),
            thread: Some(EntryThread {
                id: row.id,
                quote,
                is_resolved,
                change: None,
                comments: Vec::new(),
                is_carried: false,
                settled,
                ending,
                answer: None,
            }),
        };
        Event { entry, opening: opening.to_owned(), asked: first.map(|first| first.at), place, since }
    };
    let mut events = Vec::new();
    if let Some(first) = first {
        let is_closed = is_asked && (row.resolved.is_some() || row.answered.is_some());
        // A settled thread stores no answer and cannot be resolved again, so there anybody's reply counts.
        let waiting = find_waiting(late, |writer| !is_asked || (writer.is_some() && writer == owner)).filter(|_| !is_closed);
        let kind = if waiting.is_some() { EntryKind::OpenQuestion } else { EntryKind::Question };
        events.push(event(kind, &first.by, first.at, waiting.unwrap_or(first).question.as_deref().unwrap_or(&debate.words), first.at));
    }
    if !is_asked {
        let kind = if debate.is_settled { EntryKind::Settled } else { EntryKind::LeftOpen };
        events.push(event(kind, &row.by, row.created, &debate.words, debate.merged));
    }
    events
}

impl Service {
    /// Returns the threads that the accepted text marks, and the `linked` one in any case.
    pub(super) async fn thread_events(&self, lineage: &Lineage, linked: Option<ThreadId>) -> Result<Vec<Event>> {
        let mut debates = db::debates::list(&self.db, lineage.design, MAX_DEBATES).await?;
        if let Some(linked) = linked {
            debates.extend(db::debates::find(&self.db, lineage.design, linked).await?);
        }
        let debates: HashMap<ThreadId, DebateRow> =
            debates.into_iter().filter(|debate| debate.version <= lineage.last).map(|debate| (debate.thread, debate)).collect();
        let (ids, owner): (Vec<ThreadId>, _) = (debates.keys().copied().collect(), find_owner(&self.db, lineage.design).await?);
        let mut late: HashMap<ThreadId, Vec<LateComment>> = HashMap::new();
        for comment in db::debates::list_late(&self.db, &ids).await? {
            late.entry(comment.thread).or_default().push(comment);
        }
        let mut by_proposal: BTreeMap<(i32, ProposalId), Vec<ThreadRow>> = BTreeMap::new();
        for row in db::threads::list_by_ids(&self.db, &ids).await? {
            if let Some(debate) = debates.get(&row.id) {
                by_proposal.entry((debate.version, debate.proposal)).or_default().push(row);
            }
        }
        let answers = db::answer_changes::list(&self.db, &ids, None).await?;
        let endings = load_endings(&mut *self.db.acquire().await?, &ids).await?;
        let (mut events, mut proposals_read, mut answers_read) = (Vec::new(), 0, 0);
        for ((merged, proposal), rows) in by_proposal.into_iter().rev() {
            let version = merged.max(lineage.first);
            let is_linked = rows.iter().any(|row| Some(row.id) == linked);
            let places = self.own_places((proposal, version), &rows, is_linked, &mut proposals_read).await?;
            // A later version would show the changes of other reviews too.
            let changed =
                if version == merged { self.find_changed((lineage.design, version), &rows, &places).await? } else { HashMap::new() };
            for (row, place) in rows.iter().zip(places) {
                let is_outdated = place.is_some_and(|place| lineage.has_changed(version, place));
                let (place, late) = (place.map(|place| lineage.carry(version, place)), late.remove(&row.id).unwrap_or_default());
                let ending = endings.get(&row.id).cloned().map(|ending| match changed.get(&row.id) {
                    Some(&is_changed) => ending.with_change(is_changed),
                    None => ending,
                });
                events.extend(events_of(&debates[&row.id], row, &late, owner, (place, is_outdated), ending));
            }
            let carried = self.carried_places(proposal, &rows, &answers, &mut answers_read).await?;
            for (row, place) in carried.into_iter().filter_map(|(thread, place)| Some((rows.iter().find(|row| row.id == thread)?, place))) {
                let place = (Some(lineage.carry(version, place)), lineage.has_changed(version, place));
                let ending = endings.get(&row.id).map(|ending| ending.clone().with_change(true));
                let mut more = events_of(&debates[&row.id], row, &[], owner, place, ending);
                more.iter_mut().filter_map(|event| event.entry.thread.as_mut()).for_each(|thread| thread.is_carried = true);
                events.extend(more);
            }
        }
        Ok(events)
    }

    /// Returns where a merged proposal's threads are in a version. `read` counts the uncached proposals, and a linked one is always read.
    async fn own_places(
        &self,
        (proposal, version): (ProposalId, i32),
        rows: &[ThreadRow],
        is_linked: bool,
        read: &mut usize,
    ) -> Result<Vec<Place>> {
        let key = |row: &ThreadRow| self.texts.key_of((row.id, version, &row.passage.quote, row.range.as_ref().map(|range| &range.start)));
        if let Some(places) = rows.iter().map(|row| self.texts.places().get(&key(row))).collect::<Option<Vec<Place>>>() {
            return Ok(places);
        }
        // Places are cached, so the next request goes on where this one stops.
        if *read >= MAX_PLACED_PROPOSALS && !is_linked {
            return Ok(vec![None; rows.len()]);
        }
        *read += 1;
        let found = self.place_in(proposal, rows.to_vec(), ComparisonSide::Version(version)).await?;
        for row in rows {
            self.texts.places().insert(key(row), found.get(&row.id).copied());
        }
        Ok(rows.iter().map(|row| found.get(&row.id).copied()).collect())
    }

    /// Returns where the changes that a merged proposal's answers carry are in the merged text. `read` counts the uncached proposals.
    async fn carried_places(
        &self,
        proposal: ProposalId,
        rows: &[ThreadRow],
        answers: &[AnswerRow],
        read: &mut usize,
    ) -> Result<Vec<(ThreadId, (u32, u32))>> {
        let answered: Vec<ThreadId> =
            rows.iter().map(|row| row.id).filter(|id| answers.iter().any(|answer| answer.thread == *id)).collect();
        // The cache holds one place for each key, so a thread's list of places ends with a `None`.
        let key = |thread: ThreadId, nth: usize| self.texts.key_of((thread, "carried", nth));
        let cached = |thread: &ThreadId| {
            let places = (0..).map(|nth| self.texts.places().get(&key(*thread, nth))).take_while(|place| *place != Some(None));
            places.map(|place| Some((*thread, place??))).collect::<Option<Vec<_>>>()
        };
        if let Some(places) = answered.iter().map(cached).collect::<Option<Vec<_>>>() {
            return Ok(places.concat());
        }
        *read += 1;
        let merged = db::revisions::list_times(&self.db, proposal).await?.pop();
        let Some((merged, _)) = merged.filter(|_| *read <= MAX_PLACED_PROPOSALS) else { return Ok(Vec::new()) };
        let (carried, mut all) = (self.find_carried(proposal, rows, answers, ComparisonSide::Revision(merged)).await?, Vec::new());
        for thread in answered {
            let places: BTreeSet<_> = carried.iter().filter(|one| one.thread == thread).flat_map(|one| one.places.clone()).collect();
            for (nth, place) in places.iter().copied().map(Some).chain([None]).enumerate() {
                self.texts.places().insert(key(thread, nth), place);
            }
            all.extend(places.into_iter().map(|place| (thread, place)));
        }
        Ok(all)
    }
}
