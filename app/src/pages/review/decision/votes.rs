//! Every vote on every revision, newest revision first, dissent included.

use model::invisible::spell_out;
use std::collections::BTreeMap;

use leptos::prelude::*;
use model::account::Person;
use model::decision::Vote;
use model::review::Verdict;

use crate::components::{Timestamp, VerdictBadge, carried_suffix, via_token};

#[component]
pub(super) fn VotesSection(votes: Vec<Vote>, authors: Vec<Person>) -> impl IntoView {
    let none = votes.is_empty();
    let mut revisions: BTreeMap<i32, Vec<Vote>> = BTreeMap::new();
    for vote in votes {
        revisions.entry(vote.revision).or_default().push(vote);
    }
    let revision = |(number, votes): (i32, Vec<Vote>)| {
        view! {
            <section class="votes-of" aria-label=format!("Votes on revision {number}")>
                <h3>"Revision " {number}</h3>
                <ul class="plain">{votes.into_iter().map(|vote| vote_row(vote, &authors)).collect_view()}</ul>
            </section>
        }
    };
    view! {
        <section class="votes" aria-label="Votes">
            <h2>"Votes"</h2>
            {none.then(|| view! { <p class="muted">"Nobody voted."</p> })}
            {revisions.into_iter().rev().map(revision).collect_view()}
        </section>
    }
    .into_any()
}

fn vote_row(vote: Vote, authors: &[Person]) -> AnyView {
    let reason = caveat_suffix(&vote, authors);
    let Vote { by, verdict, summary, at, counted, carried_from, .. } = vote;
    let is_uncounted = verdict == Verdict::Approve && !counted;
    view! {
        <li class="vote">
            <div class="line">
                <strong>{by.name}</strong>
                {via_token(by.via)}
                <VerdictBadge verdict is_uncounted/>
                {counted.then(|| view! { <span class="badge">"counted"</span> })}
                <span class="muted small"><Timestamp at record=true/> {carried_suffix(carried_from)} {reason}</span>
            </div>
            {(!summary.is_empty()).then(|| view! { <p class="vote-summary">{spell_out(&summary)}</p> })}
        </li>
    }
    .into_any()
}

/// Returns a suffix that explains why a vote no longer counted at the merge.
pub(super) fn caveat_suffix(vote: &Vote, authors: &[Person]) -> String {
    let reason = vote.dismissal_reason().map_or_default(|reason| format!(": {reason}"));
    vote.caveat(authors).map_or_default(|caveat| format!("; {caveat}{reason}"))
}
