//! Recovery of changes that the server rejected. They stay on this device until the user chooses what to do with them.

use api::unsent::{CompareUnsent, MoveLastKeys, ProposeUnsent, SuggestUnsent};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::diff::DiffMode;
use model::proposal::ProposalPage;
use model::save_state::{RejectionReason, SaveState, SaveStatus};
use model::unsent::RecoveredProposal;

use super::context::ProposalPageContext;
use super::moved_edits::use_follow;
use crate::components::{Call, CallError, Dialog, DiffView, ErrorView, MountPoint, Skeleton, Toasts};
use crate::editor::Mounted;
use crate::pages::links;
use crate::pages::signing_in::auth::hard_navigate;
use crate::{backend, editor};

/// The editor that holds rejected changes, and why they were rejected.
#[derive(Clone, Copy)]
pub(super) struct RejectedChanges {
    pub mount_point: MountPoint,
    /// Mounts a new editor in its place.
    pub remount: Trigger,
    /// `Refused` or `TooLarge`.
    pub status: SaveStatus,
    pub reason: Option<RejectionReason>,
}

impl RejectedChanges {
    /// Returns whether the changes can be sent to the server for a diff or recovery.
    fn is_recoverable(self) -> bool {
        self.status != SaveStatus::TooLarge
            && !matches!(self.reason, Some(RejectionReason::SignedOut | RejectionReason::Access | RejectionReason::Gone))
    }

    fn explanation(self, page: &ProposalPage) -> String {
        match self.reason {
            _ if self.status == SaveStatus::TooLarge => "They make the text too large to save.".into(),
            Some(RejectionReason::SignedOut) => "You are signed out. Sign in and come back to save them.".into(),
            Some(RejectionReason::Access | RejectionReason::Gone) => "This text is no longer available to you.".into(),
            _ => page.read_only_reason().unwrap_or_else(|| "The server cannot accept them right now.".into()),
        }
    }

    fn editor(self) -> Option<Mounted> {
        let mut mounted = None;
        untrack(|| self.mount_point.with_mounted(|editor| mounted = Some(editor.clone())));
        mounted
    }

    /// Passes the unsent changes to `call`.
    fn send(self, call: impl FnOnce(String) + 'static) {
        let Some(editor) = self.editor() else { return };
        spawn_local(async move {
            if let Some(changes) = editor::unsent_changes(&editor).await {
                call(changes);
            }
        });
    }

    /// Removes the changes from this device.
    fn discard(self, saving: RwSignal<Option<SaveState>>, on_done: impl FnOnce() + 'static) {
        let Some(editor) = self.editor() else { return };
        spawn_local(async move {
            editor::discard_unsent(&editor).await;
            // Hides the panel.
            saving.try_set(None);
            on_done();
        });
    }
}

/// The lower part of the unsaved changes panel.
#[component]
pub(crate) fn RecoveryPanel() -> impl IntoView {
    let (ctx, rejected) = (expect_context::<ProposalPageContext>(), expect_context::<RejectedChanges>());
    let why = move || ctx.page.with(|page| rejected.explanation(page));
    move_last_keys(&ctx, rejected);
    let recoverable = rejected.is_recoverable();
    let carries_on = Memo::new(move |_| recoverable && ctx.page.with(ProposalPage::can_move_to_new_proposal));
    let takes_suggestions = Memo::new(move |_| recoverable && ctx.page.with(ProposalPage::can_convert_to_suggestions));
    view! {
        <div class="kept">
            <p>{why}</p>
            <div class="line">
                <Show when=move || carries_on.get()><ProposeButton/></Show>
                <Show when=move || takes_suggestions.get()><SuggestButton/></Show>
                <DiscardButton/>
            </div>
            {recoverable.then(|| view! { <RejectedDiff/> })}
        </div>
    }
    .into_any()
}

/// Adds the keys that were on their way during a merge to the writer's other edits. If that fails, the panel's choices remain.
fn move_last_keys(ctx: &ProposalPageContext, rejected: RejectedChanges) {
    let (page, proposal, saving, follow) = (ctx.page, ctx.margin.proposal, ctx.save_state, use_follow());
    let has_moved = Memo::new(move |_| page.with(|page| page.moved_edits.is_some()));
    Effect::new(move || {
        let Some(changes) = has_moved.get().then(|| rejected.editor()?.last_keys()).flatten() else { return };
        let follow = follow.clone();
        spawn_local(async move {
            if let Ok(moved) = backend::call(MoveLastKeys { proposal, changes }).await
                && has_moved.try_get_untracked().is_some()
            {
                rejected.discard(saving, move || follow(moved));
            }
        });
    });
}

