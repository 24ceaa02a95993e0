//! Recognises the text of a restricted design in another file, also if the token cannot read that design.

use std::collections::HashSet;

use archive::{Action, Inventory, Row, decode};

use super::super::phrases::{self, Phrase, Place};
use super::{Base, MIN_BORROWED, Past};
use crate::Result;

pub const LEFT_OUT: &str = "It contains text from a restricted design, so it was not sent. If the whole team may read it, add \
                            --allow-copy with its path. “quorum import --restricted” sends a new file as a restricted design.";

/// Which files belong to restricted designs.
pub struct Restricted {
    /// The hashes of their paths.
    hashes: HashSet<String>,
    /// The paths of the files that the whole team can read in Quorum as they are.
    open: Vec<String>,
    /// The paths of the files that the user wants sent whatever text they share.
    allowed: Vec<String>,
}

impl Restricted {
    pub fn new(inventory: &Inventory, rows: &[Row], allowed: &[String]) -> Self {
        let designs = || inventory.designs.iter().filter(|design| design.restricted);
        let numbers: HashSet<i32> = designs().map(|design| design.number).collect();
        let known = rows.iter().filter(|row| matches!(row.action, Action::Same | Action::Change));
        let here = known.filter(|row| row.number.is_some_and(|number| numbers.contains(&number))).map(|row| &row.path);
        let readable = designs().filter_map(|design| Some(&design.source.as_ref()?.path)).chain(here).map(archive::hash);
        let listed = inventory.hidden.iter().chain(&inventory.restricted).cloned();
        let allowed = allowed.iter().map(|name| decode::path(name)).collect();
        let mut restricted = Self { hashes: listed.chain(readable).collect(), open: Vec::new(), allowed };
        let open = rows.iter().filter(|row| row.action == Action::Same && !restricted.has(&row.path));
        restricted.open = open.map(|row| row.path.clone()).collect();
        restricted
    }

    pub fn is_empty(&self) -> bool {
        self.hashes.is_empty()
    }

    pub fn has(&self, path: &str) -> bool {
        self.hashes.contains(&archive::hash(path))
    }
}

impl Past<'_> {
    /// Returns whether sending this file would show a restricted design's text to the whole team.
    pub fn would_leak(&self, row: &Row, base: &Base<'_>, restricted: &Restricted) -> Result<bool> {
        let is_change = row.action == Action::Change;
        let stays_restricted = if is_change { Some(&row.path) } else { row.parent.as_ref() }.is_some_and(|path| restricted.has(path));
        if restricted.is_empty() || stays_restricted || restricted.allowed.contains(&row.path) {
            return Ok(false);
        }
        let own = self.history.paths(&row.path);
        if !is_change && own.iter().any(|path| restricted.has(path)) {
            return Ok(true);
        }
        let (novelty, index) = (self.novelty(row, base), self.phrases()?);
        if is_change && !novelty.has_base {
            return Ok(false);
        }
        let secret_places = |phrase: Phrase| -> Vec<&Place> {
            let places = index.places(phrase, |path| own.contains(path));
            // Restricted designs take words from a template too.
            let is_source = |place: &&Place| own.contains(&place.path) && place.commit == places[0].commit;
            if archive::is_template(&row.path) && places.iter().any(is_source) {
                return Vec::new();
            }
            places.into_iter().filter(|place| restricted.has(&place.path)).collect()
        };
        let mut secret: HashSet<Phrase> = novelty.new.iter().copied().filter(|phrase| !secret_places(*phrase).is_empty()).collect();
        // The title of a file that is gone shows a move, however much was rewritten.
        let title = phrases::headings(&novelty.text).next();
        let title = title.filter(|title| secret_places(*title).iter().any(|place| !self.source.has(&place.path)));
        // A short design can also be a small part of a long file.
        let paths: HashSet<&str> = secret.iter().flat_map(|phrase| secret_places(*phrase)).map(|place| place.path.as_str()).collect();
        let originals: Vec<HashSet<Phrase>> = paths.into_iter().map(|path| phrases::of(&self.text(path))).collect();
        let is_leak = |secret: &HashSet<Phrase>| {
            let has_most = |original: &HashSet<Phrase>| original.intersection(secret).count() >= MIN_BORROWED.max(original.len() / 2);
            novelty.is_copy(secret.len()) || originals.iter().any(has_most) || title.is_some_and(|title| secret.contains(&title))
        };
        for path in &restricted.open {
            if !is_leak(&secret) {
                break;
            }
            let open = phrases::of(&self.text(path));
            secret.retain(|phrase| !open.contains(phrase));
        }
        Ok(is_leak(&secret))
    }
}
