//! Whether a review changed the words that a point is about, so that no ending claims more than the text shows.

use std::collections::HashMap;

use db::threads::ThreadRow;
use model::anchor::IndexedText;
use model::ids::{DesignId, ThreadId};

use super::threads::Place;
use crate::blocking::run_cpu;
use crate::{Result, Service};

impl Service {
    /// Finds, for each thread that has a place in this version, whether its quote is gone from there.
    pub(super) async fn find_changed(
        &self,
        (design, version): (DesignId, i32),
        rows: &[ThreadRow],
        places: &[Place],
    ) -> Result<HashMap<ThreadId, bool>> {
        let quoted: Vec<(ThreadId, String, (u32, u32))> =
            rows.iter().zip(places).filter_map(|(row, place)| Some((row.id, row.passage.quote.clone(), (*place)?))).collect();
        // The cache holds the place while the quote stands there.
        let keys: Vec<_> = quoted.iter().map(|thread| self.texts.key_of((thread, version, "quoted"))).collect();
        let threads: Vec<ThreadId> = quoted.iter().map(|(thread, ..)| *thread).collect();
        let mut kept: Vec<Place> = keys.iter().map_while(|key| self.texts.places().get(key)).collect();
        if kept.len() < keys.len() {
            let markdown = self.version_text(design, version).await?;
            kept = run_cpu(markdown.len(), move || {
                let text = IndexedText::new(&markdown);
                let stands = |quote: &str, (from, to)| text.slice(from, to).is_some_and(|words| words.contains(quote));
                quoted.iter().map(|(_, quote, place)| stands(quote, *place).then_some(*place)).collect::<Vec<Place>>()
            })
            .await?;
            for (key, place) in keys.into_iter().zip(&kept) {
                self.texts.places().insert(key, *place);
            }
        }
        Ok(threads.into_iter().zip(kept).map(|(thread, place)| (thread, place.is_none())).collect())
    }
}
