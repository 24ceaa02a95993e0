//! The design's practice questions, fetched when the list is expanded.

use api::practices::{AnswerQuestion, GetChecklist};
use leptos::html::Details;
use leptos::prelude::*;
use model::practice::{AnswerChoice, Checklist, QuestionStatus};

use crate::backend;
use crate::components::{Call, CallError, CallForm, ErrorView, Icon, QuestionRow, Refetchable, Skeleton, SubmitButton};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// The `id` of the list, for links to it.
const LIST_ID: &str = "practices";

/// A collapsed section.
#[component]
pub(super) fn PracticeChecklist(
    /// A summary of the answers.
    summary: Memo<Option<String>>,
    /// Called after a question was answered.
    changed: Callback<()>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let proposal = ctx.margin.proposal;
    let checklist = Refetchable::new(Checklist::default(), move || backend::call(GetChecklist { proposal }));
    let (list, expanded) = (NodeRef::<Details>::new(), RwSignal::new(false));
    Effect::new(move |_| {
        // The list may have been expanded before hydration.
        if list.get().is_some_and(|list| list.open()) {
            expanded.set(true);
        }
    });
    Effect::new(move |_| {
        ctx.reviews_stale.track();
        if expanded.get() {
            checklist.refetch();
        }
    });
    let missing = move || expanded.get() && checklist.with(|checklist| checklist.asked.is_empty());
    // Only questions whose state changed re-render, so that typed text survives other people's answers.
    let key = |asked: &QuestionStatus| (asked.question.id.clone(), asked.answers.len(), asked.model.clone());
    let places = move || {
        checklist.with(|checklist| checklist.places.iter().map(|place| view! { <option value=place.clone()></option> }).collect_view())
    };
    view! {
        <section class="gate practices" aria-label="Checklist">
            <h2><Icon name="list-checks"/>"Checklist"</h2>
            <details class="row-fold" id=LIST_ID node_ref=list on:toggle=move |_| expanded.set(true)>
                <summary>{move || summary.get()}</summary>
                <Show when=missing>
                    {move || checklist.error().map_or_else(|| view! { <Skeleton/> }.into_any(), |error| view! { <ErrorView error/> }.into_any())}
                </Show>
                <ul class="plain">
                    <For each=move || checklist.with(|checklist| checklist.asked.clone()) key=key let(asked)><AnswerableQuestion asked changed/></For>
                </ul>
                <datalist id="places">{places}</datalist>
            </details>
        </section>
    }
    .into_any()
}

/// The link from the gate to the questions.
#[component]
pub(super) fn PracticesLink() -> impl IntoView {
    let unfold = move |_| {
        if let Some(list) = document().get_element_by_id(LIST_ID) {
            // Cannot fail: the attribute name is valid.
            let _ = list.set_attribute("open", "");
        }
    };
    view! { <a href=format!("#{LIST_ID}") on:click=unfold>"Go to the questions"</a> }.into_any()
}

#[component]
fn AnswerableQuestion(asked: QuestionStatus, changed: Callback<()>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let question = asked.question.clone();
    let form =
        move || ctx.margin.user.is_editor.get().then(|| view! { <AnswerForm id=question.id.clone() asks=question.asks.clone() changed/> });
    view! { <QuestionRow asked>{form}</QuestionRow> }.into_any()
}

/// The collapsed answer form.
#[component]
fn AnswerForm(id: String, asks: String, changed: Callback<()>) -> impl IntoView {
    let proposal = expect_context::<ProposalPageContext>().margin.proposal;
    let answer = Call::<AnswerQuestion>::new();
    Effect::new(move |_| {
        if matches!(answer.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let choice = |each: AnswerChoice| {
        view! {
            <label class="choice">
                <input type="radio" name="choice" value=each.as_str() required/>
                <span>{each.title()}</span>
            </label>
        }
    };
    view! {
        <details class="fold">
            <summary aria-label=format!("Answer “{asks}”")>"Answer"</summary>
            <CallForm to=answer class="stack tight">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="question" value=id/>
                <fieldset class="line">
                    <legend class="aside">"Your answer"</legend>
                    {AnswerChoice::ALL.map(choice).collect_view()}
                </fieldset>
                <label class="field">
                    <span class="label">"Reason"</span>
                    <input class="input" name="reason" required maxlength="1000" autocomplete="off"/>
                </label>
                <label class="field">
                    <span class="label">"Evidence " <span class="muted">"(optional)"</span></span>
                    <input class="input" name="evidence" list="places" maxlength="1000" autocomplete="off"/>
                    <span class="hint">"A heading, component or flow in the text, or a URL."</span>
                </label>
                <CallError of=answer.value()/>
                <div class="line"><SubmitButton pending=answer.pending()>"Save"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
