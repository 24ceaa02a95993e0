//! "Is this amendment built too?", which a merge asks of a design that was built.

use leptos::prelude::*;

use crate::components::RadioChoice;

pub(super) const BUILT: &str = "yes";

/// The browser insists on an answer. One is chosen at first only if somebody has said that the amendment describes what was built.
#[component]
pub(super) fn BuiltQuestion(chosen: RwSignal<Option<&'static str>>) -> impl IntoView {
    view! {
        <section class="summary-question" role="radiogroup" aria-labelledby="built-question">
            <h3 id="built-question">"Is this amendment built too?"</h3>
            <div>
                <RadioChoice name="built" value=BUILT label="Yes, so the design is Implemented" chosen/>
                <RadioChoice name="built" value="no" label="Not yet, so the design is Accepted" chosen/>
            </div>
        </section>
    }
    .into_any()
}
