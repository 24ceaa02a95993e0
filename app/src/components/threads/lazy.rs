//! The lazily loaded parts of threads: forms, suggestions, reactions, edit history and conflicts. They share the Review tab's wasm chunk.

#![expect(clippy::unnecessary_wraps, reason = "the error is a chunk that fails to load")]

use api::suggestions::SuggestReplacement;
use api::threads::StartThread;
use leptos::prelude::*;
use leptos::wasm_split::wasm_split;
use model::ids::CommentId;
use model::reaction::ReactionSummary;
use model::thread::Thread;

use super::card::{CardActions, EditForm, EditHistoryDialog, KindPicker, ReactionList, ReplyBox, SuggestionView};
use super::conflicts::ConflictCards;
use super::margin::{AcceptAllForm, AttachButton, CommentAnnouncer, ComposerForm, MarginState, restore};
use crate::components::{Call, Loaded};

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn composer(start: Call<StartThread>, suggest: Call<SuggestReplacement>) -> Loaded<AnyView> {
    Ok(view! { <ComposerForm start suggest/> }.into_any())
}

/// Reopens the composer with its stored draft.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn restore_composer(margin: MarginState, stored: String) -> Loaded<()> {
    restore(&margin, &stored);
    Ok(())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn reply(thread: Memo<Thread>) -> Loaded<AnyView> {
    Ok(view! { <ReplyBox thread/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn kind_picker(thread: Memo<Thread>) -> Loaded<AnyView> {
    Ok(view! { <KindPicker thread/> }.into_any())
}

/// The form that replaces a comment while it is being edited.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn edit(id: CommentId, body: String, editing: RwSignal<bool>, pressed: bool) -> Loaded<AnyView> {
    Ok(view! { <EditForm id body editing pressed/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn suggestion(thread: Memo<Thread>) -> Loaded<AnyView> {
    Ok(view! { <SuggestionView thread/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn card_actions(thread: Memo<Thread>) -> Loaded<AnyView> {
    Ok(view! { <CardActions thread/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn reactions(id: CommentId, summaries: Memo<Vec<ReactionSummary>>, choosing: RwSignal<bool>) -> Loaded<AnyView> {
    Ok(view! { <ReactionList id summaries choosing/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn edit_history(id: CommentId, open: RwSignal<bool>) -> Loaded<AnyView> {
    Ok(view! { <EditHistoryDialog id open/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn conflicts() -> Loaded<AnyView> {
    Ok(view! { <ConflictCards/> }.into_any())
}

/// Announces new comments and follows links to threads.
#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn announcer() -> Loaded<AnyView> {
    Ok(view! { <CommentAnnouncer/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn attach(thread: Memo<Thread>) -> Loaded<AnyView> {
    Ok(view! { <AttachButton thread/> }.into_any())
}

#[wasm_split(review, wasm_split_path = leptos::wasm_split, fallible)]
pub fn accept_all(count: Memo<usize>) -> Loaded<AnyView> {
    Ok(view! { <AcceptAllForm count/> }.into_any())
}
