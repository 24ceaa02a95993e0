//! Validates what a request says of a file.

use model::error::AppError;
use model::file_path::{self, FileKind};
use model::ids::TeamId;
use model::picture::{PictureMap, PictureName};
use model::source::{self, ImportError, ImportedFile};

use crate::writing::pictures;
use crate::{Error, Result, Service};

/// The map is read with every change of a proposal.
const MAX_PICTURES: usize = 1_000;

/// Accepts the path of a design's file, or also of a side file.
pub(super) fn check_path(path: &str, may_be_yaml: bool) -> Result<()> {
    let kind = FileKind::of(path);
    if file_path::is_safe(path) && (kind == FileKind::Markdown || (may_be_yaml && kind == FileKind::Yaml)) {
        return Ok(());
    }
    Err(Error::invalid(
        "path",
        "Give the path of a Markdown file inside the archive, with “/” between its folders and none of them hidden.",
    ))
}

pub(super) fn path_taken() -> AppError {
    Error::conflict("path-taken", "This file already belongs to a design.").0
}

impl Service {
    /// A file that was moved or copied comes with a new path, and from a zip or an older client without its history.
    pub(super) async fn refuse_restricted_text(&self, team: TeamId, sent: &str, file: &ImportedFile) -> Result<()> {
        let forms = [sent.to_owned(), file.text.clone(), archive::export::as_stored(&file.text, |_| true)];
        if !file.text.trim().is_empty() && db::sources::is_restricted_text(&self.db, team, &forms).await? {
            return Err(Error::conflict(
                "restricted-copy",
                "A restricted design has this text. It was not imported, because the whole team could read the copy.",
            ));
        }
        Ok(())
    }
}

/// Accepts a short value on one line.
pub(super) fn check_word(field: &str, value: &str, max: usize) -> Result<()> {
    if value.chars().count() > max || value.contains(char::is_control) {
        return Err(Error::invalid(field, format!("Use at most {max} characters, on one line.")));
    }
    Ok(())
}

pub(super) fn check_commit(commit: Option<&str>) -> Result<()> {
    if commit.is_none_or(|id| (7..=64).contains(&id.len()) && id.bytes().all(|digit| digit.is_ascii_hexdigit())) {
        return Ok(());
    }
    Err(Error::invalid("commit", "Give the commit's id in hex."))
}

/// Returns the text as it is stored, and those of the pictures that it shows.
pub(super) async fn read(text: &str, pictures: &PictureMap, fingerprint: &str) -> Result<(ImportedFile, PictureMap)> {
    check_word("fingerprint", fingerprint, 100)?;
    let file = source::parse(text.as_bytes()).map_err(|refusal| match refusal {
        ImportError::TooLarge(_) => Error::too_large(refusal.to_string()),
        _ => Error::invalid("text", refusal.to_string()),
    })?;
    if pictures.len() > MAX_PICTURES {
        return Err(Error::invalid("pictures", "A text can refer to at most 1,000 pictures by their paths."));
    }
    for (key, picture) in pictures {
        check_word("pictures", picture.source.as_deref().unwrap_or_default(), 64)?;
        if PictureName::from_url(&picture.url).is_none() {
            return Err(Error::invalid(
                "pictures",
                format!("The url for “{}” is not the address of an uploaded picture.", key.escape_debug()),
            ));
        }
    }
    let shown = pictures::shown_in(&file.text, pictures).await?;
    Ok((file, shown))
}
