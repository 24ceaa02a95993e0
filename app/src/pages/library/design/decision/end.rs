//! The top of an ended design's card: who ended it, when and why, above the words that held until then.

use leptos::prelude::*;
use model::design::DesignState;
use model::invisible::spell_out;
use model::standing::{End, Standing, Successor};

use super::super::steps::step_button;
use crate::components::{Icon, Timestamp};
use crate::pages::links;

/// Returns `None` unless the design is ended. `words` are those that it led with.
pub(in super::super) fn end_view(
    team: &str,
    number: i32,
    standing: &Standing,
    words: &str,
    reinstate: Option<RwSignal<bool>>,
) -> Option<AnyView> {
    let End { by, when, reason, successor } = standing.end.clone()?;
    let is_replaced = standing.state == DesignState::Superseded;
    let (icon, label) = if is_replaced { ("arrow-right", "Superseded") } else { ("circle-x", "Withdrawn") };
    let when = when.map(|when| view! { " " <Timestamp at=when.at/> });
    let by = by.map(|by| format!("by {}", by.signature()));
    let link = |Successor { number, name, title, .. }| {
        view! { <a href=links::design(team, number)>{title.map_or_else(|| format!("The restricted design {name}"), |title| spell_out(&title))}</a> }.into_any()
    };
    let verb = if successor.as_ref().is_some_and(|one| one.has_ended) { " replaced this, and has ended too. " } else { " replaces this. " };
    let replaced = is_replaced.then(|| view! { {successor.map_or_else(|| "Another design".into_any(), link)} {verb} });
    let why = (is_replaced || !reason.is_empty()).then(|| view! { <p class="decision-summary">{replaced} {spell_out(&reason)}</p> });
    let record = (standing.version > 0).then(|| view! { <a href=links::decision(team, number, standing.version)>"Full record"</a> });
    let earlier = (!words.is_empty()).then(|| format!("Until then: {}", spell_out(words)));
    let button = step_button("Reinstate…", reinstate);
    let below =
        (earlier.is_some() || button.is_some()).then(|| view! { <div class="decision-earlier"><div><p>{earlier}</p></div> {button}</div> });
    let lead = view! {
        <header>
            <span class="decision-mark"><Icon name=icon/></span>
            <strong>{label} {when}</strong>
            <span class="muted">{by}</span>
            {record}
        </header>
        {why}
        {below}
    };
    Some(lead.into_any())
}
