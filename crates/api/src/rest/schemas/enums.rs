//! The model's enums in the OpenAPI document.

use model::conflict::ConflictKind;
use model::decision::Fate;
use model::design::DesignState;
use model::integration::{ConnectionKind, EVENT_TYPES};
use model::practice::AnswerChoice;
use model::proposal::{ClosedAs, ProposalState};
use model::review::Verdict;
use model::search::{HitKind, IncompleteReason};
use model::thread::{Kind, Outcome};
use serde_json::json;
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

/// Defines a type that represents one of the model's enums in the OpenAPI document.
macro_rules! choices {
    ($name:ident, $words:ty, $description:literal) => {
        choices!($name = <$words>::ALL.map(<$words>::as_str), $description);
    };
    ($name:ident = $words:expr, $description:literal) => {
        #[doc = $description]
        pub struct $name;

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                ObjectBuilder::new().schema_type(Type::String).description(Some($description)).enum_values(Some($words)).into()
            }
        }

        impl ToSchema for $name {}
    };
}

choices!(AnswerChoices, AnswerChoice, "The answer to a checklist's question.");
choices!(Closings = ClosedAs::ALL.map(|closed| json!(closed)), "The decision that closing records.");
choices!(ConflictKinds, ConflictKind, "What the proposal and the accepted text did.");
choices!(ConnectionKinds, ConnectionKind, "What a hook connects. A bot sends direct messages, and `gitea` is also for Forgejo.");
choices!(DesignStates, DesignState, "The design's lifecycle state.");
choices!(EventTypes = EVENT_TYPES.iter().copied(), "A type of event.");
choices!(Fates = Fate::ALL.map(|fate| json!(fate)), "What becomes of an open thread.");
choices!(HitKinds, HitKind, "The part of the design that has the words.");
choices!(IncompleteReasons, IncompleteReason, "`indexing` passes by itself. After `limit`, change the search or get the next page.");
choices!(ProposalStates, ProposalState, "The proposal's state.");
choices!(ReplyOutcomes = [Outcome::Done, Outcome::WontDo, Outcome::Disagree].map(Outcome::as_str), "An answer to a point.");
choices!(Resolutions = ["mine", "theirs", "new"], "Whose text stays.");
choices!(
    ShownThreadKinds = Kind::ALL.into_iter().chain([Kind::Note]).map(Kind::as_str),
    "An open `blocking` thread prevents the merge. A `note` was sent with a revision, needs no answer, and is always `resolved`."
);
choices!(ThreadKinds, Kind, "An open `blocking` thread prevents the merge.");
choices!(Verdicts, Verdict, "After a `comment`, the request for review stays open.");
