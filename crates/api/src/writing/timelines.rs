//! Timelines: a proposal's earlier texts, their authors, and restoring them.

use model::ids::ProposalId;
use model::page::Page;
use model::revision::ComparisonSide;
use model::timeline::{Authorship, ClientSpan, RestoreResult, TimelineEntry, TimelinePoint};

use crate::input;

operations! {
    /// Lists the events of a proposal's text, newest first, 50 per page. The first page starts with the current text.
    GetTimeline { proposal: ProposalId, after: Option<String> } -> Page<TimelineEntry>, rpc: "/rpc/timeline/list", continue_as: true;

    /// Returns the name, authors and time of one of a proposal's texts.
    GetTimelinePoint { proposal: ProposalId, text: ComparisonSide } -> TimelinePoint, rpc: "/rpc/timeline/point", continue_as: true;

    /// Restores an earlier text as an edit by the caller; the replaced text stays on the timeline. Role: editor.
    /// Conflicts: `held`, `read-only`.
    RestoreText {
        proposal: ProposalId,
        #[serde(deserialize_with = "input::side", serialize_with = "input::write_word")]
        text: ComparisonSide,
    } -> RestoreResult, rpc: "/rpc/timeline/restore", continue_as: true;

    /// Returns the authors of a passage of the live text (at most 1,000 spans), largest share first.
    GetPassageAuthors { proposal: ProposalId, passage: Vec<ClientSpan> } -> Vec<Authorship>,
        rpc: "/rpc/timeline/who_wrote", typescript: true, continue_as: true;
}
