//! The button that answers a follow-up, and its dialog.

use api::standing::AnswerFollowUp;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::invisible::spell_out;

use crate::components::{Call, CallForm, Dialog, DialogActions, FieldDraft, close_on_success};

/// Returns the two apart, because the button may stand where no dialog can. `words` say what is answered.
pub(super) fn answer_button(thread: ThreadId, words: &str, class: &'static str, answered: Callback<()>) -> (AnyView, AnyView) {
    let (open, words) = (RwSignal::new(false), spell_out(words));
    let button = view! { <button type="button" class=class aria-label=format!("Answer “{words}”") on:click=move |_| open.set(true)>"Answer"</button> };
    // Mounted on first use, because a design can have hundreds of follow-ups.
    let was_opened = Memo::new(move |before| before == Some(&true) || open.get());
    let dialog = move || was_opened.get().then(|| view! { <AnswerDialog open thread words=words.clone() answered/> });
    (button.into_any(), dialog.into_any())
}

#[component]
fn AnswerDialog(open: RwSignal<bool>, thread: ThreadId, words: String, answered: Callback<()>) -> impl IntoView {
    let (answer, typed) = (Call::<AnswerFollowUp>::without_error(), FieldDraft::new(format!("answer follow-up {thread}"), String::new()));
    let done = Callback::new(move |()| {
        typed.discard();
        answered.run(());
    });
    close_on_success(answer.value(), open, done);
    view! {
        <Dialog open title="Answer the follow-up">
            <CallForm to=answer class="stack" has_shortcut=true>
                <input type="hidden" name="thread" value=thread.to_string()/>
                <p dir="auto">{words}</p>
                <label class="field">
                    <span class="label">"Your answer"</span>
                    <textarea class="input" name="body" required=true autofocus=true prop:value=typed.text on:input=move |event| typed.on_input(event)></textarea>
                    <span class="hint">"This finishes the follow-up. Readers see your answer beside the text, which does not change."</span>
                </label>
                <DialogActions open pending=answer.pending() of=answer.value() label="Answer"/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
