//! A reviewer who approves may still disagree, so the form asks about their declined comments.

use leptos::prelude::*;
use model::decision::MAX_WORDS;
use model::ids::ThreadId;
use model::outgoing::Act;
use model::thread::Thread;

use crate::components::{DisagreeForm, MarginState, Toasts, first_words, focus_first, plain_words};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// A comment of the user's that was declined, and that they have not checked.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Declined {
    thread: ThreadId,
    words: String,
    /// The last reply by somebody else, after their name.
    answer: Option<String>,
}

/// `writing` lists the comments whose disagreement is being written, for which the approval has to wait.
#[component]
pub(super) fn Disagreements(writing: RwSignal<Vec<ThreadId>>) -> impl IntoView {
    let MarginState { threads, round, .. } = expect_context();
    let declined = Memo::new(move |_| {
        let me = Some(round.get().me);
        let is_unchecked = |thread: &&Thread| thread.may_disagree() && thread.resolved.as_ref().is_none_or(|resolved| resolved.by.id != me);
        threads.with(|all| all.iter().filter(is_unchecked).map(describe).collect::<Vec<_>>())
    });
    let has_declined = Memo::new(move |_| !declined.with(Vec::is_empty));
    let has_stated = move || threads.with(|all| all.iter().filter_map(Thread::disagreement).any(|one| one.mine));
    let hides_button = Memo::new(move |_| has_declined.get() || has_stated());
    let stated = move || {
        let own: Vec<String> =
            threads.with(|all| all.iter().filter_map(Thread::disagreement).filter(|one| one.mine).map(plain_words).collect());
        own.into_iter().map(|words| view! { <p class="clamp small"><strong>"You disagree."</strong> " " {words}</p> }).collect_view()
    };
    view! {
        <Show when=move || has_declined.get()>
            <div class="verdict-declined">
                <h3>"The authors declined this. Are you satisfied?"</h3>
                <ul class="plain">
                    <For each=move || declined.get() key=Declined::clone let(declined)><DeclinedRow declined writing/></For>
                </ul>
            </div>
        </Show>
        {stated}
        <AddedDisagreement hides_button/>
    }
    .into_any()
}

fn describe(thread: &Thread) -> Declined {
    let answer = thread.comments.iter().rfind(|comment| !comment.mine && !comment.draft);
    Declined { thread: thread.id, words: first_words(thread), answer: answer.map(|one| format!("{}: {}", one.by.name, plain_words(one))) }
}

#[component]
fn DeclinedRow(declined: Declined, writing: RwSignal<Vec<ThreadId>>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let Declined { thread, words, answer } = declined;
    let form = DisagreeForm::new(thread);
    let mark = move |is_open: bool| {
        writing.try_update(|all| {
            all.retain(|one| *one != thread);
            all.extend(is_open.then_some(thread));
        });
    };
    Effect::new(move || mark(form.is_open()));
    on_cleanup(move || mark(false));
    // The pressed button disappears, so the focus returns to the chosen verdict.
    let refocus = || focus_first(":is(#judgement:popover-open, .list-verdict:not([hidden])) [name=verdict]:checked");
    let satisfied = move |event: leptos::ev::MouseEvent| {
        // The second click of a double click would resolve the next comment.
        if event.detail() < 2 {
            refocus();
            margin.post(Act::Resolve { thread, resolved: true }, String::new(), toasts);
        }
    };
    let buttons = move || {
        view! { <div class="line"><button type="button" class="button compact" on:click=satisfied>"Satisfied"</button> {form.button()}</div> }
    };
    view! {
        <li class="stack tight" data-subform=move || form.is_open().then_some("")>
            <p class="clamp">{words}</p>
            {answer.map(|answer| view! { <p class="clamp muted">{answer}</p> })}
            <Show when=move || form.is_open() fallback=buttons>{form.fields(Callback::new(move |_: bool| refocus()))}</Show>
        </li>
    }
    .into_any()
}

/// For a reviewer who has no declined comment to disagree in, and has not disagreed yet.
#[component]
fn AddedDisagreement(hides_button: Memo<bool>) -> impl IntoView {
    let (words, asked) = (expect_context::<ProposalPageContext>().own_disagreement, RwSignal::new(false));
    let ask = move |_| {
        asked.set(true);
        focus_first(":is(#judgement:popover-open, .list-verdict:not([hidden])) [name=disagreement]");
    };
    let button = move || {
        view! {
            <Show when=move || !hides_button.get()>
                <div class="line"><button type="button" class="button quiet compact" on:click=ask>"Add a disagreement…"</button></div>
            </Show>
        }
    };
    view! {
        <Show when=move || asked.get() || !words.text.with(String::is_empty) fallback=button>
            <label class="field">
                <span class="label">"What do you disagree with?"</span>
                <textarea
                    class="input"
                    name="disagreement"
                    maxlength=MAX_WORDS.to_string()
                    prop:value=words.text
                    on:focus=move |_| asked.set(true)
                    on:input=move |event| words.on_input(event)
                ></textarea>
            </label>
            <p class="muted small">"This does not block the merge. It stays on the design, with your name."</p>
        </Show>
    }
    .into_any()
}
