//! The practice questions that a team asks for each kind of design.

use api::practices::{AddQuestion, ChooseQuestions, RemoveQuestion};
use leptos::prelude::*;
use model::practice::{DesignKind, Practice, Question};

use crate::components::{Call, CallForm, FormError, Icon, KindSelect, SubmitButton, field_errors};

/// A question and the kinds of design that it applies to.
pub type QuestionWithKinds = (Question, Vec<DesignKind>);

/// The calls that the practice components share.
#[derive(Clone, Copy)]
pub struct PracticeActions {
    choose: Call<ChooseQuestions>,
    add: Call<AddQuestion>,
    remove: Call<RemoveQuestion>,
}

impl PracticeActions {
    pub fn new() -> Self {
        Self { choose: Call::new(), add: Call::new(), remove: Call::new() }
    }

    /// Returns a counter that increases with every change.
    pub fn version(self) -> usize {
        self.choose.version().get() + self.add.version().get() + self.remove.version().get()
    }
}

/// Lists the questions, with the forms for admins.
#[component]
pub fn PracticeList(team: String, questions: Vec<QuestionWithKinds>, is_admin: bool, actions: PracticeActions) -> impl IntoView {
    let problem = field_errors(move || actions.choose.value().get(), &[]);
    let kinds = DesignKind::ALL
        .map(|kind| view! { <KindQuestions team=team.clone() kind questions=questions.clone() is_admin call=actions.choose/> });
    let own: Vec<Question> = questions.iter().filter(|(question, _)| question.is_custom()).map(|(question, _)| question.clone()).collect();
    view! {
        <section class="card padded stack" aria-labelledby="practices">
            <h2 id="practices">"Practices"</h2>
            <p>"These kinds of design can be merged once their high-risk questions have a good answer."</p>
            <FormError problem=problem("")/>
            {kinds.collect_view()}
            {is_admin.then(|| view! { <CustomQuestions team=team.clone() own call=actions.remove/> <AddQuestionForm team call=actions.add/> })}
        </section>
    }
    .into_any()
}

/// A collapsed list of one kind's questions, with checkboxes for admins.
#[component]
fn KindQuestions(
    team: String,
    kind: DesignKind,
    questions: Vec<QuestionWithKinds>,
    is_admin: bool,
    call: Call<ChooseQuestions>,
) -> impl IntoView {
    let question_count = questions.iter().filter(|(_, kinds)| kinds.contains(&kind)).count();
    let shown = questions.into_iter().filter(|(_, kinds)| is_admin || kinds.contains(&kind));
    let row = |(Question { id, high, asks, .. }, kinds): QuestionWithKinds| {
        let question_text = view! { <span>{asks} <span class="muted">{high.then_some(" High risk.")}</span></span> };
        if !is_admin {
            return view! { <p>{question_text}</p> }.into_any();
        }
        view! {
            <label class="choice">
                <input type="checkbox" name="questions[]" value=id checked=kinds.contains(&kind)/>
                {question_text}
            </label>
        }
        .into_any()
    };
    let lines = shown.map(row).collect_view();
    let list = if is_admin {
        view! {
            <CallForm to=call class="stack tight">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="kind" value=kind.as_str()/>
                {lines}
                <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
            </CallForm>
        }
        .into_any()
    } else {
        view! { <div class="stack tight">{lines}</div> }.into_any()
    };
    view! {
        <details class="fold">
            <summary>{format!("{}: {question_count} question{}", kind.title(), if question_count == 1 { "" } else { "s" })}</summary>
            {list}
        </details>
    }
    .into_any()
}

/// The team's custom questions, each with a remove button.
#[component]
fn CustomQuestions(team: String, own: Vec<Question>, call: Call<RemoveQuestion>) -> impl IntoView {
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
    view! { <ul class="chips" aria-label="Custom questions">{own.into_iter().map(chip).collect_view()}</ul> }.into_any()
}

#[component]
fn AddQuestionForm(team: String, call: Call<AddQuestion>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    let practice = |practice: Practice| view! { <option value=practice.as_str()>{practice.title()}</option> };
    view! {
        <details class="fold">
            <summary>"Add a question"</summary>
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <FormError problem=problem("")/>
                <KindSelect needed=true/>
                <label class="field">
                    <span class="label">"Practice"</span>
                    <select class="input" name="question[practice]">{Practice::ALL.map(practice).collect_view()}</select>
                </label>
                <label class="field">
                    <span class="label">"Question (yes must be the good answer)"</span>
                    <input class="input" name="question[asks]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="field">
                    <span class="label">"Why it matters"</span>
                    <input class="input" name="question[why]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="choice">
                    <input type="checkbox" name="question[high]" value="true"/>
                    <span>"High risk: must be answered before merging"</span>
                </label>
                <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
