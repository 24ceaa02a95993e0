//! A passage's card beside the accepted text: its history, and what a reader can do there.

use api::threads::{Reply, ResolveThread};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::sentence::{strip_tags, truncate_quote};
use model::why::{EntryKind, EntryThread, HistoryEntry, PassageHistory};

use super::Margin;
use super::question::{AskForm, QuestionField};
use crate::components::{Call, CallError, CallForm, FieldDraft, PassageTimeline, SubmitButton, Toasts};
use crate::editor;
use crate::pages::library::design::answer_dialog::answer_button;
use crate::pages::signing_in::auth::on_success;

/// Enough to recognise what is answered.
const MAX_ASKED_CHARS: usize = 240;

/// The card's open form. It has one at most.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Question,
    Reply(ThreadId),
}

/// What the parts of a card share.
#[derive(Clone, Copy)]
struct Card {
    margin: Margin,
    id: ThreadId,
    form: RwSignal<Option<Form>>,
}

impl Card {
    fn close_form(self) {
        editor::focus_in_place(&format!("thread-{}", self.id));
        self.form.set(None);
    }
}

#[component]
pub(super) fn PassageCard(margin: Margin, first: PassageHistory, shown: Memo<Option<PassageHistory>>) -> impl IntoView {
    let (id, is_placed) = (first.mark.id, first.mark.place.is_some());
    let history = Memo::new(move |_| shown.get().filter(|history| history.mark.id == id).unwrap_or_else(|| first.clone()));
    let (card, design) = (Card { margin, id, form: RwSignal::new(None) }, StoredValue::new((margin.team.get_value(), margin.number)));
    Effect::new(move || editor::focus_in_place(&format!("thread-{id}")));
    let close = Callback::new(move |()| {
        editor::focus_in_place(&format!("why-{id}"));
        margin.opened.set(None);
    });
    let actions = Callback::new(move |entry: Memo<HistoryEntry>| thread_actions(card, entry));
    view! {
        <section
            class="debate"
            class:unplaced=!is_placed
            id=format!("thread-{id}")
            aria-label="Why?"
            tabindex="-1"
            style=("--top", move || format!("{}px", margin.tops.with(|tops| tops.get(&id).copied().unwrap_or_default())))
            on:keydown=move |event: KeyboardEvent| if event.key() == "Escape" { close.run(()); }
        >
            <PassageTimeline history design close actions/>
            {margin.may_ask.then(|| passage_actions(card, history, is_placed))}
        </section>
    }
    .into_any()
}

/// A question is a new thread on today's words, because an old one may be about words that are gone.
fn passage_actions(card: Card, history: Memo<PassageHistory>, is_placed: bool) -> AnyView {
    let (margin, toasts) = (card.margin, use_context::<Toasts>());
    let place = move || history.with_untracked(|history| history.mark.place.unwrap_or_default());
    let buttons = move || {
        view! {
            <div class="line">
                <button type="button" class="button compact" on:click=move |_| card.form.set(Some(Form::Question))>"Ask"</button>
                {move || (margin.proposing.allowed.get() && is_placed).then(|| view! {
                    <button type="button" class="button compact" on:click=move |_| margin.proposing.start(Some(place().0))>"Propose a change here"</button>
                })}
            </div>
        }
    };
    let form = move || {
        let (from, to) = place();
        let done = Callback::new(move |thread: Option<ThreadId>| {
            card.close_form();
            // The question goes to the top of the card, which may be scrolled away.
            if let Some(toasts) = toasts.filter(|_| thread.is_some()) {
                toasts.show("Your question was sent.");
            }
            // A deleted passage has no words to ask about, so the question is about the whole text and has a card of its own.
            if let Some(thread) = thread.filter(|_| from == to) {
                margin.open(thread);
            }
        });
        let range = if from == to { (0, 0) } else { (from, to) };
        view! { <AskForm margin range done/> }
    };
    view! { <Show when=move || card.form.get() == Some(Form::Question) fallback=buttons>{form()}</Show> }.into_any()
}

fn thread_actions(card: Card, entry: Memo<HistoryEntry>) -> AnyView {
    let thread = entry.with_untracked(|entry| entry.thread.as_ref().filter(|_| entry.kind != EntryKind::Settled).map(|thread| thread.id));
    let Some(thread) = thread.filter(|_| card.margin.may_ask) else { return ().into_any() };
    let resolve = Call::<ResolveThread>::new();
    on_success(resolve.value().into(), move |()| {
        card.margin.refetch();
        card.close_form();
    });
    let buttons = move || {
        let may_resolve =
            entry.with(|entry| entry.kind != EntryKind::LeftOpen && entry.thread.as_ref().is_some_and(|own| !own.is_resolved));
        view! {
            <div class="line">
                <button type="button" class="button compact" on:click=move |_| card.form.set(Some(Form::Reply(thread)))>"Reply"</button>
                {may_resolve.then(|| view! {
                    <button type="button" class="button quiet compact" on:click=move |_| resolve.send(&ResolveThread { thread, resolved: true })>"Resolve"</button>
                })}
            </div>
        }
    };
    view! {
        {answer_action(card, entry)}
        <Show when=move || card.form.get() == Some(Form::Reply(thread)) fallback=buttons><ReplyForm card thread/></Show>
        <CallError of=resolve.value()/>
    }
    .into_any()
}

/// Returns the button that answers a follow-up which has no answer yet, with its dialog.
fn answer_action(card: Card, entry: Memo<HistoryEntry>) -> Option<AnyView> {
    let thread = entry.get_untracked().thread.filter(EntryThread::is_follow_up)?;
    let asked = truncate_quote(&thread.comments.first().map_or(thread.quote, |first| strip_tags(&first.html)), MAX_ASKED_CHARS);
    let answered = Callback::new(move |()| {
        card.margin.refetch();
        card.close_form();
    });
    let (button, dialog) = answer_button(thread.id, &asked, "button soft compact", answered);
    let is_answered = move || entry.with(|entry| entry.thread.as_ref().is_some_and(|thread| thread.answer.is_some()));
    // Escape closes only the dialog, and not the card around it.
    let on_key = |event: KeyboardEvent| event.stop_propagation();
    Some(view! { <div hidden=is_answered>{button}</div> <div class="why-dialog" on:keydown=on_key>{dialog}</div> }.into_any())
}

#[component]
fn ReplyForm(card: Card, thread: ThreadId) -> impl IntoView {
    let (reply, typed) = (Call::<Reply>::new(), FieldDraft::new(format!("ask {thread}"), String::new()));
    let close = move || {
        typed.discard();
        card.close_form();
    };
    on_success(reply.value().into(), move |_| {
        card.margin.refetch();
        close();
    });
    view! {
        <CallForm to=reply class="stack tight" has_shortcut=true>
            <input type="hidden" name="thread" value=thread.to_string()/>
            <QuestionField typed label="Your comment" hint="Everyone who commented here is notified."/>
            <CallError of=reply.value()/>
            <div class="line">
                <SubmitButton pending=reply.pending() class="soft compact">"Send"</SubmitButton>
                <button type="button" class="button quiet compact" on:click=move |_| close()>"Cancel"</button>
            </div>
        </CallForm>
    }
    .into_any()
}
