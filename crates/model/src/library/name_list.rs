//! Names of components or zones in a page's URL.

use serde::{Deserialize, Serialize};

/// In a URL and in a request, the names are separated by commas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct NameList(Vec<String>);

impl NameList {
    pub fn names(&self) -> Vec<&str> {
        self.0.iter().map(String::as_str).collect()
    }

    /// Returns the list with one more name.
    #[must_use]
    pub fn with(&self, name: &str) -> Self {
        Self([&self.0[..], &[name.into()]].concat())
    }
}

impl From<&str> for NameList {
    fn from(text: &str) -> Self {
        Self(text.split(',').filter(|name| !name.is_empty()).map(String::from).collect())
    }
}

impl From<String> for NameList {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

impl From<NameList> for String {
    fn from(list: NameList) -> Self {
        list.0.join(",")
    }
}
