//! The fields for a follow-up's person and date.

use leptos::prelude::*;
use model::account::Person;
use model::decision::MergeChoices;
use model::ids::AccountId;

/// Each field comes with its first value, and with what to call when that changes.
pub(super) fn person_and_day(
    offered: Memo<Option<MergeChoices>>,
    (person, on_person): (Option<AccountId>, Callback<Option<AccountId>>),
    (day, on_day): (String, Callback<String>),
) -> AnyView {
    let people = Memo::new(move |_| offered.with(|all| all.as_ref().map_or_default(|all| all.people.clone())));
    let chosen = StoredValue::new(person);
    let option = move |Person { id, name, .. }: Person| {
        let selected = id == chosen.get_value();
        view! { <option value=id.map(|id| id.to_string()) selected=selected>{name}</option> }
    };
    let choose = move |event| {
        chosen.set_value(event_target_value(&event).parse::<AccountId>().ok());
        on_person.run(chosen.get_value());
    };
    view! {
        <select class="input" aria-label="Who" required=true on:change=choose>
            <option value="">"Who?"</option>
            {move || people.get().into_iter().map(option).collect_view()}
        </select>
        <input class="input" type="date" aria-label="By when" required=true value=day on:input=move |event| on_day.run(event_target_value(&event))/>
    }
    .into_any()
}
