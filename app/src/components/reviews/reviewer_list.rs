//! The reviewers of a proposal, requested or not, with their current verdicts.

use leptos::prelude::*;
use model::ids::AccountId;
use model::review::{Reviewer, Verdict};

use crate::components::{Avatar, RowMore, Timestamp, VerdictBadge};

/// Lists the reviewers in one line each, and names the revision of any verdict that is not on the newest.
#[component]
pub fn ReviewerList(
    reviewers: Vec<Reviewer>,
    me: AccountId,
    /// The newest revision, or 0 if there is none.
    newest: i32,
    /// Renders the actions for a pending reviewer.
    actions: Callback<AccountId, AnyView>,
    /// When the reviews are due, in words.
    due: Option<String>,
) -> impl IntoView {
    let row = move |reviewer: Reviewer| {
        let status = reviewer_status(&reviewer, newest);
        let Reviewer { person, why, note, awaited, uncounted, .. } = reviewer;
        let actions = person.id.filter(|_| awaited).map(|account| actions.run(account));
        let (name, about) = (if person.id == Some(me) { "You".to_owned() } else { person.name.clone() }, person.name.clone());
        view! {
            <li class="reviewer">
                <Avatar person size="small"/>
                <p class="cut">{name} " " <span class="muted">{note}</span></p>
                <p class="muted reviewer-verdict">{status}</p>
                <RowMore about><p>{why}</p> {actions}</RowMore>
                {uncounted.map(|why| view! { <p class="muted small reviewer-note">{why.note()}</p> })}
            </li>
        }
    };
    let body = if reviewers.is_empty() {
        view! { <p class="muted">"No reviewers yet."</p> }.into_any()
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

fn reviewer_status(reviewer: &Reviewer, newest: i32) -> AnyView {
    match *reviewer {
        Reviewer { uncounted: Some(why), .. } if why.is_total() => {
            view! { <VerdictBadge verdict=Verdict::Approve is_uncounted=true/> }.into_any()
        }
        Reviewer { verdict: Some((verdict, revision)), .. } => {
            view! { <VerdictBadge verdict is_uncounted=false/> {(revision != newest).then(|| format!(" on revision {revision}"))} }
                .into_any()
        }
        Reviewer { wrote: true, .. } => "An author now".into_any(),
        Reviewer { awaited: true, since: Some(at), .. } => view! { "Asked " <Timestamp at/> }.into_any(),
        Reviewer { awaited: true, .. } => "Waiting".into_any(),
        Reviewer { asked: true, .. } => "Excused".into_any(),
        Reviewer { .. } => "Not reviewing".into_any(),
    }
}
