//! A suggestion's changes, and the buttons that accept or reject it.

use api::suggestions::{AcceptSuggestion, MoveSuggestionToDrafts, RejectSuggestion};
use leptos::prelude::*;
use model::invisible::spell_out;
use model::suggestion::{Suggestion, SuggestionState};
use model::thread::{Anchor, Thread};

use super::actions::{advance, key_if_active};
use super::state::Card;
use crate::components::threads::margin::MarginState;
use crate::components::{Avatar, Call, CallError, CallForm, FieldDraft, suggested_edits, via_token};

/// The part of the card above its comments.
#[component]
pub fn SuggestionView(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let suggestion = Memo::new(move |_| thread.with(|thread| thread.suggestion.clone()));
    let fits = move || suggestion.with(|suggestion| suggestion.as_ref().is_some_and(Suggestion::still_applies));
    let note = move || suggestion.with(|suggestion| suggestion.as_ref().map(status_suffix));
    let by = suggestion.get_untracked().map(|Suggestion { by, mine, .. }| {
        view! { <Avatar person=by.clone() size="small"/> <strong>{if mine { "You".to_owned() } else { by.name }}</strong> {via_token(by.via)} }
    });
    let edits = move || suggestion.with(|suggestion| suggestion.as_ref().map(|suggestion| suggested_edits(&suggestion.edits)));
    let card = expect_context::<Card>();
    let sentence = Memo::new(move |_| card.read().diff.clone());
    let show = move |_| margin.show_passage(thread.with_untracked(|thread| thread.id));
    view! {
        <div class="suggestion-part">
            <div class="comment-head">
                {by} <span class="muted">{note}</span>
                <Show when=move || thread.with(|thread| thread.draft)><span class="comment-when draft">"Not sent"</span></Show>
            </div>
            <button type="button" class="thread-quote" title="Show in the text" disabled=move || !fits() on:click=show>
                {move || thread.read().part.as_deref().map(|part| view! { <span class="suggested-edit part-name">{spell_out(part)}</span> })}
                {edits}
            </button>
            {move || sentence.get().map(|html| view! { <div class="excerpt point-diff" role="group" aria-label="The text now" inner_html=html></div> })}
        </div>
        <SuggestionActions thread suggestion fits=Signal::derive(fits)/>
    }
    .into_any()
}

/// Returns the text that follows the author's name.
fn status_suffix(suggestion: &Suggestion) -> &'static str {
    match suggestion.state {
        SuggestionState::Open if suggestion.still_applies() => " suggested this",
        SuggestionState::Open if suggestion.edits.iter().all(|edit| edit.anchor == Anchor::Detached) => {
            " suggested this. The passage is no longer in the text."
        }
        SuggestionState::Open => " suggested this. The text there has changed since.",
        SuggestionState::Accepted => " suggested this; it was accepted",
        SuggestionState::Rejected => " suggested this; it was rejected",
        SuggestionState::Withdrawn => " withdrew this",
    }
}

#[component]
fn SuggestionActions(thread: Memo<Thread>, suggestion: Memo<Option<Suggestion>>, fits: Signal<bool>) -> impl IntoView {
    let (margin, card) = (expect_context::<MarginState>(), expect_context::<Card>());
    let (accept, reject, keep) = (Call::<AcceptSuggestion>::new(), Call::<RejectSuggestion>::new(), Call::<MoveSuggestionToDrafts>::new());
    let thread_id = thread.with_untracked(|thread| thread.id);
    let reason = FieldDraft::new(format!("answer {thread_id}"), String::new());
    Effect::new(move |_| {
        let is_accepted = matches!(accept.value().get(), Some(Ok(())));
        if is_accepted || matches!(reject.value().get(), Some(Ok(()))) {
            reason.discard();
        }
        if is_accepted {
            margin.suggestion_accepted.notify();
        }
        if (is_accepted || matches!(reject.value().get(), Some(Ok(())))) && margin.shape.as_list.get_untracked() {
            advance(&margin, thread_id);
        }
    });
    for answer in [accept.value(), reject.value(), keep.value()] {
        Effect::new(move |_| {
            // Refetches after an error too, which means that the card is out of date.
            if answer.get().is_some() {
                margin.threads.refetch();
            }
        });
    }
    let id = move || thread_id.to_string();
    let is = move |part: fn(&Suggestion) -> bool| suggestion.with(|suggestion| suggestion.as_ref().is_some_and(part));
    let open = move || is(|suggestion| suggestion.state == SuggestionState::Open);
    let mine = move || is(|suggestion| suggestion.mine);
    let edition = move || suggestion.with(|suggestion| suggestion.as_ref().map_or(0, |suggestion| suggestion.edition)).to_string();
    let busy = move || accept.pending().get() || reject.pending().get() || keep.pending().get();
    // A draft suggestion is published or discarded like any other draft.
    let is_published = move || thread.with(|thread| !thread.draft);
    let is_fresh = move || thread.with(|thread| thread.comments.is_empty() && thread.in_review.is_none());
    view! {
        <Show when=move || open() && is_published() && (card.read().user.may_write || mine())>
            <Show when=move || !mine() && card.read().is_active>
                <input
                    class="input"
                    aria-label="Reason for rejecting"
                    placeholder="Reason, if you reject it"
                    prop:value=reason.text
                    on:input=move |event| reason.on_input(event)
                />
            </Show>
            <div class="line suggestion-buttons">
                <Show when=move || card.read().user.may_write>
                    <CallForm to=accept>
                        <input type="hidden" name="thread" value=id/>
                        <input type="hidden" name="edition" value=edition/>
                        <AcceptButton disabled=Signal::derive(move || busy() || !fits.get())/>
                    </CallForm>
                </Show>
                <CallForm to=reject>
                    <input type="hidden" name="thread" value=id/>
                    <input type="hidden" name="edition" value=edition/>
                    <input type="hidden" name="reason" value=reason.text/>
                    <button class="button compact" disabled=busy>{move || if mine() { "Withdraw" } else { "Reject" }}</button>
                </CallForm>
                <Show when=move || mine() && is_fresh() && card.read().user.is_reviewer>
                    <CallForm to=keep>
                        <input type="hidden" name="thread" value=id/>
                        <button class="button compact" title="Only you see it until you finish your review" disabled=busy>
                            "Add to my review"
                        </button>
                    </CallForm>
                </Show>
            </div>
        </Show>
        <CallError of=accept.value()/>
        <CallError of=reject.value()/>
        <CallError of=keep.value()/>
    }
    .into_any()
}

/// Without scripts nobody could be asked to become an author, so the button then submits only for an author.
#[component]
fn AcceptButton(disabled: Signal<bool>) -> impl IntoView {
    let (user, card) = (expect_context::<MarginState>().user, expect_context::<Card>());
    let (kind, ask) =
        (move || if card.read().user.must_choose { "button" } else { "submit" }, move |event| _ = user.agrees_to_write(&event));
    view! { <button type=kind class="button soft compact" data-key=key_if_active("e") disabled=disabled on:click=ask>"Accept"</button> }
}
