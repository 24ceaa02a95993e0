//! The options when the text was edited after the revision: send it, revert it, or merge without the edits.

use api::proposals::RestoreRevision;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::proposal::ProposalPage;
use model::thread::Thread;

use crate::components::{Call, CallError, first_words};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

/// The name of the button that submits the merge form without the later edits.
pub(super) const WITHOUT_LATER_CHANGES: &str = "apart";

#[component]
pub(super) fn TextChangedOptions(
    /// Whether the merge without the edits is under way.
    pending: ReadSignal<bool>,
    /// The comments that such a merge takes to the new proposal.
    moving: Signal<Vec<ThreadId>>,
    /// Why there can be no such merge.
    obstacle: Signal<Option<String>>,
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
    let can_leave_out = move || can_go_back() && obstacle.read().is_none();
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
                <button class="button" name=WITHOUT_LATER_CHANGES disabled=move || pending.get() || !can_leave_out()>
                    "Merge revision " {newest} " without it"
                </button>
            </div>
            <Show when=can_leave_out><MovingComments moving/></Show>
            {move || obstacle.get().map(|obstacle| view! { <p class="small">{obstacle}</p> })}
            <CallError of=revert.value()/>
        </section>
    }
    .into_any()
}

#[component]
fn MovingComments(moving: Signal<Vec<ThreadId>>) -> impl IntoView {
    let threads = expect_context::<ProposalPageContext>().margin.threads;
    let row = |thread: &Thread| format!("{}: “{}”", thread.started_by().map_or("", |by| by.name.as_str()), first_words(thread));
    move || {
        let rows: Vec<String> = threads.with(|all| all.iter().filter(|thread| moving.read().contains(&thread.id)).map(row).collect());
        let comments = match rows.len() {
            0 => "",
            1 => " This comment moves there too, with its answers, and is no part of the decision:",
            _ => " These comments move there too, with their answers, and are no part of the decision:",
        };
        let list = (!rows.is_empty()).then(|| {
            view! { <ul class="plain small" aria-label="Comments that move">{rows.into_iter().map(|row| view! { <li>{row}</li> }).collect_view()}</ul> }
        });
        view! { <p class="small">{format!("If you merge now, the later changes move to a new proposal.{comments}")}</p> {list} }.into_any()
    }
}
