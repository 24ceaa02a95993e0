//! The design's re-check date, which a merge can set, change or remove.

use leptos::prelude::*;

use super::plans::Plans;
use crate::components::DateInput;

#[component]
pub(super) fn RecheckField(plans: Plans) -> impl IntoView {
    let earlier = move || plans.offered.with(|offered| offered.as_ref()?.review_by.clone());
    let chosen = move || plans.review_by().or_else(earlier).unwrap_or_default();
    let day = RwSignal::new(untrack(chosen));
    Effect::new(move || day.set(chosen()));
    view! {
        <div class="merge-recheck">
            <label on:change=move |event| plans.set_review_by(&event_target_value(&event))>
                <span>"Look at this decision again on " <span class="muted">"(optional)"</span></span>
                <DateInput name="review_by" day/>
            </label>
            <p class="muted" hidden=move || day.read().is_empty()>
                "A week before this date, the owner is asked whether the design still holds. After it, code that needs the design waits."
            </p>
        </div>
    }
    .into_any()
}
