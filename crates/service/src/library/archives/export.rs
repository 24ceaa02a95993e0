//! Lists the files of an export: the designs, the files that are none, the index, the discussions, the revisions and the attachments.
//!
//! The team's own files come first, so that they keep their paths if one collides with a discussion's.

use std::ops::RangeInclusive;

use api::archives::{ExportFiles, ExportedFile, ExportedFiles};
use archive::export::{self, IndexLine};
use async_trait::async_trait;
use db::sources::InventoryRow;
use model::account::Caller;
use model::decision::FollowUp;
use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::standing::Standing;

use crate::access::Grant;
use crate::input::keyset;
use crate::writing::texts::file_format;
use crate::{Error, Handle, Result, Service};

mod discussions;
mod revisions;
mod threads;

/// A page ends at this many designs, or once its texts are this long.
const PAGE_DESIGNS: i64 = 50;
const PAGE_BYTES: usize = 4 << 20;
/// Each may have 5 MB.
const PAGE_KEPT_FILES: i64 = 4;

#[async_trait]
impl Handle<ExportFiles> for Service {
    async fn handle(&self, caller: &Caller, ExportFiles { team, design, after }: ExportFiles) -> Result<ExportedFiles> {
        let grant = match design {
            Some(number) => self.authorize_design(caller, &team, number, Permission::Read).await?.0,
            None => self.authorize_team(caller, &team, Permission::Read).await?,
        };
        // The cursor is the next design's number, `/` and the next file's path, a word and numbers, or the next attachment's id.
        match after.as_deref() {
            None => self.export_designs(grant, design, 1).await,
            Some(path) if path.starts_with('/') && !path.contains('\0') => self.export_rest(grant, design, &path[1..]).await,
            Some(cursor) if let Some(first) = cursor.strip_prefix(discussions::CURSOR) => {
                self.export_discussions(grant, design, keyset::parse_number(first)?).await
            }
            Some(cursor) if let Some(first) = cursor.strip_prefix(revisions::CURSOR) => {
                self.export_revisions(grant, design, revisions::parse_cursor(first)?).await
            }
            Some(cursor) => match cursor.parse() {
                Ok(first) => self.export_attachment((grant.team, grant.account), design, first).await,
                Err(_) => self.export_designs(grant, design, keyset::parse_number(cursor)?).await,
            },
        }
    }
}

impl Service {
    /// Returns the Markdown download of one of a design's proposals, or else of its accepted text.
    pub async fn download_text(
        &self,
        caller: &Caller,
        (team, number): (&str, i32),
        proposal: Option<ProposalId>,
        as_imported: bool,
    ) -> Result<String> {
        let (_, design) = self.authorize_design(caller, team, number, Permission::Read).await?;
        let bytes = match proposal {
            Some(proposal) => self.export_proposal(caller, proposal, as_imported).await?,
            None => self.export_accepted(caller, team, number, as_imported).await?,
        };
        let (standing, follow_ups) = self.load_exported_standing(design).await?;
        let text = String::from_utf8(bytes).map_err(|error| Error::internal(&error))?;
        Ok(export::with_note(text, as_imported, &standing, &follow_ups))
    }

    /// Also returns the follow-ups, if the design has ended. An export leaves Quorum, so it names no restricted successor.
    async fn load_exported_standing(&self, design: DesignId) -> Result<(Standing, Vec<FollowUp>)> {
        let standing = db::designs::find_standing(&self.db, design, None, self.clock.now()).await?;
        let standing = standing.ok_or_else(|| Error::not_found("design"))?;
        let follow_ups = if standing.end.is_some() { self.load_follow_ups(design, None).await? } else { Vec::new() };
        Ok((standing, follow_ups))
    }

    async fn export_designs(&self, grant: Grant, only: Option<i32>, first: i32) -> Result<ExportedFiles> {
        let numbers = numbers_from(first, only);
        let mut page = ExportedFiles { next: Some("/".into()), ..ExportedFiles::default() };
        for row in db::sources::list_designs(&self.db, (grant.team, grant.account), numbers, false, Some(PAGE_DESIGNS)).await? {
            page.next = Some(row.number.saturating_add(1).to_string());
            self.export_design(row, &mut page.items).await?;
            if is_full(&page) {
                break;
            }
        }
        Ok(page)
    }

