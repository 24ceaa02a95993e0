//! A disagreement, as the Merge dialog, the design's page and the full record show it.

use leptos::prelude::*;
use model::decision::{Disagreement, Retirement};
use model::invisible::spell_out;

use super::{Avatar, Timestamp, via_token};
use crate::pages::links;

/// Who disagrees, and with which words. `footer` stands below them.
pub fn disagreement_words(disagreement: &Disagreement, footer: Option<AnyView>) -> AnyView {
    let by = disagreement.by.clone();
    let heading = disagreement.heading();
    let via = via_token(by.via.clone());
    let words = spell_out(&disagreement.words);
    let overruled = disagreement.overruling().map(|reason| view! { <p class="muted">{spell_out(&reason)}</p> });
    view! {
        <div class="disagreement">
            <Avatar person=by size="small"/>
            <div><p><strong>{heading}</strong> " " {via} " " {words}</p> {overruled} {footer}</div>
        </div>
    }
    .into_any()
}

/// A disagreement that a decision has kept. It names `version` where the page has several. `action` stands beside the link to the argument.
pub fn disagreement_view(team: &str, number: i32, disagreement: &Disagreement, version: Option<i32>, action: Option<AnyView>) -> AnyView {
    let Disagreement { proposal, thread, retired, .. } = disagreement.clone();
    let version = version.map(|version| view! { <span class="muted">{format!("Version {version}")}</span> });
    let link = thread.map(|thread| format!("{}?thread={thread}", links::proposal(team, number, proposal, "read")));
    let link = link.map(|link| view! { <a href=link>"Read the argument"</a> });
    let retired = retired.map(|Retirement { by, reason, at }| {
        view! { <p class="muted">{format!("Retired later by {}, ", by.name)} <Timestamp record=true at/> ": " {spell_out(&reason)}</p> }
    });
    disagreement_words(disagreement, Some(view! { {retired} <div class="line">{link} {version} {action}</div> }.into_any()))
}
