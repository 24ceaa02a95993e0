//! The card for writing a new thread.

use api::suggestions::SuggestReplacement;
use api::threads::StartThread;
use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::thread::{Kind, NewThread, ThreadTarget};

use super::replacement::ReplacementField;
use super::state::MarginState;
use super::stored_draft;
use crate::components::forms::field_draft::on_stored_draft;
use crate::components::threads::card::COMMENT_KINDS;
use crate::components::threads::lazy;
use crate::components::ui::focus::focus_first;
use crate::components::ui::keys::submit_on_enter;
use crate::components::{Call, CallError, LazyView, Toasts, kind_name};
use crate::editor;

/// Shown while there is a draft, which survives a failed request.
#[component]
pub fn Composer(
    /// Set on pages that list no threads, where a toast says where to find the comment.
    #[prop(optional)]
    elsewhere: bool,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let toasts = expect_context::<Toasts>();
    let (start, suggest) = (Call::<StartThread>::new(), Call::<SuggestReplacement>::new());
    let awaited = RwSignal::new(None);
    // If the chunk fails to load, the draft stays stored for the next page.
    on_stored_draft(
        stored_draft::draft_key(&margin),
        Box::new(move |stored| spawn_local(async move { drop(lazy::restore_composer(margin, stored).await) })),
    );
    for answer in [start.value(), suggest.value()] {
        Effect::new(move |_| {
            if let Some(Ok(id)) = answer.get() {
                stored_draft::discard(&margin);
                margin.draft_body.set(String::new());
                margin.threads.refetch();
                if elsewhere {
                    toasts.show("Comment added. See it in the Read tab.");
                } else {
                    awaited.set(Some(id));
                }
            }
        });
    }
    // Moves the focus to the new thread once it arrives.
    Effect::new(move |_| {
        let is_listed = |id: &ThreadId| margin.threads.with(|threads| threads.iter().any(|thread| thread.id == *id));
        if let Some(id) = awaited.get().filter(is_listed) {
            awaited.set(None);
            // Shows the thread whatever the current filter is.
            margin.show_card(id);
            editor::focus_in_place(&format!("thread-{id}"));
        }
    });
    view! {
        <Show when=move || margin.draft.with(Option::is_some)>
            <LazyView view=move || lazy::composer(start, suggest)/>
        </Show>
    }
    .into_any()
}

#[component]
pub fn ComposerForm(start: Call<StartThread>, suggest: Call<SuggestReplacement>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (text_input, replacement) = (NodeRef::<Textarea>::new(), RwSignal::new(None));
    let replaced =
        Memo::new(move |_| margin.draft.get().and_then(|draft| draft.on).filter(|_| margin.draft_kind.get() == Kind::Suggestion));
    let suggests = move || replaced.with(Option::is_some);
    let busy = move || start.pending().get() || suggest.pending().get();
    Effect::new(move |_| stored_draft::store(&margin));
    // A form that was just loaded is not in the document until the next frame.
    text_input.on_load(|text_input| request_animation_frame(move || drop(text_input.focus())));
    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let Some(draft) = margin.draft.get_untracked().filter(|_| !untrack(busy)) else { return };
        let (place, quote) = draft.on.map_or((ThreadTarget::Whole, String::new()), |on| (on.place, on.quote));
        let (kind, body) = (margin.draft_kind.get_untracked(), margin.draft_body.get_untracked());
        let draft = event.submitter().is_some_and(|button| button.has_attribute("data-draft"));
        let thread = NewThread { proposal: margin.proposal, place, quote, kind, body, draft };
        if kind != Kind::Suggestion {
            start.send(&StartThread { thread });
        } else if let Some((original, replacement)) = replacement.get_untracked() {
            suggest.send(&SuggestReplacement { thread, original, replacement });
        }
    };
    let quote = move || margin.draft.with(|draft| draft.as_ref().and_then(|draft| draft.on.as_ref()).map(|on| on.quote.clone()));
    view! {
        <form class="thread composer thread-form" id="new-thread" aria-label="New thread" data-active="true" on:submit=submit>
            {move || quote().map(|quote| view! { <blockquote class="quote">{quote}</blockquote> })}
            {move || replaced.get().map_or_else(|| view! { <KindChips/> }.into_any(), |on| view! { <ReplacementField on replacement/> }.into_any())}
            <textarea
                class="input"
                aria-label="Your comment"
                placeholder=move || if suggests() { "Why? (optional)" } else { "Comment in Markdown" }
                required=move || !suggests()
                node_ref=text_input
                prop:value=margin.draft_body
                on:input=move |event| margin.draft_body.set(event_target_value(&event))
                on:keydown=submit_on_enter
            ></textarea>
            <CallError of=start.value()/>
            <CallError of=suggest.value()/>
            <ComposerButtons verb=Signal::derive(move || if suggests() { "Suggest" } else { "Comment" }) busy=Signal::derive(busy)/>
        </form>
    }
    .into_any()
}

#[component]
fn ComposerButtons(verb: Signal<&'static str>, busy: Signal<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let cancel = move |_| {
        stored_draft::discard(&margin);
        // Returns the focus to the button that opened the composer.
        focus_first(".comment-button, #threads .whole, .keep-exhibit");
    };
    view! {
        <div class="line">
            <button class="button primary compact" disabled=busy>{verb} {move || margin.in_review.get().then_some(" now")}</button>
            <Show when=move || margin.in_review.get()>
                <button class="button compact" data-draft="true" title="Only you see it until you submit your review" disabled=busy>
                    "Add to my review"
                </button>
            </Show>
            <button type="button" class="button quiet compact" on:click=cancel>"Cancel"</button>
        </div>
    }
    .into_any()
}

#[component]
fn KindChips() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let choice = move |kind: Kind| {
        view! {
            <label class="chip kind-choice">
                <input
                    type="radio"
                    class="aside"
                    name="kind"
                    value=kind.as_str()
                    prop:checked=move || margin.draft_kind.get() == kind
                    on:change=move |_| margin.draft_kind.set(kind)
               />
                {kind_name(kind)}
            </label>
        }
    };
    view! {
        <fieldset class="chips">
            <legend class="aside">"Kind of comment"</legend>
            {COMMENT_KINDS.map(choice).collect_view()}
        </fieldset>
    }
    .into_any()
}
