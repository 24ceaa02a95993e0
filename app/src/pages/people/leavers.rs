//! The people who have left without a successor, for example by a rule.

use leptos::prelude::*;
use model::account::Person;

use crate::components::{Notice, Prompt, Tone};
use crate::pages::people::hand_over::team_form;

pub fn without_successor(team: &str, leavers: Vec<Person>, prompt: Prompt) -> AnyView {
    let notice = |Person { id, name, .. }| {
        let (account, team, title) = (id?, team.to_owned(), format!("Hand over the work of {name}"));
        let label = title.clone();
        let open = move |_| {
            let team = team.clone();
            prompt.show(title.clone(), move || team_form(team.clone(), account, None, prompt));
        };
        Some(view! {
            <Notice tone=Tone::Warning>
                <div class="stack tight">
                    <p>{format!("{name} has left or is suspended, and still owns something here.")}</p>
                    <div><button type="button" class="button compact" aria-label=label on:click=open>"Hand over…"</button></div>
                </div>
            </Notice>
        })
    };
    leavers.into_iter().filter_map(notice).collect_view().into_any()
}
