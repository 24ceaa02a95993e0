//! The notice about changes that other merges added since the newest revision, with any outdated approvals.

use leptos::prelude::*;
use model::incoming::IncomingChanges;
use model::sentence::list_names;

use crate::components::{Notice, Tone};
use crate::pages::links;
use crate::pages::writing::proposal::context::ProposalPageContext;

#[component]
pub(super) fn UpstreamChangesNotice(arrived: IncomingChanges) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let IncomingChanges { from, to, uncovered } = arrived;
    let (design, number, newest) =
        ctx.page.with_untracked(|page| (page.design_number, page.number, page.revisions.first().map_or(0, |revision| revision.number)));
    let compare = |from: &str, to: &str| ctx.team.with_value(|team| links::comparison(team, design, number, from, to));
    let (theirs, all) = (compare(&format!("v{from}"), &format!("v{to}")), compare(&newest.to_string(), "live"));
    let outdated_approvals =
        (!uncovered.is_empty()).then(|| format!("The approval from {} does not cover the current text.", list_names(&uncovered)));
    view! {
        <Notice tone=Tone::Accent>
            <p>
                "Amendment v" {to} " was merged and is now part of this text. "
                <a href=theirs>"What it changed"</a> " · " <a href=all>"All changes since revision " {newest}</a>
            </p>
            {outdated_approvals.map(|outdated_approvals| view! { <p>{outdated_approvals}</p> })}
        </Notice>
    }
    .into_any()
}
