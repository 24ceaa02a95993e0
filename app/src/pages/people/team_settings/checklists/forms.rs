//! The forms that change a checklist.

use api::practices::{AddQuestion, ChooseQuestions, RemoveQuestion, SaveChecklist};
use leptos::prelude::*;
use model::ids::ChecklistId;
use model::practice::{DesignKind, Practice, Question};
use model::template::MAX_NAME_CHARS;

use super::question_text;
use crate::components::{Call, CallError, CallForm, Icon, SubmitButton};

/// A checkbox for each question, with those that are not asked folded away.
#[component]
pub(super) fn QuestionChoices(
    team: String,
    kind: DesignKind,
    asked: Vec<Question>,
    others: Vec<Question>,
    call: Call<ChooseQuestions>,
) -> impl IntoView {
    let rows = |questions: Vec<Question>, checked: bool| {
        let row = |question: Question| {
            let id = question.id.clone();
            view! { <label class="choice"><input type="checkbox" name="questions[]" value=id checked=checked/>{question_text(question)}</label> }
        };
        questions.into_iter().map(row).collect_view()
    };
    let (asked, others) = (rows(asked, true), rows(others, false));
    view! {
        <CallForm to=call class="stack tight">
            <input type="hidden" name="team" value=team/>
            <input type="hidden" name="kind" value=kind.to_string()/>
            {asked}
            <details class="fold"><summary>"Choose more questions"</summary><div class="stack tight">{others}</div></details>
            <CallError of=call.value()/>
            <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
        </CallForm>
    }
    .into_any()
}

#[component]
pub(super) fn AddQuestionForm(team: String, kind: DesignKind, call: Call<AddQuestion>) -> impl IntoView {
    let topic = |practice: Practice| view! { <option value=practice.as_str()>{practice.title()}</option> };
    view! {
        <details class="fold">
            <summary>"Write a question"</summary>
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="kind" value=kind.to_string()/>
                <label class="field">
                    <span class="label">"Question (yes must be the good answer)"</span>
                    <input class="input" name="question[asks]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="field">
                    <span class="label">"Why it matters"</span>
                    <input class="input" name="question[why]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="field">
                    <span class="label">"Topic"</span>
                    <select class="input" name="question[practice]">{Practice::ALL.map(topic).collect_view()}</select>
                </label>
                <label class="choice">
                    <input type="checkbox" name="question[high]" value="true"/>
                    <span>"High risk: must be answered before merging"</span>
                </label>
                <CallError of=call.value()/>
                <div class="line"><SubmitButton pending=call.pending()>"Add question"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}

/// Renames a checklist, or adds one.
#[component]
pub(super) fn NameForm(team: String, renamed: Option<(ChecklistId, String)>, call: Call<SaveChecklist>) -> impl IntoView {
    let (summary, button) = if renamed.is_some() { ("Rename", "Rename") } else { ("New checklist", "Add checklist") };
    let (id, name) = renamed.map(|(id, name)| (id.to_string(), name)).unwrap_or_default();
    view! {
        <details class="fold">
            <summary>{summary}</summary>
            <CallForm to=call class="stack tight">
                <input type="hidden" name="team" value=team/>
                {(!id.is_empty()).then(|| view! { <input type="hidden" name="checklist" value=id/> })}
                <label class="field">
                    <span class="label">"Name"</span>
                    <input class="input" name="name" value=name required maxlength=MAX_NAME_CHARS autocomplete="off"/>
                </label>
                <CallError of=call.value()/>
                <div class="line"><SubmitButton pending=call.pending()>{button}</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}

/// The questions that the team has written, each with a button that deletes it from every checklist.
#[component]
pub(super) fn CustomQuestions(team: String, own: Vec<Question>, call: Call<RemoveQuestion>) -> impl IntoView {
    let chip = |Question { id, asks, .. }: Question| {
        let (team, remove) = (team.clone(), format!("Remove “{asks}”"));
        view! {
            <li>
                <CallForm to=call>
                    <input type="hidden" name="team" value=team/>
                    <input type="hidden" name="question" value=id/>
                    <button class="chip" aria-label=remove>{asks} <Icon name="x"/></button>
                </CallForm>
            </li>
        }
    };
    (!own.is_empty()).then(|| {
        view! {
            <details class="fold">
                <summary>"Remove one of your questions from every checklist"</summary>
                <ul class="chips" aria-label="Custom questions">{own.into_iter().map(chip).collect_view()}</ul>
                <CallError of=call.value()/>
            </details>
        }
        .into_any()
    })
}
