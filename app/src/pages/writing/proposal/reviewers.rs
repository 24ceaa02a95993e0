//! What Send and the checks share to ask reviewers: their picker, and the rows of those who have yet to join.

use leptos::prelude::*;
use model::account::Person;
use model::sharing::Invitee;

use super::board::Board;
use super::context::ProposalPageContext;
use crate::components::{InvitationControls, Picker, person_row};

pub(super) fn reviewer_picker(ctx: &ProposalPageContext, id: &'static str) -> Picker {
    ctx.page.with_untracked(|page| Picker::new(id, ctx.team, Some(page.design_number), Some(page.number), RwSignal::default()))
}

/// Stands in a list.
#[component]
pub(super) fn InvitedRows(picker: Picker, board: Board) -> impl IntoView {
    let is_admin = expect_context::<ProposalPageContext>().margin.user.is_admin;
    let is_chosen = move |one: &Invitee| picker.chosen.read().iter().any(|choice| Some(&choice.address) == one.email.as_ref());
    let invited = move || {
        board.with(|board| board.iter().flat_map(|board| &board.invited).filter(|one| !is_chosen(one)).cloned().collect::<Vec<_>>())
    };
    let row = move |Invitee { invitation, email, .. }| {
        let name = email.unwrap_or_else(|| "An invited person".into());
        let link = is_admin.get_untracked().then(|| view! { <InvitationControls picker invitation name=name.clone() role=None/> });
        person_row(Person { id: None, name, via: None }, "Invited. Will be asked on joining.".into(), link.into_any())
    };
    view! { <For each=invited key=|one| one.invitation.to_string() children=row/> }.into_any()
}
