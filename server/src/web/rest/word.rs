//! The product's words in queries and bodies.

use std::str::FromStr;

use app::error::AppError;
use app::model::design::DesignState;
use app::model::proposal::ProposalState;
use app::model::review::Verdict;
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

/// Reads one of the product's words; what it cannot be is said under the field's name.
pub(super) fn word<T: FromStr<Err = String>>(field: &str, given: Option<&str>) -> Result<Option<T>, AppError> {
    given.map(|word| word.parse().map_err(|reason: String| AppError::invalid(field, reason))).transpose()
}

/// Makes a type that stands in the description for the words of one of the model's enums.
macro_rules! choices {
    ($name:ident, $words:ty, $description:literal) => {
        #[doc = $description]
        pub(super) struct $name;

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                let words = <$words>::ALL.map(<$words>::as_str);
                ObjectBuilder::new().schema_type(Type::String).description(Some($description)).enum_values(Some(words)).into()
            }
        }

        impl ToSchema for $name {}
    };
}

choices!(DesignStates, DesignState, "Where a design is in its life.");
choices!(ProposalStates, ProposalState, "Where a proposal is.");
choices!(Verdicts, Verdict, "A `comment` leaves its giver asked.");
