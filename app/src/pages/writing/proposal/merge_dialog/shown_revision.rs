//! The revision that the dialog merges. A newer one takes its place only when the person asks for that.

use leptos::prelude::*;

use crate::components::{focus_first, reveal_first};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

#[derive(Clone, Copy)]
pub(super) struct ShownRevision {
    /// The newest revision when the dialog opened, or when the person last chose to continue.
    pub number: RwSignal<i32>,
    pub is_replaced: Memo<bool>,
}

impl ShownRevision {
    pub(super) fn new(ctx: &ProposalPageContext) -> Self {
        let (ctx, open) = (*ctx, expect_context::<Dialogs>().merging);
        let number = RwSignal::new(untrack(|| ctx.newest_revision()));
        Effect::new(move |was_open: Option<bool>| {
            let is_open = open.get();
            if is_open && was_open == Some(false) {
                number.set(untrack(|| ctx.newest_revision()));
            }
            is_open
        });
        Self { number, is_replaced: Memo::new(move |_| ctx.newest_revision() != number.get()) }
    }
}

/// Focuses the notice, and not its button, so that a second Enter does not skip the question.
pub(super) fn reveal_notice() {
    reveal_first("#newer-revision".into());
}

#[component]
pub(super) fn NewerRevisionNotice(shown: RwSignal<i32>) -> impl IntoView {
    let (ctx, open) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().merging);
    let newest = move || ctx.newest_revision();
    let changes = move || ctx.url(&format!("review?from={}&to={}", shown.get(), newest()));
    let go_on = move |_| {
        shown.set(untrack(newest));
        focus_first(".merge-form textarea");
    };
    view! {
        <section id="newer-revision" class="moved-on" aria-label="A newer revision" tabindex="-1">
            <p role="alert">
                {move || format!("The text has changed: revision {} was sent while this dialog was open. What you typed is kept.", newest())}
            </p>
            <div class="line">
                <a class="button" href=changes on:click=move |_| open.set(false)>"See what changed"</a>
                <button type="button" class="button" on:click=go_on>{move || format!("Continue with revision {}", newest())}</button>
            </div>
        </section>
    }
    .into_any()
}
