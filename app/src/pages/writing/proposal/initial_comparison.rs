//! A comparison in the page's initial data. It is nested JSON, so that only the views that show it include its deserialiser.

use api::proposals::CompareSides;
use model::diff::{Comparison, DiffMode};
use model::error::Result;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::backend;

/// The two texts to compare, and the view.
type ComparisonRequest = (ComparisonSide, ComparisonSide, DiffMode);

/// A comparison together with its request.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum InitialComparison {
    /// Fetched in this process.
    Fetched(Box<(ComparisonRequest, Result<Comparison>)>),
    /// Received as JSON with the server-rendered page.
    Serialized(String),
}

impl InitialComparison {
    pub async fn fetch(proposal: ProposalId, (from, to, view): ComparisonRequest) -> Self {
        Self::Fetched(Box::new(((from, to, view), backend::call(CompareSides { proposal, from, to, view }).await)))
    }

    /// Returns the length of its HTML, if it was fetched here without an error.
    pub fn html_length(&self) -> Option<usize> {
        if let Self::Fetched(fetched) = self { fetched.1.as_ref().ok().map(|comparison| comparison.html.len()) } else { None }
    }

    /// Returns the comparison if it matches the request.
    pub fn get(&self, wanted: ComparisonRequest) -> Option<Result<Comparison>> {
        let (request, comparison) = match self {
            Self::Fetched(fetched) => (**fetched).clone(),
            Self::Serialized(json) => serde_json::from_slice(json.as_bytes()).ok()?,
        };
        (request == wanted).then_some(comparison)
    }
}

impl Serialize for InitialComparison {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        match self {
            Self::Fetched(fetched) => {
                let json = serde_json::to_string(&(fetched.0, fetched.1.as_ref().map(Comparison::without_html)));
                json.map_err(serde::ser::Error::custom)?.serialize(serializer)
            }
            Self::Serialized(json) => json.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for InitialComparison {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> std::result::Result<Self, D::Error> {
        String::deserialize(deserializer).map(Self::Serialized)
    }
}
