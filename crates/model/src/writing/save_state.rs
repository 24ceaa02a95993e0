//! The save status: whether typed text is on the server's disk, in transit, or only on this device.

use serde::Deserialize;

/// The status that the editor reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum SaveStatus {
    /// Not connected yet.
    Connecting,
    /// In transit.
    Saving,
    /// On the server's disk.
    Saved,
    /// The server has it in memory but not on disk.
    NotOnServer,
    Offline,
    ReadOnly,
    /// The server rejects the changes as too large.
    TooLarge,
    /// The server rejects the changes because the user may no longer write here.
    Refused,
}

/// Why the server rejects changes, as far as the connection reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum RejectionReason {
    /// The user's role does not allow writing.
    Role,
    /// The text is on hold.
    Held,
    /// The proposal no longer accepts changes.
    Closed,
    /// The session has ended.
    SignedOut,
    /// The user may not read the proposal.
    Access,
    /// The proposal no longer exists.
    Gone,
}

/// The status with the number of pending changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SaveState {
    pub status: SaveStatus,
    /// How many changes of this device the server has not acknowledged.
    pub pending: u32,
    /// How many of them are suggestions.
    pub suggestions: u32,
    /// How many of them are on this device's disk. `None` if the browser has no storage, so they are only in the page.
    pub stored: Option<u32>,
    pub reason: Option<RejectionReason>,
}

impl SaveState {
    /// Returns the text of the status line.
    pub fn label(self) -> String {
        match self.status {
            SaveStatus::Connecting if self.pending > 0 => self.with_changes("Connecting"),
            SaveStatus::Connecting => "Connecting…".into(),
            SaveStatus::Saving => "Saving…".into(),
            SaveStatus::Saved => "Saved".into(),
            SaveStatus::NotOnServer => self.with_changes("Not on the server yet"),
            SaveStatus::Offline => self.with_changes("Offline"),
            SaveStatus::ReadOnly => "Read only".into(),
            SaveStatus::TooLarge => "Too large, not saved".into(),
            SaveStatus::Refused if self.pending == 0 => match self.reason {
                Some(RejectionReason::Access | RejectionReason::Gone) => "You no longer have access",
                Some(RejectionReason::SignedOut) => "Signed out",
                _ => "Read only",
            }
            .into(),
            SaveStatus::Refused => self.with_changes("Not saved"),
        }
    }

    /// Appends where the pending changes are. Changes that are still being written to the device are not counted as stored.
    fn with_changes(self, state: &str) -> String {
        let noun = if self.suggestions == self.pending { "suggestion" } else { "change" };
        let changes = |n| if n == 1 { format!("1 {noun}") } else { format!("{n} {noun}s") };
        match self.stored {
            None if self.pending > 0 => format!("{state}, {} only in this page", changes(self.pending)),
            Some(stored) if stored > 0 => format!("{state}, {} kept on this device", changes(stored)),
            _ => state.into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn status_text(status: SaveStatus, pending: u32, stored: Option<u32>) -> String {
        SaveState { status, pending, suggestions: 0, stored, reason: None }.label()
    }

    #[test]
    fn the_status_counts_changes_stored_only_on_this_device() {
        assert_eq!(status_text(SaveStatus::Offline, 1, Some(1)), "Offline, 1 change kept on this device");
        assert_eq!(status_text(SaveStatus::Offline, 3, Some(3)), "Offline, 3 changes kept on this device");
        assert_eq!(status_text(SaveStatus::Refused, 3, Some(3)), "Not saved, 3 changes kept on this device");
    }

    #[test]
    fn an_editor_that_the_server_has_closed_says_why() {
        let label =
            |reason| SaveState { status: SaveStatus::Refused, pending: 0, suggestions: 0, stored: None, reason: Some(reason) }.label();
        assert_eq!(label(RejectionReason::Access), "You no longer have access");
        assert_eq!(label(RejectionReason::SignedOut), "Signed out");
    }

    #[test]
    fn changes_are_called_suggestions_when_only_suggestions_are_pending() {
        let waits = |pending, suggestions| {
            SaveState { status: SaveStatus::NotOnServer, pending, suggestions, stored: Some(pending), reason: None }.label()
        };
        assert_eq!(waits(2, 2), "Not on the server yet, 2 suggestions kept on this device");
        assert_eq!(waits(2, 1), "Not on the server yet, 2 changes kept on this device");
    }

    #[test]
    fn only_changes_on_disk_count_as_stored() {
        assert_eq!(status_text(SaveStatus::Offline, 0, Some(0)), "Offline");
        assert_eq!(status_text(SaveStatus::Offline, 1, Some(0)), "Offline");
        assert_eq!(status_text(SaveStatus::Offline, 3, Some(2)), "Offline, 2 changes kept on this device");
        assert_eq!(status_text(SaveStatus::Offline, 0, None), "Offline");
        assert_eq!(status_text(SaveStatus::Connecting, 1, None), "Connecting, 1 change only in this page");
    }

    #[test]
    fn statuses_deserialise_from_the_editors_names() {
        for (word, status) in
            [("\"not-on-server\"", SaveStatus::NotOnServer), ("\"read-only\"", SaveStatus::ReadOnly), ("\"saved\"", SaveStatus::Saved)]
        {
            assert_eq!(serde_json::from_str::<SaveStatus>(word).ok(), Some(status));
        }
    }
}
