//! The list under a field for people.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::picker::Choice;

use super::rows::face;

/// `id` is the field's.
pub(super) fn option_list(
    id: &'static str,
    shown: Memo<Vec<Choice>>,
    highlighted: Signal<Option<usize>>,
    choose: Callback<Choice>,
) -> AnyView {
    let option = move |(row, choice): (usize, Choice)| {
        let (face, Choice { name, address, note, obstacle, .. }) = (face(choice.person()), choice.clone());
        let address = (address != name).then_some(address);
        view! {
            <li
                role="option"
                id=format!("{id}-{row}")
                aria-selected=move || (highlighted.get() == Some(row)).to_string()
                aria-disabled=obstacle.map(|_| "true")
                // The focus stays in the field.
                on:mousedown=|event: MouseEvent| event.prevent_default()
                on:click=move |_| choose.run(choice.clone())
            >
                {face}
                <span class="cut">{name} " " <span class="muted">{address}</span></span>
                <span class="muted">{note}</span>
            </li>
        }
        .into_any()
    };
    view! {
        <ul class="plain" id=format!("{id}-options") role="listbox" aria-label="People and groups" hidden=move || shown.read().is_empty()>
            {move || shown.get().into_iter().enumerate().map(option).collect_view()}
        </ul>
    }
    .into_any()
}

/// Returns the row to which an arrow key moves in a list that is not empty.
pub(super) fn step(key: &str, row: Option<usize>, count: usize) -> usize {
    if key == "ArrowDown" { row.map_or(0, |row| (row + 1) % count) } else { (row.unwrap_or(0) + count - 1) % count }
}
