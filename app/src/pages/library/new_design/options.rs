//! The rows below either form: the checklist, the restriction and the buttons.

use leptos::prelude::*;
use model::practice::DesignKind;

use super::NewDesignInput;
use crate::components::{ChecklistSelect, Icon, SubmitButton, focus_first};

#[component]
pub(super) fn Options(
    input: NewDesignInput,
    /// The checklist of the chosen template.
    #[prop(optional, into)]
    fallback: Signal<Option<DesignKind>>,
    #[prop(into)] pending: Signal<bool>,
) -> impl IntoView {
    let NewDesignInput { dialog, offered, checklist, restricted, .. } = input;
    let select = move || view! { <ChecklistSelect checklists=offered.get().checklists chosen=checklist fallback=fallback.get()/> };
    let from_file = dialog.from_file.get_untracked();
    let (icon, other, submit) =
        if from_file { ("arrow-left", "Start from a template", "Import") } else { ("upload", "Import a file or folder…", "Create") };
    let switch_form = move |_| {
        dialog.from_file.set(!from_file);
        focus_first(".new-design input");
    };
    view! {
        <label class="option">
            <Icon name="list-checks"/>
            <span><span class="label">"Checklist"</span> <span class="small muted">"Questions to answer before the merge."</span></span>
            {select}
        </label>
        <label class="option">
            <Icon name="lock"/>
            <span><span class="label">"Restricted"</span> <span class="small muted">"Only you can see it, until you add people with Share."</span></span>
            <input type="checkbox" role="switch" prop:checked=restricted on:change=move |event| restricted.set(event_target_checked(&event))/>
        </label>
        <footer>
            <button type="button" class="button quiet" on:click=switch_form><Icon name=icon/>{other}</button>
            <button type="button" class="button quiet" on:click=move |_| dialog.open.set(false)>"Cancel"</button>
            <SubmitButton pending needs_script=true>{submit}</SubmitButton>
        </footer>
    }
    .into_any()
}
