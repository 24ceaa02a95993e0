//! What REST says of a design that came with an archive.

use model::origin::ImportFacts;
use serde::{Deserialize, Serialize};

use crate::rest::ToSchema;

/// What an imported design's own file says.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ImportedDesign {
    /// The names of its authors, as far as they are known.
    pub authors: Vec<String>,
    /// `2017`, `2017-06` or `2017-06-30`; null if it is unknown.
    pub date: Option<String>,
    /// Its first sentence, as plain text. It may be empty, and is so for some seconds after the import.
    pub summary: String,
}

impl From<ImportFacts> for ImportedDesign {
    fn from(ImportFacts { authors, date, summary, .. }: ImportFacts) -> Self {
        Self { authors: authors.into_iter().map(|author| author.name).collect(), date, summary }
    }
}
