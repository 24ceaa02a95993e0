//! The risks on a decision's card: those that stand, and then the retired ones, folded away.

use api::standing::GetStanding;
use leptos::prelude::*;
use model::decision::{Retirement, Risk};
use model::invisible::spell_out;

use super::retire_dialog::{Chosen, Retiring};
use super::{heading, thread_link};
use crate::backend;
use crate::components::{Icon, Refetchable, Timestamp, focus_first};
use crate::pages::library::design::facts::LiveFacts;

#[derive(Clone, Copy)]
pub(super) struct Risks {
    team: StoredValue<String>,
    /// The design's number.
    number: i32,
    all: Refetchable<Vec<Risk>>,
    /// `None` if the user may not retire risks.
    retiring: Option<Retiring>,
    refetch: Callback<()>,
}

impl Risks {
    pub(super) fn new(team: &str, number: i32, first: Vec<Risk>, retiring: Option<Retiring>) -> Self {
        let team = StoredValue::new(team.to_owned());
        let all = Refetchable::new(first, move || {
            let standing = backend::call(GetStanding { team: team.get_value(), number });
            async move { standing.await.map(|standing| standing.risks) }
        });
        if let Some(Retiring { open, chosen }) = retiring {
            Effect::new(move |was_retired: Option<bool>| {
                let chosen = chosen.get().map(|chosen| chosen.id);
                let is_retired = all.with(|all| all.iter().any(|risk| Some(risk.id) == chosen && risk.retired.is_some()));
                // The button that opened the dialog has gone with its risk.
                if was_retired == Some(false) && is_retired && !open.get_untracked() {
                    focus_first("#decision-retired");
                }
                is_retired
            });
        }
        Self { team, number, all, retiring, refetch: Callback::new(move |()| all.refetch()) }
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
    fn link(self, risk: &Risk) -> Option<String> {
        risk.thread.map(|thread| self.team.with_value(|team| thread_link(team, self.number, risk.proposal, thread)))
    }
}

pub(super) fn risk_list(risks: Risks) -> AnyView {
    let unfolded = RwSignal::new(false);
    let retired = Signal::derive(move || risks.count_retired());
    let items = move || {
        let (standing, retired): (Vec<Risk>, Vec<Risk>) = risks.all.get().into_iter().partition(|risk| risk.retired.is_none());
        standing.into_iter().chain(retired).map(|risk| item(risks, &risk, unfolded)).collect::<Vec<AnyView>>()
    };
    let heading = heading("Risks", "retired", retired, unfolded);
    view! { <div>{heading}<ul class="plain" aria-label="Risks">{items}</ul></div> }.into_any()
}

fn item(risks: Risks, risk: &Risk, unfolded: RwSignal<bool>) -> AnyView {
    let (words, is_retired) = (spell_out(&risk.words), risk.retired.is_some());
    let link = risks.link(risk);
    let chosen = || Chosen { id: risk.id, noun: "risk", words: words.clone(), link: link.clone(), retired: risks.refetch };
    let button = risks.retiring.filter(|_| !is_retired).map(|retiring| retiring.button(chosen()));
    let words = match link {
        Some(link) => view! { <a href=link>{words}</a> }.into_any(),
        None => view! { <span>{words}</span> }.into_any(),
    };
    let credit = risk.credit();
    let raised = (!credit.is_empty()).then(|| view! { <p class="muted">{credit}</p> });
    let retired = risk.retired.clone().map(|Retirement { by, reason, at }| {
        let reason = (!reason.is_empty()).then(|| view! { <p class="retired-reason">{spell_out(&reason)}</p> });
        view! { <p class="muted">{format!("Retired by {} · ", by.name)} <Timestamp at/></p> {reason} }
    });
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
