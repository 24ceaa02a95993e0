//! What the user may say of a design after its merge. The menu and the decision's card open the same dialogs.

use leptos::prelude::*;
use model::account::Person;
use model::design::{DesignPage, DesignState};
use model::lifecycle::{is_in_effect, is_retired, transitions};
use model::proposal::ProposalSummary;
use model::role::Permission;

use super::built_dialog::BuiltDialog;
use super::end_dialog::EndDialog;
use super::recheck_dialogs::{RecheckDateDialog, StillHoldsDialog};
use super::state_dialog::StateDialog;

/// Each signal opens a dialog, and is `None` if the step is not the user's to take.
#[derive(Clone, Copy, Default)]
pub(super) struct Steps {
    pub end: Option<RwSignal<bool>>,
    pub mark_built: Option<RwSignal<bool>>,
    pub unmark_built: Option<RwSignal<bool>>,
    pub reinstate: Option<RwSignal<bool>>,
    pub set_recheck: Option<RwSignal<bool>>,
    pub confirm: Option<RwSignal<bool>>,
    pub correct: Option<RwSignal<bool>>,
}

impl Steps {
    pub fn all() -> Self {
        let step = || Some(RwSignal::default());
        Self {
            end: step(),
            mark_built: step(),
            unmark_built: step(),
            reinstate: step(),
            set_recheck: step(),
            confirm: step(),
            correct: step(),
        }
    }

    /// Leaves the steps that the user can take now.
    pub fn offered(self, design: &DesignPage) -> Self {
        let DesignPage { state, version, archived, role, standing, .. } = design;
        let is_allowed = |to| transitions(*state, *version > 0).iter().any(|(state, permission)| *state == to && role.may(*permission));
        let step = |open: Option<RwSignal<bool>>, is_offered: bool| open.filter(|_| is_offered && !archived && role.may(Permission::Write));
        let is_written = *version > 0 && standing.words.as_ref().is_some_and(|words| !words.text.is_empty());
        Self {
            end: step(self.end, is_in_effect(*state)),
            mark_built: step(self.mark_built, *state == DesignState::Accepted),
            unmark_built: step(self.unmark_built, *state == DesignState::Implemented),
            reinstate: step(self.reinstate, is_retired(*state) && is_allowed(resumed_state(design))),
            set_recheck: step(self.set_recheck, is_in_effect(*state)),
            confirm: step(self.confirm, standing.recheck.is_some()),
            correct: step(self.correct, is_written),
        }
    }

    /// Renders all but the dialog that corrects the summary, which belongs to the card. The user vouches for the `version` that they see.
    pub fn dialogs(
        self,
        team: &str,
        design: &DesignPage,
        version: i32,
        approvers: &[Person],
        open: &[ProposalSummary],
        changed: Callback<()>,
    ) -> AnyView {
        let (number, team) = (design.number, || team.to_owned());
        let paused: Vec<String> = open.iter().map(|proposal| proposal.title.clone()).collect();
        let (resumed, date) = (resumed_state(design), design.life.review_by.clone());
        view! {
            {self.end.map(|open| view! { <EndDialog open team=team() number approvers=approvers.to_vec() paused changed/> })}
            {self.mark_built.map(|open| view! { <BuiltDialog open team=team() number version approvers=approvers.to_vec() changed/> })}
            {self.unmark_built.map(|open| view! { <StateDialog open team=team() number state=DesignState::Accepted is_ended=false changed/> })}
            {self.reinstate.map(|open| view! { <StateDialog open team=team() number state=resumed is_ended=true changed/> })}
            {self.set_recheck.map(|open| view! { <RecheckDateDialog open team=team() number date changed/> })}
            {self.confirm.map(|open| view! { <StillHoldsDialog open team=team() number version changed/> })}
        }
        .into_any()
    }
}

fn resumed_state(design: &DesignPage) -> DesignState {
    match design.version {
        0 => DesignState::Proposed,
        _ if design.standing.is_built() => DesignState::Implemented,
        _ => DesignState::Accepted,
    }
}

/// Renders a small button for a step, or nothing if the step is not offered.
pub(super) fn step_button(label: &'static str, step: Option<RwSignal<bool>>) -> Option<AnyView> {
    step.map(|open| view! { <button type="button" class="button compact" on:click=move |_| open.set(true)>{label}</button> }.into_any())
}
