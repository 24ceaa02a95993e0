//! The questions that the team asks of each kind of design: everybody may know, an admin decides.

use leptos::prelude::*;

use crate::api::practices::{AddQuestion, ChooseQuestions, RemoveQuestion};
use crate::components::{Call, CallForm, Icon, KindChoice, Problem, Submit, problem_in};
use crate::model::practice::{Kind, Practice, Question};

/// A question, and the kinds of design that it is asked of.
pub type Asked = (Question, Vec<Kind>);

/// What an admin can do about them.
#[derive(Clone, Copy)]
pub struct PracticeActs {
    choose: Call<ChooseQuestions>,
    add: Call<AddQuestion>,
    remove: Call<RemoveQuestion>,
}

impl PracticeActs {
    /// Nothing done yet.
    pub fn new() -> Self {
        Self { choose: Call::new(), add: Call::new(), remove: Call::new() }
    }

    /// Grows with every change.
    pub fn changes(self) -> usize {
        self.choose.version().get() + self.add.version().get() + self.remove.version().get()
    }
}

/// What is asked, and for admins the forms that change it.
#[component]
pub fn Practices(team: String, questions: Vec<Asked>, administers: bool, acts: PracticeActs) -> impl IntoView {
    let problem = problem_in(move || acts.choose.value().get(), &[]);
    let kinds = Kind::ALL.map(|kind| view! { <OfKind team=team.clone() kind questions=questions.clone() administers act=acts.choose/> });
    let own: Vec<Question> = questions.iter().filter(|(question, _)| question.own()).map(|(question, _)| question.clone()).collect();
    view! {
        <section class="card padded stack" aria-labelledby="practices">
            <h2 id="practices">"Practices"</h2>
            <p>"A design of one of these kinds is merged once its questions of high risk have a good answer."</p>
            <Problem problem=problem("")/>
            {kinds.collect_view()}
            {administers.then(|| view! { <Own team=team.clone() own act=acts.remove/> <Add team act=acts.add/> })}
        </section>
    }
    .into_any()
}

/// Folded: its questions, each with a tick that only an admin can change.
#[component]
fn OfKind(team: String, kind: Kind, questions: Vec<Asked>, administers: bool, act: Call<ChooseQuestions>) -> impl IntoView {
    let asked = questions.iter().filter(|(_, of)| of.contains(&kind)).count();
    let shown = questions.into_iter().filter(|(_, of)| administers || of.contains(&kind));
    let line = |(Question { id, high, asks, .. }, of): Asked| {
        let said = view! { <span>{asks} <span class="muted">{high.then_some(" High risk.")}</span></span> };
        if !administers {
            return view! { <p>{said}</p> }.into_any();
        }
        view! {
            <label class="choice">
                <input type="checkbox" name="questions[]" value=id checked=of.contains(&kind)/>
                {said}
            </label>
        }
        .into_any()
    };
    let lines = shown.map(line).collect_view();
    let list = if administers {
        view! {
            <CallForm to=act class="stack tight">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="kind" value=kind.as_str()/>
                {lines}
                <div class="line"><Submit pending=act.pending()>"Save"</Submit></div>
            </CallForm>
        }
        .into_any()
    } else {
        view! { <div class="stack tight">{lines}</div> }.into_any()
    };
    view! {
        <details class="fold">
            <summary>{format!("{}: {asked} questions", kind.title())}</summary>
            {list}
        </details>
    }
    .into_any()
}

/// The team's own questions, each to be taken away.
#[component]
fn Own(team: String, own: Vec<Question>, act: Call<RemoveQuestion>) -> impl IntoView {
    let chip = |Question { id, asks, .. }: Question| {
        let (team, remove) = (team.clone(), format!("Remove “{asks}”"));
        view! {
            <li>
                <CallForm to=act>
                    <input type="hidden" name="team" value=team/>
                    <input type="hidden" name="question" value=id/>
                    <button class="chip" aria-label=remove>{asks} <Icon name="x"/></button>
                </CallForm>
            </li>
        }
    };
    view! { <ul class="chips" aria-label="Questions of your own">{own.into_iter().map(chip).collect_view()}</ul> }.into_any()
}

#[component]
fn Add(team: String, act: Call<AddQuestion>) -> impl IntoView {
    let problem = problem_in(move || act.value().get(), &[]);
    let practice = |practice: Practice| view! { <option value=practice.as_str()>{practice.title()}</option> };
    view! {
        <details class="fold">
            <summary>"Ask a question of your own"</summary>
            <CallForm to=act class="stack">
                <input type="hidden" name="team" value=team/>
                <Problem problem=problem("")/>
                <KindChoice needed=true/>
                <label class="field">
                    <span class="label">"Practice"</span>
                    <select class="input" name="question[practice]">{Practice::ALL.map(practice).collect_view()}</select>
                </label>
                <label class="field">
                    <span class="label">"Question, to which yes is good"</span>
                    <input class="input" name="question[asks]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="field">
                    <span class="label">"Why it matters"</span>
                    <input class="input" name="question[why]" required maxlength="300" autocomplete="off"/>
                </label>
                <label class="choice">
                    <input type="checkbox" name="question[high]" value="true"/>
                    <span>"High risk: a merge waits for its answer"</span>
                </label>
                <div class="line"><Submit pending=act.pending()>"Save"</Submit></div>
            </CallForm>
        </details>
    }
    .into_any()
}
