//! What the histories of passages are made from, cached because every view of a design needs it for all amendments.

use std::hash::{BuildHasher, Hash};
use std::sync::Arc;

use quick_cache::Weighter;
use quick_cache::sync::Cache;

pub(crate) use self::shifted::Rewording;
use super::{ByteWeighter, CACHE_BYTES, HashedText, RenderCache, TextHash, cache_of};
use crate::Result;
use crate::blocking::run_cpu;

mod shifted;
mod window;

/// The debates of some hundred designs.
const MAX_PLACES: usize = 50_000;

#[derive(Debug)]
pub(super) struct HistoryCache {
    rewordings: Cache<TextHash, Arc<Rewording>, ByteWeighter>,
    places: Cache<TextHash, Option<(u32, u32)>>,
}

impl Default for HistoryCache {
    fn default() -> Self {
        Self { rewordings: cache_of(CACHE_BYTES / 4), places: Cache::new(MAX_PLACES) }
    }
}

impl<K> Weighter<K, Arc<Rewording>> for ByteWeighter {
    fn weight(&self, _: &K, rewording: &Arc<Rewording>) -> u64 {
        rewording.weight()
    }
}

impl RenderCache {
    /// Compares two versions, given the hashes of their contents. `load` is awaited only if the pair is not cached.
    pub(crate) async fn reword_versions(
        &self,
        hashes: [&[u8]; 2],
        load: impl Future<Output = Result<(String, String)>>,
    ) -> Result<Arc<Rewording>> {
        let compare = async {
            let (old, new) = load.await?;
            run_cpu(old.len() + new.len(), move || Arc::new(Rewording::between(&old, &new))).await
        };
        self.history.rewordings.get_or_insert_async(&self.key_of(hashes), compare).await
    }

    pub(crate) async fn reword(&self, old: &HashedText, new: &HashedText) -> Result<Arc<Rewording>> {
        let (key, old, new) = (self.key_of((old.hash, new.hash)), old.markdown.clone(), new.markdown.clone());
        let compare = run_cpu(old.len() + new.len(), move || Arc::new(Rewording::between(&old, &new)));
        self.history.rewordings.get_or_insert_async(&key, compare).await
    }

    /// Returns the cached places of threads in accepted versions, by [`Self::key_of`] everything that a place depends on.
    pub(crate) fn places(&self) -> &Cache<TextHash, Option<(u32, u32)>> {
        &self.history.places
    }

    pub(crate) fn key_of(&self, value: impl Hash) -> TextHash {
        self.keys.each_ref().map(|key| key.hash_one(&value))
    }
}
