//! The ids of the fixture's data, as they appear in links and forms.

use platform::clock::fresh_id;

/// Ids of one team's data and of the caller's own. All of the team's data contains the word "kestrel".
#[derive(Clone, Debug)]
pub struct FixtureIds {
    pub slug: String,
    /// D-1's first proposal: in review at revision 1, its gate not met.
    pub proposal: String,
    /// D-2's first proposal: merged as version 1.
    pub merged: String,
    /// Ada's thread on D-1's proposal.
    pub thread: String,
    /// Ada's comment in that thread.
    pub comment: String,
    /// Bo's review of revision 1.
    pub review: String,
    /// The secret of an invitation to the team.
    pub invitation: String,
    /// A member whom tests may remove.
    pub leaver: String,
    pub viewer: String,
    /// The editor who owns the designs.
    pub ada: String,
    /// One of Ada's sessions.
    pub session: String,
    /// One of Ada's tokens.
    pub token: String,
    /// The name of a picture that Ada uploaded.
    pub picture: String,
    /// A read link to D-2's text.
    pub share: String,
    /// That link's secret.
    pub link: String,
    /// A webhook that is switched off.
    pub connection: String,
    /// The caller's account.
    pub own_account: String,
    /// The caller's thread on D-1's proposal.
    pub own_thread: String,
    /// The caller's draft comments on D-1's proposal.
    pub own_drafts: [String; 2],
    /// The caller's comment in Ada's thread.
    pub own_comment: String,
    /// The caller's review of revision 1.
    pub own_review: String,
    /// An id that matches nothing.
    pub unknown: String,
}

impl FixtureIds {
    /// Returns a copy whose ids match nothing.
    pub fn nonexistent(&self) -> Self {
        let id = || fresh_id().to_string();
        Self {
            slug: "nowhere".into(),
            proposal: id(),
            merged: id(),
            thread: id(),
            comment: id(),
            review: id(),
            share: id(),
            connection: id(),
            picture: format!("{}-2x1.png", "0".repeat(64)),
            own_thread: id(),
            own_drafts: [id(), id()],
            own_comment: id(),
            own_review: id(),
            ..self.clone()
        }
    }
}
