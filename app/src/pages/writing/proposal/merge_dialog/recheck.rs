//! The design's re-check date, which a merge can set, change or remove.

use leptos::prelude::*;

use super::plans::Plans;

#[component]
pub(super) fn RecheckField(plans: Plans) -> impl IntoView {
    let earlier = move || plans.offered.with(|offered| offered.as_ref()?.review_by.clone());
    let day = Memo::new(move |_| plans.review_by().or_else(earlier).unwrap_or_default());
    view! {
        <div class="merge-recheck">
            <label for="merge-recheck">"Look at this decision again on " <span class="muted">"(optional)"</span></label>
            <input
                id="merge-recheck"
                class=move || if day.read().is_empty() { "input no-day" } else { "input" }
                type="date"
                prop:value=day
                on:change=move |event| plans.set_review_by(&event_target_value(&event))
            />
            <p class="muted" hidden=move || day.read().is_empty()>
                "A week before this date, the owner is asked whether the design still holds. After it, code that needs the design waits."
            </p>
        </div>
    }
    .into_any()
}
