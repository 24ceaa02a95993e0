//! The top of the rail: the filter, the layout, and how far the user is with their points.

use leptos::prelude::*;
use model::rail::{ListedThread, ThreadFilter, describe_due};
use model::thread::{Outcome, PointState};

use super::state::MarginState;
use crate::components::Icon;

#[component]
pub(super) fn RailHead() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let layout = move |name: &'static str, as_list: bool| {
        let choose = move |_| margin.shape.as_list.set(as_list);
        view! { <button type="button" aria-pressed=move || (margin.shape.as_list.get() == as_list).to_string() on:click=choose>{name}</button> }
    };
    let has_comments = move || margin.threads.with(|all| !all.is_empty());
    view! {
        <div class="rail-head">
            <button
                type="button"
                class="sheet-handle"
                aria-label="All listed comments"
                aria-expanded=move || margin.shape.sheet_expanded.get().to_string()
                on:click=move |_| margin.shape.sheet_expanded.update(|expanded| *expanded = !*expanded)
            ></button>
            <Show when=has_comments><FilterMenu/></Show>
            <span class="rail-due muted small" aria-live="polite">{move || margin.listed.with(|listed| describe_due(listed))}</span>
            <Stepper/>
            <Show when=move || margin.user.may_discuss.get()>
                <button
                    type="button"
                    class="button quiet square compact whole"
                    aria-label="Comment on the whole text"
                    title="Comment on the whole text"
                    on:click=move |_| margin.compose(None, false)
                >
                    <Icon name="message-square-plus"/>
                </button>
            </Show>
            <Show when=has_comments>
                <div class="segments small" role="group" aria-label="Show comments as">{layout("Margin", false)} {layout("List", true)}</div>
            </Show>
            <button type="button" class="button quiet square compact drawer-only" aria-label="Close" on:click=move |_| margin.close_drawer()>
                <Icon name="x"/>
            </button>
            <Show when=move || margin.filter.get() == ThreadFilter::Yours && !margin.is_beside()><Progress/></Show>
        </div>
    }
    .into_any()
}

#[component]
fn FilterMenu() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let heading = move || margin.listed.with(|listed| margin.filter.get().heading(listed, margin.user.is_reviewer.get()));
    let choice = move |(filter, name): (ThreadFilter, &'static str)| {
        let count = move || margin.threads.with(|all| all.iter().filter(|thread| filter.matches(thread, margin.round.get())).count());
        view! {
            <button type="button" aria-pressed=move || (margin.filter.get() == filter).to_string() on:click=move |_| margin.filter.set(filter)>
                {name} " " <span class="count">{count}</span>
            </button>
        }
    };
    view! {
        <button type="button" class="button quiet compact rail-filter" popovertarget="thread-filter">{heading} <Icon name="chevron-down"/></button>
        <div class="menu start" id="thread-filter" popover="auto" role="group" aria-label="Filter comments">
            {ThreadFilter::CHOICES.map(choice).collect_view()}
        </div>
    }
    .into_any()
}

/// "6 of 8" between two arrows, for the sheet that shows one card.
#[component]
fn Stepper() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let step = move |label: &'static str, icon: &'static str, forward: bool| {
        view! {
            <button type="button" class="button quiet square compact" aria-label=label on:click=move |_| margin.step(forward)>
                <Icon name=icon/>
            </button>
        }
    };
    let place = move || Some(format!("{} of {}", margin.number_of(margin.active.get()?)?, margin.listed.with(Vec::len)));
    view! {
        <div class="rail-steps small">{step("Previous comment", "chevron-left", false)} {place} {step("Next comment", "chevron-right", true)}</div>
    }
    .into_any()
}

/// A stripe for each point. The cards say the same in words.
#[component]
fn Progress() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let stripe = move |one: &ListedThread| {
        let class = match one.state {
            _ if margin.active.get() == Some(one.id) => "active",
            PointState::Drafted(Outcome::NotYet) => "reopened",
            PointState::Settled | PointState::Drafted(_) => "done",
            _ => "",
        };
        view! { <span class=class></span> }
    };
    view! { <div class="progress" aria-hidden="true">{move || margin.listed.with(|listed| listed.iter().map(stripe).collect_view())}</div> }
        .into_any()
}
