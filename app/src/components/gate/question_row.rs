//! A practice question with its state and answers, as a row in a `gate` list.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::practice::{Answer, AnswerChoice, Question, QuestionStatus};

use crate::components::{Icon, Timestamp};

#[component]
pub fn QuestionRow(
    asked: QuestionStatus,
    /// Shows the question as it was at the merge, on a page that also contains the text.
    #[prop(optional)]
    past: bool,
    /// Actions, shown below the question.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let QuestionStatus {
        question: Question { practice, high, asks: question_text, why, .. },
        model,
        contradicted,
        stands: effective_answer,
        answers,
    } = asked;
    let (state, icon, status_text) = match effective_answer {
        _ if contradicted => ("unmet", "x", "Contradicted"),
        Some(choice @ AnswerChoice::Met) => ("met", "check", choice.title()),
        Some(choice @ AnswerChoice::NotMet) => ("unmet", "x", choice.title()),
        Some(choice @ AnswerChoice::NotApplicable) => ("not-applicable", "info", choice.title()),
        None => ("open", "circle-help", "Open"),
    };
    let mut answers = answers.into_iter().map(|answer| answer_view(answer, past));
    let last = answers.next();
    let earlier: Vec<AnyView> = answers.collect();
    let earlier = (!earlier.is_empty()).then(|| view! { <details class="fold"><summary>"Earlier answers"</summary>{earlier}</details> });
    view! {
        <li data-state=state>
            <span class="gate-mark"><Icon name=icon/><span class="aside">{status_text} ": "</span></span>
            <div>
                <strong>{question_text}</strong>
                <p class="muted">{practice.title()} {high.then_some(", high risk")} ". " {why}</p>
                {(!model.is_empty()).then(|| view! { <p>{model}</p> })}
                {last}
                {earlier}
                {children.map(|children| children())}
            </div>
        </li>
    }
    .into_any()
}

fn answer_view(Answer { by, at, choice, reason, evidence, link, taken_over }: Answer, past: bool) -> AnyView {
    let shown = match link {
        Some(link) => {
            let into_text = link.starts_with('#') && !past;
            let link = if into_text { format!("read{link}") } else { link };
            view! { " " <a href=link>{evidence}</a> }.into_any()
        }
        None if evidence.is_empty() => ().into_any(),
        None => view! { " " {evidence} " (no longer in the text)" }.into_any(),
    };
    view! {
        <p>
            <strong>{choice.title()}</strong> " according to " {by.name} ", " <Timestamp at record=past/> {taken_over.then_some(", before the last merge")} ": "
            <q>{spell_out(&reason)}</q> {shown}
        </p>
    }
    .into_any()
}
