//! Gathers events into passages. Pure.
//!
//! A passage is the sentence in which an event starts, or the gap before a sentence where text was deleted or would be added. An event
//! over several sentences also belongs to the other passages that it covers.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use model::ids::ThreadId;
use model::why::EntryKind;
use uuid::Uuid;

use super::events::Event;

type Span = (u32, u32);

/// Per open proposal, so that a rewrite does not fill the margin.
const MAX_PROPOSED_PASSAGES: usize = 20;

pub(super) struct Passage {
    pub id: ThreadId,
    /// The sentence or the gap, and the words in it that are marked.
    pub place: Option<(Span, Span)>,
    /// Indexes, in the order of the card.
    pub events: Vec<usize>,
    pub is_changed: bool,
    pub is_quoted: bool,
}

/// What a caller is interested in.
pub(super) struct Focus {
    /// The words that the explained proposal changes. `None` for an accepted text.
    pub changed: Option<Vec<Span>>,
    /// `None` for the whole text.
    pub quoted: Option<Vec<Span>>,
}

/// Twice the index of a sentence for the gap before it, and one more for the sentence itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Spot(usize);

impl Spot {
    fn of((from, to): Span, sentences: &[Span]) -> Self {
        let index = sentences.partition_point(|sentence| sentence.1 <= from);
        Self(2 * index + usize::from(sentences.get(index).is_some_and(|sentence| sentence.0 < to)))
    }

    fn span(self, sentences: &[Span]) -> Span {
        let end = sentences.last().map_or(0, |last| last.1);
        sentences.get(self.0 / 2).map_or((end, end), |&(from, to)| (from, if self.0 % 2 == 1 { to } else { from }))
    }
}

/// Returns the passages in text order, after one for each event without a place.
pub(super) fn gather(events: &[Event], sentences: &[Span], focus: &Focus) -> Vec<Passage> {
    let with_spot = |span: &Span| (Spot::of(*span, sentences), *span);
    let placed: Vec<(usize, (Spot, Span))> =
        events.iter().enumerate().filter_map(|(index, event)| Some((index, with_spot(event.place.as_ref()?)))).collect();
    let [changed, quoted] = [&focus.changed, &focus.quoted].map(|spans| spans.iter().flatten().map(with_spot).collect::<Vec<_>>());
    let (mut spots, mut proposed) = (BTreeMap::<Spot, Span>::new(), BTreeMap::<i32, usize>::new());
    spots.extend(changed.iter().chain(&quoted).map(|(spot, _)| (*spot, spot.span(sentences))));
    for &(index, (spot, span)) in &placed {
        let entry = &events[index].entry;
        if entry.kind == EntryKind::Proposed && focus.changed.is_none() {
            let count = proposed.entry(entry.proposal).or_default();
            *count += 1;
            if *count > MAX_PROPOSED_PASSAGES {
                continue;
            }
        }
        // A thread's passage reaches as far as its quote, so that it shows every amendment of those words.
        let reach = spots.entry(spot).or_insert_with(|| spot.span(sentences));
        reach.1 = if entry.thread.is_some() && reach.0 < reach.1 { reach.1.max(span.1) } else { reach.1 };
    }
    let passage = |(spot, reach): (Spot, Span)| {
        let covers = |&(own, (from, to)): &(Spot, Span)| own == spot || (from < reach.1 && reach.0 < to);
        let is_changed = changed.iter().any(covers);
        let belongs = |(index, place): &&(usize, (Spot, Span))| match events[*index].entry.kind {
            EntryKind::OpenQuestion | EntryKind::Question => place.0 == spot,
            EntryKind::Proposed => covers(place) && (is_changed || focus.changed.is_none()),
            _ => covers(place),
        };
        let members: Vec<_> = placed.iter().filter(belongs).collect();
        let past = members.iter().filter(|(index, _)| events[*index].entry.kind != EntryKind::Proposed);
        let marked = past.map(|(_, (_, (from, to)))| (reach.0.max(*from), reach.1.min(*to))).filter(|(from, to)| from < to);
        let marked = marked.reduce(|all, one| (all.0.min(one.0), all.1.max(one.1))).unwrap_or(reach);
        Passage {
            id: ThreadId(Uuid::from_u128(spot.0 as u128)),
            place: Some((spot.span(sentences), marked)),
            events: in_order(events, members.iter().map(|(index, _)| *index).collect()),
            is_changed,
            is_quoted: focus.quoted.is_none() || quoted.iter().any(covers),
        }
    };
    unplaced(events, focus).chain(spots.into_iter().map(passage)).filter(|passage| !passage.events.is_empty()).collect()
}

fn unplaced(events: &[Event], focus: &Focus) -> impl Iterator<Item = Passage> {
    let mut threads: BTreeMap<ThreadId, Vec<usize>> = BTreeMap::new();
    for (index, event) in events.iter().enumerate().filter(|(_, event)| event.place.is_none() && focus.changed.is_none()) {
        if let Some(thread) = &event.entry.thread {
            threads.entry(thread.id).or_default().push(index);
        }
    }
    let is_quoted = focus.quoted.is_none();
    threads.into_iter().map(move |(id, all)| Passage { id, place: None, events: in_order(events, all), is_changed: false, is_quoted })
}

fn in_order(events: &[Event], mut indexes: Vec<usize>) -> Vec<usize> {
    indexes.sort_by_key(|&index| {
        let Event { entry, since, .. } = &events[index];
        // Among the points of one review, a disagreement leads.
        let is_disputed = entry.thread.as_ref().and_then(|thread| thread.ending.as_ref()).is_some_and(|one| one.disagreement.is_some());
        (entry.kind != EntryKind::OpenQuestion, entry.kind != EntryKind::Proposed, Reverse((*since, is_disputed, entry.at)))
    });
    indexes
}
