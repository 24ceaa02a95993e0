//! The review form: approve, request changes or comment, with a summary.

use api::reviews::SubmitReview;
use leptos::prelude::*;
use model::review::Verdict;
use model::thread::{Kind, Thread, describe_drafts};

use crate::components::ui::keys::submit_on_enter;
use crate::components::{Call, CallError, CallForm, FieldDraft, MarginState, Notice, SubmitButton, Toasts, Tone};

/// Submits a review of one revision. The summary is stored as a draft until it is sent.
#[component]
pub fn ReviewForm(
    #[prop(into)] revision: Signal<i32>,
    /// The Unix time at which the revision on the screen was sent.
    sent: Memo<Option<i64>>,
    #[prop(into)] newest: Signal<i32>,
    /// Whether the user has written in the proposal.
    #[prop(into)]
    wrote: Signal<bool>,
    /// Called after the review was submitted.
    changed: Callback<()>,
) -> impl IntoView {
    let (submit, toasts) = (Call::<SubmitReview>::new(), expect_context::<Toasts>());
    let MarginState { proposal, threads, .. } = expect_context();
    let drafts = Memo::new(move |_| threads.with(|all| describe_drafts(all)));
    let summary = FieldDraft::new(format!("review {proposal}"), String::new());
    // Nothing is preselected, so that an approval is always deliberate.
    let verdict = RwSignal::new(None);
    Effect::new(move |_| {
        if matches!(submit.value().get(), Some(Ok(_))) {
            toasts.show("Review submitted.");
            summary.discard();
            verdict.set(None);
            changed.run(());
        }
    });
    // Anything but an approval needs a summary or draft comments, so that the authors get a reason.
    let needs_summary = move || verdict.get().is_some_and(|verdict| verdict != Verdict::Approve) && drafts.with(String::is_empty);
    view! {
        <section class="verdict-form" aria-label="Your review">
            <h2>"Your review of revision " {revision}</h2>
            <ApprovalWarning revision newest wrote/>
            <CallForm to=submit class="stack tight">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="revision" value=move || revision.get().to_string()/>
                {move || sent.get().map(|sent| view! { <input type="hidden" name="sent" value=sent.to_string()/> })}
                <fieldset class="verdict-choices">
                    <legend class="aside">"Outcome"</legend>
                    {Verdict::ALL.map(|each| verdict_option(each, verdict)).collect_view()}
                </fieldset>
                <label class="field">
                    <span class="label">
                        "Summary " <span class="muted">{move || if needs_summary() { "" } else { "(optional)" }}</span>
                    </span>
                    <textarea
                        class="input"
                        name="summary"
                        placeholder="In Markdown"
                        required=needs_summary
                        prop:value=summary.text
                        on:input=move |event| summary.on_input(event)
                        on:keydown=submit_on_enter
                    ></textarea>
                </label>
                <Show when=move || verdict.get() == Some(Verdict::Approve)><OwnPoints/></Show>
                <CallError of=submit.value()/>
                <div class="line">
                    <SubmitButton pending=submit.pending()>"Submit review"</SubmitButton>
                    <span class="muted">{drafts}</span>
                </div>
            </CallForm>
        </section>
    }
    .into_any()
}

/// Offers to resolve the reviewer's open points with the approval, and warns if one of them would still block the merge.
#[component]
fn OwnPoints() -> impl IntoView {
    let threads = expect_context::<MarginState>().threads;
    let resolves = RwSignal::new(false);
    let count = Memo::new(move |_| threads.with(|all| all.iter().filter(|thread| thread.is_resolved_by_approval()).count()));
    let keeps_blocking = move |thread: &Thread| {
        let stays_open =
            (thread.resolved.is_none() || thread.drafted_outcome().is_some()) && !(resolves.get() && thread.is_resolved_by_approval());
        thread.kind == Kind::Blocking && thread.is_started_by_caller() && stays_open
    };
    let label = move || {
        if count.get() == 1 { "Also resolve my open point".to_owned() } else { format!("Also resolve my {} open points", count.get()) }
    };
    view! {
        <Show when=move || count.get() != 0>
            <label class="choice">
                <input type="checkbox" name="resolve_own" value="true" on:change=move |event| resolves.set(event_target_checked(&event))/>
                {label}
            </label>
        </Show>
        <Show when=move || threads.with(|all| all.iter().any(keeps_blocking))>
            <Notice tone=Tone::Warning>"A blocking point of yours stays open after this approval."</Notice>
        </Show>
    }
    .into_any()
}

fn verdict_option(each: Verdict, verdict: RwSignal<Option<Verdict>>) -> impl IntoView {
    let (name, description) = match each {
        Verdict::Approve => ("Approve", "This is ready to merge."),
        Verdict::RequestChanges => ("Request changes", "Do not merge until I review again."),
        Verdict::Comment => ("Comment", "Feedback only. A request for your review stays open."),
    };
    view! {
        <label class="choice">
            <input
                type="radio"
                name="verdict"
                value=each.as_str()
                required
                prop:checked=move || verdict.get() == Some(each)
                on:change=move |_| verdict.set(Some(each))
           />
            <span><strong>{name}</strong> " " <span class="muted">{description}</span></span>
        </label>
    }
}

/// Warns when an approval given here would not count.
#[component]
fn ApprovalWarning(revision: Signal<i32>, newest: Signal<i32>, wrote: Signal<bool>) -> impl IntoView {
    let message = move || {
        if wrote.get() {
            Some("You have written in this proposal, so your approval does not count. Other reviews do.")
        } else if revision.get() != newest.get() {
            Some("This is an older revision. Your approval is recorded but does not count for the newest.")
        } else {
            None
        }
    };
    move || message().map(|message| view! { <Notice tone=Tone::Warning>{message}</Notice> })
}
