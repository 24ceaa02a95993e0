//! The filter that selects which threads the margin lists.

use leptos::prelude::*;
use model::thread::{Kind, PointState, Round, Thread};

use super::state::MarginState;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ThreadFilter {
    /// Includes the user's points that someone else resolved, until the user has checked them.
    #[default]
    Open,
    /// Threads in which it is the user's turn.
    Yours,
    /// Open threads that block the merge.
    Blocking,
    /// The points that the user started or has to answer, resolved or not.
    Mine,
    Resolved,
    All,
}

impl ThreadFilter {
    const CHOICES: [(Self, &'static str); 6] = [
        (Self::Open, "Open"),
        (Self::Yours, "Your turn"),
        (Self::Blocking, "Blocking"),
        (Self::Mine, "Mine"),
        (Self::Resolved, "Resolved"),
        (Self::All, "All"),
    ];

    /// Returns the message for an empty list.
    pub fn empty_message(self) -> &'static str {
        match self {
            Self::Open => "No open threads.",
            Self::Yours => "No threads need you.",
            Self::Blocking => "No blocking threads.",
            Self::Mine => "You have no points.",
            Self::Resolved => "No resolved threads.",
            Self::All => "No threads.",
        }
    }

    pub fn matches(self, thread: &Thread, round: Round) -> bool {
        match self {
            Self::Open => thread.point_state(round) != PointState::Settled,
            Self::Yours => thread.yours || thread.point_state(round) == PointState::ToCheck,
            Self::Blocking => thread.resolved.is_none() && thread.kind == Kind::Blocking && !thread.draft,
            Self::Mine => thread.is_point_for(round),
            Self::Resolved => thread.resolved.is_some(),
            Self::All => true,
        }
    }
}

/// The filter buttons, each with its count.
#[component]
pub fn ThreadFilterBar() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let choice = move |(value, name): (ThreadFilter, &'static str)| {
        let count =
            Memo::new(move |_| margin.threads.with(|all| all.iter().filter(|thread| value.matches(thread, margin.round.get())).count()));
        view! {
            <button
                type="button"
                class="shown-choice"
                aria-pressed=move || (margin.filter.get() == value).to_string()
                on:click=move |_| margin.filter.set(value)
            >
                {name}
                {move || Some(count.get()).filter(|count| *count > 0).map(|count| view! { <span class="count">{count}</span> })}
            </button>
        }
    };
    view! {
        <div class="shown" role="group" aria-label="Filter threads">
            {ThreadFilter::CHOICES.map(choice).collect_view()}
        </div>
    }
    .into_any()
}
