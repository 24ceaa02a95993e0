//! The guests who were shown the proposal, and their answers.

use api::shares::ListShares;
use leptos::prelude::*;
use model::share::Shares;

use crate::backend;
use crate::components::{GuestPanel, Refetchable};

#[component]
pub(super) fn GuestsSection(first: Shares) -> impl IntoView {
    let proposal = first.proposal;
    let current = Refetchable::new(Some(first), move || backend::call(ListShares { proposal }));
    let (shares, changed) = (Memo::new(move |_| current.get()), Callback::new(move |()| current.refetch()));
    view! { <GuestPanel shares changed/> }
}
