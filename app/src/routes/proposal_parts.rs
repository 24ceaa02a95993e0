//! The lazily loaded parts of the proposal page: all but the bar and the editor.

#![expect(clippy::unnecessary_wraps, reason = "the error is a chunk that fails to load")]

use std::future::Future;
use std::pin::Pin;

use leptos::prelude::*;
use leptos::wasm_split::wasm_split;
use leptos_router::params::ParamsMap;
use model::ids::ProposalId;
use model::proposal::view::Reading;

use crate::components::{Loaded, PassageCards, SharePanel};
use crate::pages::library::design::{self, AcceptedArchitecture, DraftDetails, PackedDesign};
use crate::pages::writing::proposal::architecture::ArchitectureView;
use crate::pages::writing::proposal::bar::{ActionItems, ChangesSwitch, TextItems};
use crate::pages::writing::proposal::close_dialog::CloseDialog;
use crate::pages::writing::proposal::history::HistoryView;
use crate::pages::writing::proposal::initial_data::{InitialData, load_reading};
use crate::pages::writing::proposal::merge_dialog::MergeDialog;
use crate::pages::writing::proposal::part::PagePart;
use crate::pages::writing::proposal::rail::Rail;
use crate::pages::writing::proposal::read::ReadView;
use crate::pages::writing::proposal::recovery::RecoveryPanel;
use crate::pages::writing::proposal::send_dialog::SendDialog;
use crate::pages::writing::proposal::side::Side;
use crate::pages::writing::proposal::{architecture, history};

type InitialDataFuture = Pin<Box<dyn Future<Output = InitialData> + Send>>;
type JsonFuture = Pin<Box<dyn Future<Output = model::error::Result<String>> + Send>>;
type DesignFuture = Pin<Box<dyn Future<Output = model::error::Result<PackedDesign>> + Send>>;

/// One function for all parts, because each function must be preloaded by itself before it can hydrate.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, preload(preload_part), fallible)]
pub fn part(part: PagePart) -> Loaded<AnyView> {
    Ok(match part {
        PagePart::RenderedText => view! { <ReadView/> }.into_any(),
        PagePart::Side => view! { <Side/> }.into_any(),
        PagePart::Rail => view! { <Rail/> }.into_any(),
        PagePart::TextItems => view! { <TextItems/> }.into_any(),
        PagePart::ChangesSwitch => view! { <ChangesSwitch/> }.into_any(),
        PagePart::ActionItems => view! { <ActionItems/> }.into_any(),
    })
}

pub async fn preload_review() -> Loaded<()> {
    Ok(preload_part().await?)
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn reading_initial_data(proposal: ProposalId, reading: Reading) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(load_reading(proposal, reading)))
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, preload(preload_architecture), fallible)]
pub fn architecture() -> Loaded<AnyView> {
    Ok(view! { <ArchitectureView/> }.into_any())
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, fallible)]
pub fn architecture_initial_data(proposal: ProposalId, query: ParamsMap) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(architecture::load_initial_data(proposal, query)))
}

#[wasm_split(history, wasm_split_path = leptos::wasm_split, preload(preload_history_view), fallible)]
pub fn history_view() -> Loaded<AnyView> {
    Ok(view! { <HistoryView/> }.into_any())
}

#[wasm_split(history, wasm_split_path = leptos::wasm_split, fallible)]
pub fn history_initial_data(proposal: ProposalId, query: ParamsMap) -> Loaded<InitialDataFuture> {
    Ok(Box::pin(history::load_initial_data(proposal, query)))
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn dialogs() -> Loaded<AnyView> {
    Ok(view! { <SendDialog/> <MergeDialog/> <CloseDialog/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn recovery_panel() -> Loaded<AnyView> {
    Ok(view! { <RecoveryPanel/> }.into_any())
}

/// An accepted design's page has it too.
#[wasm_split(share, wasm_split_path = leptos::wasm_split, fallible)]
pub fn share() -> Loaded<AnyView> {
    Ok(view! { <SharePanel/> }.into_any())
}

#[wasm_split(library, wasm_split_path = leptos::wasm_split, preload(preload_accepted_page), fallible)]
pub fn accepted_page(design: PackedDesign, changed: Callback<()>) -> Loaded<AnyView> {
    Ok(design.render(changed))
}

#[wasm_split(library, wasm_split_path = leptos::wasm_split, fallible)]
pub fn accepted_data(team: String, number: i32, architecture: Option<ParamsMap>) -> Loaded<DesignFuture> {
    Ok(Box::pin(design::load_design(team, number, architecture)))
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, preload(preload_accepted_architecture), fallible)]
pub fn accepted_architecture(team: String, number: i32, version: i32, first: String) -> Loaded<AnyView> {
    Ok(view! { <AcceptedArchitecture team number version first/> }.into_any())
}

#[wasm_split(architecture, wasm_split_path = leptos::wasm_split, fallible)]
pub fn accepted_architecture_data(team: String, number: i32, query: ParamsMap) -> Loaded<JsonFuture> {
    Ok(Box::pin(design::load_architecture(team, number, query)))
}

#[wasm_split(library, wasm_split_path = leptos::wasm_split, fallible)]
pub fn draft_details(team: String, number: i32, open: RwSignal<bool>, deleting: RwSignal<bool>, changed: Callback<()>) -> Loaded<AnyView> {
    Ok(view! { <DraftDetails team number open deleting changed/> }.into_any())
}

/// In the accepted page's chunk, which has the same cards.
#[wasm_split(library, wasm_split_path = leptos::wasm_split, fallible)]
pub fn passage_cards(team: String, number: i32) -> Loaded<AnyView> {
    Ok(view! { <PassageCards team number/> }.into_any())
}

/// In the chunk that has the other forms for admins.
#[wasm_split(settings, wasm_split_path = leptos::wasm_split, fallible)]
pub fn correction(team: String, number: i32) -> Loaded<AnyView> {
    Ok(design::correction(team, number))
}
