//! The bottom of the rail: the way through a comparison's changes, and the answers that wait to be sent.

use leptos::prelude::*;
use model::thread::{Outcome, Thread};

use super::filter::ThreadFilter;
use super::state::MarginState;
use crate::components::Icon;
use crate::components::document::diff_view::ChangeNavigation;

#[component]
pub(super) fn RailFooter() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    // A reviewer who goes through their points sees those changes on the cards.
    let only_others = Memo::new(move |_| margin.filter.get() == ThreadFilter::Yours && !margin.is_beside());
    let changes = Memo::new(move |_| if only_others.get() { margin.uncovered.get() } else { (1..=margin.changes.get()).collect() });
    let is_answer = |thread: &&Thread| thread.drafted_outcome().is_some_and(|outcome| outcome != Outcome::NotYet);
    let answers = move || match margin.threads.with(|all| all.iter().filter(is_answer).count()) {
        0 => None,
        1 => Some("Your answer goes out when you send.".to_owned()),
        count => Some(format!("Your {count} answers go out when you send.")),
    };
    view! {
        <div class="rail-foot">
            <ChangeNavigation changes only_others/>
            {move || answers().map(|text| view! { <p class="muted"><Icon name="send"/> {text}</p> })}
        </div>
    }
    .into_any()
}
