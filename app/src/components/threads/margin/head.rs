//! The top of the rail: the filter, the layout, and how far the user is with their points.

use leptos::prelude::*;
use model::rail::{ListedThread, ThreadFilter, describe_due};
use model::thread::{Outcome, PointState, Thread};

use super::change_rows::ChangeRow;
use super::state::MarginState;
use crate::components::Icon;

#[component]
pub(super) fn RailHead(rows: Memo<Vec<ChangeRow>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let has_comments = move || margin.threads.with(|all| !all.is_empty()) || margin.shape.as_list.get();
    let due = Memo::new(move |_| {
        if margin.is_all_checked() {
            "All checked".to_owned()
        } else {
            describe_due(&margin.listed.read(), rows.read().iter().map(|row| row.unseen.len()).sum())
        }
    });
    // The user's own list has one counter, which is its heading.
    let counter = Memo::new(move |_| Some(due.get()).filter(|due| !due.is_empty() && margin.filter.get() == ThreadFilter::Yours));
    view! {
        <div class="rail-head">
            <button
                type="button"
                class="sheet-handle"
                aria-label="All listed comments"
                aria-expanded=move || margin.shape.sheet_expanded.get().to_string()
                on:click=move |_| margin.shape.sheet_expanded.update(|expanded| *expanded = !*expanded)
            ></button>
            <Show when=has_comments><FilterMenu counter/></Show>
            <span class="rail-due muted small" aria-live="polite"><span class:aside=move || counter.read().is_some()>{due}</span></span>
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
            <button type="button" class="button quiet square compact drawer-only" aria-label="Close" on:click=move |_| margin.close_drawer()>
                <Icon name="x"/>
            </button>
            <Show when=move || margin.filter.get() == ThreadFilter::Yours && !margin.is_beside()><Progress rows/></Show>
        </div>
    }
    .into_any()
}

#[component]
fn FilterMenu(counter: Memo<Option<String>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let heading = move || {
        let has_only_notes = margin.threads.with(|all| !all.is_empty() && all.iter().all(Thread::is_note));
        let counted = || margin.listed.with(|listed| margin.filter.get().heading(listed, margin.user.is_reviewer.get()));
        counter.get().unwrap_or_else(|| if has_only_notes { "Note to reviewers".into() } else { counted() })
    };
    let choice = move |(filter, name): (ThreadFilter, &'static str)| {
        let count = move || margin.threads.with(|all| all.iter().filter(|thread| filter.matches(thread, margin.round.get())).count());
        view! {
            <button type="button" aria-pressed=move || (margin.filter.get() == filter).to_string() on:click=move |_| margin.filter.set(filter)>
                {name} " " <span class="count">{count}</span>
            </button>
        }
    };
    let layout = move |name: &'static str, as_list: bool| {
        let choose = move |_| margin.shape.as_list.set(as_list);
        view! { <button type="button" aria-pressed=move || (margin.shape.as_list.get() == as_list).to_string() on:click=choose>{name}</button> }
    };
    view! {
        <button type="button" class="button quiet compact rail-filter" popovertarget="thread-filter">{heading} <Icon name="chevron-down"/></button>
        <div class="menu start" id="thread-filter" popover="auto" role="group" aria-label="Filter comments">
            {ThreadFilter::CHOICES.map(choice).collect_view()}
            <div class="rail-layout" role="group" aria-label="Show comments as"><hr/>{layout("Margin", false)} {layout("List", true)}</div>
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

/// A stripe for each point and each row of changes. The cards say the same in words.
#[component]
fn Progress(rows: Memo<Vec<ChangeRow>>) -> impl IntoView {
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
    let changes = move || rows.read().iter().map(|row| view! { <span class:done=row.unseen.is_empty()></span> }).collect_view();
    view! { <div class="progress" aria-hidden="true">{move || margin.listed.with(|listed| listed.iter().map(stripe).collect_view())} {changes}</div> }
        .into_any()
}
