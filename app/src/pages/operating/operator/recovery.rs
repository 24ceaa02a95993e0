//! What an operator does after a restore: repeat the lost changes of access, admit people who help with that, and open the server.

use api::operator::{AdmitPerson, FindLostChanges, OpenServer};
use js_sys::{JsString, RegExp};
use leptos::ev::Event;
use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::AppError;
use model::recovery::{Admission, CHANGES_TO_REPEAT, LoggedChanges, Restore};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlInputElement};

use super::events;
use crate::backend;
use crate::components::{
    Badge, Call, CallError, CallForm, Field, Notice, SettingGroup, SettingItem, SettingRow, SubmitButton, Timestamp, Tone, field_errors,
};
use crate::pages::frame::Session;
use crate::pages::library::new_design::file::first_file;

/// The state that outlasts a refetch of the status.
#[derive(Clone, Copy)]
pub struct RecoveryState {
    admit: Call<AdmitPerson>,
    open: Call<OpenServer>,
    changes: RwSignal<Option<Result<LoggedChanges, AppError>>>,
}

impl RecoveryState {
    pub fn new() -> Self {
        let (open, session) = (Call::new(), expect_context::<Session>());
        // The navigation says that the server is closed.
        Effect::watch(move || open.version().get(), move |_, _, _| session.refetch(), false);
        Self { admit: Call::new(), open, changes: RwSignal::new(None) }
    }

    /// Changes whenever the status must be fetched again.
    pub fn version(self) -> usize {
        self.admit.version().get() + self.open.version().get()
    }
}

pub fn steps(Restore { at, backup, is_closed, admissions, .. }: Restore, state: RecoveryState) -> AnyView {
    let tone = if is_closed { Tone::Warning } else { Tone::Plain };
    let now = if is_closed { "It admits only operators, and sends nothing, until you open it." } else { "It is open to everybody." };
    view! {
        <div role="status">
            <Notice tone>
                "This Quorum was restored " <Timestamp at/> {backup.map(|at| view! { ", and has lost what happened after " <Timestamp at record=true/> })}
                ". " {now}
            </Notice>
        </div>
        {changes_to_repeat(state)}
        {is_closed.then(|| (admission(admissions, state.admit), opening(state.open)))}
    }
    .into_any()
}

fn changes_to_repeat(RecoveryState { changes, .. }: RecoveryState) -> AnyView {
    let input = NodeRef::<Input>::new();
    let choose = move |event: Event| {
        let input = event_target::<HtmlInputElement>(&event);
        let Some(file) = first_file(&input) else { return };
        // Without this, choosing the same file again would fire no change event.
        input.set_value("");
        spawn_local(async move {
            changes.try_set(Some(find_changes(file).await));
        });
    };
    let found = move || {
        changes.get().map(|changes| match changes {
            Ok(changes) => view! { <Notice tone=Tone::Accent>{changes.sentence()}</Notice> }.into_any(),
            Err(error) => view! { <Notice tone=Tone::Danger>{error.to_string()}</Notice> }.into_any(),
        })
    };
    let lost = move || {
        let lost = changes.get()?.ok()?.lost;
        (!lost.is_empty())
            .then(|| view! { <ul class="plain" aria-label="Changes to repeat">{lost.into_iter().map(events::row).collect_view()}</ul> })
    };
    let about = "Everybody has the access that they had when the backup was made, so somebody who was suspended or removed since is back.";
    view! {
        <SettingGroup id="repeat" title="Repeat later changes of access" about>
            {CHANGES_TO_REPEAT.map(|(label, detail)| view! { <SettingRow label detail/> }.into_any())}
            <SettingRow label="List them from the old server’s log" detail="Only the lines about changes of access are uploaded, and they are not stored.">
                <button type="button" class="button compact" on:click=move |_| input.get().iter().for_each(|input| input.click())>"Choose the log…"</button>
                <input hidden type="file" node_ref=input on:change=choose/>
            </SettingRow>
            <div role="status">{found}</div>
            {lost}
        </SettingGroup>
    }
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

fn admission(admissions: Vec<Admission>, admit: Call<AdmitPerson>) -> AnyView {
    let row = |Admission { name, email, teams, is_admitted }| {
        let roles = if teams.is_empty() { String::new() } else { format!(" · admin of {}", teams.join(", ")) };
        let detail = format!("{email}{roles}").into_any();
        let control = if is_admitted {
            view! { <Badge tone=Tone::Success text="Admitted"/> }.into_any()
        } else {
            let label = format!("Admit {name}");
            let send = move |_| admit.send(&AdmitPerson { email: email.clone() });
            view! { <button type="button" class="button compact" aria-label=label on:click=send>"Admit"</button> }.into_any()
        };
        view! { <SettingItem label=name detail>{control}</SettingItem> }.into_any()
    };
    let rows = admissions.into_iter().map(row).collect_view();
    let problem = field_errors(move || admit.value().get(), &[]);
    let about = "They can sign in, and repeat the changes in their teams. The backup may still name an admin who has left since.";
    view! {
        <SettingGroup id="admit" title="Admit people who help" about>
            <ul class="plain">{rows}</ul>
            <CallForm to=admit>
                <div class="setting">
                    <Field name="email" label="Somebody else’s e-mail address" kind="email" problem=problem("")/>
                    <SubmitButton pending=admit.pending() class="compact">"Admit"</SubmitButton>
                </div>
            </CallForm>
        </SettingGroup>
    }
    .into_any()
}

fn opening(open: Call<OpenServer>) -> AnyView {
    view! {
        <SettingGroup id="open" title="Open Quorum">
            <SettingRow label="Let everybody in" detail="Sessions, tokens and guest links work again, and the e-mails and events that have waited go out.">
                <CallForm to=open>
                    <SubmitButton pending=open.pending() class="primary compact">"Open to everybody"</SubmitButton>
                </CallForm>
            </SettingRow>
            <CallError of=open.value()/>
        </SettingGroup>
    }
    .into_any()
}
