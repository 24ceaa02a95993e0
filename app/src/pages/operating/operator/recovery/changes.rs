//! The changes of access that a restore has undone, as a list to tick off.

use api::operator::FindLostChanges;
use js_sys::{JsString, RegExp};
use leptos::ev::Event;
use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::AppError;
use model::recovery::{CHANGES_TO_REPEAT, LoggedChanges};
use model::sign_in::SecurityEvent;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlInputElement};

use crate::backend;
use crate::components::{Notice, SettingGroup, SettingItem, SettingRow, Timestamp, Tone};
use crate::pages::library::new_design::file::first_file;

/// What the old log has shown. It lasts while the operator repeats the changes in the other sections.
#[derive(Clone, Copy, Default)]
pub struct LostChanges {
    found: RwSignal<Option<Result<LoggedChanges, AppError>>>,
    /// The indexes of the changes that the operator has ticked.
    repeated: RwSignal<Vec<usize>>,
}

impl LostChanges {
    /// Returns how many listed changes have no tick.
    pub fn count_left(self) -> usize {
        let listed = self.found.with_untracked(|found| found.iter().flatten().map(|found| found.lost.len()).sum::<usize>());
        listed - self.repeated.with_untracked(Vec::len)
    }
}

pub fn group(state: LostChanges) -> AnyView {
    let input = NodeRef::<Input>::new();
    let choose = move |event: Event| {
        let input = event_target::<HtmlInputElement>(&event);
        let Some(file) = first_file(&input) else { return };
        // Without this, choosing the same file again would fire no change event.
        input.set_value("");
        spawn_local(async move {
            let found = find_changes(file).await;
            state.repeated.try_set(Vec::new());
            state.found.try_set(Some(found));
        });
    };
    let outcome = move || {
        state.found.get().map(|found| match found {
            Ok(changes) => view! { <Notice tone=Tone::Accent>{changes.sentence()}</Notice> }.into_any(),
            Err(error) => view! { <Notice tone=Tone::Danger>{error.to_string()}</Notice> }.into_any(),
        })
    };
    let list = move || match state.found.get() {
        Some(Ok(LoggedChanges { lost, .. })) if !lost.is_empty() => {
            let rows = lost.into_iter().enumerate().map(|(index, change)| row(index, change, state.repeated)).collect_view();
            view! { <ul class="plain" aria-label="Changes to repeat">{rows}</ul> }.into_any()
        }
        _ => kinds(),
    };
    let about = "The restore gave everybody the access that they had when the backup was made, even if it was taken away later.";
    view! {
        <SettingGroup id="repeat" title="Repeat later changes of access" about>
            <SettingRow label="List them from the old server’s log" detail="Only the lines about changes of access are uploaded, and they are not stored.">
                <button type="button" class="button compact" on:click=move |_| input.get().iter().for_each(|input| input.click())>"Choose the log…"</button>
                <input hidden type="file" node_ref=input on:change=choose/>
            </SettingRow>
            <div class="log-outcome" role="status">{outcome}</div>
            {list}
        </SettingGroup>
    }
    .into_any()
}

fn kinds() -> AnyView {
    let kinds = CHANGES_TO_REPEAT.map(|(who, what)| view! { <li><b>{who} ": "</b> {what}</li> });
    view! { <div class="stack tight small muted"><p>"Without a log, ask these people what they have changed since the backup."</p> <ul>{kinds}</ul></div> }
        .into_any()
}

fn row(index: usize, SecurityEvent { text, actor, subject, at, .. }: SecurityEvent, repeated: RwSignal<Vec<usize>>) -> AnyView {
    let people: Vec<String> = subject.into_iter().chain(actor.map(|actor| format!("by {actor}"))).map(|who| who + " · ").collect();
    let detail = view! { {people.concat()} <Timestamp at/> }.into_any();
    let tick = move |event: Event| {
        repeated.update(|repeated| {
            repeated.retain(|other| *other != index);
            repeated.extend(event_target_checked(&event).then_some(index));
        });
    };
    let is_ticked = repeated.with_untracked(|repeated| repeated.contains(&index));
    view! { <SettingItem label=text detail><label class="line small"><input type="checkbox" checked=is_ticked on:change=tick/> "Repeated"</label></SettingItem> }
        .into_any()
}

/// A log can have hundreds of megabytes, so the browser picks out the lines that may count.
async fn find_changes(file: Blob) -> Result<LoggedChanges, AppError> {
    let unreadable = |_| AppError::invalid("log", "The file could not be read. For a very large log, use “quorum recovery changes”.");
    let text: JsString = JsFuture::from(file.text()).await.map_err(unreadable)?.unchecked_into();
    let lines = text.match_(&RegExp::new(r#"^.*repeat(=|":)true.*$"#, "gm"));
    let log = lines.map_or_default(|lines| lines.unchecked_into::<js_sys::Array>().join("\n").into());
    backend::call(FindLostChanges { log }).await
}
