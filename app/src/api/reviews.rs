//! Server functions for [`crate::backend::Reviews`].

use leptos::prelude::*;

use crate::error::AppError;
use crate::model::gate::{Gate, RequirementName};
use crate::model::ids::{AccountId, ProposalId, ReviewId};
use crate::model::review::{ReviewBoard, Verdict};

#[server(prefix = "/rpc", endpoint = "reviews/board")]
pub async fn get_review_board(proposal: ProposalId) -> Result<ReviewBoard, AppError> {
    let (request, backend) = super::context()?;
    backend.get_review_board(&request.require_caller()?, proposal).await
}

#[server(prefix = "/rpc", endpoint = "reviews/gate")]
pub async fn get_gate(proposal: ProposalId) -> Result<Gate, AppError> {
    let (request, backend) = super::context()?;
    backend.get_gate(&request.require_caller()?, proposal).await
}

#[server(prefix = "/rpc", endpoint = "reviews/tick_section")]
pub async fn set_section_viewed(proposal: ProposalId, wording: String, viewed: bool) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.set_section_viewed(&request.require_caller()?, proposal, &wording, viewed).await
}

#[server(prefix = "/rpc", endpoint = "reviews/submit")]
pub async fn submit_review(
    proposal: ProposalId,
    revision: i32,
    verdict: Verdict,
    summary: String,
    sent: Option<i64>,
) -> Result<ReviewId, AppError> {
    let (request, backend) = super::context()?;
    let caller = request.require_caller()?;
    if let Some(sent) = sent {
        backend.require_same_revision(&caller, proposal, revision, sent).await?;
    }
    backend.submit_review(&caller, proposal, revision, verdict, &summary).await
}

#[server(prefix = "/rpc", endpoint = "reviews/carry")]
pub async fn carry_approval(proposal: ProposalId, revision: i32) -> Result<ReviewId, AppError> {
    let (request, backend) = super::context()?;
    backend.carry_approval(&request.require_caller()?, proposal, revision).await
}

#[server(prefix = "/rpc", endpoint = "reviews/decline")]
pub async fn decline_review(proposal: ProposalId, reason: String, instead: String) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.decline_review(&request.require_caller()?, proposal, &reason, &instead).await
}

#[server(prefix = "/rpc", endpoint = "reviews/excuse")]
pub async fn excuse_reviewer(proposal: ProposalId, account: AccountId) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.excuse_reviewer(&request.require_caller()?, proposal, account).await
}

#[server(prefix = "/rpc", endpoint = "reviews/withdraw")]
pub async fn withdraw_review(review: ReviewId) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.withdraw_review(&request.require_caller()?, review).await
}

#[server(prefix = "/rpc", endpoint = "reviews/dismiss")]
pub async fn dismiss_review(review: ReviewId, reason: String) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.dismiss_review(&request.require_caller()?, review, &reason).await
}

#[server(prefix = "/rpc", endpoint = "reviews/override")]
pub async fn override_requirement(
    proposal: ProposalId,
    revision: i32,
    requirement: RequirementName,
    reason: String,
) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.override_requirement(&request.require_caller()?, proposal, revision, requirement, &reason).await
}

#[server(prefix = "/rpc", endpoint = "reviews/name_authors")]
pub async fn name_authors(proposal: ProposalId, seq: i64, emails: String) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.name_authors(&request.require_caller()?, proposal, seq, &emails).await
}

#[server(prefix = "/rpc", endpoint = "reviews/take_back_override")]
pub async fn remove_override(proposal: ProposalId, requirement: RequirementName) -> Result<(), AppError> {
    let (request, backend) = super::context()?;
    backend.remove_override(&request.require_caller()?, proposal, requirement).await
}
