//! The pull requests that name the design.

use leptos::prelude::*;
use model::design::DesignPage;
use model::pull_request::{PullRequest, PullRequestState, are_merged};

use super::steps::{Steps, step_button};
use crate::components::{Badge, Icon, Notice, Tone};

/// More names than these would push the text down.
const MAX_IN_LINE: usize = 3;

pub(super) fn pull_request_list(all: &[PullRequest]) -> Option<AnyView> {
    (!all.is_empty()).then(|| {
        let rows = all.iter().cloned().map(entry).collect_view();
        view! { <section class="facts-list" aria-label="Pull requests"><h2>"Pull requests"</h2> <ul class="plain">{rows}</ul></section> }
            .into_any()
    })
}

fn entry(PullRequest { name, title, url, state, .. }: PullRequest) -> AnyView {
    let (tone, text) = match state {
        PullRequestState::Open => (Tone::Accent, "Open"),
        PullRequestState::Merged => (Tone::Success, "Merged"),
        PullRequestState::Closed => (Tone::Plain, "Closed"),
    };
    view! {
        <li>
            <div class="line"><Badge tone text/> <span class="muted small">{name}</span></div>
            <a href=url rel="external noreferrer">{title}</a>
        </li>
    }
    .into_any()
}

/// Links to the open ones above the text, or else to the merged ones.
pub fn pull_request_line(all: &[PullRequest]) -> Option<AnyView> {
    let state = [PullRequestState::Open, PullRequestState::Merged].into_iter().find(|state| all.iter().any(|one| one.state == *state))?;
    let shown: Vec<PullRequest> = all.iter().filter(|one| one.state == state).cloned().collect();
    let count = shown.len();
    let heading = format!("{count} {} pull request{}", state.as_str(), if count == 1 { "" } else { "s" });
    let link = |PullRequest { name, title, url, .. }| view! { <a href=url title=title rel="external noreferrer">{name}</a> };
    let links = shown.into_iter().take(MAX_IN_LINE).map(link).collect_view();
    let more = (count > MAX_IN_LINE).then(|| view! { <span class="muted">{format!("and {} more in Details", count - MAX_IN_LINE)}</span> });
    Some(view! { <p class="line pull-requests"><Icon name="git-pull-request"/> <strong>{heading}</strong> {links} {more}</p> }.into_any())
}

/// Offers to mark the design as implemented once its code is merged.
pub(super) fn offer_to_mark(design: &DesignPage, steps: Steps) -> Option<AnyView> {
    // The card asks about an amendment of a built design, whose pull requests may be those of the earlier version.
    let step = steps.mark_built.filter(|_| are_merged(&design.pull_requests) && design.standing.built.is_none());
    let button = step_button("Mark as implemented…", step)?;
    Some(view! { <Notice>"The last pull request for this design is merged." <div class="line">{button}</div></Notice> }.into_any())
}
