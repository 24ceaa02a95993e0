//! A preview of a text with changes that its room did not accept. It uses a separate document and writes nothing to the log.

use super::CommittedText;
use super::document::{Damaged, Document};
use super::limits::Limits;
use super::reconcile::unseen_markers;
use super::scan::scan;

/// Why the changes cannot be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PreviewError {
    /// They are not valid text changes, or they have missing dependencies.
    Damaged,
    /// The text would exceed the size limit.
    TooLarge,
}

impl From<Damaged> for PreviewError {
    fn from(_: Damaged) -> Self {
        Self::Damaged
    }
}

/// The text with an update applied.
pub struct Preview {
    pub text: String,
    /// The markers of the arrivals that the update's device has missed. With any, Yjs may have mixed both sides' words in `text`.
    pub missed: Vec<u64>,
}

/// Applies `update`, after the same checks that a room makes.
pub fn preview(current: &CommittedText, update: &[u8], limits: &Limits) -> Result<Preview, PreviewError> {
    let mut document = Document::open([current.state.as_slice()])?;
    let scan = scan(update, |client| document.clock(client)).map_err(|_| PreviewError::Damaged)?;
    if scan.has_missing {
        return Err(PreviewError::Damaged);
    }
    if !document.fits(update.len(), scan.inserted, limits.text_bytes, limits.state_bytes)? {
        return Err(PreviewError::TooLarge);
    }
    let missed = unseen_markers(&document, &scan);
    document.admit(&update.to_vec().into(), &scan, false)?.map_err(|_| PreviewError::Damaged)?;
    document.clean()?;
    Ok(Preview { text: document.text()?, missed })
}
