//! The pull requests that name the design.

use api::designs::ChangeDesignState;
use leptos::prelude::*;
use model::design::{DesignPage, DesignState};
use model::pull_request::{PullRequest, PullRequestState, are_merged};

use super::state_dialog::allowed_states;
use crate::components::{Badge, Call, CallError, CallForm, Notice, SubmitButton, Tone};
use crate::pages::signing_in::auth::on_success;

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

/// Returns the line that leads to the list.
pub(super) fn summary(all: &[PullRequest]) -> Option<String> {
    let count = |state| all.iter().filter(|one| one.state == state).count();
    let (count, state) = match (count(PullRequestState::Open), count(PullRequestState::Merged)) {
        (0, merged) => (merged, "merged"),
        (open, _) => (open, "open"),
    };
    (count > 0).then(|| format!("{count} {state} pull request{}", if count == 1 { "" } else { "s" }))
}

/// Offers to mark the design as implemented once its code is merged.
pub(super) fn offer_to_mark(team: &str, design: &DesignPage, changed: Callback<()>) -> Option<AnyView> {
    if !are_merged(&design.pull_requests) || !allowed_states(design).contains(&DesignState::Implemented) {
        return None;
    }
    let (mark, team, number) = (Call::<ChangeDesignState>::new(), team.to_owned(), design.number.to_string());
    on_success(mark.value().into(), move |()| changed.run(()));
    let offer = view! {
        <Notice>
            "The last pull request for this design is merged."
            <CallForm to=mark class="line">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number/>
                <input type="hidden" name="state" value="implemented"/>
                <SubmitButton pending=mark.pending() class="compact">"Mark as implemented"</SubmitButton>
            </CallForm>
            <CallError of=mark.value()/>
        </Notice>
    };
    Some(offer.into_any())
}
