//! Suggestions: edits that commenters propose and editors accept or reject.
//!
//! Suggestions are listed with their threads, by [`crate::threads::ListThreads`].

use model::ids::{ProposalId, ThreadId};
use model::suggestion::{SuggestionInput, SuggestionSaveResult};
use model::thread::{NewThread, ThreadTarget};

use crate::rest::Route::Post;
use crate::rest::{Answer, ToSchema};
use crate::threads::answers::Created;

operations! {
    /// Creates, updates or withdraws up to 100 suggestions, and returns the result for each. A reviewer's new suggestions are drafts, as
    /// their comments are. Role: commenter. Conflicts: `too-many-threads`, `taken`.
    ///
    /// Pages of every build call this, so its input and output must keep their shapes.
    Suggest { proposal: ProposalId, suggested: Vec<SuggestionInput> } -> Vec<SuggestionSaveResult>,
        rpc: "/rpc/suggestions/suggest", typescript: true, continue_as: true, limit: LongForm;

    /// Returns the Markdown source of a selected passage. Role: commenter. Conflicts: `passage-changed`.
    QuoteSource { proposal: ProposalId, place: ThreadTarget, quote: String } -> String,
        rpc: "/rpc/suggestions/source", typescript: true, continue_as: true, limit: LongForm;

    /// Suggests a replacement for a selected passage, whose source must still be `original`. The thread's kind is ignored, and its
    /// body may be empty. Role: commenter. Conflicts: `passage-changed`, `too-many-threads`, `too-many-drafts`.
    SuggestReplacement { thread: NewThread, original: String, replacement: String } -> ThreadId,
        rpc: "/rpc/suggestions/replace", continue_as: true, limit: LongForm;

    /// Applies that edition of a suggestion to the text, completely or not at all. The caller becomes an author. Role: editor.
    /// Conflicts: `outdated`, `edition`, `decided`, `merged`, `no-suggestion`, `held`.
    #[derive(ToSchema)]
    #[schema(as = Acceptance, description = "The edition to accept.")]
    AcceptSuggestion {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
        /// The suggestion's `edition` as you read it.
        edition: i32,
    } -> (), rpc: "/rpc/suggestions/accept", continue_as: true, rest: {
        route: Post("/threads/{thread}/accept"), id: "accept_suggestion", tag: "threads",
        summary: "Apply a suggestion to the text. With the scope `agent`, its thread stays open.",
        conflicts: Some("`outdated`; `edition`; `decided`; `merged`; `no-suggestion`; `held`; `not-open`; `archived`"),
    };

    /// Accepts every open suggestion that still applies, oldest first, and returns how many. Role: editor.
    AcceptAllSuggestions { proposal: ProposalId } -> u32, rpc: "/rpc/suggestions/accept_all", continue_as: true;

    /// Rejects that edition of a suggestion, or withdraws the caller's own. Role: editor, or commenter for their own.
    /// Conflicts: `edition`, `decided`, `no-suggestion`.
    #[derive(ToSchema)]
    #[schema(as = Rejection, description = "The edition to reject.")]
    RejectSuggestion {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
        /// The suggestion's `edition` as you read it.
        edition: i32,
        /// Markdown, which is posted as a reply in the thread.
        #[serde(default)]
        reason: String,
    } -> (), rpc: "/rpc/suggestions/reject", continue_as: true, limit: LongForm, rest: {
        route: Post("/threads/{thread}/reject"), id: "reject_suggestion", tag: "threads",
        summary: "Reject a suggestion, or withdraw your own.",
        conflicts: Some("`edition`; `decided`; `no-suggestion`; `not-open`; `archived`"),
    };

    /// Turns the caller's suggestion into a draft, if it has no replies. Role: commenter. Conflicts: `decided`, `discussed`, `merged`.
    MoveSuggestionToDrafts { thread: ThreadId } -> (), rpc: "/rpc/suggestions/keep", continue_as: true;

    /// [`SuggestReplacement`] for the passage that has these words. Conflicts: also `quote-not-found` and `ambiguous-quote`.
    #[derive(ToSchema)]
    #[schema(as = NewSuggestion, description = "A replacement to suggest.")]
    SuggestForQuote {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        /// Markdown that occurs exactly once in the live text. White space and markers may differ, and stay as the text has them.
        old: String,
        /// What is to stand in its place.
        new: String,
        /// An optional comment, as Markdown.
        #[serde(default)]
        body: String,
    } -> ThreadId, limit: LongForm, rest: {
        route: Post("/proposals/{id}/suggestions"), id: "suggest", tag: "threads",
        summary: "Suggest a replacement for a passage.",
        answer: Answer::json::<Self, Created>(201, "The suggestion's thread"),
        conflicts: Some(
            "`quote-not-found`; `ambiguous-quote`: `detail` lists its lines; `passage-changed`; `too-many-threads`; `not-open`; `archived`"
        ),
    };
}
