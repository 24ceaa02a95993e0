//! A design that arrives whole, from an archive or from another team, and is about to be stored.

use model::ids::{DesignId, ProposalId};
use model::origin::Origin;
use model::picture::PictureMap;
use model::section::Section;
use model::source::ImportedFile;
use time::OffsetDateTime;

use super::archives::authors::Authors;

pub mod states;

pub struct Arrival {
    pub design: DesignId,
    pub proposal: ProposalId,
    pub title: String,
    pub file: ImportedFile,
    pub pictures: PictureMap,
    /// The text's Yjs state.
    pub state: Vec<u8>,
    /// Empty unless it arrives with an accepted text.
    pub sections: Vec<Section>,
    pub origin: Origin,
    pub authors: Authors,
    /// Its date, or else the time of the import.
    pub at: OffsetDateTime,
}
