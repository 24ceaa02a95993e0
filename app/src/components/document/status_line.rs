//! The line that shows and announces the save status.

use std::time::Duration;

use leptos::prelude::*;
use model::save_state::{SaveState, SaveStatus};

/// "Saving" and "Saved" alternate with every word, so "Saved" is announced only after this long without a change.
const REST: Duration = Duration::from_secs(2);

fn tone(state: SaveState) -> &'static str {
    match state.status {
        SaveStatus::Saved | SaveStatus::ReadOnly => "calm",
        SaveStatus::Connecting | SaveStatus::Saving => "busy",
        SaveStatus::NotOnServer | SaveStatus::Offline => "warning",
        SaveStatus::TooLarge | SaveStatus::Refused => "danger",
    }
}

/// The status line. Screen readers announce a problem at once, and "Saved" when the typing has come to rest.
#[component]
pub fn StatusLine(saving: Signal<Option<SaveState>>) -> impl IntoView {
    let (status, spoken) = (Memo::new(move |_| saving.get().map(|state| state.status)), RwSignal::new(String::new()));
    let speak = move || drop(spoken.try_set(saving.try_get_untracked().flatten().map_or_default(SaveState::label)));
    Effect::new(move |waiting: Option<Option<TimeoutHandle>>| {
        if let Some(timeout) = waiting.flatten() {
            timeout.clear();
        }
        match status.get() {
            Some(SaveStatus::Saving) => spoken.set(String::new()),
            Some(SaveStatus::Saved) if spoken.with_untracked(String::is_empty) => return set_timeout_with_handle(speak, REST).ok(),
            _ => speak(),
        }
        None
    });
    view! {
        <span class="status-line" data-tone=move || saving.get().map_or("busy", tone)>
            <span aria-hidden="true">{move || saving.get().map(SaveState::label)}</span>
            <span class="aside" role="status">{spoken}</span>
        </span>
    }
    .into_any()
}
