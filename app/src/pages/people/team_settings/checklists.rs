//! A team's checklists with their questions.

mod forms;

use leptos::prelude::*;
use model::practice::{ChecklistSummary, DesignKind, Question};

use self::forms::{add_question_form, delete_form, name_form, own_questions, question_choices};
use super::group::{GroupData, count};
use super::templates::Templates;
use crate::components::{FormDialog, Prompt, SettingFold, SettingGroup, SettingRow};

type Data = GroupData<Templates>;

pub(super) fn group(data: Data) -> AnyView {
    let form = move |prompt| name_form(data, None, prompt);
    let action = data
        .is_admin
        .then(|| view! { <FormDialog name="new-checklist" label="Add…" title="Add a checklist" of=data.prompt form/> }.into_any());
    let checklists = move || data.value.with(|(list, _)| list.checklists.clone());
    let has_own = move || data.is_admin && data.value.with(|(_, all)| all.iter().any(|(question, _)| question.is_custom()));
    let about = "A design with a checklist can be merged once its high-risk questions have a good answer.";
    view! {
        <SettingGroup id="checklists" title="Checklists" about action>
            <For each=checklists key={|checklist: &ChecklistSummary| (checklist.id.to_string(), checklist.name.clone())} let:checklist>
                {row(data, checklist)}
            </For>
        </SettingGroup>
        <Show when=has_own><SettingGroup id="questions" title="Your team’s questions">{own_questions(data)}</SettingGroup></Show>
    }
    .into_any()
}

fn row(data: Data, ChecklistSummary { id: kind, name, .. }: ChecklistSummary) -> AnyView {
    let detail = Signal::derive(move || count(questions(data, kind, true).len(), "question"));
    let (label, verb) = if data.is_admin { ("Edit…", "Edit") } else { ("Read", "Read") };
    let (address, title, shown) = (format!("checklist-{kind}"), format!("{verb} the checklist {name}"), name.clone());
    let form = move |prompt| if data.is_admin { editor(data, kind, name.clone(), prompt) } else { reader(data, kind) };
    view! {
        <SettingRow label=shown detail><FormDialog name=address label title class="quiet" of=data.prompt form/></SettingRow>
    }
    .into_any()
}

fn editor(data: Data, kind: DesignKind, name: String, prompt: Prompt) -> AnyView {
    let own = kind.own_id().map(|id| {
        view! {
            <SettingFold label="Name" detail=name.clone() button="Rename…">{name_form(data, Some((id, name)), prompt)}</SettingFold>
            <SettingFold label="Delete this checklist" button="Delete…">{delete_form(data, id, prompt)}</SettingFold>
        }
    });
    let is_writing = RwSignal::new(false);
    view! {
        <div class="stack">
            <p class="muted">"A change applies to open proposals too."</p>
            {question_choices(data, kind, prompt)}
            <div>
                <SettingFold label="Write a question" button="Write…" open=is_writing>{add_question_form(data, kind, is_writing)}</SettingFold>
                {own}
            </div>
        </div>
    }
    .into_any()
}

fn reader(data: Data, kind: DesignKind) -> AnyView {
    let lines = questions(data, kind, true).into_iter().map(|question| view! { <p>{question_text(question)}</p> }).collect_view();
    view! { <div class="stack tight">{lines}</div> }.into_any()
}

/// Returns the questions that a checklist asks, or all the others.
fn questions(data: Data, kind: DesignKind, is_asked: bool) -> Vec<Question> {
    data.value
        .with(|(_, all)| all.iter().filter(|(_, kinds)| kinds.contains(&kind) == is_asked).map(|(question, _)| question.clone()).collect())
}

fn question_text(Question { asks, high, .. }: Question) -> AnyView {
    view! { <span>{asks} <span class="muted">{high.then_some(" High risk.")}</span></span> }.into_any()
}
