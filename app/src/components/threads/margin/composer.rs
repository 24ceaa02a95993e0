//! The card for writing a new thread.

use api::suggestions::SuggestReplacement;
use leptos::ev::KeyboardEvent;
use leptos::html::Textarea;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::outgoing::Act;
use model::selection::Selection;
use model::thread::{Kind, NewThread};

use super::replacement::{ReplacementField, send_suggestion};
use super::state::MarginState;
use super::stored_draft;
use crate::components::forms::field::has_words;
use crate::components::forms::field_draft::on_stored_draft;
use crate::components::ui::focus::{focus_field, focus_first};
use crate::components::ui::keys::submit_on_enter;
use crate::components::{Call, CallError, CommentField, Toasts, comment_words, field_text, kind_choice, lacks_picture};
use crate::editor;

/// Shown while there is a draft. A suggestion stays until the server has worked out its edits.
#[component]
pub fn Composer() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let suggest = Call::<SuggestReplacement>::new();
    let awaited = RwSignal::new(None);
    on_stored_draft(stored_draft::draft_key(&margin), Box::new(move |stored| stored_draft::restore(&margin, &stored)));
    Effect::new(move |_| {
        if let Some(Ok(id)) = suggest.value().get() {
            // The focus waits here for the new card, or it would go to the first and scroll there.
            editor::focus_in_place("threads");
            stored_draft::discard(&margin);
            margin.threads.refetch();
            awaited.set(Some(id));
        }
    });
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
        <Show when=move || margin.composer.draft.with(Option::is_some)>
            <ComposerForm suggest/>
        </Show>
    }
    .into_any()
}

#[component]
fn ComposerForm(suggest: Call<SuggestReplacement>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let (text_input, replacement) = (NodeRef::<Textarea>::new(), margin.composer.replacement);
    let replaced = Memo::new(move |_| {
        margin.composer.draft.get().and_then(|draft| draft.on).filter(|_| margin.composer.kind.get() == Kind::Suggestion)
    });
    let suggests = move || replaced.with(Option::is_some);
    let busy = move || suggest.pending().get();
    Effect::new(move |_| stored_draft::store(&margin));
    // Also when the form moves on to another passage.
    Effect::new(move || {
        if text_input.get().is_some() && margin.composer.draft.with(Option::is_some) {
            focus_field(text_input);
        }
    });
    let submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let Some(draft) = margin.composer.draft.get_untracked().filter(|_| !untrack(busy)) else { return };
        let on = draft.on;
        let (kind, body) = (margin.composer.kind.get_untracked(), margin.composer.body.get_untracked());
        let draft = margin.user.is_reviewer.get_untracked() && !event.submitter().is_some_and(|button| button.has_attribute("data-now"));
        if kind == Kind::Suggestion {
            let (Some(replacement), Some(Selection { place, quote, .. })) = (replacement.get_untracked(), on) else { return };
            send_suggestion(suggest, NewThread { proposal: margin.proposal, place, quote, kind, body, draft }, replacement, toasts);
        } else if has_words(text_input) {
            margin.post(Act::Start { on, kind, draft }, body, toasts);
            stored_draft::discard(&margin);
        }
    };
    let quote = move || margin.composer.draft.with(|draft| draft.as_ref().and_then(|draft| draft.on.as_ref()).map(|on| on.quote.clone()));
    view! {
        <form
            class="thread composer thread-form"
            id="new-thread"
            aria-label="New comment"
            // Safari gives no focus to a clicked button, so the form takes it and still gets the keys.
            tabindex="-1"
            data-active="true"
            data-whole=move || margin.composer.draft.with(|draft| draft.as_ref().is_some_and(|draft| draft.on.is_none()))
            data-replaced=move || margin.has_typed_replacement()
            on:submit=submit
            on:focusin=move |_| margin.active.set(None)
            on:keydown=move |event| {
                cancel_if_empty(&margin, &event);
                submit_on_enter(event);
            }
        >
            {move || quote().map(|quote| view! { <blockquote class="quote">{quote}</blockquote> })}
            {move || replaced.get().map(|on| view! { <ReplacementField on replacement/> })}
            <BodyField text=margin.composer.body text_input is_reason=Signal::derive(suggests)/>
            <Show when=move || !suggests()><KindToggles/></Show>
            <CallError of=suggest.value()/>
            <ComposerButtons verb=Signal::derive(move || if suggests() { "Suggest" } else { "Comment" }) busy=Signal::derive(busy)/>
        </form>
    }
    .into_any()
}

/// The comment, or else the reason for a suggestion.
#[component]
fn BodyField(text: RwSignal<String>, text_input: NodeRef<Textarea>, is_reason: Signal<bool>) -> impl IntoView {
    view! {
        <CommentField text>
            <textarea
                class="input"
                aria-label="Your comment"
                data-comment=""
                placeholder=move || if is_reason.get() { "Why? (optional)" } else { "Write a comment" }
                required=move || !is_reason.get() && lacks_picture(text)
                node_ref=text_input
                prop:value=move || comment_words(text)
                on:input=move |event| text.set(field_text(&event))
            ></textarea>
        </CommentField>
    }
    .into_any()
}

/// Closes the composer. The text takes the focus back if the composer came from there.
fn cancel(margin: &MarginState) {
    stored_draft::discard(margin);
    focus_first(".cm-content:focus, .diagram-parts:focus, .comment-button, #threads .whole");
}

/// Escape never throws words away.
fn cancel_if_empty(margin: &MarginState, event: &KeyboardEvent) {
    if event.key() == "Escape" && !untrack(|| margin.has_typed_replacement()) && margin.composer.body.with_untracked(String::is_empty) {
        cancel(margin);
    }
}

#[component]
fn ComposerButtons(verb: Signal<&'static str>, busy: Signal<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    view! {
        <div class="line">
            <button class="button soft compact" disabled=busy>{move || if margin.user.is_reviewer.get() { "Add to my review" } else { verb.get() }}</button>
            <Show when=move || margin.user.is_reviewer.get()>
                <button class="button quiet compact" data-now="true" title="Everyone sees it before you finish your review" disabled=busy>
                    "Post now"
                </button>
            </Show>
            <button type="button" class="button quiet compact" on:click=move |_| cancel(&margin)>"Cancel"</button>
        </div>
    }
    .into_any()
}

/// A comment starts plain, and is stored as a question then.
#[component]
fn KindToggles() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let toggle = move |kind: Kind| {
        let press = move |_| margin.composer.kind.update(|now| *now = if *now == kind { Kind::Question } else { kind });
        view! {
            <button type="button" class="chip kind-choice" aria-pressed=move || (margin.composer.kind.get() == kind).to_string() on:click=press>
                {kind_choice(kind)}
            </button>
        }
    };
    view! { <div class="chips" role="group" aria-label="Mark as">{[Kind::Blocking, Kind::Nit, Kind::Praise].map(toggle).collect_view()}</div> }
        .into_any()
}
