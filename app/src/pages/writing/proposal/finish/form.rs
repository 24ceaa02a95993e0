//! The review form: approve, request changes or comment, with a summary and the drafts that go with it.

use api::reviews::SubmitReview;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::review::Verdict;
use model::thread::Thread;

use super::disagreements::Disagreements;
use super::own_points::OwnPoints;
use crate::components::{
    Call, CallError, CallForm, CommentField, FailedActsWarning, KindTag, MarginState, SubmitButton, Toasts, comment_words, first_words,
    lacks_picture, plain_words,
};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// It starts without a verdict, so that each one is deliberate. The summary is stored as a draft until it is sent.
#[component]
pub(super) fn ReviewForm(
    revision: i32,
    /// The Unix time at which the revision was sent.
    sent: Option<i64>,
    /// Whether the revision is on the screen.
    is_shown: Memo<bool>,
    /// Called after the review was submitted.
    changed: Callback<()>,
    /// Shown above the button.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let (submit, toasts) = (Call::<SubmitReview>::new(), expect_context::<Toasts>());
    let MarginState { proposal, threads, .. } = expect_context();
    let ProposalPageContext { own_summary: summary, own_disagreement, .. } = expect_context();
    let writing = RwSignal::new(Vec::<ThreadId>::new());
    let (verdict, resolves) = (RwSignal::new(None::<Verdict>), RwSignal::new(true));
    Effect::new(move |_| {
        if matches!(submit.value().get(), Some(Ok(_))) {
            toasts.show(format!("You {} revision {revision}.", verdict.get_untracked().unwrap_or(Verdict::Comment).past_tense()));
            summary.discard();
            if verdict.get_untracked() == Some(Verdict::Approve) {
                own_disagreement.discard();
            }
            verdict.set(None);
            changed.run(());
        }
    });
    // Anything but an approval needs a summary or draft comments, so that the authors get a reason.
    let needs_summary =
        move || verdict.get().is_some_and(|verdict| verdict != Verdict::Approve) && !threads.with(|all| all.iter().any(Thread::has_drafts));
    let own = Memo::new(move |_| threads.with(|all| all.iter().filter(|thread| thread.is_resolved_by_approval()).count()));
    let label = move || submit_label(verdict.get(), if resolves.get() { own.get() } else { 0 });
    view! {
        <CallForm to=submit class="stack tight" has_shortcut=true>
            <input type="hidden" name="proposal" value=proposal.to_string()/>
            <input type="hidden" name="revision" value=revision.to_string()/>
            {sent.map(|sent| view! { <input type="hidden" name="sent" value=sent.to_string()/> })}
            <input type="hidden" name="as_point" value="true"/>
            <fieldset class="verdict-choices">
                <legend class="aside">"Outcome"</legend>
                {Verdict::ALL.map(|each| verdict_option(each, verdict)).collect_view()}
            </fieldset>
            <CommentField text=summary.text>
                <textarea
                    class="input"
                    name="summary"
                    aria-label="Summary"
                    data-comment=""
                    placeholder=move || if needs_summary() { "Summary" } else { "Summary (optional)" }
                    required=move || needs_summary() && lacks_picture(summary.text)
                    prop:value=move || comment_words(summary.text)
                    on:input=move |event| summary.on_input(event)
                ></textarea>
            </CommentField>
            <DraftList/>
            {children.map(|children| children())}
            <Show when=move || verdict.get() == Some(Verdict::Approve)><Disagreements writing/><OwnPoints own resolves/></Show>
            <FailedActsWarning/>
            <CallError of=submit.value()/>
            <div class="verdict-foot">
                <SubmitButton pending=submit.pending() blocked=Signal::derive(move || !is_shown.get() || !writing.with(Vec::is_empty))>{label}</SubmitButton>
            </div>
        </CallForm>
    }
    .into_any()
}

fn submit_label(verdict: Option<Verdict>, resolved: usize) -> String {
    match (verdict, resolved) {
        (None, _) => "Submit review".into(),
        (Some(Verdict::Approve), 1) => "Approve and resolve my comment".into(),
        (Some(Verdict::Approve), 2..) => format!("Approve and resolve my {resolved} comments"),
        (Some(verdict), _) => describe(verdict).0.into(),
    }
}

#[component]
fn DraftList() -> impl IntoView {
    let threads = expect_context::<MarginState>().threads;
    let drafts = Memo::new(move |_| {
        let lines = |thread: &Thread| {
            let reply_of = |id: ThreadId| thread.comments.iter().find(|comment| comment.id.0 == id.0).map(plain_words);
            let words = |(id, reply): (ThreadId, Option<String>)| match (reply.and(reply_of(id)), thread.drafted_outcome()) {
                (Some(reply), Some(outcome)) => outcome.with_body(&reply),
                (reply, _) => reply.unwrap_or_else(|| first_words(thread)),
            };
            thread.drafts().into_iter().map(|draft| (words(draft), thread.kind)).collect::<Vec<_>>()
        };
        threads.with(|all| all.iter().flat_map(lines).collect::<Vec<_>>())
    });
    move || {
        let drafts = drafts.get();
        let heading = if drafts.len() == 1 { "1 comment goes with it".to_owned() } else { format!("{} comments go with it", drafts.len()) };
        let row = |(words, kind)| view! { <li><span class="cut">{words}</span> <KindTag kind/></li> };
        (!drafts.is_empty()).then(|| view! { <div class="verdict-drafts"><h3>{heading}</h3> <ul class="plain">{drafts.into_iter().map(row).collect_view()}</ul></div> })
    }
}

/// Returns a verdict's name and what it means.
fn describe(verdict: Verdict) -> (&'static str, &'static str) {
    match verdict {
        Verdict::Approve => ("Approve", "Ready to merge"),
        Verdict::RequestChanges => ("Request changes", "Not until I have looked again"),
        Verdict::Comment => ("Comment", "I still owe a verdict"),
    }
}

fn verdict_option(each: Verdict, verdict: RwSignal<Option<Verdict>>) -> impl IntoView {
    let (name, meaning) = describe(each);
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
            <strong>{name}</strong> " " <span class="muted">{meaning}</span>
        </label>
    }
}