/// The diff between the server's text and the rejected changes.
#[component]
fn RejectedDiff() -> impl IntoView {
    let (ctx, rejected) = (expect_context::<ProposalPageContext>(), expect_context::<RejectedChanges>());
    let proposal = ctx.margin.proposal;
    let compare = Call::<CompareUnsent>::new();
    Effect::new(move |_| rejected.send(move |changes| compare.send(&CompareUnsent { proposal, changes })));
    view! {
        <section class="comparison" aria-label="Your changes">
            {move || match compare.value().get() {
                None => view! { <Skeleton/> }.into_any(),
                Some(Ok(comparison)) => view! { <DiffView comparison view=DiffMode::Source/> }.into_any(),
                Some(Err(error)) => view! { <ErrorView error/> }.into_any(),
            }}
        </section>
    }
}

/// Moves the changes to a new proposal, for users who may write.
#[component]
fn ProposeButton() -> impl IntoView {
    let (ctx, rejected) = (expect_context::<ProposalPageContext>(), expect_context::<RejectedChanges>());
    let proposal = ctx.margin.proposal;
    let propose = Call::<ProposeUnsent>::new();
    Effect::new(move |_| {
        // A successful response means that the changes are on the server's disk.
        if let Some(Ok(RecoveredProposal { number, .. })) = propose.value().get() {
            let design = ctx.page.with_untracked(|page| page.design_number);
            let link = ctx.team.with_value(|team| links::proposal(team, design, number, "write"));
            // A full page load, because this page's state is no longer valid.
            rejected.discard(ctx.save_state, move || hard_navigate(&link));
        }
    });
    let press = move |_| rejected.send(move |changes| propose.send(&ProposeUnsent { proposal, changes }));
    view! {
        <button type="button" class="button primary" disabled=move || propose.pending().get() on:click=press>"Move to a new proposal"</button>
        <CallError of=propose.value()/>
    }
}

/// Turns the changes into suggestions, for users who may comment.
#[component]
fn SuggestButton() -> impl IntoView {
    let (ctx, rejected, toasts) =
        (expect_context::<ProposalPageContext>(), expect_context::<RejectedChanges>(), expect_context::<Toasts>());
    let proposal = ctx.margin.proposal;
    let suggest = Call::<SuggestUnsent>::new();
    Effect::new(move |_| {
        if let Some(Ok(count)) = suggest.value().get() {
            rejected.discard(ctx.save_state, move || {
                let place = if ctx.margin.user.is_reviewer.get_untracked() { " in your unsent review" } else { "" };
                toasts.show(if count == 1 {
                    format!("Your change is now a suggestion{place}.")
                } else {
                    format!("Your changes are now {count} suggestions{place}.")
                });
                ctx.margin.threads.refetch();
                rejected.remount.notify();
            });
        }
    });
    let press = move |_| rejected.send(move |changes| suggest.send(&SuggestUnsent { proposal, changes }));
    view! {
        <button type="button" class="button primary" disabled=move || suggest.pending().get() on:click=press>"Turn into suggestions"</button>
        <CallError of=suggest.value()/>
    }
}

/// Discards the changes after confirmation.
#[component]
fn DiscardButton() -> impl IntoView {
    let (ctx, rejected) = (expect_context::<ProposalPageContext>(), expect_context::<RejectedChanges>());
    let confirming = RwSignal::new(false);
    let discard = move |_| {
        confirming.set(false);
        rejected.discard(ctx.save_state, move || rejected.remount.notify());
    };
    view! {
        <button type="button" class="button danger" on:click=move |_| confirming.set(true)>"Discard my changes…"</button>
        <Dialog open=confirming title="Discard your last changes?">
            <div class="stack">
                <p>"They are only on this device. You cannot undo this."</p>
                <div class="actions">
                    <button type="button" class="button" on:click=move |_| confirming.set(false)>"Keep them"</button>
                    <button type="button" class="button danger primary" on:click=discard>"Discard them"</button>
                </div>
            </div>
        </Dialog>
    }
}
