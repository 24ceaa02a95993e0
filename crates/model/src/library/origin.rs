//! Where an imported design came from.

use serde::{Deserialize, Serialize};

use crate::proposal::RenderedText;
use crate::sentence::say_stored_date;

/// What an archive said of a design. Quorum has checked none of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    pub path: String,
    pub commit: Option<String>,
    /// Such as `KEP-3866`.
    pub name: Option<String>,
    /// Its status, in the words of its text.
    pub status: String,
    /// As exactly as the text has it: `2017`, `2017-06` or `2017-06-30`.
    pub date: Option<String>,
    /// Plain names, which give no access.
    pub authors: Vec<String>,
    /// Set if it came from another team, whose design `path` then names.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub moved: bool,
}

impl Origin {
    /// Returns its date in words, as exactly as it is known.
    pub fn dated(&self) -> Option<String> {
        let date = self.date.as_deref()?;
        Some(match date.len() {
            // The month is written as for its first day, without the day.
            7 => say_stored_date(&format!("{date}-01")).trim_start_matches("1 ").to_owned(),
            _ => say_stored_date(date),
        })
    }

    /// Returns the path and the start of the commit's id.
    pub fn place(&self) -> String {
        match &self.commit {
            Some(commit) => format!("{} at {}", self.path, commit.get(..10).unwrap_or(commit)),
            None => self.path.clone(),
        }
    }
}

/// What a link to a file of the archive leads to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum FileTarget {
    /// A design, by its number.
    Design(i32),
    /// A file that is no design, such as an appendix, with the number of the design that it belongs to.
    Kept { path: String, text: RenderedText, design: Option<i32> },
    /// With the file's address in the repository, if the import knew that.
    Missing { path: String, url: Option<String> },
}
