//! The pages of an export that hold the revisions' texts. One design's revisions can fill many pages.

use api::archives::ExportedFiles;
use archive::export;

use super::{PAGE_BYTES, add_text};
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::input::keyset;
use crate::{Result, Service};

/// Starts the cursor of such a page. The numbers of a design, a proposal and a revision follow, with dots between them.
pub(super) const CURSOR: &str = "revisions-";
/// Bounds a page of short texts.
const PAGE_REVISIONS: i64 = 200;

pub(super) fn cursor([design, proposal, revision]: [i32; 3]) -> String {
    format!("{CURSOR}{design}.{proposal}.{revision}")
}

pub(super) fn parse_cursor(numbers: &str) -> Result<[i32; 3]> {
    let (design, rest) = numbers.split_once('.').unwrap_or_default();
    let (proposal, revision) = keyset::parse_rank(rest)?;
    Ok([keyset::parse_number(design)?, proposal, revision])
}

impl Service {
    /// After the last revision, it returns the first attachment.
    pub(super) async fn export_revisions(&self, grant: Grant, only: Option<i32>, first: [i32; 3]) -> Result<ExportedFiles> {
        let reader = (grant.team, grant.account);
        let first = first.max([only.unwrap_or(0), 0, 0]);
        let limits = (PAGE_REVISIONS, PAGE_BYTES.try_into().unwrap_or(i64::MAX));
        let rows = db::exports::list_revision_texts(&self.db, reader, first, only.unwrap_or(i32::MAX), limits).await?;
        let Some(last) = rows.last() else { return self.export_attachment(reader, only, uuid::Uuid::nil()).await };
        let next = Some(cursor([last.design, last.proposal, last.number.saturating_add(1)]));
        run_cpu(rows.iter().map(|row| row.text.len()).sum(), move || {
            let mut page = ExportedFiles { next, ..ExportedFiles::default() };
            for row in rows {
                let (text, pictures) = export::revision(&row.text, &row.pictures);
                add_text(&mut page.items, &export::revision_path(row.design, row.proposal, row.number), &text, &pictures);
            }
            page
        })
        .await
    }
}
