//! What of a proposal's page the browser loads when it is first needed: the tabs Read, Review, Architecture and History, the dialogs of the header, what
//! a reviewer is told before they write, and what can be done with changes that were refused.

#![expect(clippy::unnecessary_wraps, reason = "a part that cannot be loaded is the error")]

use std::future::Future;
use std::pin::Pin;

use leptos::prelude::*;
use leptos::wasm_split::wasm_split;
use leptos_router::params::ParamsMap;

use super::architecture::{self, Architecture};
use super::author_notice::AuthorNotice;
use super::close_dialog::CloseDialog;
use super::given::Given;
use super::history::{self, History};
use super::kept::Kept;
use super::merge_dialog::MergeDialog;
use super::read::Read;
use super::review::{self, Review};
use super::send_dialog::SendDialog;
use crate::error::Result;
use crate::model::ids::{AccountId, ProposalId};

/// What a tab is made with at first, on its way.
type Coming = Pin<Box<dyn Future<Output = Given> + Send>>;

/// The tab Read.
#[wasm_split(read, wasm_split_path = leptos::wasm_split, preload(preload_read), fallible)]
pub fn read() -> Result<AnyView> {
    Ok(view! { <Read/> }.into_any())
}

/// The tab Review.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_review), fallible)]
pub fn review() -> Result<AnyView> {
    Ok(view! { <Review/> }.into_any())
}

/// What the tab Review is made with at first.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn review_given(proposal: ProposalId, query: ParamsMap, newest: Option<i32>, me: AccountId) -> Result<Coming> {
    Ok(Box::pin(review::given(proposal, query, newest, me)))
}

/// The tab Architecture.
#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, preload(preload_architecture), fallible)]
pub fn architecture() -> Result<AnyView> {
    Ok(view! { <Architecture/> }.into_any())
}

/// What the tab Architecture is made with at first.
#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn architecture_given(proposal: ProposalId, query: ParamsMap) -> Result<Coming> {
    Ok(Box::pin(architecture::given(proposal, query)))
}

/// The tab History.
#[wasm_split(history, wasm_split_path = leptos::wasm_split, preload(preload_history_tab), fallible)]
pub fn history_tab() -> Result<AnyView> {
    Ok(view! { <History/> }.into_any())
}

/// What the tab History is made with at first.
#[wasm_split(history, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn history_given(proposal: ProposalId, query: ParamsMap) -> Result<Coming> {
    Ok(Box::pin(history::given(proposal, query)))
}

/// The dialogs of the header.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_dialogs), fallible)]
pub fn dialogs() -> Result<AnyView> {
    Ok(view! { <SendDialog/> <MergeDialog/> <CloseDialog/> }.into_any())
}

/// What a reviewer should know before they write.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn author_notice() -> Result<AnyView> {
    Ok(view! { <AuthorNotice/> }.into_any())
}

/// What can be done with changes that were refused.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_kept), fallible)]
pub fn kept() -> Result<AnyView> {
    Ok(view! { <Kept/> }.into_any())
}
