//! Reviews and the gate.

use async_trait::async_trait;

use crate::error::Result;
use crate::model::account::Caller;
use crate::model::gate::{Gate, RequirementName};
use crate::model::ids::{AccountId, ProposalId, ReviewId};
use crate::model::review::{ReviewBoard, Verdict};

#[async_trait]
pub trait Reviews: Send + Sync {
    /// Returns a proposal's reviewers, reviews and gate.
    async fn get_review_board(&self, caller: &Caller, proposal: ProposalId) -> Result<ReviewBoard>;

    /// Returns the requirements for merging, each with its status.
    async fn get_gate(&self, caller: &Caller, proposal: ProposalId) -> Result<Gate>;

    /// Marks or unmarks a section of a comparison as viewed by the caller. `wording` is the section's hash, so an edit clears the mark.
    async fn set_section_viewed(&self, caller: &Caller, proposal: ProposalId, section_hash: &str, viewed: bool) -> Result<()>;

    /// Publishes a review together with the caller's drafts. An approval of an older revision never counts for a newer one.
    /// Role: commenter. Conflicts: `too-many-reviews`.
    async fn submit_review(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        verdict: Verdict,
        summary: &str,
    ) -> Result<ReviewId>;

    /// Carries the caller's approval forward to the newest revision, if all changes since were editorial. Role: commenter.
    /// Conflicts: `nothing-to-carry`.
    async fn carry_approval(&self, caller: &Caller, proposal: ProposalId, revision: i32) -> Result<ReviewId>;

    /// Declines a review request with a reason, or passes it to the person whose e-mail address is `instead`. Role: commenter.
    /// Conflicts: `not-awaited`.
    async fn decline_review(&self, caller: &Caller, proposal: ProposalId, reason: &str, delegate: &str) -> Result<()>;

    /// Stops waiting for someone's review until it is requested from them by name again. Role: editor. Conflicts: `not-awaited`.
    async fn excuse_reviewer(&self, caller: &Caller, proposal: ProposalId, account: AccountId) -> Result<()>;

    /// Withdraws the caller's current review. Role: commenter. Conflicts: `not-standing`.
    async fn withdraw_review(&self, caller: &Caller, review: ReviewId) -> Result<()>;

    /// Dismisses someone's current review, with a reason that stays on record. Role: admin. Conflicts: `not-standing`.
    async fn dismiss_review(&self, caller: &Caller, review: ReviewId, reason: &str) -> Result<()>;

    /// Overrides a requirement that depends on people's judgement, with a reason that stays on record. A later objection or a new revision
    /// ends the override. Role: admin. Conflicts: `not-newest-revision`, `nothing-to-override`.
    async fn override_requirement(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        revision: i32,
        requirement: RequirementName,
        reason: &str,
    ) -> Result<()>;

    /// Removes an override. Role: admin. Conflicts: `not-overridden`.
    async fn remove_override(&self, caller: &Caller, proposal: ProposalId, requirement: RequirementName) -> Result<()>;

    /// Names the members who wrote the text that browsers sent back, up to `seq`, after a restore from a backup. `emails` is separated by
    /// commas or white space. Role: admin. Conflicts: `authors-known`.
    async fn name_authors(&self, caller: &Caller, proposal: ProposalId, seq: i64, emails: &str) -> Result<()>;

    /// Checks that a revision is the one sent at this Unix time, because a restore from a backup gives out numbers again.
    /// Conflicts: `revision-lost`.
    async fn require_same_revision(&self, caller: &Caller, proposal: ProposalId, revision: i32, sent: i64) -> Result<()>;
}
