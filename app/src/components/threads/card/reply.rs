//! A thread's collapsed reply box.

use leptos::ev::{MouseEvent, SubmitEvent};
use leptos::html::{Details, Textarea};
use leptos::prelude::*;
use leptos::web_sys::Element;
use model::outgoing::Act;
use model::thread::Thread;

use super::actions::key_if_active;
use crate::components::forms::field::has_words;
use crate::components::forms::field_draft::on_stored_draft;
use crate::components::threads::margin::MarginState;
use crate::components::ui::focus::focus_after_render;
use crate::components::ui::keys::submit_on_enter;
use crate::components::{CommentField, FieldDraft, Toasts, comment_words, lacks_picture};
use crate::editor::focus_element;

/// The state of a reply box.
#[derive(Clone, Copy)]
struct ReplyBoxState {
    element: NodeRef<Details>,
    open: RwSignal<bool>,
    /// The box opened by itself with a stored draft, so it must not take the focus.
    restored: StoredValue<bool>,
}

impl ReplyBoxState {
    /// Collapses the box and moves the focus out of its hidden content.
    fn close(self) {
        let Some(fold) = self.element.get_untracked() else { return };
        let here = |active: Element| active.tag_name() == "BODY" || fold.contains(Some(active.as_ref()));
        let here = document().active_element().is_none_or(here);
        fold.set_open(false);
        self.open.set(false);
        focus_element(fold.query_selector("summary").ok().flatten().filter(|_| here));
    }
}

#[component]
pub(super) fn ReplyBox(
    thread: Memo<Thread>,
    /// Whether the box opens by itself, for a stored draft or because the thread waits for the user's reply.
    has_reply: RwSignal<bool>,
) -> impl IntoView {
    let fold = ReplyBoxState { element: NodeRef::new(), open: RwSignal::new(false), restored: StoredValue::new(false) };
    Effect::new(move |_| {
        if let Some(element) = fold.element.get().filter(|element| has_reply.get() && !element.open()) {
            fold.restored.set_value(true);
            element.set_open(true);
        }
    });
    // Stays mounted once opened, so that typed text is not lost.
    let wanted = Memo::new(move |before| before == Some(&true) || fold.open.get());
    let toggled = move |_| {
        let is_open = fold.element.get_untracked().is_some_and(|fold| fold.open());
        // Setting the same value would move the focus into the field a second time.
        if is_open != fold.open.get_untracked() {
            fold.open.set(is_open);
        }
    };
    // The browser reports a toggle in a later task, and keys that are typed before it would be lost.
    let open_at_once = move |event: MouseEvent| {
        if let Some(element) = fold.element.get_untracked().filter(|element| !element.open()) {
            event.prevent_default();
            element.set_open(true);
            fold.open.set(true);
        }
    };
    view! {
        <details class="reply" node_ref=fold.element on:toggle=toggled>
            <summary data-key=key_if_active("r") on:click=open_at_once>"Reply"</summary>
            <Show when=move || wanted.get()><ReplyForm thread fold/></Show>
        </details>
    }
    .into_any()
}

/// A note asks for replies, so its box shows without opening the card.
pub(super) fn note_reply(thread: Memo<Thread>) -> AnyView {
    view! { <ReplyBox thread has_reply=use_stored_reply(thread)/> }.into_any()
}

/// Returns a signal that is set once a stored draft of a reply is found.
pub(super) fn use_stored_reply(thread: Memo<Thread>) -> RwSignal<bool> {
    let has_reply = RwSignal::new(false);
    on_stored_draft(draft_key(thread), Box::new(move |_| _ = has_reply.try_set(true)));
    has_reply
}

/// Returns the draft key for a reply.
fn draft_key(thread: Memo<Thread>) -> String {
    thread.with_untracked(|thread| format!("reply {}", thread.id))
}

#[component]
fn ReplyForm(thread: Memo<Thread>, fold: ReplyBoxState) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let (text_input, draft) = (NodeRef::<Textarea>::new(), FieldDraft::new(draft_key(thread), String::new()));
    let post = move |is_draft: bool| {
        if has_words(text_input) {
            let act = Act::Reply { thread: thread.with_untracked(|thread| thread.id), draft: is_draft };
            margin.post(act, draft.text.get_untracked(), toasts);
            draft.discard();
            fold.close();
        }
    };
    // Otherwise a reply after the verdict would begin another review, which nobody waits for.
    let joins_review = move || {
        margin.user.is_reviewer.get() && (margin.user.is_awaited.get() || margin.threads.with(|all| all.iter().any(Thread::has_drafts)))
    };
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        post(false);
    };
    Effect::new(move |_| {
        let Some(text_input) = text_input.get().filter(|_| fold.open.get()) else { return };
        let restored = fold.restored.get_value();
        fold.restored.set_value(false);
        match (restored, text_input.is_connected()) {
            (true, _) => {}
            (false, true) => focus_element(Some(text_input.into())),
            (false, false) => focus_after_render(move || Some(text_input.into())),
        }
    });
    view! {
        <form class="thread-form" on:submit=submit on:keydown=submit_on_enter>
            <CommentField text=draft.text>
                <textarea
                    class="input"
                    aria-label="Your reply"
                    data-comment=""
                    placeholder="Reply in Markdown"
                    required=move || lacks_picture(draft.text)
                    node_ref=text_input
                    prop:value=move || comment_words(draft.text)
                    on:input=move |event| draft.on_input(event)
                ></textarea>
            </CommentField>
            <div class="line" data-posts="">
                <Show when=joins_review>
                    <button type="button" class="button soft compact" data-usual="" on:click=move |_| post(true)>"Add to my review"</button>
                </Show>
                <button class=move || if joins_review() { "button quiet compact" } else { "button soft compact" }>
                    {move || if joins_review() { "Reply now" } else { "Reply" }}
                </button>
            </div>
        </form>
    }
    .into_any()
}
