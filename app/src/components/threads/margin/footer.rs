//! The bottom of the rail: the way through a comparison's changes, and the answers that wait to be sent.

use leptos::prelude::*;
use model::thread::{Outcome, Thread};

use super::state::MarginState;
use crate::components::Icon;
use crate::components::document::diff_view::ChangeNavigation;

#[component]
pub(super) fn RailFooter(children: Children) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let only_others = Memo::new(move |_| margin.reads_only_others());
    let changes =
        Memo::new(move |_| if only_others.get() { margin.changes.uncovered.get() } else { (1..=margin.changes.count.get()).collect() });
    let is_past_points = move || {
        only_others.get() && margin.user.is_reviewer.get() && margin.listed.with(|all| all.iter().all(|one| !one.state.is_pending()))
    };
    let unseen = Memo::new(move |_| if is_past_points() { margin.unseen_changes().len() } else { 0 });
    let is_answer = |thread: &&Thread| thread.drafted_outcome().is_some_and(|outcome| outcome != Outcome::NotYet);
    let answers = move || match margin.threads.with(|all| all.iter().filter(is_answer).count()) {
        0 => None,
        1 => Some("Your answer goes out when you send.".to_owned()),
        count => Some(format!("Your {count} answers go out when you send.")),
    };
    view! {
        <div class="rail-foot">
            {children()}
            <Show when=move || unseen.get() != 0>
                <p>
                    <span class="grow">{unseen} " not seen yet"</span>
                    <button type="button" class="button soft compact" data-key="e" on:click=move |_| _ = margin.show_unseen_change()>
                        "Show the next" <kbd aria-hidden="true">"E"</kbd>
                    </button>
                </p>
            </Show>
            <ChangeNavigation changes only_others wanted=margin.changes.wanted/>
            {move || answers().map(|text| view! { <p class="muted"><Icon name="send"/> {text}</p> })}
        </div>
    }
    .into_any()
}
