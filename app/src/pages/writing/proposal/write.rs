//! The live text in the collaborative editor.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::bridge::events::TextEvent;
use model::proposal::ProposalPage;
use model::proposal::mode::EditorMode;
use model::revision::ComparisonSide;
use model::save_state::{SaveState, SaveStatus};
use model::selection::ShownTexts;
use model::suggestion::{Suggestion, SuggestionState};

use super::author_notice::AuthorNotice;
use super::context::ProposalPageContext;
use super::options::editor_options;
use super::unsaved::UnsavedChanges;
use crate::components::{MountPoint, ThreadedText};
use crate::editor;

#[component]
pub(super) fn WriteView() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (mount_point, container) = (MountPoint::beside(&ctx.margin, ThreadedText::LIVE), NodeRef::<Div>::new());
    let mode = Memo::new(move |_| ctx.editor_mode());
    let warned = Memo::new(move |_| mode.get() == EditorMode::Reading && ctx.margin.user.must_choose.get());
    let remount = Trigger::new();
    let opening = untrack(|| editor_options(&ctx));
    Effect::new(move |_| {
        remount.track();
        if let Some(container) = container.get() {
            let options = untrack(|| editor_options(&ctx));
            mount_point.mount(|on_event| editor::mount_editor(&container, &options, on_event), editor_event_handler());
        }
    });
    Effect::new(move |_| {
        if let Some(presence) = ctx.presence.get() {
            mount_point.with_mounted(|editor| editor.show_people(&presence));
        }
    });
    Effect::new(move |_| mount_point.with_mounted(|editor| editor.set_mode(mode.get().as_str())));
    Effect::watch(
        move || warned.get(),
        move |warned, _, _| {
            mount_point.with_mounted(|editor| {
                if !warned {
                    editor.focus();
                }
            });
        },
        false,
    );
    Effect::new(move |_| mount_point.with_mounted(|editor| editor.set_source(ctx.shows_source.get())));
    Effect::new(move || {
        ctx.margin.changes.count.set(0);
        spawn_local(ctx.margin.position.carry_to(ComparisonSide::Live));
    });
    view! {
        <Show when=move || warned.get()><AuthorNotice/></Show>
        <UnsavedChanges mount_point remount/>
        <Show when=move || mode.get() == EditorMode::Suggesting && ctx.margin.user.is_reviewer.get()><PrivateSuggestionsNote/></Show>
        <NoOfflineCopyNotice/>
        <article
            class="desk-text"
            aria-label="Text"
            data-rail=""
            data-may-comment=ctx.margin.user.may_discuss
            data-may-suggest=move || ctx.page.with(ProposalPage::can_suggest)
        >
            // Owned by the editor, so nothing here re-renders it. On a server-rendered page the editor mounts before hydration.
            <div class="editor-place" node_ref=container data-options=opening></div>
        </article>
        // Raw HTML, because browsers with scripts do not parse `<noscript>` and hydration must not enter it.
        <noscript inner_html=r#"<p class="notice">Writing needs JavaScript. Reading works without it.</p>"#></noscript>
    }
    .into_any()
}

/// Tells a reviewer who sees what they type. Typing on a posted suggestion is like editing a posted comment.
#[component]
fn PrivateSuggestionsNote() -> impl IntoView {
    let threads = expect_context::<ProposalPageContext>().margin.threads;
    let is_own_and_open = |suggestion: &Suggestion| suggestion.mine && suggestion.state == SuggestionState::Open;
    let words = move || {
        if threads.with(|all| all.iter().any(|thread| !thread.draft && thread.suggestion.as_ref().is_some_and(is_own_and_open))) {
            "New suggestions wait for your review. Changes to posted ones show at once."
        } else {
            "Only you see your suggestions until you finish your review."
        }
    };
    view! { <p class="private-suggestions">{words}</p> }
}

/// Warns while pending changes exist only in this page because no offline copy is allowed.
#[component]
fn NoOfflineCopyNotice() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let offline_copies = ctx.membership().is_some_and(|team| team.device_copies);
    let is_waiting = |saving: &SaveState| saving.pending > 0 && saving.status != SaveStatus::Saving;
    let restricted = move || ctx.page.with(|page| page.restricted);
    let only_in_page = move || (!offline_copies || restricted()) && ctx.save_state.with(|saving| saving.as_ref().is_some_and(is_waiting));
    view! {
        <Show when=only_in_page>
            <p class="no-copy muted small">
                {if offline_copies { "Restricted designs have no offline copies." } else { "This team does not allow offline copies." }}
            </p>
        </Show>
    }
}

/// Returns the handler that passes the editor's events to the margin and the status line.
fn editor_event_handler() -> impl Fn(TextEvent) + 'static {
    let ctx = expect_context::<ProposalPageContext>();
    move |event| {
        let Some(event) = ctx.margin.apply_event(event, ShownTexts::default()) else { return };
        if let Some(saving) = event.save_state() {
            ctx.save_state.set(Some(saving));
        }
        if let TextEvent::FirstEdit {} = event {
            ctx.on_edit();
        }
    }
}
