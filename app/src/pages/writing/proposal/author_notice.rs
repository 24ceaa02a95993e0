//! Asks before somebody's first edit, because an author's approval does not count.

use leptos::prelude::*;
use model::proposal::mode::{EditorMode, would_become_author};

use super::context::ProposalPageContext;
use crate::components::{Dialog, use_hydrated};
use crate::editor;

const CONSEQUENCE: &str = "An author’s approval does not count, even if you undo your edit.";

/// Keeps the choice for this proposal in the browser. Going to Suggest is a choice too, so Edit then asks again.
pub(super) fn remember_choice(ctx: &ProposalPageContext) {
    let (ctx, key) = (*ctx, format!("choice {} {}", ctx.account(), ctx.margin.proposal));
    let stored = key.clone();
    Effect::new(move |before: Option<()>| {
        if ctx.suggesting.get() == Some(true) {
            ctx.choice.set(Some(EditorMode::Suggesting));
        } else if before.is_none() {
            ctx.choice.set([EditorMode::Writing, EditorMode::Suggesting].into_iter().find(|mode| mode.as_str() == editor::recall(&stored)));
        }
    });
    Effect::new(move || {
        if let Some(mode) =
            ctx.choice.get().filter(|_| ctx.page.with_untracked(|page| page.can_write() && would_become_author(page, ctx.account())))
        {
            editor::remember(&key, mode.as_str());
        }
    });
}

/// Floats over the read-only text. Neither button has the focus, so typing chooses nothing.
#[component]
pub(super) fn AuthorNotice() -> impl IntoView {
    let (ctx, hydrated) = (expect_context::<ProposalPageContext>(), use_hydrated());
    let words = ctx.page.with_untracked(|page| format!("{CONSEQUENCE} {} can accept your suggestions.", page.by.name));
    let agree = move |_| ctx.choice.set(Some(EditorMode::Writing));
    view! {
        <section class="author-notice" aria-label="Suggest, or become an author?">
            <div role="status"><strong>"Suggest, or become an author?"</strong> <p>{words}</p></div>
            <div class="line">
                <a class="button primary" href=ctx.url("write?typing=suggesting") data-noscroll="">"Suggest"</a>
                <button type="button" class="button" disabled=move || !hydrated.get() on:click=agree>"Become an author"</button>
            </div>
        </section>
    }
    .into_any()
}

/// Asks the same before a button edits the text, such as Accept or Restore.
#[component]
pub(super) fn AuthorDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (held, open) = (ctx.margin.user.held_button, RwSignal::new(false));
    Effect::new(move || open.set(held.read().is_some()));
    let agree = move |_| {
        ctx.choice.set(Some(EditorMode::Writing));
        open.set(false);
        if let Some(button) = held.get_untracked() {
            request_animation_frame(move || button.click());
        }
    };
    view! {
        <Show when=move || held.read().is_some()>
            <Dialog open title="Become an author?">
                <div class="stack">
                    <p>"This changes the text, and so makes you an author. " {CONSEQUENCE}</p>
                    <div class="actions">
                        <button type="button" class="button quiet" autofocus on:click=move |_| open.set(false)>"Cancel"</button>
                        <button type="button" class="button primary" on:click=agree>"Become an author"</button>
                    </div>
                </div>
            </Dialog>
        </Show>
    }
    .into_any()
}
