//! Finds conflicts in the live text. They follow their passage as threads do.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use db::conflicts::{ConflictRow, Spot};
use model::anchor::{Placement, locate, slice};
use model::conflict::Conflict;
use model::ids::{ConflictId, ProposalId};
use model::picture::PictureMap;
use model::thread::Anchor;
use rooms::{AnchorRange, CommittedText};

use crate::blocking::run_cpu;
use crate::{Result, Service};

pub(crate) struct LocatedConflict {
    pub conflict: Conflict,
    /// `None` if the passage can no longer be found.
    pub place: Option<Place>,
}

impl LocatedConflict {
    /// Returns whether it is about the same picture or passage as `old`, and with a later version.
    pub fn replaces(&self, old: &Self) -> bool {
        let words = |one: &Self| one.place.as_ref().map(Place::words);
        let covers = words(self).zip(words(old)).is_some_and(|((from, to), (old_from, old_to))| from <= old_from && old_to <= to);
        self.conflict.version > old.conflict.version
            && self.conflict.picture == old.conflict.picture
            && (covers || old.conflict.picture.is_some())
    }
}

/// The anchored passage of a conflict in the live text.
pub(crate) struct Place {
    /// In UTF-16 units.
    pub anchored: (u32, u32),
    quote: String,
    spot: Spot,
    is_changed: bool,
}

impl Place {
    /// Returns the range of the proposal's own words, which may be empty.
    pub fn words(&self) -> (u32, u32) {
        let (from, to) = self.anchored;
        match self.spot {
            Spot::Passage => (from, to),
            Spot::Before => (from, from),
            Spot::After => (to, to),
        }
    }
}

impl Service {
    /// Returns the live text, and the conflicts in text order with the detached ones last.
    pub(crate) async fn locate_conflicts(
        &self,
        proposal: ProposalId,
        rows: Vec<ConflictRow>,
    ) -> Result<(CommittedText, Vec<LocatedConflict>)> {
        let ranges = rows.iter().map(|row| row.range.clone().unwrap_or(AnchorRange { start: Vec::new(), end: Vec::new() })).collect();
        let (live, resolved) = self.rooms.resolve(proposal, ranges).await?;
        let (live, mut found) = run_cpu(live.text.len() * rows.len(), move || {
            let found: Vec<_> =
                rows.into_iter().zip(resolved).map(|(row, resolved)| (find_place(&live.text, resolved, &row), row)).collect();
            (live, found)
        })
        .await?;
        found.sort_by_key(|(place, _)| place.as_ref().map_or((u32::MAX, u32::MAX), Place::words));
        // Anchored anew, because the stored positions of a passage that was moved point to where it was.
        let offsets = found.iter().map_while(|(place, _)| Some(place.as_ref()?.anchored)).collect();
        let mut positions = self.rooms.anchor(proposal, live.seq, offsets).await?.into_iter();
        let pictures = self.proposal_context(proposal).await?.pictures;
        let linked = find_linked(&found);
        let located = found
            .into_iter()
            .zip(linked)
            .map(|((place, row), linked)| to_located(row, place, positions.next().flatten(), &pictures, linked));
        Ok((live, located.collect()))
    }
}

/// Returns for each conflict the others of its group. Whoever edits a passage settles it by hand, which takes it out of its group.
fn find_linked(found: &[(Option<Place>, ConflictRow)]) -> Vec<Vec<ConflictId>> {
    let is_intact = |place: &Place| place.spot != Spot::Passage || !place.is_changed;
    let groups: Vec<_> = found.iter().map(|(place, row)| (row.id, row.group.filter(|_| place.as_ref().is_some_and(is_intact)))).collect();
    let linked = groups.iter().map(|(id, group)| {
        groups.iter().filter(|other| group.is_some() && other.1 == *group && other.0 != *id).map(|(other, _)| *other).collect()
    });
    linked.collect()
}

fn find_place(text: &str, resolved: Option<(u32, u32)>, row: &ConflictRow) -> Option<Place> {
    if let Some(path) = row.picture() {
        let bytes = render::find_picture(text, path)?;
        let units = |end: usize| u32::try_from(text[..end].encode_utf16().count()).ok();
        return Some(Place {
            anchored: (units(bytes.start)?, units(bytes.end)?),
            quote: text[bytes].to_owned(),
            spot: row.spot,
            is_changed: false,
        });
    }
    let (from, to, is_changed) = match locate(text, resolved, &row.passage) {
        Placement::Attached { from, to, changed } => (from, to, changed),
        Placement::Reattached { from, to } => (from, to, false),
        Placement::Detached if text.is_empty() => (0, 0, false),
        Placement::Detached => return None,
    };
    Some(Place { anchored: (from, to), quote: slice(text, from, to)?.to_owned(), spot: row.spot, is_changed })
}

fn to_located(
    row: ConflictRow,
    place: Option<Place>,
    positions: Option<AnchorRange>,
    pictures: &PictureMap,
    linked: Vec<ConflictId>,
) -> LocatedConflict {
    let picture = row.picture().map(str::to_owned);
    let ConflictRow { id, kind, version, offline, theirs, .. } = row;
    let anchor = place.as_ref().zip(positions).map_or(Anchor::Detached, |(place, AnchorRange { start, end })| Anchor::At {
        from: place.anchored.0,
        to: place.anchored.1,
        start: BASE64_STANDARD.encode(start),
        end: BASE64_STANDARD.encode(end),
        changed: place.is_changed,
    });
    let mine = place.as_ref().map(|place| match &picture {
        Some(path) => pictures.get(path).map_or_default(|picture| picture.url.clone()),
        None if place.spot == Spot::Passage => place.quote.clone(),
        None => String::new(),
    });
    LocatedConflict { conflict: Conflict { id, kind, version, offline, mine, theirs, picture, linked, anchor }, place }
}
