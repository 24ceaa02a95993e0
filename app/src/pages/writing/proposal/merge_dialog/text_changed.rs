//! The options when the text was edited after the revision: send it, revert it, or merge without the edits.

use api::proposals::RestoreRevision;
use leptos::prelude::*;
use model::proposal::ProposalPage;

use crate::components::{Call, CallError};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

/// The name of the button that submits the merge form without the later edits.
pub(super) const WITHOUT_LATER_CHANGES: &str = "apart";

#[component]
pub(super) fn TextChangedOptions(
    /// Whether the merge without the edits is under way.
    pending: ReadSignal<bool>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let dialogs = expect_context::<Dialogs>();
    let revert = Call::<RestoreRevision>::new();
    Effect::new(move |_| {
        if matches!(revert.value().get(), Some(Ok(()))) {
            ctx.refresh();
        }
    });
    let newest = move || ctx.newest_revision();
    let changes = move || ctx.url(&format!("review?from={}&to=live", newest()));
    let send = move |_| {
        dialogs.merging.set(false);
        dialogs.sending.set(true);
    };
    // Going back to the revision would undo a version that was accepted since.
    let can_go_back = move || !ctx.page.with(ProposalPage::is_outdated);
    let restore = move |event| {
        if ctx.margin.user.agrees_to_write(&event) {
            revert.send(&RestoreRevision { proposal: ctx.margin.proposal, revision: newest() });
        }
    };
    view! {
        <section class="moved-on" aria-label="The text has changed">
            <p>
                "The text or title changed after revision " {newest} ". " <a href=changes on:click=move |_| dialogs.merging.set(false)>"See what changed"</a> ", then either:"
            </p>
            <div class="line">
                <button type="button" class="button" on:click=send>"Send it as revision " {move || ctx.page.with(model::proposal::ProposalPage::next_revision)}</button>
                <button type="button" class="button" disabled=move || revert.pending().get() || !can_go_back() on:click=restore>
                    "Restore revision " {newest}
                </button>
                <button class="button" name=WITHOUT_LATER_CHANGES disabled=move || pending.get() || !can_go_back()>
                    "Merge revision " {newest} " without it"
                </button>
            </div>
            <Show when=can_go_back>
                <p class="small">"If you merge now, the later changes and the comments on them move to a new proposal."</p>
            </Show>
            <CallError of=revert.value()/>
        </section>
    }
    .into_any()
}
