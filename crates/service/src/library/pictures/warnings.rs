//! Warns reviewers of the pictures that do not always look the same. The stored bytes are read, so the age of an upload does not matter.

use std::collections::{BTreeMap, BTreeSet};

use model::ids::{ProposalId, TeamId};
use model::picture::{PictureFormat, PictureName};
use model::proposal::RenderedText;
use pictures::Variation;
use quick_cache::sync::Cache;
use render::Targets;

use crate::blocking::run_cpu;
use crate::writing::texts::Audience;
use crate::{Result, Service};

/// One request reads no more files. The other pictures count as unchecked until a later request has read them.
const MAX_READS: usize = 100;
/// More drawings than are under review at one time, in about a megabyte.
const CACHED_PICTURES: usize = 10_000;

/// The variation of each picture that was read, by its hash.
#[derive(Debug)]
pub(super) struct Variations(Cache<(TeamId, [u8; 32]), Option<Variation>>);

impl Default for Variations {
    fn default() -> Self {
        Self(Cache::new(CACHED_PICTURES))
    }
}

impl Service {
    /// Renders a text for its reviewers. Only the HTML says which pictures it shows, so a text with a warning is rendered twice.
    pub(crate) async fn render_for_review(
        &self,
        team: TeamId,
        proposal: ProposalId,
        text: String,
        seq: Option<i64>,
        targets: Targets,
    ) -> Result<RenderedText> {
        let rendered = self.texts.render(text.clone(), seq, Audience::Reviewers, targets.clone()).await?;
        let picture_warnings = self.picture_warnings(team, proposal, &rendered.html).await?;
        if picture_warnings.is_empty() {
            return Ok(rendered);
        }
        self.texts.render(text, seq, Audience::Reviewers, Targets { picture_warnings, ..targets }).await
    }

    /// Returns the [`Targets::picture_warnings`] for the pictures in rendered HTML.
    pub(crate) async fn picture_warnings(&self, team: TeamId, proposal: ProposalId, html: &str) -> Result<BTreeMap<String, &'static str>> {
        let addresses: BTreeSet<&str> = html.split("<img src=\"").skip(1).filter_map(|rest| Some(rest.split_once('"')?.0)).collect();
        // Uploads in the other formats are never animated.
        let can_vary = |name: &PictureName| matches!(name.format, PictureFormat::Svg | PictureFormat::Gif);
        let names: Vec<PictureName> = addresses.into_iter().filter_map(PictureName::from_url).filter(can_vary).collect();
        let (mut warnings, mut reads) = (BTreeMap::new(), 0);
        if names.is_empty() {
            return Ok(warnings);
        }
        let hashes: Vec<Vec<u8>> = names.iter().map(|name| name.hash.to_vec()).collect();
        let visible = BTreeSet::from_iter(db::pictures::list_visible_in(&self.db, proposal, &hashes).await?);
        for name in names {
            let variation = match self.pictures.variations.0.get(&(team, name.hash)) {
                // Another design's restricted picture must look like one that does not exist.
                _ if !visible.contains(&name.hash[..]) => Some(Variation::Unknown),
                Some(known) => known,
                None if reads == MAX_READS => Some(Variation::Unknown),
                None => {
                    reads += 1;
                    self.read_variation(team, &name).await?
                }
            };
            warnings.extend(variation.map(|variation| (name.url(), warning(variation))));
        }
        Ok(warnings)
    }

    async fn read_variation(&self, team: TeamId, name: &PictureName) -> Result<Option<Variation>> {
        let row = match db::pictures::find_in_team(&self.db, team, name).await? {
            Some(row) if row.is_removed => return Ok(None),
            Some(row) => row,
            None => return Ok(Some(Variation::Unknown)),
        };
        // A text stays readable while the picture store is down.
        let Ok(bytes) = self.read_picture(row, name).await else { return Ok(Some(Variation::Unknown)) };
        let variation = run_cpu(bytes.len(), move || pictures::variation(&bytes)).await?;
        self.pictures.variations.0.insert((team, name.hash), variation);
        Ok(variation)
    }
}

fn warning(variation: Variation) -> &'static str {
    match variation {
        Variation::Time => "changes with time, so one look does not show all of it",
        Variation::Reader => "changes with the reader’s theme, screen or language, so others may see something else",
        Variation::Unknown => "could not be checked for parts that change with time or theme",
    }
}
