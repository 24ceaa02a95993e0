//! Field drafts: unsent form text, stored on the server when the device may not or cannot store it.
//!
//! A draft is visible only to the person who typed it.

operations! {
    /// Lists the caller's drafts in a team, as pairs of field name and text.
    ListFieldDrafts { team: String } -> Vec<(String, String)>, rpc: "/rpc/fields/list", typescript: true, continue_as: true;

    /// Saves a field's draft; an empty text deletes it. Pages of every build call this, so its input must keep its shape.
    SaveFieldDraft { team: String, field: String, text: String } -> (), rpc: "/rpc/fields/keep", typescript: true, continue_as: true, limit: File;
}
