//! Restoring a past version, and undoing that.

use api::timelines::RestoreText;
use leptos::prelude::*;
use model::proposal::ProposalPage;
use model::revision::ComparisonSide;

use crate::components::{Call, CallError, CallForm, SubmitButton};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// The Restore button, for users who may write.
#[component]
pub(super) fn RestoreButton(side: ComparisonSide) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let restore = Call::<RestoreText>::new();
    Effect::new(move |_| {
        if matches!(restore.value().get(), Some(Ok(_))) {
            ctx.refresh();
        }
    });
    let writable = Memo::new(move |_| ctx.page.with(ProposalPage::can_write));
    let user = ctx.margin.user;
    view! {
        <Show when=move || writable.get()>
            <CallForm to=restore>
                <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
                <input type="hidden" name="text" value=side.to_string()/>
                <button
                    type=move || if user.must_choose.get() { "button" } else { "submit" }
                    class="button primary"
                    disabled=move || restore.pending().get()
                    on:click=move |event| _ = user.agrees_to_write(&event)
                >
                    "Restore this text"
                </button>
            </CallForm>
        </Show>
        <RestoreStatus restore/>
    }
    .into_any()
}

/// The result of a restore. The undo button stays after it is clicked, because it has the focus.
#[component]
fn RestoreStatus(restore: Call<RestoreText>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let before = Memo::new(move |_| restore.value().get()?.ok().map(|restored| restored.before));
    let text_before = move || before.get().flatten().map_or_default(|side| side.to_string());
    let changes = move || format!("{}?from={}&to=live", ctx.url("history"), text_before());
    // Cleared while pending, so that screen readers announce the same message again.
    let text = move || match before.get().filter(|_| !restore.pending().get()) {
        None => "",
        Some(None) => "The text already matches. Nothing changed.",
        Some(Some(_)) => "Restored. The previous text is in the history.",
    };
    view! {
        <CallError of=restore.value()/>
        <div class="restored">
            <p role="status">{text}</p>
            <Show when=move || before.get().flatten().is_some()>
                <CallForm to=restore>
                    <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
                    <input type="hidden" name="text" value=text_before/>
                    <SubmitButton pending=restore.pending() class="">"Undo restore"</SubmitButton>
                </CallForm>
                <a class="button quiet" href=changes>"See what changed"</a>
            </Show>
        </div>
    }
    .into_any()
}
