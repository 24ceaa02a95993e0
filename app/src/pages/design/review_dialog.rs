//! By when an accepted design is to be looked at again.

use leptos::prelude::*;

use crate::api::designs::SetReviewBy;
use crate::components::{Call, CallForm, DateInput, Dialog, Refusal, Submit};

/// The dialog.
#[component]
pub(super) fn ReviewDialog(open: RwSignal<bool>, team: String, number: i32, date: Option<String>, changed: Callback<()>) -> impl IntoView {
    let set = Call::<SetReviewBy>::new();
    Effect::new(move |_| {
        if matches!(set.value().get(), Some(Ok(()))) {
            open.set(false);
            changed.run(());
        }
    });
    view! {
        <Dialog open title="Review again">
            <CallForm to=set class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"Look at it again by"</span>
                    <DateInput name="date" day=RwSignal::new(date.unwrap_or_default())/>
                    <span class="hint">
                        "After that day it is listed as overdue, and pipelines that wait for it stop. Leave it empty if it need not be looked at again."
                    </span>
                </label>
                <Refusal of=set.value()/>
                <div class="actions">
                    <Submit pending=set.pending()>"Save"</Submit>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
