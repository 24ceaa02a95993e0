//! Questions about an accepted text, which [`crate::why`] then shows. `version` is the accepted version on the caller's screen, to which
//! all offsets refer.

use model::ids::ThreadId;

operations! {
    /// Starts a thread on a passage of the accepted text, and notifies the design's owner and that version's authors. Role: commenter.
    /// From 0 to 0 means the whole text. Conflicts: `not-accepted-yet`, `passage-changed`, `too-many-threads`.
    AskAboutPassage { team: String, number: i32, version: i32, from: u32, to: u32, body: String } -> ThreadId,
        rpc: "/rpc/debates/ask", continue_as: true;
}