    /// Adds the accepted text, or else that of the newest proposal, with its pictures and decisions.
    async fn export_design(&self, row: InventoryRow, files: &mut Vec<ExportedFile>) -> Result<()> {
        let (design, path) = (DesignId(row.id), path_of(&row));
        let side = if row.version > 0 { ComparisonSide::Version(row.version) } else { ComparisonSide::Live };
        let side = self.load_shown_side(ProposalId(row.newest_proposal), side).await?;
        let (standing, follow_ups) = self.load_exported_standing(design).await?;
        let text = export::with_note(file_format(row.format)?.restore(&side.markdown), row.path.is_some(), &standing, &follow_ups);
        add_text(files, &path, &text, &side.pictures);
        for &version in standing.versions.iter().filter(|version| **version <= row.version) {
            let (decision, _) = self.load_decision((design, row.number), version, standing.clone()).await?;
            let text = export::decision(decision, &path);
            files.push(ExportedFile { path: export::decision_path(row.number, version), text: Some(text), picture: None });
        }
        Ok(())
    }

    async fn export_rest(&self, grant: Grant, only: Option<i32>, from: &str) -> Result<ExportedFiles> {
        let (reader, mut items) = ((grant.team, grant.account), Vec::new());
        let kept = db::kept_files::list(&self.db, reader, only, from, PAGE_KEPT_FILES + 1).await?;
        let following = kept.last().map_or_default(|file| format!("/{}", file.path));
        let (kept, next) = keyset::page(kept, PAGE_KEPT_FILES, |_| following.clone());
        for file in kept {
            add_text(&mut items, &file.path, &file.text, &file.pictures);
        }
        if next.is_some() {
            return Ok(ExportedFiles { items, attachments: Vec::new(), next });
        }
        if only.is_none() {
            items.push(self.export_index(grant).await?);
        }
        Ok(ExportedFiles { items, attachments: Vec::new(), next: Some(format!("{}1", discussions::CURSOR)) })
    }

    /// It is the folder's README, unless the archive has its own.
    async fn export_index(&self, Grant { team, account, .. }: Grant) -> Result<ExportedFile> {
        let rows = db::sources::list_designs(&self.db, (team, account), 1..=i32::MAX, false, None).await?;
        let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
        let mut standings = db::designs::load_standings(&self.db, &ids, None, self.clock.now()).await?;
        let line = |row: InventoryRow| {
            Some(IndexLine { number: row.number, path: path_of(&row), standing: standings.remove(&row.id)?, title: row.title })
        };
        let lines: Vec<IndexLine> = rows.into_iter().filter_map(line).collect();
        let kept = db::kept_files::list_fingerprints(&self.db, team, account).await?;
        let is_taken =
            kept.iter().map(|(path, _)| path).chain(lines.iter().map(|line| &line.path)).any(|path| path.eq_ignore_ascii_case("README.md"));
        let (path, root) = if is_taken { ("quorum/README.md", "../") } else { ("README.md", "") };
        Ok(ExportedFile { path: path.into(), text: Some(export::index(&lines, root)), picture: None })
    }
}

fn numbers_from(first: i32, only: Option<i32>) -> RangeInclusive<i32> {
    first.max(only.unwrap_or(first))..=only.unwrap_or(i32::MAX)
}

fn is_full(page: &ExportedFiles) -> bool {
    page.items.iter().filter_map(|file| file.text.as_ref()).map(String::len).sum::<usize>() > PAGE_BYTES
}

fn path_of(row: &InventoryRow) -> String {
    row.path.clone().unwrap_or_else(|| export::default_path(row.number, &row.title))
}

fn add_text(files: &mut Vec<ExportedFile>, path: &str, text: &str, pictures: &PictureMap) {
    let (text, pictures) = export::separate_pictures(path, text, pictures);
    let (text, pictures) = export::as_file(path, &text, &pictures);
    files.push(ExportedFile { path: path.into(), text: Some(text), picture: None });
    files.extend(pictures.into_iter().map(|(path, url)| ExportedFile { path, text: None, picture: Some(url) }));
}
