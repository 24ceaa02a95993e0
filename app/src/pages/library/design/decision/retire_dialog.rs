//! The dialog that asks why a risk or a disagreement no longer applies.

use api::standing::RetireRisk;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use model::decision::MAX_WORDS;
use model::error::AppError;
use model::ids::RiskId;

use crate::components::{Call, CallError, Dialog, SubmitButton, focus_first, submit_on_enter};

/// What the dialog asks about.
#[derive(Clone)]
pub(super) struct Chosen {
    pub id: RiskId,
    /// `risk` or `disagreement`.
    pub noun: &'static str,
    pub words: String,
    /// The address of its comments.
    pub link: Option<String>,
    /// Called once it is retired, also if somebody else was first.
    pub retired: Callback<()>,
}

/// What the card's lists share with the dialog.
#[derive(Clone, Copy, Default)]
pub(super) struct Retiring {
    pub open: RwSignal<bool>,
    /// What the dialog was last opened for.
    pub chosen: RwSignal<Option<Chosen>>,
}

impl Retiring {
    pub(super) fn button(self, chosen: Chosen) -> AnyView {
        let label = format!("Retire “{}”", chosen.words);
        let ask = move |_| {
            // The same choice keeps its form, and so the reason that was typed.
            if self.chosen.with_untracked(|before| before.as_ref().is_none_or(|before| before.id != chosen.id)) {
                self.chosen.set(Some(chosen.clone()));
            }
            self.open.set(true);
        };
        view! { <button type="button" class="button compact retire" aria-label=label on:click=ask>"Retire…"</button> }.into_any()
    }
}

#[component]
pub(super) fn RetireDialog(team: String, number: i32, retiring: Retiring) -> impl IntoView {
    let Retiring { open, chosen } = retiring;
    let title =
        Signal::derive(move || format!("Retire this {}", chosen.with(|chosen| chosen.as_ref().map_or("risk", |chosen| chosen.noun))));
    // Each choice gets a form of its own, so that no reason or error is left over from another.
    let form = move || chosen.get().map(|chosen| untrack(|| retire_form(team.clone(), number, open, chosen)));
    view! { <Dialog open title>{form}</Dialog> }.into_any()
}

fn retire_form(team: String, number: i32, open: RwSignal<bool>, Chosen { id, noun, words, link, retired }: Chosen) -> AnyView {
    let (retire, reason) = (Call::<RetireRisk>::new(), RwSignal::new(String::new()));
    Effect::new(move |_| match retire.value().get() {
        Some(Ok(())) => {
            open.set(false);
            retired.run(());
        }
        Some(Err(AppError::Conflict { .. })) => retired.run(()),
        _ => {}
    });
    Effect::new(move |_| {
        if open.get() {
            focus_first(".retire-form textarea");
        }
    });
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        retire.send(&RetireRisk { team: team.clone(), number, risk: id, reason: reason.get_untracked() });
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
            <p class="hint">{format!("The record keeps the {noun}, with your name and your reason. This cannot be undone.")}</p>
            <CallError of=retire.value()/>
            <div class="actions">
                <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Cancel"</button>
                <SubmitButton pending=retire.pending()>"Retire"</SubmitButton>
            </div>
        </form>
    }
    .into_any()
}
