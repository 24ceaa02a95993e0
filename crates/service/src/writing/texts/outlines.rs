//! The outlines of texts, cached for each text and the one that it is compared with.

use std::sync::Arc;

use model::outline::OutlineEntry;
use quick_cache::Weighter;
use quick_cache::sync::Cache;
use render::{OutlineSection, Targets};

use super::{ByteWeighter, RenderCache, TextHash};
use crate::Result;
use crate::blocking::run_cpu;

pub(super) type OutlineCache = Cache<(Option<TextHash>, TextHash, Targets), Arc<Vec<OutlineEntry>>, ByteWeighter>;

impl<K> Weighter<K, Arc<Vec<OutlineEntry>>> for ByteWeighter {
    fn weight(&self, _: &K, outline: &Arc<Vec<OutlineEntry>>) -> u64 {
        // The heading is in the path and the anchor too, and the constant stands for the fields of fixed size.
        let bytes = |entry: &OutlineEntry| 300 + 2 * entry.heading.len() + entry.path.iter().map(String::len).sum::<usize>();
        outline.iter().map(bytes).sum::<usize>() as u64 + 100
    }
}

impl RenderCache {
    /// Returns the sections of `to`, none of them marked as viewed.
    pub(crate) async fn outline(&self, from: Option<String>, to: String, targets: Targets) -> Result<Vec<OutlineEntry>> {
        let (from, old) = if let Some(from) = from { Some(self.with_hash(from).await?) } else { None }.unzip();
        let (to, new) = self.with_hash(to).await?;
        let length = from.as_ref().map_or(0, String::len) + to.len();
        let key = (old, new, targets.clone());
        let outline = run_cpu(length, move || {
            Arc::new(render::outline_with_pictures(from.as_deref(), &to, &targets).into_iter().map(entry).collect::<Vec<_>>())
        });
        Ok(self.outlines.get_or_insert_async(&key, outline).await?.to_vec())
    }
}

fn entry(section: OutlineSection) -> OutlineEntry {
    let OutlineSection { heading, level, anchor, path, from, words, changed_words, wording, is_empty, change } = section;
    OutlineEntry { heading, level, anchor, path, from, words, changed_words, wording, viewed: false, is_empty, change }
}
