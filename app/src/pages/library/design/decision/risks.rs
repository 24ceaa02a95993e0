//! The risks on a decision's card: those that stand, and then the retired ones, folded away.

use api::standing::GetStanding;
use leptos::prelude::*;
use model::decision::{Retirement, Risk};
use model::invisible::spell_out;

use super::{heading, thread_link};
use crate::backend;
use crate::components::{Icon, Refetchable, Timestamp};
use crate::pages::library::design::facts::LiveFacts;

/// What the list shares with its dialog.
#[derive(Clone, Copy)]
pub(super) struct Risks {
    pub team: StoredValue<String>,
    /// The design's number.
    pub number: i32,
    pub all: Refetchable<Vec<Risk>>,
    /// The risk that the dialog was last opened for.
    pub chosen: RwSignal<Option<Risk>>,
    pub is_retiring: RwSignal<bool>,
    can_retire: bool,
}

impl Risks {
    pub(super) fn new(team: &str, number: i32, first: Vec<Risk>, can_retire: bool) -> Self {
        let team = StoredValue::new(team.to_owned());
        let all = Refetchable::new(first, move || {
            let standing = backend::call(GetStanding { team: team.get_value(), number });
            async move { standing.await.map(|standing| standing.risks) }
        });
        Self { team, number, all, chosen: RwSignal::new(None), is_retiring: RwSignal::new(false), can_retire }
    }

    /// Shows what others retire.
    pub(super) fn follow(self, facts: LiveFacts) {
        let newest = Memo::new(move |_| facts.get().decisions.risks.clone());
        Effect::new(move || {
            let newest = newest.get();
            if self.all.with_untracked(|all| *all != newest) {
                self.all.update(|all| *all = newest);
            }
        });
    }

    fn count_retired(self) -> usize {
        self.all.with(|all| all.iter().filter(|risk| risk.retired.is_some()).count())
    }

    /// Returns the address of the comments in which a risk was raised.
    pub(super) fn link(self, risk: &Risk) -> Option<String> {
        risk.thread.map(|thread| self.team.with_value(|team| thread_link(team, self.number, risk.proposal, thread)))
    }
}

pub(super) fn risk_list(risks: Risks) -> AnyView {
    let unfolded = RwSignal::new(false);
    let retired = Signal::derive(move || risks.count_retired());
    let items = move || {
        let (standing, retired): (Vec<Risk>, Vec<Risk>) = risks.all.get().into_iter().partition(|risk| risk.retired.is_none());
        standing.into_iter().chain(retired).map(|risk| item(risks, risk, unfolded)).collect::<Vec<AnyView>>()
    };
    let heading = heading("Risks", "retired", retired, unfolded);
    view! { <div>{heading}<ul class="plain" aria-label="Risks">{items}</ul></div> }.into_any()
}

fn item(risks: Risks, risk: Risk, unfolded: RwSignal<bool>) -> AnyView {
    let (words, is_retired) = (spell_out(&risk.words), risk.retired.is_some());
    let label = format!("Retire “{words}”");
    let words = match risks.link(&risk) {
        Some(link) => view! { <a href=link>{words}</a> }.into_any(),
        None => view! { <span>{words}</span> }.into_any(),
    };
    let credit = risk.credit();
    let raised = (!credit.is_empty()).then(|| view! { <p class="muted">{credit}</p> });
    let retired = risk.retired.clone().map(|Retirement { by, reason, at }| {
        let reason = (!reason.is_empty()).then(|| view! { <p class="retired-reason">{spell_out(&reason)}</p> });
        view! { <p class="muted">{format!("Retired by {} · ", by.name)} <Timestamp at/></p> {reason} }
    });
    let retire = move |_| {
        risks.chosen.set(Some(risk.clone()));
        risks.is_retiring.set(true);
    };
    let button = (risks.can_retire && !is_retired)
        .then(|| view! { <button type="button" class="button compact retire" aria-label=label on:click=retire>"Retire…"</button> });
    let icon = if is_retired { "check" } else { "triangle-alert" };
    view! {
        <li class:done=is_retired hidden=move || is_retired && !unfolded.get()>
            <span class="decision-mark risk"><Icon name=icon/></span>
            <div>{words} {raised} {retired}</div>
            {button}
        </li>
    }
    .into_any()
}
