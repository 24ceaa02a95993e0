//! Asking more people to review the newest revision, without sending a new one.

use api::proposals::AddReviewers;
use leptos::prelude::*;
use model::ids::ProposalId;
use model::request::Candidate;

use crate::components::{Call, CallError, Icon, focus_first};
use crate::pages::writing::proposal::dialogs::Dialogs;
use crate::pages::writing::proposal::reviewer_picker::{ReviewerPicker, SEARCH_FIELD};

/// A collapsed form.
#[component]
pub(super) fn AddReviewersForm(
    proposal: ProposalId,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let (ask, chosen, open) = (Call::<AddReviewers>::new(), RwSignal::new(Vec::<Candidate>::new()), RwSignal::new(false));
    let fold = NodeRef::<leptos::html::Details>::new();
    Effect::new(move |_| {
        if matches!(ask.value().get(), Some(Ok(()))) {
            chosen.set(Vec::new());
            if let Some(fold) = fold.get_untracked() {
                fold.set_open(false);
            }
            changed.run(());
        }
    });
    let is_wanted = expect_context::<Dialogs>().adding_reviewer;
    Effect::new(move |_| {
        if let Some(fold) = fold.get().filter(|_| is_wanted.get()) {
            is_wanted.set(false);
            fold.set_open(true);
            open.set(true);
            focus_first(SEARCH_FIELD);
        }
    });
    let send = move |_| ask.send(&AddReviewers { proposal, reviewers: chosen.get_untracked().iter().map(|one| one.who).collect() });
    view! {
        <details class="corner-fold" node_ref=fold on:toggle=move |_| open.set(fold.get_untracked().is_some_and(|fold| fold.open()))>
            <summary><Icon name="plus"/>"Add a reviewer"</summary>
            <Show when=move || open.get()>
                <ReviewerPicker chosen open/>
                <CallError of=ask.value()/>
                <button type="button" class="button" disabled=move || ask.pending().get() || chosen.with(Vec::is_empty) on:click=send>
                    "Ask to review"
                </button>
            </Show>
        </details>
    }
    .into_any()
}
