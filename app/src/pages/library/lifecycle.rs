//! A design's lifecycle details, shared by the design and decision pages.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::lifecycle::{Lifecycle, RelatedDesign};
use model::sentence::say_date;

use crate::components::{Badge, Tone};
use crate::pages::links;

/// Renders links to related designs.
pub fn related_links(team: &str, designs: &[RelatedDesign]) -> AnyView {
    let link = |design: &RelatedDesign| {
        let name = format!("D-{} {}", design.number, spell_out(&design.title));
        view! { <a href=links::design(team, design.number)>{name}</a> " " }
    };
    designs.iter().map(link).collect_view().into_any()
}

#[component]
pub fn RecheckOverdue() -> impl IntoView {
    view! { <span title="The date for checking that this accepted design still holds has passed"><Badge tone=Tone::Warning text="Re-check overdue"/></span> }
}

/// Renders the re-check date and whether it is overdue.
pub fn review_date(lifecycle: &Lifecycle) -> AnyView {
    let late = lifecycle.overdue.then(|| view! { <RecheckOverdue/> });
    let words = |date: &str| api::input::parse_date("date", date).ok().flatten().map(say_date);
    let date = lifecycle.review_by.clone().map(|date| (words(&date), date));
    date.map(|(words, date)| view! { <span>"Re-check by " <time datetime=date>{words}</time></span> {late} }).into_any()
}
