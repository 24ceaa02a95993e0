//! Carries ranges from one of a proposal's texts to another, with one cached map for each pair of texts.

use std::sync::Arc;

use model::revision::ComparisonSide;
use quick_cache::Weighter;
use quick_cache::sync::Cache;
use render::TextMap;

use super::{ByteWeighter, RenderCache, TextHash};
use crate::Result;
use crate::blocking::run_cpu;

pub(super) type MapCache = Cache<(TextHash, TextHash), Arc<TextMap>, ByteWeighter>;

impl<K> Weighter<K, Arc<TextMap>> for ByteWeighter {
    fn weight(&self, _: &K, map: &Arc<TextMap>) -> u64 {
        map.weight()
    }
}

/// A text that is hashed once for several maps. Cheap to clone.
#[derive(Clone)]
pub struct HashedText {
    pub markdown: Arc<String>,
    pub(super) hash: TextHash,
}

/// Carries ranges in one direction.
pub enum Carrier {
    Same,
    Forward(Arc<TextMap>),
    Back(Arc<TextMap>),
}

impl Carrier {
    /// Returns `None` unless the range is in a part of a diagram that two different texts have.
    pub fn carry_part(&self, range: (u32, u32)) -> Option<(u32, u32)> {
        match self {
            Self::Same => None,
            Self::Forward(map) => map.carry_part(range),
            Self::Back(map) => map.carry_part_back(range),
        }
    }

    pub fn carry(&self, range: (u32, u32)) -> (u32, u32) {
        match self {
            Self::Same => range,
            Self::Forward(map) => map.carry(range),
            Self::Back(map) => map.carry_back(range),
        }
    }
}

impl RenderCache {
    pub async fn hash(&self, text: String) -> Result<HashedText> {
        let (text, hash) = self.with_hash(text).await?;
        Ok(HashedText { markdown: Arc::new(text), hash })
    }

    /// Maps the older text to the newer one whatever the direction, as their comparison does.
    pub async fn carrier(&self, from: (ComparisonSide, &HashedText), to: (ComparisonSide, &HashedText)) -> Result<Carrier> {
        if from.1.hash == to.1.hash {
            return Ok(Carrier::Same);
        }
        let is_forward = order(from.0) <= order(to.0);
        let (old, new) = if is_forward { (from.1.clone(), to.1.clone()) } else { (to.1.clone(), from.1.clone()) };
        let (key, length) = ((old.hash, new.hash), old.markdown.len() + new.markdown.len());
        let between = run_cpu(length, move || Arc::new(TextMap::between(&old.markdown, &new.markdown)));
        let map = self.maps.get_or_insert_async(&key, between).await?;
        Ok(if is_forward { Carrier::Forward(map) } else { Carrier::Back(map) })
    }
}

/// Sorts a proposal's texts from old to new, as far as their names tell.
fn order(side: ComparisonSide) -> (u8, i64) {
    match side {
        ComparisonSide::Version(number) => (0, number.into()),
        ComparisonSide::Accepted => (1, 0),
        ComparisonSide::Revision(number) => (2, number.into()),
        ComparisonSide::At(seq) => (3, seq),
        ComparisonSide::Live => (4, 0),
        ComparisonSide::Suggested => (5, 0),
    }
}
