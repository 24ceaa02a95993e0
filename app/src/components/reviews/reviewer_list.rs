//! The reviewers of a proposal, requested or not, with their current verdicts.

use leptos::prelude::*;
use model::ids::AccountId;
use model::review::{Reviewer, Verdict};

use crate::components::{Avatar, Timestamp, VerdictBadge};

/// Lists the reviewers, and names the revision of any verdict that is not on the newest.
#[component]
pub fn ReviewerList(
    reviewers: Vec<Reviewer>,
    /// The newest revision, or 0 if there is none.
    newest: i32,
    /// Renders the actions below a pending reviewer.
    actions: Callback<AccountId, AnyView>,
    /// When the reviews are due, in words.
    due: Option<String>,
) -> impl IntoView {
    let row = move |Reviewer { person, why, awaited, since, verdict, .. }: Reviewer| {
        let since = since.map(|at| view! { " · " <Timestamp at/> });
        let actions = person.id.filter(|_| awaited).map(|account| actions.run(account));
        view! {
            <li class="reviewer">
                <Avatar person=person.clone() size="small"/>
                <div class="grow">
                    <strong>{person.name}</strong>
                    <p class="muted small">{why} {since}</p>
                    {actions}
                </div>
                <div class="reviewer-verdict">{reviewer_status(verdict, awaited, newest)}</div>
            </li>
        }
    };
    let body = if reviewers.is_empty() {
        view! { <p class="muted">"No reviewers yet. Choose them in “Send for review”."</p> }.into_any()
    } else {
        view! { <ul class="plain">{reviewers.into_iter().map(row).collect_view()}</ul> }.into_any()
    };
    view! {
        <section class="reviewers" id="reviewers" aria-label="Reviewers">
            <h2>"Reviewers" {due.map(|due| format!(" · due {due}"))}</h2>
            {body}
        </section>
    }
    .into_any()
}

fn reviewer_status(verdict: Option<(Verdict, i32)>, awaited: bool, newest: i32) -> AnyView {
    match verdict {
        None if awaited => view! { <span class="muted small">"Waiting"</span> }.into_any(),
        None => view! { <span class="muted small">"Excused"</span> }.into_any(),
        Some((verdict, revision)) => view! {
            <VerdictBadge verdict/>
            {(revision != newest).then(|| view! { <p class="muted small">"on revision " {revision}</p> })}
        }
        .into_any(),
    }
}
