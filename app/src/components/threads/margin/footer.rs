//! The bottom of the rail: the way through a comparison's changes, and the answers that wait to be sent.

use leptos::prelude::*;
use model::thread::{Outcome, Thread};

use super::state::MarginState;
use crate::components::Icon;
use crate::components::document::diff_view::ChangeNavigation;

#[component]
pub(super) fn RailFooter(children: Children) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let changes = Memo::new(move |_| (1..=margin.changes.count.get()).collect::<Vec<u32>>());
    let is_answer = |thread: &&Thread| thread.drafted_outcome().is_some_and(|outcome| outcome != Outcome::NotYet);
    let answers = move || match margin.threads.with(|all| all.iter().filter(is_answer).count()) {
        0 => None,
        1 => Some("1 answer goes out when you send.".to_owned()),
        count => Some(format!("{count} answers go out when you send.")),
    };
    view! {
        <div class="rail-foot">
            {children()}
            <ChangeNavigation changes only_keys=Signal::derive(move || margin.is_checking()) shown=margin.changes.last_shown/>
            {move || answers().map(|text| view! { <p class="muted"><Icon name="send"/> {text}</p> })}
        </div>
    }
    .into_any()
}
