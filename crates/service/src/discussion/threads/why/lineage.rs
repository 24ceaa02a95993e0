//! A design's accepted versions up to the explained one, with what each changed.

use std::sync::Arc;

use db::why::ChangeRow;
use model::ids::DesignId;

use crate::writing::texts::Rewording;
use crate::{Error, Result, Service};

/// Each costs a comparison of two texts, once.
const MAX_AMENDMENTS: i64 = 100;

pub(super) struct Lineage {
    pub design: DesignId,
    /// The oldest version that is looked at.
    pub first: i32,
    /// The explained version.
    pub last: i32,
    /// Oldest first.
    pub amendments: Vec<(ChangeRow, Arc<Rewording>)>,
}

impl Lineage {
    /// Returns where a range of a version is in the last one.
    pub fn carry(&self, version: i32, range: (u32, u32)) -> (u32, u32) {
        self.after(version).fold(range, |range, rewording| rewording.carry(range))
    }

    /// Returns whether a later amendment changed any word in a range of a version.
    pub fn has_changed(&self, version: i32, mut range: (u32, u32)) -> bool {
        self.after(version).any(|rewording| {
            let is_touched = rewording.touches(range);
            range = rewording.carry(range);
            is_touched
        })
    }

    fn after(&self, version: i32) -> impl Iterator<Item = &Rewording> {
        self.amendments.iter().filter(move |(row, _)| row.version > version).map(|(_, rewording)| &**rewording)
    }
}

impl Service {
    /// Ends at a version, or without one at the newest. Returns `None` while nothing is accepted.
    pub(super) async fn load_lineage(&self, design: DesignId, version: Option<i32>) -> Result<Option<Lineage>> {
        let mut versions = db::why::list_merged(&self.db, design, version.unwrap_or(i32::MAX), MAX_AMENDMENTS + 1).await?.into_iter();
        let Some(first) = versions.next() else { return Ok(None) };
        let (mut last, mut hash, mut amendments) = (first.version, first.hash, Vec::new());
        for row in versions {
            let (old, new) = (last, row.version);
            let load = async move { Ok((self.version_text(design, old).await?, self.version_text(design, new).await?)) };
            let rewording = self.texts.reword_versions([&hash, &row.hash], load).await?;
            (last, hash) = (row.version, row.hash.clone());
            amendments.push((row, rewording));
        }
        if version.is_some_and(|version| version != last) {
            return Err(Error::not_found("version"));
        }
        Ok(Some(Lineage { design, first: first.version, last, amendments }))
    }

    pub(super) async fn version_text(&self, design: DesignId, version: i32) -> Result<String> {
        Ok(db::versions::find_by_number(&self.db, design, version).await?.ok_or_else(|| Error::not_found("version"))?.text)
    }
}
