//! The dialog that sets when an accepted design is due for another review.

use api::designs::SetReviewBy;
use leptos::prelude::*;

use crate::components::{Call, CallError, CallForm, DateInput, Dialog, SubmitButton};

#[component]
pub(super) fn ReviewDateDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    date: Option<String>,
    changed: Callback<()>,
) -> impl IntoView {
    let set = Call::<SetReviewBy>::new();
    Effect::new(move |_| {
        if matches!(set.value().get(), Some(Ok(()))) {
            open.set(false);
            changed.run(());
        }
    });
    view! {
        <Dialog open title="Set re-check date">
            <CallForm to=set class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"Re-check by"</span>
                    <DateInput name="date" day=RwSignal::new(date.unwrap_or_default())/>
                    <span class="hint">
                        "By this date somebody should check that the design still holds. After it, pipelines that depend on the design stop. Leave empty for none."
                    </span>
                </label>
                <CallError of=set.value()/>
                <div class="actions">
                    <SubmitButton pending=set.pending()>"Save"</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
