//! Restoring a past version, and undoing that.

use leptos::prelude::*;
use model::proposal::ProposalPage;
use model::revision::ComparisonSide;

use crate::components::{CallError, use_hydrated};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::restore_dialog::{Restore, RestoreDialog};

/// The Restore button, for users who may write.
#[component]
pub(super) fn RestoreButton(side: ComparisonSide) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let restore = Restore::new(ctx.margin.proposal);
    let hydrated = use_hydrated();
    let writable = Memo::new(move |_| ctx.page.with(ProposalPage::can_write));
    let start = move |event| {
        if ctx.margin.user.agrees_to_write(&event) {
            restore.start(side);
        }
    };
    view! {
        <Show when=move || writable.get()>
            <button type="button" class="button primary" disabled=move || !hydrated.get() on:click=start>"Restore this text"</button>
        </Show>
        <RestoreStatus restore/>
        <RestoreDialog restore/>
    }
    .into_any()
}

/// The result of a restore. The undo button stays after it is clicked, because it has the focus.
#[component]
fn RestoreStatus(restore: Restore) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let result = move || restore.call.value().get()?.ok().filter(|result| result.editors_to_confirm.is_empty());
    let before = Memo::new(move |last: Option<&Option<ComparisonSide>>| result().map_or(last.copied().flatten(), |result| result.before));
    let changes = move || format!("{}?from={}&to=live", ctx.url("history"), before.get().map_or_default(|side| side.to_string()));
    // Cleared while pending, so that screen readers announce the same message again.
    let text = move || match result().filter(|_| !restore.call.pending().get()).map(|result| result.before) {
        None => "",
        Some(None) => "The text already matches. Nothing changed.",
        Some(Some(_)) => "Restored. The previous text is in the history.",
    };
    let undo = move |_| {
        if let Some(before) = before.get_untracked() {
            restore.start(before);
        }
    };
    view! {
        <CallError of=restore.call.value()/>
        <div class="restored">
            <p role="status">{text}</p>
            <Show when=move || before.get().is_some()>
                <button type="button" class="button" on:click=undo>"Undo restore"</button>
                <a class="button quiet" href=changes>"See what changed"</a>
            </Show>
        </div>
    }
    .into_any()
}
