//! The menu of a team's checklists.

use leptos::prelude::*;
use model::practice::{ChecklistSummary, DesignKind};

/// A `<select>` named `kind`. The caller gives it a label.
#[component]
pub fn ChecklistSelect(
    checklists: Vec<ChecklistSummary>,
    chosen: RwSignal<Option<DesignKind>>,
    /// What applies while nothing is chosen, in place of "None".
    #[prop(optional_no_strip)]
    fallback: Option<DesignKind>,
) -> impl IntoView {
    let option = move |id: Option<DesignKind>, name: String| {
        let is_selected = move || chosen.get().or(fallback) == id;
        view! { <option value=id.map_or_default(String::from) selected=untrack(is_selected) prop:selected=is_selected>{name}</option> }
    };
    let none = fallback.is_none().then(|| (None, "None".to_owned()));
    let all = none.into_iter().chain(checklists.into_iter().map(|checklist| (Some(checklist.id), checklist.name)));
    view! {
        <select class="input" name="kind" on:change=move |event| chosen.set(event_target_value(&event).parse().ok())>
            {all.map(|(id, name)| option(id, name)).collect_view()}
        </select>
    }
    .into_any()
}
