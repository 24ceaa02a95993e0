//! A team's checklists with their questions, and the forms for admins.

mod forms;

use api::practices::{AddQuestion, ChooseQuestions, DeleteChecklist, RemoveQuestion, SaveChecklist};
use leptos::prelude::*;
use model::practice::{ChecklistSummary, DesignKind, Question};

use self::forms::{AddQuestionForm, CustomQuestions, NameForm, QuestionChoices};
use crate::components::{Call, CallError, CallForm, Toasts};
use crate::pages::signing_in::auth::on_success;

/// A question and the checklists that ask it.
pub type QuestionWithKinds = (Question, Vec<DesignKind>);

/// What the checklists' forms share. It outlives them, because the page is rendered again after each change.
#[derive(Clone, Copy)]
pub struct ChecklistActions {
    choose: Call<ChooseQuestions>,
    add: Call<AddQuestion>,
    remove: Call<RemoveQuestion>,
    save: Call<SaveChecklist>,
    delete: Call<DeleteChecklist>,
    /// Counts the changes that succeeded. A refused one leaves the forms as they were filled in.
    saved: RwSignal<usize>,
    /// The checklist that is unfolded.
    unfolded: RwSignal<Option<DesignKind>>,
}

impl ChecklistActions {
    pub fn new() -> Self {
        let (choose, add, remove, save, delete) = (Call::new(), Call::new(), Call::new(), Call::new(), Call::new());
        let actions = Self { choose, add, remove, save, delete, saved: RwSignal::new(0), unfolded: RwSignal::new(None) };
        let toasts = expect_context::<Toasts>();
        let done = move || {
            actions.saved.update(|saved| *saved += 1);
            untrack(|| toasts.show("Saved."));
        };
        for answer in [actions.choose.value(), actions.add.value(), actions.remove.value(), actions.delete.value()] {
            on_success(answer.into(), move |()| done());
        }
        on_success(actions.save.value().into(), move |id| {
            actions.unfolded.set(Some(DesignKind::Own(id)));
            done();
        });
        actions
    }

    /// Returns a counter that increases with every change.
    pub fn version(self) -> usize {
        self.saved.get()
    }
}

#[component]
pub fn ChecklistSection(
    team: String,
    checklists: Vec<ChecklistSummary>,
    questions: Vec<QuestionWithKinds>,
    is_admin: bool,
    actions: ChecklistActions,
) -> impl IntoView {
    let fold = |checklist| checklist_fold(&team, checklist, &questions, is_admin.then_some(actions));
    let folds = checklists.into_iter().map(fold).collect_view();
    let own: Vec<Question> = questions.into_iter().map(|(question, _)| question).filter(Question::is_custom).collect();
    let forms = is_admin.then(|| {
        view! {
            <NameForm team=team.clone() renamed=None call=actions.save/>
            <CustomQuestions team own call=actions.remove/>
        }
    });
    view! {
        <section class="card padded stack checklists" aria-labelledby="checklists">
            <h2 id="checklists">"Checklists"</h2>
            <p>"A design with a checklist can be merged once its high-risk questions have a good answer. A change here applies to open proposals too."</p>
            {folds}
            {forms}
        </section>
    }
    .into_any()
}

/// One checklist's questions. With `actions`, they can be changed.
fn checklist_fold(team: &str, checklist: ChecklistSummary, questions: &[QuestionWithKinds], actions: Option<ChecklistActions>) -> AnyView {
    let ChecklistSummary { id: kind, name, questions: count } = checklist;
    let summary = format!("{name}: {count} question{}", if count == 1 { "" } else { "s" });
    let (asked, others): (Vec<_>, Vec<_>) = questions.iter().cloned().partition(|(_, kinds)| kinds.contains(&kind));
    let [asked, others] = [asked, others].map(|list| list.into_iter().map(|(question, _)| question).collect::<Vec<_>>());
    let Some(actions) = actions else {
        let lines = asked.into_iter().map(|question| view! { <p>{question_text(question)}</p> }).collect_view();
        return view! { <details class="fold"><summary>{summary}</summary><div class="stack tight">{lines}</div></details> }.into_any();
    };
    let own_forms = kind.own_id().map(|id| {
        let (team, other) = (team.to_owned(), team.to_owned());
        view! {
            <NameForm team=other renamed=Some((id, name)) call=actions.save/>
            <details class="fold">
                <summary>"Delete"</summary>
                <CallForm to=actions.delete class="stack tight">
                    <input type="hidden" name="team" value=team/>
                    <input type="hidden" name="checklist" value=id.to_string()/>
                    <p>"Templates lose this checklist. It cannot be deleted while a design has it."</p>
                    <CallError of=actions.delete.value()/>
                    <div class="line"><button class="button danger">"Delete this checklist"</button></div>
                </CallForm>
            </details>
        }
    });
    let (team, is_unfolded) = (team.to_owned(), actions.unfolded.get_untracked() == Some(kind));
    view! {
        <details class="fold" open=is_unfolded on:submit=move |_| actions.unfolded.set(Some(kind))>
            <summary>{summary}</summary>
            <div class="stack checklist">
                <QuestionChoices team=team.clone() kind asked others call=actions.choose/>
                <AddQuestionForm team kind call=actions.add/>
                {own_forms}
            </div>
        </details>
    }
    .into_any()
}

fn question_text(Question { asks, high, .. }: Question) -> AnyView {
    view! { <span>{asks} <span class="muted">{high.then_some(" High risk.")}</span></span> }.into_any()
}
