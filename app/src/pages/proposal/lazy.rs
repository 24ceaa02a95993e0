//! The lazily loaded parts of the proposal page: all tabs but Write, the header's dialogs, the notices and the recovery panel.

#![expect(clippy::unnecessary_wraps, reason = "the error is a chunk that fails to load")]

use std::future::Future;
use std::pin::Pin;

use leptos::prelude::*;
use leptos::wasm_split::wasm_split;
use leptos_router::params::ParamsMap;
use model::ids::ProposalId;

use super::architecture::ArchitectureTab;
use super::author_notice::AuthorNotice;
use super::close_dialog::CloseDialog;
use super::history::HistoryTab;
use super::initial_data::InitialData;
use super::merge_dialog::MergeDialog;
use super::read::ReadTab;
use super::recovery::RecoveryPanel;
use super::review::ReviewTab;
use super::send_dialog::SendDialog;
use super::{architecture, history, review};
use crate::components::Loaded;

type InitialDataFuture = Pin<Box<dyn Future<Output = InitialData> + Send>>;

#[wasm_split(read, wasm_split_path = leptos::wasm_split, preload(preload_read), fallible)]
pub fn read() -> Loaded<AnyView> {
    Ok(view! { <ReadTab/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_review), fallible)]
pub fn review() -> Loaded<AnyView> {
    Ok(view! { <ReviewTab/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn review_initial_data(
    proposal: ProposalId,
    query: ParamsMap,
    newest: Option<i32>,
    last_reviewed: Option<i32>,
) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(review::load_initial_data(proposal, query, newest, last_reviewed)))
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, preload(preload_architecture), fallible)]
pub fn architecture() -> Loaded<AnyView> {
    Ok(view! { <ArchitectureTab/> }.into_any())
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn architecture_initial_data(proposal: ProposalId, query: ParamsMap) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(architecture::load_initial_data(proposal, query)))
}

#[wasm_split(history, wasm_split_path = leptos::wasm_split, preload(preload_history_tab), fallible)]
pub fn history_tab() -> Loaded<AnyView> {
    Ok(view! { <HistoryTab/> }.into_any())
}

#[wasm_split(history, wasm_split_path = leptos::wasm_split, fallible)]
pub(super) fn history_initial_data(proposal: ProposalId, query: ParamsMap) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(history::load_initial_data(proposal, query)))
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_dialogs), fallible)]
pub fn dialogs() -> Loaded<AnyView> {
    Ok(view! { <SendDialog/> <MergeDialog/> <CloseDialog/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn author_notice() -> Loaded<AnyView> {
    Ok(view! { <AuthorNotice/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_kept), fallible)]
pub fn recovery_panel() -> Loaded<AnyView> {
    Ok(view! { <RecoveryPanel/> }.into_any())
}
