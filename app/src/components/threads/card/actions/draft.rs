//! Publishing or discarding a draft comment.

use api::threads::{DiscardDraft, PublishDraft};
use leptos::prelude::*;
use model::comment_pictures;
use model::ids::ThreadId;
use model::sentence::truncate_quote;
use model::thread::{Comment, Outcome, Thread};

use crate::components::threads::margin::MarginState;
use crate::components::ui::focus::{focus_first, focus_id};
use crate::components::{Call, CallError, CallForm};

/// How many characters of a reply are quoted to identify it.
const QUOTE_CHARS: usize = 30;

/// Explains who sees a draft, and offers to publish it before the review or discard it. It is edited like any comment.
#[component]
pub(super) fn DraftActions(
    /// The thread whose card shows the draft.
    thread: Memo<Thread>,
    /// The whole thread, or a reply.
    draft: ThreadId,
    /// The reply's text.
    reply: Option<String>,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (publish, discard) = (Call::<PublishDraft>::new(), Call::<DiscardDraft>::new());
    let card = thread.with_untracked(|thread| thread.id);
    // These buttons disappear, so the focus moves to the card, or to the new-thread button if the card disappears too.
    let focus_card = move || focus_id(format!("thread-{card}"));
    Effect::new(move |_| {
        if matches!(publish.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
            focus_card();
        }
    });
    Effect::new(move |_| {
        if matches!(discard.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
            if card == draft { focus_first("#threads .whole") } else { focus_card() }
        }
    });
    let is_answer = thread.with_untracked(|thread| thread.drafted_outcome().is_some_and(|outcome| outcome != Outcome::NotYet));
    let what = reply
        .map(|reply| comment_pictures::split(&reply).0.to_owned())
        .filter(|reply| !reply.is_empty() && thread.with_untracked(|thread| thread.drafted_outcome().is_none()))
        .map_or_else(|| "this".to_owned(), |excerpt| format!("“{}”", truncate_quote(&excerpt, QUOTE_CHARS)));
    let visibility_note = move || {
        let is_shared = |answer: &Comment| {
            answer.id.0 == draft.0 && (answer.is_shared || (answer.is_provisional && is_answer && !margin.user.is_reviewer.get()))
        };
        if margin.user.has_co_authors.get() && thread.with(|thread| thread.drafted_answer().is_some_and(is_shared)) {
            return "The other authors see your answer and can send it.".into();
        }
        let suffix = match (is_answer, margin.user.is_reviewer.get()) {
            (true, _) if margin.round.get().sent.is_some() => " It goes out when you send.",
            (false, true) => " It is sent with your review.",
            _ => "",
        };
        format!("Only you see {what}.{suffix}")
    };
    let is_new = move || thread.with(|thread| thread.comments.iter().any(|comment| comment.id.0 == draft.0 && comment.is_provisional));
    let busy = move || is_new() || publish.pending().get() || discard.pending().get();
    view! {
        <div class="line draft-buttons">
            <span class="muted small grow">{visibility_note}</span>
            <CallForm to=publish>
                <input type="hidden" name="thread" value=draft.to_string()/>
                <button class="button quiet compact" disabled=busy>"Post now"</button>
            </CallForm>
            <CallForm to=discard>
                <input type="hidden" name="thread" value=draft.to_string()/>
                <button class="button quiet compact" disabled=busy>"Discard"</button>
            </CallForm>
        </div>
        <CallError of=publish.value()/>
        <CallError of=discard.value()/>
    }
    .into_any()
}
