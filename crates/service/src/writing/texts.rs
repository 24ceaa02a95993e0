//! Renders and compares texts, with a cache, and exports them as bytes.
//!
//! Each text and comparison is rendered once, however many people open it. A whole team shares the cached HTML, so it must contain nothing
//! of another design that is restricted.

use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;

use model::diff::{Comparison, DiffMode};
use model::proposal::RenderedText;
use model::source::FileFormat;
use quick_cache::sync::{Cache, DefaultLifecycle};
use quick_cache::{DefaultHashBuilder, OptionsBuilder, Weighter};
use render::{Html, ModelDifference, Targets};
use serde_json::Value;

use self::maps::MapCache;
use self::outlines::OutlineCache;
use self::rewordings::HistoryCache;
use crate::blocking::run_cpu;
use crate::{Error, Result};

mod maps;
mod outlines;
mod rewordings;

pub(crate) use maps::HashedText;
pub(crate) use rewordings::Rewording;

/// Decodes the stored format of an imported file, which an export restores.
pub(crate) fn file_format(stored: Option<Value>) -> Result<FileFormat> {
    stored.map_or(Ok(FileFormat::default()), |stored| serde_json::from_value(stored).map_err(|error| Error::internal(&error)))
}

/// Returns a text's exact bytes, with LF line endings or in the format of the imported file.
pub(crate) fn export_bytes(text: String, stored: Option<Value>, as_imported: bool) -> Result<Vec<u8>> {
    Ok(if as_imported { file_format(stored)?.restore(&text) } else { text }.into_bytes())
}

/// The size of each cache of HTML: what a team of hundreds reads in a day, and small next to the rooms.
const CACHE_BYTES: u64 = 64 << 20;

/// Identifies a text by two keyed hashes, so no one can construct a collision. SHA-256 would take longer than everything else that a
/// cache hit on a long text needs.
type TextHash = [u64; 2];

/// What a text is rendered for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Audience {
    Readers,
    /// Nothing is hidden from them, not even HTML comments.
    Reviewers,
}

/// Everything that a rendering depends on: the text, its audience, and which of the designs that it refers to exist.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct RenderKey {
    text: TextHash,
    audience: Audience,
    targets: Targets,
}

/// Everything that a comparison depends on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ComparisonKey {
    from: TextHash,
    to: TextHash,
    source: bool,
    targets: Targets,
}

#[derive(Clone, Debug)]
struct ByteWeighter;

impl<K> Weighter<K, Arc<RenderedText>> for ByteWeighter {
    fn weight(&self, _: &K, rendered: &Arc<RenderedText>) -> u64 {
        // The HTML includes the headings. The constant gives an empty text a weight too.
        rendered.html.len() as u64 + 1_000
    }
}

impl<K> Weighter<K, Arc<Comparison>> for ByteWeighter {
    fn weight(&self, _: &K, comparison: &Arc<Comparison>) -> u64 {
        comparison.html.len() as u64 + 1_000
    }
}

/// Creates a cache for at most this many bytes.
fn cache_of<K: Eq + std::hash::Hash, V>(bytes: u64) -> Cache<K, Arc<V>, ByteWeighter>
where
    ByteWeighter: Weighter<K, Arc<V>>,
{
    // One shard, because a long text would not fit into a fraction of the capacity.
    let options = OptionsBuilder::new().shards(1).estimated_items_capacity(1_000).weight_capacity(bytes).build();
    let options = options.expect("both capacities are given");
    Cache::with_options(options, ByteWeighter, DefaultHashBuilder::default(), DefaultLifecycle::default())
}

/// Rendered texts, comparisons, outlines and maps between texts. Each is computed once, even for concurrent requests.
#[derive(Debug)]
pub struct RenderCache {
    keys: [RandomState; 2],
    rendered: Cache<RenderKey, Arc<RenderedText>, ByteWeighter>,
    compared: Cache<ComparisonKey, Arc<Comparison>, ByteWeighter>,
    outlines: OutlineCache,
    maps: MapCache,
    history: HistoryCache,
}

/// What a [`RenderCache`] holds.
#[derive(Clone, Copy, Debug)]
pub struct CacheUsage {
    pub rendered: usize,
    pub rendered_bytes: u64,
    pub compared: usize,
    pub maps: usize,
}

impl Default for RenderCache {
    fn default() -> Self {
        Self::with_capacity(CACHE_BYTES)
    }
}

impl RenderCache {
    /// Keeps at most `bytes` of rendered texts, and as much of comparisons.
    pub fn with_capacity(bytes: u64) -> Self {
        // These two are far smaller than the HTML of the same texts.
        let (outlines, maps) = (cache_of(bytes / 4), cache_of(bytes / 4));
        let (rendered, compared) = (cache_of(bytes), cache_of(bytes));
        Self { keys: Default::default(), rendered, compared, outlines, maps, history: HistoryCache::default() }
    }

    /// Counts the entries, so that tests can tell what was computed without a clock.
    pub fn usage(&self) -> CacheUsage {
        CacheUsage {
            rendered: self.rendered.len(),
            rendered_bytes: self.rendered.weight(),
            compared: self.compared.len(),
            maps: self.maps.len(),
        }
    }

    /// Renders a text as HTML, with links to the `known` designs.
    pub async fn render(&self, text: String, seq: Option<i64>, audience: Audience, targets: Targets) -> Result<RenderedText> {
        let (text, hash) = self.with_hash(text).await?;
        let source = RenderKey { text: hash, audience, targets: targets.clone() };
        let render = run_cpu(text.len(), move || {
            let length = u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX);
            let Html { html, headings, words } = match audience {
                Audience::Readers => render::document_with_diagram(&text, &targets),
                Audience::Reviewers => render::document_for_review(&text, &targets),
            };
            Arc::new(RenderedText { html: html.into(), headings, seq: None, length, words })
        });
        let rendered = self.rendered.get_or_insert_async(&source, render).await?;
        Ok(RenderedText { seq, ..RenderedText::clone(&rendered) })
    }

    /// Compares two texts. The rendered view also draws the changes to the architecture.
    pub async fn compare(&self, from: String, to: String, view: DiffMode, targets: Targets) -> Result<Comparison> {
        let ((from, old), (to, new)) = (self.with_hash(from).await?, self.with_hash(to).await?);
        let sources = ComparisonKey { from: old, to: new, source: view == DiffMode::Source, targets: targets.clone() };
        let compare = run_cpu(from.len() + to.len(), move || {
            let mut comparison = render::compare_with_links(&from, &to, view, &targets);
            if view == DiffMode::Rendered
                && let Some(difference) = ModelDifference::between(&from, &to)
            {
                comparison.html = difference.add_to(&comparison.html).into();
            } else if let Some(html) = render::draw_unchanged_model(&comparison.html, &from, &to) {
                comparison.html = html.into();
            }
            Arc::new(comparison)
        });
        let comparison = self.compared.get_or_insert_async(&sources, compare).await?;
        Ok(Comparison::clone(&comparison))
    }

    /// Returns a text with its hash.
    async fn with_hash(&self, text: String) -> Result<(String, TextHash)> {
        let keys = self.keys.clone();
        run_cpu(text.len(), move || {
            let hash = keys.map(|key| key.hash_one(&text));
            (text, hash)
        })
        .await
    }
}
