//! A design's lifecycle details, shared by the design and decision pages.

use leptos::prelude::*;
use model::lifecycle::{Lifecycle, RelatedDesign};

use super::links;
use crate::components::{Badge, Tone};

/// Renders links to related designs.
pub fn related_links(team: &str, designs: &[RelatedDesign]) -> AnyView {
    let link = |design: &RelatedDesign| {
        let name = format!("D-{} {}", design.number, design.title);
        view! { <a href=links::design(team, design.number)>{name}</a> " " }
    };
    designs.iter().map(link).collect_view().into_any()
}

/// Renders the review date and whether it is overdue.
pub fn review_date(lifecycle: &Lifecycle) -> AnyView {
    let late = lifecycle.overdue.then(|| view! { <Badge tone=Tone::Warning text="Review overdue"/> });
    lifecycle
        .review_by
        .clone()
        .map(|date| view! { <span>"Review by " <time datetime=date.clone()>{date.clone()}</time></span> {late} })
        .into_any()
}
