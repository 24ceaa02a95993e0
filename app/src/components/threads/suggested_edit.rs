//! One edit of a suggestion.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::suggestion::AnchoredEdit;

/// Renders the deleted and inserted text, with hidden labels for screen readers.
pub fn suggested_edit(edit: &AnchoredEdit) -> impl IntoView + use<> {
    let (old, new) = edit.trimmed();
    let (old, new) = (spell_out(old), spell_out(new));
    view! {
        <span class="suggested-edit">
            {(!old.is_empty()).then(|| view! { <span class="aside">"Remove: "</span> <del>{old}</del> })}
            {(!new.is_empty()).then(|| view! { <span class="aside">" add: "</span> <ins>{new}</ins> })}
        </span>
    }
}
