//! The top of an amended design's card: what somebody said holds today, or else the newest amendment above the earlier summary.

use api::standing::UpdateSummary;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use model::decision::{Amendment, Summary};
use model::invisible::spell_out;

use super::{Top, lead_view};
use crate::components::{Call, CallError, Dialog, SubmitButton, SummaryAnswer, SummaryQuestion, Timestamp, submit_on_enter};

/// It names the writer, because the approvers have not seen these words.
pub(super) fn current_summary(top: Top, summary: &Summary) -> AnyView {
    let (at, credit) = (summary.at, summary.credit());
    lead_view(
        view! { <strong>"Decision as of " <Timestamp at/></strong> <span class="muted">{credit}</span> }.into_any(),
        "",
        top,
        &summary.words,
    )
}

/// `updating` opens the dialog, for those who may.
pub(super) fn newest_amendment(top: Top, amendment: &Amendment, earlier: Option<Summary>, updating: Option<RwSignal<bool>>) -> AnyView {
    let (at, credit) = (amendment.at, amendment.credit.clone());
    let lead = lead_view(
        view! { <strong>"Amended " <Timestamp at/></strong> <span class="muted">{credit}</span> }.into_any(),
        &super::byline(&amendment.authors, &amendment.approvers, &amendment.awaited),
        top,
        amendment.words(),
    );
    let button = updating
        .map(|open| view! { <button type="button" class="button compact" on:click=move |_| open.set(true)>"Update summary…"</button> });
    let earlier = earlier.map(
        |Summary { words, by, at, .. }| view! { <div><h2>"Earlier summary, as of " <Timestamp at/> {format!(", by {}", by.signature())}</h2> <p>{spell_out(&words)}</p></div> },
    );
    let below = (earlier.is_some() || button.is_some()).then(|| view! { <div class="decision-earlier">{earlier} {button}</div> });
    (lead, below).into_any()
}

#[component]
pub(super) fn SummaryDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    version: i32,
    earlier: Option<String>,
    changed: Callback<()>,
) -> impl IntoView {
    let (answer, update) = (SummaryAnswer::new(&format!("D-{number} v{version}"), Signal::stored(earlier)), Call::<UpdateSummary>::new());
    Effect::new(move || {
        if matches!(update.value().get(), Some(Ok(()))) {
            answer.discard();
            open.set(false);
            changed.run(());
        }
    });
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(words) = untrack(|| answer.require()) {
            update.send(&UpdateSummary { team: team.clone(), number, version, words });
        }
    };
    view! {
        <Dialog open title="Update the summary">
            <form class="stack" on:submit=submit on:keydown=submit_on_enter>
                <SummaryQuestion answer/>
                <CallError of=update.value()/>
                <div class="actions">
                    <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Cancel"</button>
                    <SubmitButton pending=update.pending()>"Save"</SubmitButton>
                </div>
            </form>
        </Dialog>
    }
    .into_any()
}
