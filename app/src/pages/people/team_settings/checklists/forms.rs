//! The forms that change a checklist.

use api::practices::{AddQuestion, ChooseQuestions, DeleteChecklist, RemoveQuestion, SaveChecklist};
use leptos::html::Form;
use leptos::prelude::*;
use model::ids::ChecklistId;
use model::practice::{DesignKind, Practice, Question};
use model::template::MAX_NAME_CHARS;

use super::super::group::hidden;
use super::{Data, question_text, questions};
use crate::components::{Call, CallError, CallForm, Field, FormDialog, Prompt, SettingRow, SubmitButton};
use crate::pages::signing_in::auth::{clear_form, on_success};

/// A checkbox for each question, with those that are not asked folded away. Ticks stay while a question is written.
pub(super) fn question_choices(data: Data, kind: DesignKind, prompt: Prompt) -> AnyView {
    let call = prompt.call::<ChooseQuestions>("Checklist saved.");
    let rows = move |is_asked: bool| {
        let row = move |question: Question| {
            let id = question.id.clone();
            view! { <label class="choice"><input type="checkbox" name="questions[]" value=id checked=is_asked/>{question_text(question)}</label> }
        };
        view! { <For each=move || questions(data, kind, is_asked) key={|question: &Question| question.id.clone()} children=row/> }
    };
    view! {
        <CallForm to=call class="stack tight">
            {data.team_field()}
            {hidden("kind", kind.to_string())}
            {rows(true)}
            <details class="fold"><summary>"Choose more questions"</summary><div class="stack tight">{rows(false)}</div></details>
            <CallError of=call.value()/>
            {prompt.buttons("Save", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// Leaves the dialog open, where the new question appears.
pub(super) fn add_question_form(data: Data, kind: DesignKind, is_open: RwSignal<bool>) -> AnyView {
    let (call, form) = (Call::<AddQuestion>::new(), NodeRef::<Form>::new());
    is_open.set(call.value().with_untracked(Option::is_some));
    on_success(call.value().into(), move |()| {
        data.prompt.note_change();
        clear_form(form);
    });
    let topic = |practice: Practice| view! { <option value=practice.as_str()>{practice.title()}</option> };
    view! {
        <CallForm to=call class="stack" node_ref=form>
            {data.team_field()}
            {hidden("kind", kind.to_string())}
            <Field name="question[asks]" label="Question (yes must be the good answer)" maxlength=300/>
            <Field name="question[why]" label="Why it matters" maxlength=300/>
            <label class="field">
                <span class="label">"Topic"</span>
                <select class="input" name="question[practice]">{Practice::ALL.map(topic).collect_view()}</select>
            </label>
            <label class="choice">
                <input type="checkbox" name="question[high]" value="true"/>
                <span>"High risk: must be answered before merging"</span>
            </label>
            <CallError of=call.value()/>
            <div class="line"><SubmitButton pending=call.pending() class="">"Add question"</SubmitButton></div>
        </CallForm>
    }
    .into_any()
}

/// Renames a checklist, or adds one.
pub(super) fn name_form(data: Data, renamed: Option<(ChecklistId, String)>, prompt: Prompt) -> AnyView {
    let (button, done) = if renamed.is_some() { ("Rename", "Checklist renamed.") } else { ("Add checklist", "Checklist added.") };
    let call = prompt.call::<SaveChecklist>(done);
    let (id, value) = renamed.map_or_default(|(id, name)| (Some(hidden("checklist", id.to_string())), name));
    view! {
        <CallForm to=call class="stack">
            {data.team_field()}
            {id}
            <Field name="name" label="Name" value maxlength=MAX_NAME_CHARS/>
            <CallError of=call.value()/>
            {prompt.buttons(button, false, call.pending())}
        </CallForm>
    }
    .into_any()
}

pub(super) fn delete_form(data: Data, id: ChecklistId, prompt: Prompt) -> AnyView {
    let call = prompt.call::<DeleteChecklist>("Checklist deleted.");
    view! {
        <CallForm to=call class="stack">
            {data.team_field()}
            {hidden("checklist", id.to_string())}
            <p>"Templates lose this checklist. It cannot be deleted while a design has it."</p>
            <CallError of=call.value()/>
            {prompt.buttons("Delete", true, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// The questions that the team has written, each with a button that deletes it from every checklist.
pub(super) fn own_questions(data: Data) -> AnyView {
    let own = move || {
        data.value.with(|(_, all)| all.iter().map(|(question, _)| question.clone()).filter(Question::is_custom).collect::<Vec<_>>())
    };
    let row = move |Question { id, asks, .. }: Question| {
        let (name, title) = (format!("question-{id}"), format!("Delete “{asks}”"));
        let form = move |prompt| delete_question_form(data, id.clone(), prompt);
        view! { <SettingRow label=asks><FormDialog name label="Delete…" title class="quiet" of=data.prompt form/></SettingRow> }
    };
    view! { <div><For each=own key={|question: &Question| question.id.clone()} children=row/></div> }.into_any()
}

fn delete_question_form(data: Data, id: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<RemoveQuestion>("Question deleted.");
    view! {
        <CallForm to=call class="stack">
            {data.team_field()}
            {hidden("question", id)}
            <p>"No checklist will ask it any more."</p>
            <CallError of=call.value()/>
            {prompt.buttons("Delete", true, call.pending())}
        </CallForm>
    }
    .into_any()
}
