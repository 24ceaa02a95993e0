//! A comparison that a page is made with. It travels as JSON of its own, so that only the tabs that show one have the code that reads it.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::api::proposals::compare_sides;
use crate::error::Result;
use crate::model::diff::{Comparison, View};
use crate::model::ids::ProposalId;
use crate::model::revision::Side;

/// What is compared with what, and shown how.
type Asked = (Side, Side, View);

/// The question and its answer.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Compared {
    /// Where it was asked for.
    Made(Box<(Asked, Result<Comparison>)>),
    /// In the browser, from the server's page.
    Sent(String),
}

impl Compared {
    /// Asks for it.
    pub async fn of(proposal: ProposalId, (from, to, view): Asked) -> Self {
        Self::Made(Box::new(((from, to, view), compare_sides(proposal, from, to, view).await)))
    }

    /// The comparison, if it is the one that is wanted.
    pub fn answer(&self, wanted: Asked) -> Option<Result<Comparison>> {
        let (asked, comparison) = match self {
            Self::Made(made) => (**made).clone(),
            Self::Sent(json) => serde_json::from_slice(json.as_bytes()).ok()?,
        };
        (asked == wanted).then_some(comparison)
    }
}

impl Serialize for Compared {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        match self {
            Self::Made(made) => {
                let json = serde_json::to_string(&(made.0, made.1.as_ref().map(Comparison::beside_its_html)));
                json.map_err(serde::ser::Error::custom)?.serialize(serializer)
            }
            Self::Sent(json) => json.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Compared {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> std::result::Result<Self, D::Error> {
        String::deserialize(deserializer).map(Self::Sent)
    }
}
