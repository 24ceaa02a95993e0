//! Restores an earlier text, and first asks if that would remove colleagues' changes.

use api::timelines::RestoreText;
use leptos::prelude::*;
use model::account::Person;
use model::ids::ProposalId;
use model::invisible::spell_out;
use model::revision::ComparisonSide;
use model::sentence::join_with_others;

use super::context::ProposalPageContext;
use crate::components::{Call, Dialog, Notice, Tone};

/// A restore that a button starts. It needs a [`RestoreDialog`].
#[derive(Clone, Copy)]
pub(super) struct Restore {
    pub call: Call<RestoreText>,
    proposal: ProposalId,
    text: StoredValue<ComparisonSide>,
}

impl Restore {
    pub fn new(proposal: ProposalId) -> Self {
        Self { call: Call::new(), proposal, text: StoredValue::new(ComparisonSide::Live) }
    }

    pub fn start(self, text: ComparisonSide) {
        self.text.set_value(text);
        self.send(&[]);
    }

    fn send(self, named: &[Person]) {
        let named = Some(named.iter().map(|person| person.id).collect());
        self.call.send(&RestoreText { proposal: self.proposal, text: self.text.get_value(), named });
    }
}

/// Opens when the server answers with the people whose changes would go, and stays open if it answers with more of them.
#[component]
pub(super) fn RestoreDialog(restore: Restore) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let open = RwSignal::new(false);
    let editors = RwSignal::new(Vec::<Person>::new());
    let has_new_names = RwSignal::new(false);
    Effect::new(move |_| match restore.call.value().get() {
        Some(Ok(result)) if !result.editors_to_confirm.is_empty() => {
            has_new_names.set(open.get_untracked());
            editors.set(result.editors_to_confirm);
            open.set(true);
        }
        Some(_) => {
            open.set(false);
            ctx.refresh();
        }
        None => {}
    });
    let warning = move || {
        let names = join_with_others(editors.read().iter().map(|person| spell_out(&person.name)).collect(), 0);
        format!("Restoring removes the changes that {names} made since then.")
    };
    let confirm = move |_| restore.send(&editors.get_untracked());
    view! {
        <Show when=move || !editors.read().is_empty()>
            <Dialog open title="Restore the earlier text?">
                <div class="stack">
                    <Show when=move || has_new_names.get()>
                        <Notice tone=Tone::Danger>"Nothing was restored, because someone else has just edited the text. Check the names again."</Notice>
                    </Show>
                    <p><strong>{warning}</strong></p>
                    <p>"They will see that you restored it. The current text stays in History."</p>
                    <div class="actions">
                        <button type="button" class="button quiet" autofocus on:click=move |_| open.set(false)>"Cancel"</button>
                        <button type="button" class="button primary" on:click=confirm>"Restore"</button>
                    </div>
                </div>
            </Dialog>
        </Show>
    }
    .into_any()
}
