//! The disagreements on a decision's card. The full record has the retired ones.

use leptos::prelude::*;
use model::decision::{Decisions, Disagreement};
use model::invisible::spell_out;

use super::retire_dialog::{Chosen, Retiring};
use super::thread_link;
use crate::components::disagreement_view;

pub(super) fn disagreement_list(
    (team, number): (&str, i32),
    decisions: &Decisions,
    retiring: Option<Retiring>,
    changed: Callback<()>,
) -> Option<AnyView> {
    let item = |one: &Disagreement| {
        let link = one.thread.map(|thread| thread_link(team, number, one.proposal, thread));
        let chosen = Chosen { id: one.id, noun: "disagreement", words: spell_out(&one.words), link, retired: changed };
        let version = (!decisions.amendments.is_empty()).then_some(one.version);
        view! { <li>{disagreement_view(team, number, one, version, retiring.map(|retiring| retiring.button(chosen)))}</li> }.into_any()
    };
    let items: Vec<AnyView> = decisions.disagreements.iter().filter(|one| one.retired.is_none()).map(item).collect();
    (!items.is_empty()).then(|| view! { <ul class="plain decision-disagreements" aria-label="Disagreements">{items}</ul> }.into_any())
}
