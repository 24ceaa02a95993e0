//! A thread's card: the comments, the passage and the actions.

mod actions;
mod assign;
mod attach;
mod comment;
mod dismiss;
mod edit_history;
mod kind;
mod line;
mod passage;
mod picker;
mod reactions;
mod reply;
mod state;
mod suggestion;
mod tools;

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use leptos::web_sys::Element;
use model::thread::{Kind, Outcome, Thread};

use self::actions::CardActions;
pub use self::actions::DisagreeForm;
use self::attach::AttachHere;
use self::comment::CommentView;
pub use self::kind::{kind_choice, kind_name};
use self::line::PointLine;
pub use self::line::{KindTag, first_words, plain_words};
use self::passage::CarriedChanges;
use self::reply::note_reply;
use self::state::Card;
pub use self::state::{CardSource, CardState};
use self::suggestion::SuggestionView;
use self::tools::CardTools;
use super::margin::MarginState;
use super::outbox::FailedActs;
use crate::components::override_note;

/// A card in the rail. It stays mounted when its thread changes, so that a half-written reply is not lost.
#[component]
pub fn ThreadCard(card: Card) -> impl IntoView {
    let (margin, first) = (expect_context::<MarginState>(), card.read_untracked().thread.clone());
    provide_context(card);
    let (id, suggests, is_note) = (first.id, first.suggestion.is_some(), first.is_note());
    let name = format!("{} by {}", kind_name(first.kind), first.started_by().map_or("", |by| by.name.as_str()));
    let (thread, state) = (Memo::new(move |_| Thread::clone(&card.read().thread)), Memo::new(move |_| card.read().point));
    let (is_active, is_folded) = (Memo::new(move |_| card.read().is_active), Memo::new(move |_| card.read().is_folded));
    // A folded card opens on the click, so that nothing moves under the pointer before.
    let activate = move || {
        if !is_active.get_untracked() && !is_folded.get_untracked() {
            margin.active.set(Some(id));
        }
    };
    let on_click = move |event: MouseEvent| {
        if is_on_control(&event) || untrack(|| margin.is_beside()) { activate() } else { margin.go_to_thread(id) }
    };
    view! {
        <article
            class="thread"
            id=format!("thread-{id}")
            aria-label=name
            aria-busy=move || card.read().is_unconfirmed.then_some("true")
            tabindex="-1"
            data-kind=move || thread.with(|thread| thread.kind.as_str())
            data-draft=move || thread.with(|thread| thread.draft).to_string()
            data-resolved=move || thread.with(|thread| thread.resolved.is_some()).to_string()
            data-active=move || is_active.get().to_string()
            data-folded=is_folded
            on:focusin=move |_| activate()
            on:click=on_click
        >
            <Show when=move || is_folded.get()><PointLine thread state/></Show>
            {suggests.then(|| view! { <SuggestionView thread/> })}
            <ol class="thread-comments">
                <For each=move || thread.get().comments key=|comment| (comment.id, comment.is_provisional, comment.outcome.is_some()) let(comment)>
                    <CommentView comment thread/>
                </For>
            </ol>
            <CarriedChanges thread/>
            {move || card.read().status.clone().map(|(class, text)| view! { <p class=class>{text}</p> })}
            {move || thread.with(is_agreed_but_blocking).then(|| view! { <p class="thread-status">"Settled, but still blocking until it is resolved"</p> })}
            {move || thread.read().dismissed.clone().map(|dismissal| override_note("Dismissed".into(), dismissal, false))}
            <Show when=move || card.read().failed_acts != 0><FailedActs thread=id/></Show>
            <AttachHere thread/>
            <Show when=move || card.read().user.may_discuss>
                <CardActions thread state is_active/>
                {if is_note { note_reply(thread) } else { view! { <CardTools thread state is_active/> }.into_any() }}
            </Show>
        </article>
    }
    .into_any()
}

fn is_on_control(event: &MouseEvent) -> bool {
    matches!(event_target::<Element>(event).closest("a, button, input, label, select, summary, textarea, dialog"), Ok(Some(_)))
}

fn is_agreed_but_blocking(thread: &Thread) -> bool {
    let is_agreed = thread.meeting_outcome().is_some_and(|comment| comment.outcome == Some(Outcome::Agreed));
    is_agreed && thread.kind == Kind::Blocking && thread.resolved.is_none() && thread.dismissed.is_none()
}
