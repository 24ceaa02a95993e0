//! A thread's card: the quoted passage, the comments and the actions.

mod actions;
mod comment;
mod edit_history;
mod head;
mod kind;
mod reactions;
mod reply;
mod suggestion;

use leptos::prelude::*;
use model::revision::ComparisonSide;
use model::thread::{Anchor, Thread};

pub(super) use self::actions::CardActions;
use self::comment::CommentView;
pub(super) use self::comment::EditForm;
pub(super) use self::edit_history::EditHistoryDialog;
use self::head::ThreadHead;
pub(super) use self::kind::KindPicker;
pub use self::kind::{COMMENT_KINDS, kind_class, kind_name};
pub(super) use self::reactions::ReactionList;
pub(super) use self::reply::ReplyBox;
pub(super) use self::suggestion::SuggestionView;
use super::lazy;
use super::margin::{MarginState, is_lost};
use crate::components::{LazyView, use_hydrated};

/// A card in the margin. It stays mounted when its thread changes, so that a half-written reply is not lost.
#[component]
pub fn ThreadCard(
    /// The thread's initial value.
    first: Thread,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = first.id;
    let name = format!("{} by {}", kind_name(first.kind), first.started_by().map_or("", |by| by.name.as_str()));
    let thread = Memo::new(move |before: Option<&Thread>| {
        let now = margin.threads.with(|all| all.iter().find(|thread| thread.id == id).map(|thread| margin.placed(thread)));
        now.or_else(|| before.cloned()).unwrap_or_else(|| first.clone())
    });
    let active = move || margin.active.get() == Some(id);
    let may_reply = move || margin.has_controls.get() && margin.may_discuss.get() && !thread.with(|thread| thread.draft);
    let comments = move || thread.get().comments;
    view! {
        <article
            class="thread"
            id=format!("thread-{id}")
            aria-label=name
            tabindex="-1"
            data-kind=move || thread.with(|thread| thread.kind.as_str())
            data-draft=move || thread.with(|thread| thread.draft).to_string()
            data-resolved=move || thread.with(|thread| thread.resolved.is_some()).to_string()
            data-active=move || active().to_string()
            data-hovered=move || (margin.hovered.get() == Some(id)).to_string()
            on:mouseenter=move |_| margin.hovered.set(Some(id))
            on:mouseleave=move |_| margin.hovered.set(None)
            on:focusin=move |_| margin.active.set(Some(id))
            on:click=move |_| margin.active.set(Some(id))
        >
            <ThreadHead thread/>
            <ThreadQuote thread/>
            <LazySuggestion thread/>
            <ol class="thread-comments">
                <For each=comments key=|comment| comment.id let(comment)>
                    <CommentView comment thread/>
                </For>
            </ol>
            <Show when=may_reply><LazyView view=move || lazy::reply(thread)/></Show>
            <LazyCardActions thread/>
        </article>
    }
    .into_any()
}

/// The suggested change, loaded after hydration because few threads have one.
#[component]
fn LazySuggestion(thread: Memo<Thread>) -> impl IntoView {
    let (ready, suggests) = (use_hydrated(), Memo::new(move |_| thread.with(|thread| thread.suggestion.is_some())));
    view! { <Show when=move || ready.get() && suggests.get()><LazyView view=move || lazy::suggestion(thread)/></Show> }.into_any()
}

/// The card's actions, shown if it is the user's turn or once the card is active. They come last, so that they do not move a button that
/// the user is about to click.
#[component]
fn LazyCardActions(thread: Memo<Thread>) -> impl IntoView {
    let (margin, ready) = (expect_context::<MarginState>(), use_hydrated());
    let wanted = Memo::new(move |before| {
        let needs_me = |thread: &Thread| thread.has_drafts() || thread.yours || thread.point_state(margin.round.get()).is_pending();
        before == Some(&true) || thread.with(|thread| needs_me(thread) || margin.active.get() == Some(thread.id))
    });
    let shown = move || ready.get() && margin.may_discuss.get() && wanted.get();
    view! { <Show when=shown><LazyView view=move || lazy::card_actions(thread)/></Show> }.into_any()
}

/// The passage as it was when the thread started. Clicking it scrolls the text to its current position.
#[component]
fn ThreadQuote(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let note = move || {
        // The anchor's "changed" speaks of the live text.
        let is_live = margin.shown.get().to == ComparisonSide::Live;
        thread.with(|thread| match &thread.anchor {
            anchor if is_lost(anchor) => Some(if is_live { "no longer in the text" } else { "not in this text" }),
            Anchor::At { changed: true, .. } if is_live => Some("text changed since"),
            _ => None,
        })
    };
    move || {
        let Thread { id, quote, anchor, revision, suggestion, .. } = thread.get();
        let revision = revision.filter(|_| !is_lost(&anchor));
        (!quote.is_empty() && suggestion.is_none()).then(|| {
            view! {
                <button
                    type="button"
                    class="thread-quote"
                    aria-label=format!("Show in the text: {quote}")
                    disabled=!matches!(anchor, Anchor::At { .. })
                    on:click=move |_| margin.scroll_target.set(Some(id))
                >
                    <span class="quote">{quote.clone()}</span>
                </button>
                {note().map(|note| view! { <p class="thread-note">{note}{revision.map(|number| format!(" revision {number}"))}</p> })}
            }
        })
    }
}
