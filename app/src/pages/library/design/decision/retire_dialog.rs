//! The dialog that asks why a risk no longer applies.

use api::standing::RetireRisk;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use model::decision::MAX_WORDS;
use model::error::AppError;
use model::ids::RiskId;
use model::invisible::spell_out;

use super::risks::Risks;
use crate::components::{Call, CallError, Dialog, SubmitButton, focus_first, submit_on_enter};

#[component]
pub(super) fn RetireDialog(risks: Risks) -> impl IntoView {
    let open = risks.is_retiring;
    Effect::new(move |was_retired: Option<bool>| {
        let chosen = risks.chosen.get().map(|risk| risk.id);
        let is_retired = risks.all.with(|all| all.iter().any(|risk| Some(risk.id) == chosen && risk.retired.is_some()));
        // The button that opened the dialog has gone with its risk.
        if was_retired == Some(false) && is_retired && !open.get_untracked() {
            focus_first("#decision-retired");
        }
        is_retired
    });
    // Each risk gets a form of its own, so that no reason or error is left over from another.
    let chosen = Memo::new(move |_| risks.chosen.get());
    let form = move || chosen.get().map(|risk| untrack(|| retire_form(risks, risk.id, spell_out(&risk.words), risks.link(&risk))));
    view! { <Dialog open title="Retire this risk">{form}</Dialog> }.into_any()
}

fn retire_form(risks: Risks, risk: RiskId, words: String, link: Option<String>) -> AnyView {
    let (retire, reason) = (Call::<RetireRisk>::new(), RwSignal::new(String::new()));
    Effect::new(move |_| match retire.value().get() {
        Some(Ok(())) => {
            risks.is_retiring.set(false);
            risks.all.refetch();
        }
        Some(Err(AppError::Conflict { .. })) => risks.all.refetch(),
        _ => {}
    });
    Effect::new(move |_| {
        if risks.is_retiring.get() {
            focus_first(".retire-form textarea");
        }
    });
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        retire.send(&RetireRisk { team: risks.team.get_value(), number: risks.number, risk, reason: reason.get_untracked() });
    };
    view! {
        <form class="stack retire-form" on:submit=submit on:keydown=submit_on_enter>
            <p>{words} " " {link.map(|link| view! { <a class="small" href=link>"Read the comments"</a> })}</p>
            <label class="field">
                <span class="label">"Why does it no longer apply?"</span>
                <textarea
                    class="input"
                    required=true
                    autofocus=true
                    maxlength=MAX_WORDS.to_string()
                    on:input=move |event| reason.set(event_target_value(&event))
                ></textarea>
            </label>
            <p class="hint">"The record keeps the risk, with your name and your reason. This cannot be undone."</p>
            <CallError of=retire.value()/>
            <div class="actions">
                <button type="button" class="button quiet" on:click=move |_| risks.is_retiring.set(false)>"Cancel"</button>
                <SubmitButton pending=retire.pending()>"Retire"</SubmitButton>
            </div>
        </form>
    }
    .into_any()
}
