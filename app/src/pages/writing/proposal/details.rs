//! Loads the details of a design that is not merged yet, once they are needed.

use leptos::prelude::*;
use leptos_router::hooks::use_location;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{LazyView, use_hydrated};
use crate::pages::library::design::pull_request_line;
use crate::routes::proposal_parts;

#[component]
pub(super) fn DesignDetails() -> impl IntoView {
    let (ctx, open, hydrated) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().details, use_hydrated());
    let deleting = expect_context::<Dialogs>().deleting;
    let query = use_location().query;
    // Read at once too, because naming the view drops it from the address.
    let is_asked_for = move || query.with(|query| query.get_str("details").is_some());
    open.set(untrack(is_asked_for));
    Effect::new(move || {
        if is_asked_for() {
            open.set(true);
        }
    });
    // The details also hold the notices of a successor and of requests for access.
    let has_notices = move || ctx.page.with(|page| page.retired.is_some() || page.restricted);
    let is_needed = Memo::new(move |before| {
        hydrated.get() && ctx.is_design.get() && (before == Some(&true) || open.get() || deleting.get() || has_notices())
    });
    let (number, changed) = (ctx.page.with_untracked(|page| page.design_number), Callback::new(move |()| ctx.refresh()));
    let details = move || proposal_parts::draft_details(ctx.team.get_value(), number, open, deleting, changed);
    let pull_requests = Memo::new(move |_| ctx.page.with(|page| page.pull_requests.clone()));
    let code = move || pull_request_line(&pull_requests.get());
    view! { <div class="draft-details">{code} <Show when=move || is_needed.get()><LazyView view=details/></Show></div> }.into_any()
}
