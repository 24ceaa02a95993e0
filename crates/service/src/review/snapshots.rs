//! Gives the revisions and versions that approvals are judged by sections that were all found by the same rules.
//!
//! Sections that an earlier release stored are found again from their text. What is stored never changes.

use std::collections::HashSet;
use std::sync::LazyLock;

use db::context::ProposalContext;
use db::revisions::{SECTION_RULES, Stored};
use db::versions::VersionText;
use model::approval::{AcceptedSnapshot, RevisionSnapshot};
use model::proposal::ProposalState;
use model::section::Section;
use quick_cache::Weighter;
use quick_cache::sync::Cache;
use sha2::{Digest, Sha256};
use sqlx::PgConnection;

use super::revisions::sections;
use crate::Result;
use crate::blocking::run_cpu;

/// About 20 MB, which holds the sections of some thousand designs.
const MAX_CACHED_SECTIONS: u64 = 100_000;
/// Only sizes the cache's table.
const EXPECTED_TEXTS: usize = 1_000;

/// The key is a hash of the stored hashes, which cover every byte of the text and its pictures.
static FOUND_AGAIN: LazyLock<Cache<[u8; 32], Vec<Section>, SectionCount>> =
    LazyLock::new(|| Cache::with_weighter(EXPECTED_TEXTS, MAX_CACHED_SECTIONS, SectionCount));

#[derive(Clone)]
struct SectionCount;

impl Weighter<[u8; 32], Vec<Section>> for SectionCount {
    fn weight(&self, _: &[u8; 32], sections: &Vec<Section>) -> u64 {
        sections.len() as u64
    }
}

/// Reads a text only if its sections are outdated and not yet cached.
pub(super) async fn align(
    db: &mut PgConnection,
    context: &ProposalContext,
    mut revisions: Vec<Stored<RevisionSnapshot>>,
    mut versions: Vec<Stored<AcceptedSnapshot>>,
) -> Result<(Vec<RevisionSnapshot>, Vec<AcceptedSnapshot>)> {
    // A merge under the earlier rules stays what it was.
    let rules: HashSet<i32> = revisions.iter().map(|one| one.rules).chain(versions.iter().map(|one| one.rules)).collect();
    if !(rules.len() == 1 && context.state == ProposalState::Merged) {
        for Stored { snapshot, .. } in revisions.iter_mut().filter(|one| one.rules != SECTION_RULES) {
            let text = db::versions::find_revision(&mut *db, context.proposal, snapshot.number);
            find_again(&mut snapshot.sections, async { Ok(text.await?.map(|(text, _)| text)) }).await?;
        }
        for Stored { snapshot, .. } in versions.iter_mut().filter(|one| one.rules != SECTION_RULES) {
            find_again(&mut snapshot.sections, db::versions::find_by_number(&mut *db, context.design, snapshot.version)).await?;
        }
    }
    Ok((revisions.into_iter().map(|one| one.snapshot).collect(), versions.into_iter().map(|one| one.snapshot).collect()))
}

/// Replaces stored sections with those of their text, which is only read if the cache lacks them.
async fn find_again(stored: &mut Vec<Section>, text: impl Future<Output = sqlx::Result<Option<VersionText>>>) -> Result<()> {
    let key: [u8; 32] = stored.iter().fold(Sha256::new(), |key, section| key.chain_update(&section.hash)).finalize().into();
    if let Some(found) = FOUND_AGAIN.get(&key) {
        *stored = found;
    } else if let Some(VersionText { text, pictures, .. }) = text.await? {
        *stored = run_cpu(text.len(), move || sections(&text, &pictures)).await?;
        FOUND_AGAIN.insert(key, stored.clone());
    }
    Ok(())
}
