//! What a reader must know before trusting the text.

use leptos::prelude::*;
use model::design::DesignPage;
use model::invisible::spell_out;
use model::lifecycle::ForeignDesign;
use model::proposal::ProposalSummary;

use super::bar::open_changes;
use super::facts::Facts;
use crate::components::{Notice, Tone};
use crate::editor;
use crate::pages::library::lifecycle::related_links;
use crate::pages::links;

pub(super) fn notes(team: &str, design: &DesignPage, open: &[ProposalSummary]) -> AnyView {
    let changes = (!open.is_empty()).then(|| open_changes(team, design, open));
    let replaced = (!design.life.replaced.is_empty()).then(|| related_links(team, &design.life.replaced));
    let foreign = |there: &ForeignDesign| view! { <a href=links::design(&there.team, there.number)>{there.to_string()}</a> };
    let (moved_to, moved_from) = (design.life.moved_to.as_ref().map(foreign), design.life.moved_from.as_ref().map(foreign));
    let is_archived = design.archived && moved_to.is_none();
    view! {
        {moved_to.map(|there| view! { <Notice tone=Tone::Warning>"This design has moved to " {there} ", in another team. This copy keeps its record, and may be outdated."</Notice> })}
        {is_archived.then(|| view! { <Notice>"This design is archived. It is read-only and hidden from lists."</Notice> })}
        {moved_from.map(|there| view! { <Notice>"Moved from " {there} ", which has its earlier decisions and votes."</Notice> })}
        {replaced.map(|replaced| view! { <p class="line small muted">"Replaces " {replaced}</p> })}
        {changes.map(|changes| view! { <p class="phone-only">{changes}</p> })}
    }
    .into_any()
}

/// Says how the design has ended, on a page without the decision's card.
pub(super) fn ending(facts: &Facts) -> AnyView {
    let standing = &facts.design.standing;
    let ending = standing.notice_with_reason().filter(|_| standing.moved_to.is_none());
    ending.map(|ending| view! { <Notice tone=Tone::Warning>{spell_out(&ending)}</Notice> }).into_any()
}

/// Announces that the design was amended after the page was loaded, and stays in view.
#[component]
pub(super) fn NewerText(is_outdated: Signal<bool>, reload: Callback<()>) -> impl IntoView {
    let show = move |_| {
        editor::focus_in_place("content");
        reload.run(());
    };
    let notice = move || {
        view! {
            <Notice tone=Tone::Warning>
                <span>"This design was amended. You are reading the earlier text."</span>
                <button type="button" class="button compact" on:click=show>"Show the new text"</button>
            </Notice>
        }
    };
    view! { <div class="newer-text" aria-live="polite">{move || is_outdated.get().then(notice)}</div> }.into_any()
}
