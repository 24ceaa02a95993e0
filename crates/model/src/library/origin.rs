//! Where an imported design came from.

use serde::{Deserialize, Serialize};

use crate::account::Person;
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
        self.date.as_deref().map(say_partial_date)
    }

    /// Returns the path and the start of the commit's id.
    pub fn place(&self) -> String {
        match &self.commit {
            Some(commit) => format!("{} at {}", self.path, commit.get(..10).unwrap_or(commit)),
            None => self.path.clone(),
        }
    }
}

/// What lists show of a design that came with an archive, in place of the importer and the day of the import.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ImportFacts {
    /// An author without an account has no id. Empty if the authors are unknown.
    pub authors: Vec<Person>,
    /// See [`Origin::date`].
    pub date: Option<String>,
    /// The first sentence as plain text. Empty if there is none, or until the design is indexed.
    pub summary: String,
    /// Whether nothing has changed since the import, so that `date` is also the last activity.
    pub is_untouched: bool,
}

impl ImportFacts {
    /// Returns "Ada", "Ada and Bo" or "Ada and 2 others"; `None` if the authors are unknown.
    pub fn byline(&self) -> Option<String> {
        match self.authors.as_slice() {
            [] => None,
            [only] => Some(only.name.clone()),
            [first, second] => Some(format!("{} and {}", first.name, second.name)),
            [first, others @ ..] => Some(format!("{} and {} others", first.name, others.len())),
        }
    }

    /// Returns as much as is known of "Ada · 21 Aug 2025", and then `end`.
    pub fn credit(&self, end: &str) -> String {
        [self.byline(), self.short_date(), Some(end.to_owned())].into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    /// Returns "21 Aug 2025", "Aug 2025" or "2025", the same in every time zone.
    pub fn short_date(&self) -> Option<String> {
        let date = say_partial_date(self.date.as_deref()?);
        let words = date.split(' ').map(|word| if word.starts_with(char::is_alphabetic) { word.get(..3).unwrap_or(word) } else { word });
        Some(words.collect::<Vec<_>>().join(" "))
    }
}

fn say_partial_date(date: &str) -> String {
    match date.len() {
        // The month is written as for its first day, without the day.
        7 => say_stored_date(&format!("{date}-01")).trim_start_matches("1 ").to_owned(),
        _ => say_stored_date(date),
    }
}

/// What a link to a file of the archive leads to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum FileTarget {
    /// A design, by its number.
    Design(i32),
    /// A file that is no design, such as an appendix, with the number of the design that it belongs to.
    Kept { path: String, text: RenderedText, design: Option<i32> },
    /// A PDF or a picture that a text links to, by its URL.
    Attachment(String),
    /// With the file's address in the repository, if the import knew that.
    Missing { path: String, url: Option<String> },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_as_exact_as_the_file_gave_it() {
        for (date, said) in [("2025-08-21", "21 Aug 2025"), ("2025-08", "Aug 2025"), ("2025", "2025")] {
            let facts = ImportFacts { authors: Vec::new(), date: Some(date.into()), summary: String::new(), is_untouched: true };
            assert_eq!(facts.short_date().as_deref(), Some(said));
        }
    }
}
