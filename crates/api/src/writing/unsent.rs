//! Unsent changes: edits stored on a device that their proposal no longer accepts.
//!
//! In each operation, `changes` is the Yjs update that the proposal's text lacks, in base64.

use model::diff::Comparison;
use model::ids::ProposalId;
use model::unsent::RecoveredProposal;

operations! {
    /// Compares the live text with and without the changes.
    CompareUnsent { proposal: ProposalId, changes: String } -> Comparison, rpc: "/rpc/unsent/compare", continue_as: true, limit: File;

    /// Opens a proposal that applies the changes to the accepted text, and returns once it is stored. Role: editor.
    /// Conflicts: `nothing-new`, `not-accepted-yet`, `design-over`.
    ProposeUnsent { proposal: ProposalId, changes: String } -> RecoveredProposal,
        rpc: "/rpc/unsent/propose", continue_as: true, limit: File;

    /// Adds the keys that a merge refused to the proposal that has the caller's later edits. `changes` holds only those keys. Returns that
    /// proposal's number, and the UTF-16 offset at which the keys end. Role: editor. Conflicts: `nothing-moved`, `text-conflict`.
    MoveLastKeys { proposal: ProposalId, changes: String } -> (i32, u32), rpc: "/rpc/unsent/move", continue_as: true;

    /// Creates a suggestion for each changed passage, all or none, and returns how many. Role: commenter.
    /// Conflicts: `nothing-new`, `too-many-passages`, `too-many-threads`.
    SuggestUnsent { proposal: ProposalId, changes: String } -> u32, rpc: "/rpc/unsent/suggest", continue_as: true, limit: File;
}
