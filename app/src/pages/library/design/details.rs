//! The panel with the design's proposals, links and settings.
//!
//! The address says whether it is open, so that it stays open after a form is saved, also without scripts.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};

use super::DesignContext;
use super::backlinks::Backlinks;
use super::facts::Facts;
use super::fields::FieldPanels;
use super::proposals::ProposalsPanel;
use super::pull_requests::pull_request_list;
use crate::components::Icon;
use crate::editor;
use crate::pages::links;

/// The id of the link that opens the panel.
pub(super) const OPENER_ID: &str = "open-details";
pub(super) const PANEL_ID: &str = "design-details";

/// Renders an accepted design's panel. `headings` are those of its text.
pub(super) fn accepted_details(ctx: &DesignContext, headings: Vec<String>) -> AnyView {
    let DesignContext { team, number, facts, backlinks, changed, .. } = *ctx;
    let lists = facts.part(Facts::eq, move |Facts { design, proposals, .. }| {
        view! {
            <ProposalsPanel team=team.get_value() number standing=design.standing.clone() first=proposals.clone()/>
            {pull_request_list(&design.pull_requests)}
        }
        .into_any()
    });
    // The forms may hold typed words, so they follow only what decides whether they are offered.
    let fields = facts.part(
        |before, now| (before.design.role, before.design.archived) == (now.design.role, now.design.archived),
        move |facts| {
            view! { <FieldPanels team=team.get_value() design=facts.design.clone() headings=headings.clone() changed/> }.into_any()
        },
    );
    let backlinks = view! { <Backlinks team=team.get_value() number first=backlinks.get_value()/> }.into_any();
    view! { <Details team=team.get_value() number>{lists} {backlinks} {fields}</Details> }.into_any()
}

#[component]
fn Details(team: String, number: i32, children: Children) -> impl IntoView {
    let (query, navigate, closed) = (use_location().query, use_navigate(), links::design(&team, number));
    let open = Memo::new(move |_| query.with(|query| query.get("details").is_some()));
    Effect::new(move |before: Option<bool>| {
        let now = open.get();
        if before.is_some_and(|before| before != now) {
            editor::focus_in_place(if now { PANEL_ID } else { OPENER_ID });
        }
        now
    });
    let button =
        view! { <a class="button quiet square" href=closed.clone() aria-label="Close details" data-noscroll=""><Icon name="x"/></a> };
    let close = move || navigate(&closed, NavigateOptions { scroll: false, ..NavigateOptions::default() });
    panel(open.into(), close, button.into_any(), children())
}

/// Renders the panel. Escape calls `close`, which `button` does too.
pub(super) fn panel(open: Signal<bool>, close: impl Fn() + 'static, button: AnyView, content: AnyView) -> AnyView {
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close();
        }
    };
    view! {
        <aside class="design-details" id=PANEL_ID aria-label="Details" tabindex="-1" hidden=move || !open.get() on:keydown=on_key>
            <header><h2>"Details"</h2> {button}</header>
            {content}
        </aside>
    }
    .into_any()
}
