//! The dialog that proposes a change to the accepted text.

use api::designs::CreateProposal;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use model::design::DesignPage;
use model::lifecycle::is_retired;
use model::role::Permission;

use super::facts::LiveFacts;
use crate::components::{Call, CallError, CallForm, Dialog, FieldDraft, SubmitButton};
use crate::pages::links;

/// The dialog's state, which the bar and the margin share.
#[derive(Clone, Copy)]
pub(super) struct Proposing {
    pub allowed: Signal<bool>,
    pub open: RwSignal<bool>,
    /// The UTF-16 offset at which the editor opens.
    at: StoredValue<Option<u32>>,
}

impl Proposing {
    pub fn new(facts: LiveFacts) -> Self {
        let is_allowed = |design: &DesignPage| design.role.may(Permission::Write) && !design.archived && !is_retired(design.state);
        let (open, hash) = (RwSignal::new(false), use_location().hash);
        Effect::new(move || open.set(hash.get_untracked().trim_start_matches('#') == "propose"));
        Self { allowed: Memo::new(move |_| is_allowed(&facts.get().design)).into(), open, at: StoredValue::new(None) }
    }

    pub fn start(self, at: Option<u32>) {
        self.at.set_value(at);
        self.open.set(true);
    }
}

/// Opens the new proposal in the editor on success.
#[component]
pub(super) fn ProposeDialog(proposing: Proposing, team: String, number: i32) -> impl IntoView {
    let Proposing { open, at, .. } = proposing;
    let propose = Call::<CreateProposal>::new();
    let navigate = use_navigate();
    let slug = team.clone();
    let why = FieldDraft::new(format!("propose {number}"), String::new());
    Effect::new(move |_| {
        if let Some(Ok((_, proposal))) = propose.value().get() {
            why.discard();
            let view = at.get_value().map_or_else(|| "write".to_owned(), |at| format!("write#at={at}"));
            navigate(&links::proposal(&slug, number, proposal, &view), NavigateOptions::default());
        }
    });
    view! {
        <Dialog open title="Propose a change">
            <CallForm to=propose class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"Title"</span>
                    <input class="input" name="title" required=true maxlength="200"/>
                    <span class="hint">"Describe the change in a few words."</span>
                </label>
                <label class="field">
                    <span class="label">"Why"</span>
                    <textarea class="input" name="why" maxlength="10000" prop:value=why.text on:input=move |event| why.on_input(event)></textarea>
                    <span class="hint">"Reviewers read this first; it becomes part of the decision."</span>
                </label>
                <CallError of=propose.value()/>
                <div class="actions">
                    <SubmitButton pending=propose.pending()>"Propose"</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
